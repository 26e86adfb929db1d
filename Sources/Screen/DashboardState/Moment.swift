import Canvas
import ClusterControl
import Futures
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import Script

/// The dashboard's state at the moment on the screen, which is the present or an earlier one. Views read nothing else.
///
/// It is a class only so that passing it on copies nothing. Don't store it: while it lives, the next event copies the
/// derived state.
package final class Moment: Sendable {
    package let setup: Setup
    package let classroom: Classroom
    package let run: Run
    package let clusterState: ClusterState
    /// The view in the panes' place.
    package let lens: Lens?
    /// The nodes that a previewed partition cuts off; `nil` without a preview.
    package let plannedSide: NodeSet?
    /// The number of the message that the user points at.
    package let chosenMessage: UInt64?
    /// True while the screen shows something that only the terminal's cells can draw, such as the details or a page.
    package let needsCells: Bool
    /// True while the console is open.
    package let hasConsole: Bool
    /// True while the user chooses one of the selected node's links.
    package let choosesLink: Bool

    package init(
        _ setup: Setup, _ classroom: Classroom, _ run: Run, lens: Lens?, plannedSide: NodeSet?,
        chosenMessage: UInt64?, needsCells: Bool, hasConsole: Bool, choosesLink: Bool
    ) {
        self.choosesLink = choosesLink
        self.hasConsole = hasConsole
        self.setup = setup
        self.classroom = classroom
        self.run = run
        self.lens = lens
        self.plannedSide = plannedSide
        self.chosenMessage = chosenMessage
        self.needsCells = needsCells
        let state = run.clusterState
        clusterState = run.isPlaying ? state.running(at: run.speedOfPast(given: setup).rate) : state
    }

    package var size: Size { setup.size }
    package var display: DisplaySettings { setup.display }
    package var activity: Activity { run.activity }
    package var activeLesson: ActiveLesson? { run.activeLesson }
    package var plan: LecturePlan { classroom.plan }
    package var audience: AudienceStatus? { classroom.audience }
    package var isPast: Bool { run.past != nil }
    package var selected: NodeID { run.viewport.selected }
    package var selectedNode: NodeState? { clusterState[selected] }

    // MARK: - The cluster

    /// True if the screen shows the present of a cluster that can be changed, without a lesson.
    package var isLive: Bool { !isPast && activity.takesOwnCommands }

    /// True if Space acts on the playing of the past, and not on the cluster's clock.
    package var controlsPast: Bool { isPast && !activity.isTask }

    /// The effect of Space in the past; `nil` where it acts on the present.
    package var playLabel: String? {
        guard controlsPast else { return nil }
        return run.isPlaying ? "stop" : "play"
    }

    /// The effect of Space as a verb, in the past or in the present.
    package var clockVerb: String { playLabel ?? (isFrozen ? "run" : "freeze") }

    /// The distance that Left and Right go. Other programs' nodes don't report all that changes their picture.
    package var stride: Run.Stride { showsEvents || !run.present.shows(.decisions) ? .events : .changes }

    /// True if the clock stands still in the present.
    package var isFrozen: Bool { run.present.rate == 0 }

    package var hasCutLink: Bool { clusterState.links.values.contains { $0.isCut } }

    /// The nodes that `|` cuts off at first: the leader, and the neighbours that a majority can spare.
    package var offeredSide: NodeSet {
        let centre = clusterState.leader?.id ?? selected
        let all = NodeSet(clusterState.nodes.map { $0.id })
        func leavesMajority(_ side: NodeSet) -> Bool { clusterState.tally(of: all.subtracting(side)).isMajority }
        // The nodes behind a wall may be in a later term, and would depose the leader.
        let usual = clusterState.minority(around: centre).intersection(
            clusterState.groups.first { $0.contains(centre) } ?? all)
        guard leavesMajority([centre]) else { return usual }
        return usual.reduce([centre]) { leavesMajority($0.with($1)) ? $0.with($1) : $0 }
    }

    /// Whether a finding existed at the moment on the screen.
    package func isShown(_ finding: Finding) -> Bool { run.past == nil || finding.sequence <= clusterState.sequence }

    /// Whether a node's entry is part of a violation.
    package func isAtFault(_ index: LogIndex, of node: NodeID) -> Bool {
        run.shownAudit.safety.findings.contains { $0.entry == index && $0.nodes.contains(node) && isShown($0) }
    }

    // MARK: - The picture and the lenses

    /// True if the pane History lists events instead of the history's lines.
    package var showsEvents: Bool { display.showsDetails || !run.viewport.filter.isEmpty }

    /// True if the panes are below the overlays, with the history's lines.
    package var showsPicture: Bool { lens == nil && !showsEvents }

    /// True while the audience is asked. The way to a typed board is no part of the lecture either.
    var keepsSecrets: Bool { isAsking || activeLesson.map { $0.typed != nil && !$0.phase.hasEnded } ?? false }

    package var picture: Picture { Picture(clusterState, run.shownRecent, context) }
    package var headline: Headline { Headline(clusterState, run.shownRecent, context) }

    package func logs(at indices: Range<UInt64>) -> Picture.Logs {
        Picture.Logs(indices, clusterState, run.shownRecent, context)
    }

    package var logBars: Picture.Logs { Picture.Logs(barsOf: clusterState, run.shownRecent, context) }

    package var showsStaleRead: Bool { Picture.showsStaleRead(clusterState, run.shownRecent, context) }

    private var context: Picture.Context {
        var context = Picture.Context(now: run.now)
        context.isStill = run.isStill
        context.isPast = run.isStoppedInPast
        context.chosenMessage = chosenMessage
        context.chosenEntry = run.viewport.chosenEntry
        context.keepsVotes = activity.isScript || activity.isTask
        context.keepsSecrets = keepsSecrets
        context.hidesComparisons = activeLesson?.isTest == true
        context.hidesHolds = run.isUnderScript && activeLesson?.isAboutHolds == false
        context.ownNode = activeLesson?.ownNode
        context.findings = run.shownAudit.findings.filter(isShown)
        context.staleReads = run.staleReads.map { $0.call }
        context.removalsSince = isStaged ? activeLesson?.indexOfChanges : nil
        context.firstIndex = run.prologueEnd
        context.plannedSide = plannedSide
        context.boardStart = run.boardStart
        context.boardOpening = run.prologueEnd > 0 ? run.derived.firstMoment : nil
        context.names = run.names
        context.electionInput = isPast ? nil : electionInput
        if run.shownRecent.demand.hasTraffic(at: run.now) {
            let measured = run.derived.service.lastSecond(before: run.now).answered
            context.callsPerSecond = clusterState.load.map { min($0.rate, max(measured, 4 * $0.clients)) } ?? measured
            let showsEntries = isInLesson && activeLesson?.showsClients == false
            context.isFast = !showsEntries && Double(clusterState.load?.rate ?? 10) * clusterState.rate >= 2
        }
        addFocus(to: &context)
        if context.chosenEntry != nil { context.heldLogs = nil }
        // While a message is chosen, the picture labels the other messages, too.
        if chosenMessage != nil {
            context.isFocused = false
            context.isStepping = false
        }
        return context
    }

    package var timeDiagram: TimeDiagram? {
        var diagram = run.derived.diagramLog?.diagram(
            upTo: run.shownIndex, clusterState, now: run.now, staleReads: run.staleReads.map { $0.call })
        diagram?.names = run.names
        return diagram
    }

    package var viewpoint: Viewpoint? { viewpoint(of: selected) }

    package func viewpoint(of node: NodeID) -> Viewpoint? {
        Viewpoint(of: node, clusterState, run.shownRecent, run.derived.timeline.window, now: run.now)
    }

    /// Returns the time between a decision and the moment on the screen.
    package func age(of checks: Checks) -> Interval { run.now - run.derived.timeline[checks.indices.lowerBound].at }

    /// Returns the sentence for a view that has nothing to show.
    package func lack(in lens: Lens) -> String {
        guard case .checks(let node) = lens else { return "There is nothing to show yet." }
        guard clusterState.shows(.messages) else {
            return "This cluster doesn't reveal its messages, so no checks can be seen."
        }
        return "No decision\(node.map { " of \($0)" } ?? "") is kept up to this moment. A vote or a write needs one."
    }
}

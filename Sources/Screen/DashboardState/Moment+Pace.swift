import Canvas
import ClusterControl
import RaftCore
import RaftEvents
import ScreenContent
import ScriptPlayer

// The automatic pace on this screen: when it applies, and how it is shown.

extension Moment {
    /// True until a lesson's last step. A lesson has slow motion at any speed.
    package var isInLesson: Bool { activeLesson.map { !$0.isSilent && !$0.phase.hasEnded } ?? false }

    /// True while a lesson gives the commands, and has its own words for them.
    package var isStaged: Bool { activeLesson.map { !$0.isSilent && $0.interference < .changed } ?? false }

    package var paceControl: Pace.Control {
        guard paceRefusal == nil, !run.awaitsFirstLeader else { return .none }
        if let activeLesson, !activeLesson.phase.hasEnded, !activeLesson.allowsSlowMotion { return .none }
        return min(control(at: speed), isPast ? .slows : .waits)
    }

    /// The same for playing the past.
    package var paceControlOfPast: Pace.Control { run.present.shows(.decisions) ? control(at: shownSpeed) : .none }

    private func control(at speed: ClockSpeed) -> Pace.Control {
        guard isInLesson || speed.hasSlowMotion else { return .none }
        let hasOwnText = activeLesson?.isSilent == false
        let isPictureCovered = lens != nil || needsCells
        let isHistoryRead = display.hasSentence && !hasOwnText && !isPictureCovered
        return isHistoryRead && speed.rate <= PlayerPacing.defaultPace ? .waits : .slows
    }

    /// Why this cluster has no automatic pace; `nil` if it can have one.
    package var paceRefusal: String? {
        run.present.shows(.decisions)
            ? run.limits[.clock] : "only raft-tui's own nodes have an automatic pace: give a rate, such as speed 1/3"
    }

    /// Chooses the messages that have words, and the columns that the logs keep.
    func addFocus(to context: inout Picture.Context) {
        // A board with a leader opens as if a step had sent its requests.
        let isUntouchedBoard = run.prologueEnd > 0 && activeLesson.map { $0.interference == .none } == true
        let hasStepped = run.shownRecent.isStepping || isUntouchedBoard
        context.isStepping = run.past.map { $0.isAtEvent } ?? (isFrozen && hasStepped && !isStaged)
        let isAtRestingStep = isStaged && activeLesson?.isWorking != true && !run.isPlaying
        if !isAtRestingStep { context.heldLogs = run.shownPace?.heldLogs }
        context.news = pacedHistory.freshNews(in: clusterState, at: run.now)
        // A user who freezes the clock without news wants to inspect the messages. A lesson has its own sentence, and
        // the news doesn't cover all messages of other programs.
        let isInspected = !isPast && isFrozen && context.news.isEmpty
        context.isFocused = !isInspected && !isStaged && clusterState.shows(.decisions)
    }

    /// Seconds of the cluster's time in a second of real time, with slow motion.
    package var actualRate: Double { run.shownPace.map { baseRate / Double($0.slowdown) } ?? 0 }

    private var baseRate: Double {
        if let playing = run.past?.playing { return playing.rest > .zero ? 0 : shownSpeed.rate }
        if activity.isBetweenMoves { return 0 }
        return activity.isTask ? speed.rate : clusterState.rate
    }

    /// Returns the running clock for the first line: `slow motion`, `LIVE 1×`. The automatic pace doesn't change it.
    package func rateText(isShort: Bool) -> String {
        guard paceControl != .none else {
            let source = activity.isTrace ? "REPLAY" : run.isWhatIf ? "SPEED" : "LIVE"
            return "\(source) \(RateText.text(of: baseRate))×"
        }
        let isUsual = isInLesson || speed.rate == PlayerPacing.defaultPace
        let usual = isShort ? "slow" : "slow motion"
        let pace = isUsual || isShort ? usual : "at most \(RateText.text(of: baseRate))×"
        return activity.isTrace ? "REPLAY \(pace)" : pace
    }

    /// Whether the screen changes by itself as time passes: a timer drains, a message is on its way, a card glides, or the chart
    /// grows.
    package var isMoving: Bool {
        if run.cardMovement.way != nil { return true }
        guard !run.isStill else { return false }
        if run.isPlaying || run.viewport.showsClients { return true }
        if !clusterState.shows(.timers) { return showsSilence || !clusterState.inFlight.isEmpty }
        let hasTimer = clusterState.nodes.contains { $0.isRunning && !$0.isPaused && $0.halted == nil }
        return hasTimer || !clusterState.inFlight.isEmpty
    }

    /// Whether only the election timers move, between two heartbeats of a cluster without a partition or slow motion.
    package var isCalm: Bool {
        guard run.shownPace?.slowdown == 1, run.cardMovement.way == nil else { return false }
        return clusterState.inFlight.isEmpty && !clusterState.leaders.isEmpty && clusterState.groups.count <= 1
    }

    package func silence(of node: NodeState) -> Interval? { clusterState.silence(of: node, at: run.now) }

    /// Whether the screen shows the time since a node last heard from a leader. It changes as time passes.
    var showsSilence: Bool {
        clusterState.nodes.contains { $0.isRunning && !$0.isPaused && $0.role == .follower && silence(of: $0) != nil }
    }
}

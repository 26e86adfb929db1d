import ClusterControl
import Futures
import KeyValue
import Lessons
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import Script
import ScriptPlayer

/// The state that belongs to one cluster. It is replaced, set aside and brought back with its cluster.
package struct Run: Sendable {
    /// The cluster's number in this session.
    package var number: Int
    package var traits: ClusterTraits
    package var speedOverride: SpeedOverride?
    package var faultControl: FaultControl = FaultControl()
    /// Everything that is derived from the cluster's events.
    @Indirect package var derived: DerivedState = DerivedState()
    /// The number of the audit's findings that were already reported to the user.
    package var reportedFindings: Int = 0
    /// The first and the latest reads that have returned old values, each with the number of its answer's event.
    package var staleReads: [(call: UInt64, sequence: UInt64)] = []
    /// The timeline index of the first skip of a rule, until the user has opened the checks.
    package var unseenSkip: Int?
    /// The cluster's current time, also while the screen shows an earlier moment.
    package var presentNow: Instant = .zero
    @Indirect package var pace: Pace = Pace()

    /// The earlier moment that the screen shows; `nil` while it shows the present.
    @Indirect package var past: PastMoment?
    /// The moment at which the user has left the present. Playing the past ends there.
    var departure: (index: Int, now: Instant) = (0, .zero)
    /// The rate that the user has chosen for playing the past; `nil` if it is that of the present.
    package var rateOfPast: Double?
    /// The timeline index of the moment that the cluster was last asked to keep.
    package var heldIndex: Int?
    /// The moment from which simulated nodes have continued instead of the real ones; `nil` outside a what-if.
    @Indirect package var whatIfStart: PastMoment?
    /// The focus, the selected node and the scroll positions of the panes.
    package var viewport: Viewport = Viewport()
    @Indirect package internal(set) var keyCopy: KeyCopy?
    /// Whether a node was selected by the last key or click, so that its actions are offered.
    package var showsNodeActions: Bool = false
    package var cardMovement: CardMovement = CardMovement()
    /// The message to the user, shown below the panes.
    package var notice: Notice = Notice("")
    /// The client command that was typed last, and the number of its call; `nil` once it has its result.
    package var openCall: (call: UInt64, line: String, hint: String?)?
    package var openCommands: OpenCommands = OpenCommands()
    /// The user's commands that end later, each with the sequence number of the last event before it.
    package var awaitedCommands: [Command: UInt64] = [:]
    package var console: ConsoleLog = ConsoleLog()
    /// The number that a key has written last.
    package var lastWritten: Int64 = 0

    /// The timeline index up to which a lesson's script has given all commands.
    var scriptedEnd: Int = 0
    /// True once the user has released timers by a command. The dashboard releases those of a lesson by itself.
    package var hasFreedTimers: Bool = false
    /// True while the script gives all commands.
    var isUnderScript: Bool { activeLesson.map { $0.interference < .timePassed && !isUsed && !$0.isSilent } ?? false }

    /// True if the user or a client has changed the cluster outside a lesson.
    package var isUsed: Bool = false
    /// True if that change includes a write of the user, also one before a resume.
    package var hasOwnWrite: Bool = false
    /// True if one of those writes has a value that the user has chosen, and not just the next one of `=` or `@`.
    package var hasChosenValue: Bool = false
    /// The verdict of the earlier run, while simulated nodes repeat its commands.
    package var verdictBeforeReplay: EarlierVerdict?

    @Indirect package var activity: Activity = .freeUse
    /// True if traffic was running after the latest events.
    var hadTraffic = false
    /// The time at which HTTP traffic has opened the pane Clients, while that traffic runs.
    var chartOpenedByHTTP: Instant?
    /// The lesson that ended last. Page Down leads on from there.
    @Indirect package var ended: EndedLesson?
    /// The timeline index at which the latest lesson ended. Earlier events belong to a cluster with the lesson's faults
    /// and settings.
    package var lessonEnd: Int = 0

    package init(_ traits: ClusterTraits = ClusterTraits(), number: Int = 0) {
        self.traits = traits
        self.number = number
        if traits.hasPhones { speedOverride = SpeedOverride(for: .phones) }
    }

    /// The capabilities that the cluster lacks, each with the reason.
    package var limits: [Capability: String] { traits.limits }

    /// The cluster's current state, and the audit of its events.
    package var auditedState: AuditedState { derived.auditedState }
    /// The cluster's current state.
    package var present: ClusterState { derived.auditedState.clusterState }
    /// The look of the typed board with which the nodes have started.
    package var look: BoardLook? { derived.transcript.origin.look }
    /// The user's names for the nodes.
    package var names: [NodeID: String] { look?.nodeNames ?? [:] }
    package var spokenNames: NodeNames { NodeNames(names) }
    /// The lines of the latest calls, in which no word is a node's name.
    package var latestRequests: [String] { shownCalls.operations.suffix(8).map { $0.call.request.abridged.line } }
    /// Returns the user's name for a node, or else its number as in `n2`.
    package func name(of node: NodeID) -> String { spokenNames.put(into: "\(node)") }
    /// The timeline index at which the script that has set up a typed board had ended.
    package var prologueEnd: Int { derived.prologueEnd }

    /// The audit of Raft's safety properties and of the clients' results.
    package var audit: Audit { derived.auditedState.audit }

    /// The cluster's state at the moment on the screen.
    package var clusterState: ClusterState { past?.clusterState ?? present }
    /// The audit of the cluster on the screen, which a reset may have ended since. It includes later findings.
    package var shownAudit: Audit { past.map { derived.audit(at: $0.index) } ?? derived.wholeAudit }
    /// The clients' calls at the moment on the screen.
    package var shownCalls: CallHistory { past?.calls ?? derived.calls }
    package var shownRecent: RecentEvents { past?.recent ?? derived.recent }
    package var shownHistory: History { (past?.historyBuilder ?? derived.historyBuilder).history }
    /// The cluster's time at the moment on the screen.
    package var now: Instant { past?.now ?? presentNow }
    /// True if nothing moves on the screen.
    package var isStill: Bool { past == nil ? present.rate == 0 || activity.isBetweenMoves : !isPlaying }

    /// The timeline index of the last event at the moment on the screen.
    package var shownIndex: Int { past?.index ?? derived.timeline.endIndex - 1 }

    /// True if the user has written to this cluster, or its disks had more than traffic at the start.
    package var hasData: Bool {
        present.hasUserWrites || (present.hadDisks ? !present.hasOnlyTraffic : present.hasUserData)
    }

    /// The last entry that is committed in the cluster; `nil` if no log has it any more.
    package var lastCommitted: LogPosition? {
        let index = derived.recent.committed(in: present)
        let newest = present.nodes.max { $0.log.end < $1.log.end }
        return newest?.log.term(at: index).map { LogPosition(term: $0, index: index) }
    }

    /// The index of the last entry in any log.
    package var longestLog: UInt64 { clusterState.nodes.map { $0.log.last.rawValue }.max() ?? 0 }

    /// The first index to which the logs can be scrolled. If all have snapshots, it is the last one that these cover.
    package var firstEntry: UInt64 {
        max(boardStart?.rawValue ?? 1, clusterState.nodes.map { $0.log.base.index.rawValue }.min() ?? 0)
    }

    /// Returns the script that repeats this run.
    package func savedScript(for path: String = "Your cluster", savedAt time: String, isPinned: Bool = false) -> String
    {
        derived.transcript.text(for: path, savedAt: time, endingIn: derived.auditedState, isPinned: isPinned)
    }

    /// Returns the script with which `--resume` and a reload continue this run.
    package func scriptToResume(savedAt time: String) -> String {
        derived.transcript.textToResume(for: "Your cluster", savedAt: time, endingIn: derived.auditedState)
    }

    /// Takes over what the user keeps after a reset or a change of size: the console, the panes, and the way back to a
    /// lesson.
    package mutating func inheritView(of former: Run) {
        console = former.console
        console.leaveTask()
        viewport = former.viewport
        viewport.followHistory()
        viewport.chosenEntry = nil
        ended = former.endedAfterClosing
    }

    /// The value of ``ended`` once the script on the screen is closed.
    package var endedAfterClosing: EndedLesson? {
        guard let activeLesson, !activeLesson.isSilent else { return ended }
        return EndedLesson(activeLesson)
    }

    /// Discards all events of a task, whose script repeats them.
    package mutating func restart(_ task: TaskState) {
        console.follow(script: task.script)
        activity = .task(task)
        derived = DerivedState()
        past = nil
        openCall = nil
        reportedFindings = 0
        viewport.followHistory()
        viewport.chosenEntry = nil
    }

    /// The first index of a typed board; `nil` for any other cluster.
    var boardStart: LogIndex? { look.map { LogIndex($0.first) } }

    /// Adds an event to everything that is derived from events.
    package mutating func fold(_ event: Event) {
        let lines = derived.narrate(event)
        pace.apply(event, with: lines, before: present, derived.recent, boardStart: boardStart)
        derived.fold(event, with: lines, isInLesson: activity.isScript)
        if isUnderScript { scriptedEnd = derived.timeline.endIndex }
        if case .began = event.kind, !activity.isTask { console.endCalls() }
        if case .returned(let answer) = event.kind, event.answeredCall != nil {
            console.apply(answer, derived, spokenNames)
        }
        guard case .script(var activeLesson) = activity, activeLesson.acknowledgedWrites != nil else { return }
        // Without a second reference, the counts grow in place.
        activity = .freeUse
        activeLesson.acknowledgedWrites?.apply(event, index: derived.timeline.endIndex - 1, given: present)
        activity = .script(activeLesson)
    }

    package mutating func advancePace(to time: Instant, _ circumstances: Pace.Circumstances) {
        pace.advance(to: time, present, derived.recent, derived.historyBuilder.history, now: presentNow, circumstances)
    }

    package mutating func noteStaleReads(among events: [Event]) {
        guard let last = events.last(where: { $0.answeredCall != nil }) else { return }
        for read in audit.clients.finished.staleReads where !staleReads.contains(where: { $0.call == read }) {
            if staleReads.count > 8 { staleReads.remove(at: 1) }
            staleReads.append((read, (events.first { $0.answeredCall == read } ?? last).sequence))
        }
    }
}

extension Event {
    /// The number of the call that has ended; `nil` for other events, and for the calls of a load.
    fileprivate var answeredCall: UInt64? {
        if case .returned(let answer) = kind, answer.owner == .user { answer.call } else { nil }
    }
}

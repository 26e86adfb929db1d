import Basics
import ClusterControl
import Futures
import KeyValue
import RaftCore
import RaftEvents
import Script

/// The commands that a cluster has carried out, collected from its events, so that a script can repeat them.
///
/// The events contain only commands that were carried out, so rejected ones don't appear. A reset starts a new
/// transcript.
package struct Transcript: Sendable {
    /// A command that was carried out.
    struct Step: Sendable {
        var command: Command
        /// The number of its event.
        var sequence: UInt64
        var at: Instant
        /// When its client got the response, if that was before the next command.
        var answered: Instant?
        /// The call that the command made, if it is a client's.
        var call: UInt64?
        /// Number of the freeze in which the command was given; `nil` if the clock was running.
        var freeze: Int?
        /// The leader when the command was given.
        var leader: NodeID?
        /// The nodes that were running when the command was given; before the start, all nodes.
        var running: [NodeID]
        /// Whether election timers were held when the command was given.
        var hasHeldTimers: Bool
        var areAllTimersHeld: Bool
        /// The longest election timeout when the command was given.
        var timeout: Interval
        /// For a command with a message's number: the message's position on its link, the oldest being 1.
        var index = 1
        /// For such a command: the message's link, and whether it was a heartbeat or the answer to one.
        var link: ClusterState.LinkID?
        var isRoutine = false
        /// True for a fault, for a change of leader or members, and for a command about a message.
        var interferes = false
        /// The write or the election with which it has interfered.
        var progress: RoundProgress?
        /// The nodes that got the request of that round in the same instant.
        var lateArrivals: [NodeID] = []

        var isDropByHand: Bool { link != nil && command.name == .drop }
    }

    /// A script that has played up to some point of a transcript. Its waits repeat that part more exactly than the
    /// transcript's pauses would.
    package struct Prologue: Sendable {
        let script: Script
        let steps: Int
        let end: Instant
        let freeze: Int?
    }

    /// The facts about the cluster's start that no event records. A reset discards them.
    package struct Origin: Sendable {
        /// The disks with which a script has started the nodes.
        package var boots: [Boot] = []
        /// The look of the typed board with which the nodes have started.
        package var look: BoardLook?
        /// The script that has elected the leader of such a board.
        package var prologue: Prologue?
        /// The text of a demonstration, which is saved as it is.
        package var wholeScript: String?
        /// The numbers of the events after which the user has continued differently.
        var branches: [UInt64] = []

        package init() {}

        package init(_ script: Script) { (boots, look) = (script.boots, script.look) }
    }

    package var origin: Origin = Origin()
    /// The commands in order.
    private(set) var steps: [Step] = []
    /// Number of commands dropped because of `stepsMax`.
    private(set) var omitted = 0
    /// The fault that chaos owns after the last step.
    private var chaosFault = ChaosFault()
    /// The indices of the clients' commands whose calls haven't begun yet.
    private var uncalled: [Int] = []
    /// Number of writes without a command, such as those over HTTP.
    private var foreignWrites = 0
    /// How the cluster began.
    private(set) var began: ClusterBegan?
    /// The initial latency of all links.
    private(set) var latency: ClosedRange<Interval> = .zero ... .zero
    /// Whether a disk wasn't empty at the start.
    package private(set) var hadDisks: Bool = false
    /// The time of the last event.
    private(set) var now = Instant.zero
    private(set) var leader: NodeID?
    /// When the first node started.
    private(set) var start: Instant?
    /// When the first leader was elected.
    private(set) var firstElection: Instant?
    /// Whether election timers are held.
    private(set) var hasHeldTimers = false
    /// Number of the current freeze; `nil` if the clock is running.
    private(set) var frozen: Int?
    private var freezes = 0
    private var rounds = RecentRounds()

    /// Maximum number of commands that are kept.
    static let stepsMax = 10_000
    private static let otherInterferences: [CommandName] = [
        .deliver, .drop, .duplicate, .timeout, .transfer, .add, .remove,
    ]

    package init() {}

    /// The approximate memory that a copy adds.
    package var bytesOfCopy: Int { steps.count * MemoryLayout<Step>.stride }

    /// Makes a script that has just ended the prologue.
    package mutating func endPrologue(_ script: Script) {
        origin.prologue = Prologue(script: script, steps: steps.count, end: now, freeze: frozen)
    }

    /// Notes that a what-if begins after the event with this number.
    package mutating func noteBranch(after sequence: UInt64) {
        origin.branches = origin.branches.filter { $0 < sequence } + [sequence]
    }

    /// False if a replay's entries have other indices for certain.
    var hasAllEntries: Bool {
        !lacksDisks && foreignWrites == 0 && !steps.contains { $0.command.name == .load }
    }

    private var lacksDisks: Bool { hadDisks && origin.boots.isEmpty }

    /// The script's missing part, as the end of a sentence; `nil` if it is complete.
    package var incompleteness: String? {
        let gaps = [
            lacksDisks ? "the entries that were on the disks at the start" : nil,
            omitted > 0 ? "the last \(omitted.of("command", "commands")), because it has 10,000 already" : nil,
            foreignWrites > 0 ? "\(foreignWrites.of("write", "writes")) of other clients" : nil,
        ].compactMap { $0 }
        return gaps.isEmpty || origin.wholeScript != nil
            ? nil : "but without " + gaps.joined(separator: ", and without ")
    }

    /// The commands that end the traffic and the fault of chaos after the last step.
    var cleanup: [Command] {
        let load = steps.last { $0.command.name == .load }?.command
        let hasTraffic = load != nil && load != .load(nil)
        return [hasTraffic ? .load(nil) : nil, chaosFault.repair].compactMap { $0 }
    }

    /// Returns the part after a prologue.
    func dropping(_ prologue: Prologue) -> Transcript {
        var rest = self
        rest.steps = Array(steps.dropFirst(prologue.steps))
        (rest.start, rest.firstElection) = (prologue.end, prologue.end)
        return rest
    }

    /// Processes an event. Events must come in order.
    ///
    /// - Parameter clusterState: The cluster's state after the event.
    package mutating func apply(_ event: Event, given clusterState: ClusterState) {
        if case .began(let began) = event.kind {
            let (isFrozen, origin) = (frozen != nil, origin)
            self = Transcript()
            self.origin = origin
            self.began = began
            if isFrozen { (freezes, frozen) = (1, 1) }
        }
        now = max(now, event.at)
        switch event.kind {
        case .command(let done): apply(done, given: clusterState)
        case .link(let state) where steps.isEmpty: latency = state.latencyMin...state.latencyMax
        case .called(let call): note(call)
        case .delivered(let delivered): if steps.last?.progress != nil { note(delivered) }
        case .returned(let answer):
            guard let last = steps.indices.last, steps[last].call == answer.call, answer.result != .unknown,
                omitted == 0
            else { return }
            steps[last].answered = event.at
        case .node(let node, _, .raft(.appended(let appended))): rounds.note(appended, by: node, given: clusterState)
        case .node(let node, _, .raft(.voteCounted(let vote))): rounds.note(vote, at: node)
        case .node(let node, let term, .raft(.roleChanged(let change))):
            rounds.note(change.role, of: node, in: term, given: clusterState)
            noteLeader(in: clusterState)
        case .node(_, _, let change): apply(change, given: clusterState)
        default: break
        }
    }

    private mutating func apply(_ done: CommandDone, given clusterState: ClusterState) {
        guard let command = done.command else { return }
        for command in done.equivalent ?? [command] { apply(command, given: clusterState) }
        if omitted == 0 { chaosFault = done.chaosFault }
    }

    private mutating func apply(_ command: Command, given clusterState: ClusterState) {
        switch command {
        // The speed is chosen when the script is played.
        case .speed: return
        case .reset: return origin = Origin()
        case .freeze:
            freezes += 1
            frozen = freezes
            return
        case .thaw:
            frozen = nil
            return
        default: break
        }
        guard steps.count < Transcript.stepsMax else {
            omitted += 1
            return
        }
        let running =
            start == nil ? clusterState.nodes.map { $0.id } : clusterState.nodes.filter { $0.isRunning }.map { $0.id }
        var step = Step(
            command: command, sequence: clusterState.sequence, at: now, freeze: frozen, leader: leader,
            running: running,
            hasHeldTimers: hasHeldTimers, areAllTimersHeld: clusterState.nodes.allSatisfy { $0.isTimerHeld },
            timeout: clusterState.settings?.electionTimeout.last ?? .zero)
        step.interferes = command.isFault || Transcript.otherInterferences.contains(command.name)
        if case .messages(let action, .numbered(let number)) = command {
            guard let sent = clusterState.inFlight[number]?.sent else { return }
            describe(action, of: sent, in: &step, given: clusterState)
        } else if step.interferes, let round = rounds.current(in: clusterState) {
            step.progress = RoundProgress(of: round, about: nil, in: clusterState)
        }
        if case .client(let client) = command {
            uncalled.append(steps.count)
            rounds.expect(client.request, ofCommand: step.sequence)
        }
        steps.append(step)
    }

    /// Messages have other numbers when the script is played, so the link's oldest message is named instead.
    private func describe(_ action: MessageAction, of sent: MessageSent, in step: inout Step, given state: ClusterState)
    {
        let message = sent.message
        let link = ClusterState.LinkID(from: message.from, to: message.to)
        step.link = link
        step.command = .messages(action, .oldest(link.reference, count: 1))
        step.index = state.inFlight.all.count {
            $0.sent.message.from == link.from && $0.sent.message.to == link.to && $0.sent.number <= sent.number
        }
        step.progress = rounds.round(of: message, in: state).map { RoundProgress(of: $0, about: message, in: state) }
        let isOldNews = message.match.map { $0 == state[link.to]?.peers[link.from]?.match } ?? false
        step.isRoutine = message.isHeartbeat || isOldNews
    }

    private mutating func note(_ delivered: MessageDelivered) {
        guard let step = steps.last, let progress = step.progress, now - step.at < .milliseconds(1) else { return }
        if progress.dueRequests.contains(delivered.number) { steps[steps.count - 1].lateArrivals.append(delivered.to) }
    }

    /// Adds a call's number to the command that made the call. Clients call in the order of their commands.
    private mutating func note(_ call: ClientCall) {
        guard call.owner == .user else { return }
        let place = uncalled.firstIndex { index in
            guard case .client(let command) = steps[index].command else { return false }
            let isSameRequest = command.request.shortened == call.request.shortened
            return isSameRequest && command.client == call.client && command.isRetry == call.isRetry
        }
        if let place {
            steps[uncalled.remove(at: place)].call = call.call
        } else if !call.request.isRead, omitted == 0 {
            foreignWrites += 1
        }
    }

    private mutating func apply(_ change: NodeEvent, given clusterState: ClusterState) {
        switch change {
        case .started:
            hadDisks = clusterState.hadDisks
            start = start ?? now
        case .timerHeld, .timerFreed: hasHeldTimers = clusterState.nodes.contains { $0.isTimerHeld }
        case .raft(.termChanged), .stopped, .failed, .state: break
        default: return
        }
        noteLeader(in: clusterState)
    }

    private mutating func noteLeader(in clusterState: ClusterState) {
        leader = clusterState.leader?.id
        if leader != nil, firstElection == nil { firstElection = now }
    }
}

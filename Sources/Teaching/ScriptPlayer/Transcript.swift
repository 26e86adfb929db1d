import ClusterControl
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
    }

    /// The commands in order.
    private(set) var steps: [Step] = []
    /// Number of commands dropped because of `stepsMax`.
    private(set) var omitted = 0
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
    private var starts = 0

    /// Maximum number of commands that are kept.
    static let stepsMax = 10_000

    package init() {}

    /// Processes an event. Events must come in order.
    ///
    /// - Parameter clusterState: The cluster's state after the event.
    package mutating func apply(_ event: Event, given clusterState: ClusterState) {
        if case .began(let began) = event.kind {
            let isFrozen = frozen != nil
            self = Transcript()
            self.began = began
            if isFrozen { (freezes, frozen) = (1, 1) }
        }
        now = max(now, event.at)
        switch event.kind {
        case .command(let done): apply(done, given: clusterState)
        case .link(let state) where steps.isEmpty: latency = state.latencyMin...state.latencyMax
        case .called(let call): note(call)
        case .returned(let answer):
            guard let last = steps.indices.last, steps[last].call == answer.call, answer.result != .unknown,
                omitted == 0
            else { return }
            steps[last].answered = event.at
        case .node(_, _, let change): apply(change, given: clusterState)
        default: break
        }
    }

    private mutating func apply(_ done: CommandDone, given clusterState: ClusterState) {
        guard case .command(let command)? = try? Statement.Kind(parsing: done.text, nodes: nil) else { return }
        switch command {
        // The speed is chosen when the script is played.
        case .speed, .reset: return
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
            command: command, at: now, freeze: frozen, leader: leader, running: running,
            hasHeldTimers: hasHeldTimers, areAllTimersHeld: clusterState.nodes.allSatisfy { $0.isTimerHeld },
            timeout: clusterState.settings?.electionTimeout.last ?? .zero)
        // Messages have other numbers when the script is played, so the link's oldest message is named instead.
        if case .messages(let action, .numbered(let number)) = command {
            guard let message = clusterState.inFlight[number]?.sent.message else { return }
            let link = LinkReference(from: .node(message.from), to: .node(message.to), isBothWays: false)
            step.command = .messages(action, .oldest(link, count: 1))
            step.index = clusterState.inFlight.all.count {
                $0.sent.message.from == message.from && $0.sent.message.to == message.to && $0.sent.number <= number
            }
        }
        steps.append(step)
    }

    /// Adds a call's number to the command that made the call. Clients call in the order of their commands.
    private mutating func note(_ call: ClientCall) {
        guard Load.number(of: call.client) == nil else { return }
        let step = steps.firstIndex { step in
            guard case .client(let command) = step.command, step.call == nil else { return false }
            return command.client == call.client && command.request == call.request && command.isRetry == call.isRetry
        }
        if let step { steps[step].call = call.call }
    }

    private mutating func apply(_ change: NodeEvent, given clusterState: ClusterState) {
        switch change {
        case .started(let started):
            starts += 1
            let isFirst = starts <= began?.nodes ?? 0
            if isFirst, !started.log.isEmpty || started.snapshot != nil || started.vote != nil { hadDisks = true }
            start = start ?? now
        case .timerHeld, .timerFreed: hasHeldTimers = clusterState.nodes.contains { $0.isTimerHeld }
        case .raft(.roleChanged), .raft(.termChanged), .stopped, .failed, .state: break
        default: return
        }
        leader = clusterState.leader?.id
        if leader != nil, firstElection == nil { firstElection = now }
    }
}

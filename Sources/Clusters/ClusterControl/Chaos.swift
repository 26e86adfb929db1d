import RaftCore
import RaftEvents

/// Random faults for a demo: a kill, a pause or a partition every few seconds, each repaired before the next.
///
/// The cluster gets ordinary commands, so its events say nothing of chaos. The host passes these events to
/// ``handle(_:given:)``, and calls ``advance(on:given:isBroken:)`` after them and at ``deadline``. A fault that the user
/// repairs or changes is the user's from then on.
package struct Chaos: Sendable {
    /// The time of the next fault or repair; `nil` while chaos is off.
    package private(set) var deadline: Instant?
    private var random: Generator?
    private var fault: Fault?
    /// The command of ``fault``, until its event has arrived.
    private var unreported: Command?

    private enum Fault {
        case kill(NodeID)
        case pause(NodeID)
        /// The links that are still cut.
        case partition([LinkReference])
    }

    private static let firstDelay = Interval.milliseconds(100)
    private static let faultLengths: ClosedRange<Interval> = .seconds(2) ... .seconds(4)
    private static let calmLengths: ClosedRange<Interval> = .seconds(2) ... .seconds(3)
    /// In slow motion, these lengths shrink with the clock's rate, down to this share.
    private static let shareMin = 0.3

    package init() {}

    package var isOn: Bool { deadline != nil }

    /// Carries out `chaos on` or `chaos off`.
    ///
    /// - Parameter isBroken: True if the audit has found a violation.
    package mutating func turn(on: Bool, _ cluster: any Cluster, given state: ClusterState, isBroken: Bool)
        throws(CommandError)
    {
        if let refusal = cluster.refusal(of: .chaos) { throw refusal }
        guard on else {
            guard isOn || fault != nil else { throw CommandError("chaos is already off") }
            return end(on: cluster, given: state)
        }
        guard !isOn else { throw CommandError("chaos is already on: chaos off ends it") }
        guard !isBroken else { throw CommandError("chaos stops at a violation, and there is one: run reset first") }
        random = random ?? Generator(seed: state.began?.seed ?? 0, stream: 5)
        deadline = cluster.now + Chaos.firstDelay
    }

    /// Repairs the present fault, and causes no further one.
    package mutating func end(on cluster: any Cluster, given state: ClusterState) {
        deadline = nil
        repair(on: cluster, given: state)
    }

    /// Causes the fault or the repair that is due. After a violation, the fault stays as its evidence.
    package mutating func advance(on cluster: any Cluster, given state: ClusterState, isBroken: @autoclosure () -> Bool)
    {
        guard let due = deadline else { return }
        guard !isBroken() else { return deadline = nil }
        guard cluster.now >= due, state.rate > 0 else { return }
        if fault == nil { causeFault(on: cluster, given: state) } else { repair(on: cluster, given: state) }
        let length = random?.interval(in: fault == nil ? Chaos.calmLengths : Chaos.faultLengths) ?? .zero
        let share = max(Chaos.shareMin, min(1, state.rate))
        let election = (state.settings?.electionTimeout.last ?? .zero) * 2
        deadline = cluster.now + max(election, Interval(nanoseconds: Int64(Double(length.nanoseconds) * share)))
    }

    // MARK: - Faults

    private mutating func causeFault(on cluster: any Cluster, given state: ClusterState) {
        let awake = state.nodes.filter { $0.isRunning && !$0.isPaused && !$0.isOutside }.map { $0.id }
        guard !awake.isEmpty, var random else { return }
        defer { self.random = random }
        let drawn = awake[Int(random.below(UInt64(awake.count)))]
        let node = random.chance(0.4) ? state.leader.flatMap { awake.contains($0.id) ? $0.id : nil } ?? drawn : drawn
        // A partition would also heal the links that the user has cut.
        let maySplit = state.nodes.count > 1 && !state.links.values.contains { $0.isCut }
        let command: Command
        switch random.below(maySplit ? 3 : 2) {
        case 0: (fault, command) = (.kill(node), .nodes(.kill, [.node(node)]))
        case 1: (fault, command) = (.pause(node), .nodes(.pause, [.node(node)]))
        default:
            let side = state.minority(around: node)
            let others = state.nodes.map { $0.id }.filter { !side.contains($0) }
            fault = .partition(side.flatMap { one in others.map { LinkReference(from: .node(one), to: .node($0)) } })
            command = state.partition(cuttingOff: side)
        }
        do {
            try cluster.perform(command, given: state)
            unreported = command
        } catch {
            // The user has been quicker, and the events don't show that yet.
            fault = nil
        }
    }

    private mutating func repair(on cluster: any Cluster, given state: ClusterState) {
        guard let fault else { return }
        self.fault = nil
        let command: Command =
            switch fault {
            case .kill(let node): .nodes(.revive, [.node(node)])
            case .pause(let node): .nodes(.resume, [.node(node)])
            case .partition(let links): .links(.heal, links)
            }
        // A repair fails only if its fault is already gone.
        _ = try? cluster.perform(command, given: state)
    }

    // MARK: - The user's commands

    /// Gives up the fault, or those of its links, that other commands have changed.
    package mutating func handle(_ events: [Event], given state: @autoclosure () -> ClusterState) {
        guard isOn || fault != nil else { return }
        for event in events {
            if case .began = event.kind { self = Chaos() }
            guard case .command(let done) = event.kind, let command = done.command else {
                if unreported == nil { noteEffect(event.kind) }
                continue
            }
            if command == unreported {
                unreported = nil
            } else if unreported == nil, command.has(.cutsLinks), command != .undo {
                noteCut(by: command, state())
            }
        }
    }

    private mutating func noteEffect(_ event: Event.Kind) {
        switch (fault, event) {
        case (.kill(let own)?, .node(let node, _, .started)), (.pause(let own)?, .node(let node, _, .resumed)),
            (.pause(let own)?, .node(let node, _, .stopped)):
            if node == own { fault = nil }
        // The node would start with an empty disk.
        case (.kill(let own)?, .node(let node, _, .stopped(let stop))):
            if node == own, stop.how == .wipe { fault = nil }
        case (.partition?, .link(let link)) where !link.isCut: release { $0 == [.node(link.from), .node(link.to)] }
        default: break
        }
    }

    private mutating func noteCut(by command: Command, _ state: ClusterState) {
        func resolved(_ nodes: [NodeReference]) -> Set<NodeReference> {
            Set(nodes.compactMap { state.node($0) }.map { .node($0) })
        }
        switch command {
        case .isolate(let node): release { $0.isSuperset(of: resolved([node])) }
        case .links(_, let links): release { ends in links.contains { resolved([$0.from, $0.to]) == ends } }
        default: release { _ in true }
        }
    }

    /// Leaves the links with these ends to the user.
    private mutating func release(where isUsers: (Set<NodeReference>) -> Bool) {
        guard case .partition(let links)? = fault else { return }
        let own = links.filter { !isUsers([$0.from, $0.to]) }
        fault = own.isEmpty ? nil : .partition(own)
    }
}

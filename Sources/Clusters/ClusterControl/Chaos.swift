import KeyValue
import RaftCore
import RaftEvents

/// Random faults for a demo: a kill, a pause or a partition every few seconds, each repaired before the next.
///
/// This type chooses the faults and their times. The cluster knows which of its faults is chaos's
/// (``Cluster/chaosFault``). The host passes the cluster's events to ``handle(_:)``, and calls
/// ``advance(on:given:isBroken:)`` after them and at ``deadline``.
package struct Chaos: Sendable {
    package private(set) var isOn: Bool = false
    /// The time of the next fault or repair; `nil` if there will be none.
    package private(set) var deadline: Instant?
    private var random: Generator?

    private static let firstDelay = Interval.milliseconds(100)
    private static let faultLengths: ClosedRange<Interval> = .seconds(2) ... .seconds(4)
    private static let calmLengths: ClosedRange<Interval> = .seconds(2) ... .seconds(3)
    /// In slow motion, these lengths shrink with the clock's rate, down to this share.
    private static let shareMin = 0.3

    package init() {}

    /// Creates the chaos of a cluster that continues from an earlier moment. It is off, but repairs the fault of that moment.
    package init(inheriting cluster: any Cluster, given state: ClusterState) {
        guard !cluster.chaosFault.isEmpty else { return }
        deadline = cluster.now + Chaos.shortened(Chaos.faultLengths.upperBound, in: state)
    }

    /// Carries out `chaos on` or `chaos off`.
    ///
    /// - Parameter isBroken: True if the audit has found a violation.
    package mutating func turn(on: Bool, _ cluster: any Cluster, given state: ClusterState, isBroken: Bool)
        throws(CommandError)
    {
        if let refusal = cluster.refusal(of: .chaos) { throw refusal }
        guard on else {
            guard isOn || !cluster.chaosFault.isEmpty else { throw CommandError("chaos is already off") }
            return end(on: cluster, given: state)
        }
        guard !isOn else { throw CommandError("chaos is already on: chaos off ends it") }
        guard !isBroken else { throw CommandError("chaos stops at a violation, and there is one", remedy: .reset) }
        random = random ?? Generator(seed: state.began?.seed ?? 0, stream: 5)
        isOn = true
        deadline = cluster.now + Chaos.firstDelay
    }

    /// Repairs the present fault, and causes no further one.
    package mutating func end(on cluster: any Cluster, given state: ClusterState) {
        stop()
        repair(on: cluster, given: state)
    }

    /// Ends chaos if the cluster has reset itself.
    package mutating func handle(_ events: [Event]) {
        guard deadline != nil else { return }
        for event in events { if case .began = event.kind { self = Chaos() } }
    }

    /// Causes the fault or the repair that is due. After a violation, the fault stays as its evidence.
    // Embedded Swift 6.3 crashes if this is inlined where the cluster is an `any RunningCluster`.
    @inline(never)
    package mutating func advance(on cluster: any Cluster, given state: ClusterState, isBroken: @autoclosure () -> Bool)
    {
        guard let due = deadline else { return }
        guard !isBroken() else { return stop() }
        guard cluster.now >= due, state.rate > 0 else { return }
        guard isOn else { return end(on: cluster, given: state) }
        if cluster.chaosFault.isEmpty {
            causeFault(on: cluster, given: state)
        } else {
            repair(on: cluster, given: state)
        }
        let length = random?.interval(in: cluster.chaosFault.isEmpty ? Chaos.calmLengths : Chaos.faultLengths)
        deadline = cluster.now + Chaos.shortened(length ?? .zero, in: state)
    }

    private mutating func stop() {
        isOn = false
        deadline = nil
    }

    /// Returns a length for the clock's rate. It leaves time for two elections.
    private static func shortened(_ length: Interval, in state: ClusterState) -> Interval {
        let share = max(shareMin, min(1, state.rate))
        let elections = (state.settings?.electionTimeout.last ?? .zero) * 2
        return max(elections, Interval(nanoseconds: Int64(Double(length.nanoseconds) * share)))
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
        let command: Command =
            switch random.below(maySplit ? 3 : 2) {
            case 0: .nodes(.kill, [.node(node)])
            case 1: .nodes(.pause, [.node(node)])
            default: state.partition(cuttingOff: state.minority(around: node))
            }
        // This fails if the user has been quicker, and the events don't show that yet.
        _ = try? cluster.perform(command, by: .chaos, given: state)
    }

    private func repair(on cluster: any Cluster, given state: ClusterState) {
        guard let repair = cluster.chaosFault.repair else { return }
        // The fault is present, so its repair can't fail.
        _ = try? cluster.perform(repair, by: .chaos, given: state)
    }
}

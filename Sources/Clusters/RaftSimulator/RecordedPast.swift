import ClusterControl
import KeyValue
import RaftEvents
import RaftReplica

/// The past of a cluster of real nodes, from which simulated nodes can continue.
package struct RecordedPast: Sendable {
    /// The planner after a command, and the command's orders.
    package struct Plan: Sendable {
        let planner: CommandPlanner
        let orders: [Order]

        package init(_ planner: CommandPlanner, orders: [Order]) {
            self.planner = planner
            self.orders = orders
        }
    }

    let journal: InputJournal
    /// One plan for each of the journal's records `plan`.
    let plans: [Plan]
    let seed: UInt64
    /// A number above those of all calls so far.
    let unusedCall: UInt64

    package init(_ journal: InputJournal, plans: [Plan], seed: UInt64, unusedCall: UInt64) {
        self.journal = journal
        self.plans = plans
        self.seed = seed
        self.unusedCall = unusedCall
    }

    /// Returns simulated nodes in the state of the real ones at an earlier moment.
    func cluster(at point: BranchPoint, given clusterState: ClusterState) throws(CommandError) -> SimulatedCluster {
        if let end = journal.end, point.sequence > end.last { throw end.limit.refusal }
        var replay = JournalReplay(self, nodes: clusterState.began?.nodes ?? 1)
        var rest: [Event.Kind] = []
        for entry in journal.entries where entry.previous < point.sequence {
            let events = try replay.apply(entry.record)
            rest = Array(events.dropFirst(Int(point.sequence - entry.previous)))
        }
        guard clusterState.openCalls.allSatisfy({ replay.hasClient(named: $0.client) }) else {
            throw CommandError("a what-if can't continue an HTTP call: go back to before it, or to its answer")
        }
        return try replay.handOver(at: point, emitting: rest)
    }
}

extension InputJournal.Limit {
    fileprivate var refusal: CommandError {
        switch self {
        case .snapshot: .pastWithSnapshot
        case .bytes: CommandError("the logs are too large for a what-if: go further back, or reset the cluster")
        case .events: .forgottenPast
        }
    }
}

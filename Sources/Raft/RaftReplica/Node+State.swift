import KeyValue
import RaftCore
import RaftEvents

extension Node {
    /// The node's complete state as an event, from which a reader of events can start.
    package var state: NodeKeyframe {
        let store = machine.store
        // Omit the keys of a large store, because sorting them would block the node. `storeCount` counts them anyway.
        let keys = store.count <= 16 * NodeKeyframe.storeMax ? store.keys()?.prefix(NodeKeyframe.storeMax) ?? [] : []
        var peers: [Progressed] = []
        if case .leader(let leadership) = raft.role {
            peers = leadership.peers.map {
                Progressed(
                    peer: $0.peer, next: $0.next, match: $0.match, isProbing: $0.isProbing,
                    isCounted: raft.configuration.incarnation(of: $0.peer) == $0.incarnation, installing: $0.installing)
            }
        }
        var state = NodeKeyframe(
            incarnation: raft.incarnation, role: raft.role.name, vote: raft.votedFor, leader: raft.leader,
            commit: raft.commitIndex, applied: applied, durable: raft.durableIndex, log: TermRun.runs(of: raft.log),
            base: raft.log.reportedBase, snapshot: raft.snapshot?.last, members: raft.configuration,
            timer: raft.electionTimer, peers: peers,
            store: keys.map { .init(key: $0, value: store[$0] ?? []) }, storeCount: store.count)
        if keys.count < store.count { state.wholeStore = store }
        state.halted = raft.violation?.description
        return state
    }
}

extension TermRun {
    /// Returns the runs of entries with the same term in `log`. Terms never decrease along a log, so that a binary
    /// search finds the end of each run.
    package static func runs(of log: Log) -> [TermRun] {
        var runs: [TermRun] = []
        var start = log.firstIndex
        while let term = log.term(at: start) {
            var (low, high) = (start.rawValue, log.lastIndex.rawValue)
            while low < high {
                let middle = low + (high - low + 1) / 2
                if log.term(at: LogIndex(middle)) == term { low = middle } else { high = middle - 1 }
            }
            runs.append(TermRun(term: term, count: Int(low - start.rawValue + 1)))
            start = LogIndex(low + 1)
        }
        return runs
    }
}

extension Log {
    /// The total weight of ``reportedEntries`` in bytes, at most.
    private static let reportedWeightMax = 64 << 10

    /// The last entries as events report them; `nil` if there are none.
    var reportedEntries: [ObservedEntry]? {
        var entries: [ObservedEntry] = []
        var index = lastIndex
        var weight = 0
        while index >= firstIndex, entries.count < LogState.knownMax {
            weight += self[index].payload.weight
            guard weight <= Log.reportedWeightMax else { break }
            entries.append(ObservedEntry(self[index]))
            index = index.previous
        }
        return entries.isEmpty ? nil : entries.reversed()
    }

    /// ``Log/base`` as events report it: `nil` while no entries were removed.
    package var reportedBase: LogPosition? { base == .zero ? nil : base }
}

import RaftCore
import RaftEvents

extension Board {
    /// The number of entries from which committed ones are left out, and the largest number that remains.
    private static let lengths: ClosedRange<UInt64> = 20...200

    /// Reads what the nodes have synced to their disks.
    ///
    /// - Parameter shown: The first index of a typed board. All logs agree up to it.
    /// - Throws: ``BoardError`` if the model doesn't hold for this cluster.
    package init(disksOf state: ClusterState, from shown: UInt64 = 1) throws(BoardError) {
        try Board.check(state)
        let logs = state.nodes.map { node in
            var log = node.log
            log.truncate(from: node.durable.next)
            return log
        }
        func term(at index: LogIndex, in log: LogState) -> Term? {
            index == log.base.index ? log.base.term : log.term(at: index)
        }

        // Long logs begin at an entry that is committed, or that all nodes have.
        let longest = logs.map { $0.last.rawValue }.max() ?? 0
        let latest = longest > Board.lengths.lowerBound ? longest - Board.lengths.lowerBound + 1 : 0
        let wanted = LogIndex(max(latest, shown > 1 ? shown : 0))
        var first = LogPosition.zero
        for (node, log) in zip(state.nodes, logs) {
            let own = min(wanted, log.last)
            let isEverywhere = logs.allSatisfy { term(at: own, in: $0) == term(at: own, in: log) }
            let index = max(log.base.index, isEverywhere ? own : min(own, node.commit))
            if index > first.index, let term = term(at: index, in: log) {
                first = LogPosition(term: term, index: index)
            }
        }
        guard longest - first.index.rawValue <= Board.lengths.upperBound else {
            throw BoardError("more than \(Board.lengths.upperBound) entries aren't known to be committed")
        }

        self.init(state.nodes.map { Row(log: [], term: $0.term, vote: $0.vote) })
        omitted = max(1, first.index.rawValue) - 1
        for (node, log) in logs.enumerated() {
            rows[node].isDown = !state.nodes[node].isRunning || state.nodes[node].isPaused
            if term(at: first.index, in: log) == first.term {
                rows[node].log = (omitted..<log.last.rawValue).compactMap { term(at: LogIndex($0 + 1), in: log) }
            } else {
                rows[node].hiddenEnd = log.end
            }
        }
        if let malformation { throw BoardError(malformation) }
    }

    private static func check(_ state: ClusterState) throws(BoardError) {
        guard state.shows([.disks, .algorithm]), !state.nodes.contains(where: { $0.isUnseen }),
            let settings = state.settings
        else { throw BoardError("the disks of these nodes can't all be seen") }
        guard (1...nodesMax).contains(state.nodes.count), state.nodes.last?.id == NodeID(state.nodes.count) else {
            throw BoardError("it needs nodes with the numbers from 1 to at most \(nodesMax)")
        }
        if let rule = settings.rulesOff.first { throw BoardError("the rule \(rule) is switched off") }
        for node in state.nodes {
            if node.isStarting { throw BoardError("\(node.id) hasn't started yet") }
            if node.isWiped || node.hasForgottenVotes { throw BoardError("the disk of \(node.id) was wiped") }
            if node.halted != nil || node.failure != nil { throw BoardError("\(node.id) has failed") }
            guard !node.isDiskUncertain else {
                throw BoardError(
                    node.isRunning
                        ? "\(node.id) is replacing entries on its disk"
                        : "\(node.id) has stopped during a write, so its disk is unknown until it restarts")
            }
        }
        let members = state.nodes.map { $0.members ?? Configuration(count: state.began?.nodes ?? 0) }
        guard members.allSatisfy({ $0 == members[0] && $0.isSettled && $0.voters.count == members.count }),
            state.nodes.allSatisfy({ $0.exclusion == nil && $0.membersIndex <= $0.durable })
        else { throw BoardError("the members are changing, or not all nodes are voters") }
    }
}

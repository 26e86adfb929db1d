import RaftCore
import RaftEvents
import Testing

@testable import HTTPAPI

/// Two clusters in the statuses of nodes that have no cluster ID.
struct SplitTests {
    private func status(
        _ node: Int, leader: Int = 1, of count: Int = 3, term: UInt64 = 2, at index: UInt64 = 5, keys: Int = 1
    ) -> NodeStatus {
        NodeStatus(
            node: NodeID(node), role: node == leader ? .leader : .follower, isVoter: true, term: Term(term),
            leader: NodeID(leader),
            commit: LogIndex(index), applied: LogIndex(index), last: LogIndex(index),
            members: (1...count).map { NodeID($0) },
            keys: keys, faults: [], undo: [])
    }

    @Test("each contradiction is a proof")
    func proofs() {
        let others = [2, 3].map { status($0, leader: 2, term: 3, at: 9) }
        #expect(NodeStatus.split(among: [status(1), status(2, leader: 2)])?.contains("both lead term 2") == true)
        #expect(NodeStatus.split(among: [status(1), status(2, keys: 2)])?.contains("stores differ") == true)
        #expect(NodeStatus.split(among: [status(1), status(2, of: 5)])?.contains("members at entry 5") == true)
        #expect(NodeStatus.split(among: [status(1, of: 1)] + others)?.contains("each leads a majority") == true)
    }

    @Test("a replaced leader that lags behind a change of members proves nothing")
    func oneCluster() {
        #expect(
            NodeStatus.split(among: [status(1)] + (2...4).map { status($0, leader: 2, of: 4, term: 3, at: 9, keys: 4) })
                == nil)
    }
}

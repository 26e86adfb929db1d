import RaftCore
import RaftEvents
import Testing

@testable import RaftReplica

/// Each pair of a standing and a change.
struct NodeStandingTests {
    private static let (own, other) = (ClusterID(rawValue: 1 << 1), ClusterID(rawValue: 2 << 1))
    private static let foreigner = NodeID(7)

    private static func notice(at index: UInt64, in cluster: ClusterID = own) -> RemovalNotice {
        RemovalNotice(index: LogIndex(index), clusterID: cluster)
    }

    private static let standings: KeyValuePairs<Character, NodeStanding> = [
        "v": .voter, "n": .nonVoter, "r": .removed(notice(at: 5)), "l": .excluded(by: foreigner, .leaderless),
        "a": .excluded(by: foreigner, .alone), "f": .excluded(by: foreigner, .fewerFirstMembers), "h": .halted,
        "R": .removed(notice(at: 9)), "e": .removed(notice(at: 2)), "o": .removed(notice(at: 2, in: other)),
    ]

    /// Each change, with the standings that follow the first seven above. `m` is a member, with or without a vote.
    private static let table: [(NodeStanding.Change, String)] = [
        (.vote, "mmrlafh"),
        (.halt, "hhhhhhh"),
        (.removal(notice(at: 9)), "RRRRRRh"),
        (.removal(notice(at: 2)), "eereeeh"),
        (.removal(notice(at: 2, in: other)), "ooooooh"),
        (.foreignLeader(foreigner, .alone), "aaraaah"),
        (.peerReturned(foreigner), "vnrmmmh"),
        (.peerReturned(NodeID(2)), "vnrlafh"),
        (.ownLeader(own, commit: LogIndex(4)), "vnrmmfh"),
        (.ownLeader(own, commit: LogIndex(5)), "vnmmmfh"),
        (.ownLeader(other, commit: LogIndex(4)), "vnmmmfh"),
        (.electionWon(own), "vnrmafh"),
        (.electionWon(other), "vnmmafh"),
        (.clusterGrew, "vnrlmfh"),
    ]

    @Test("each change leads from each standing to the one in the table", arguments: [true, false])
    func table(hasVote: Bool) {
        for (change, row) in Self.table {
            for (before, letter) in zip(Self.standings, row) {
                let wanted = letter != "m" ? letter : hasVote ? "v" : "n"
                let after = before.value.after(change, hasVote: hasVote)
                #expect(after == Self.standings.first { $0.key == wanted }?.value, "\(before.value) after \(change)")
            }
        }
    }
}

import RaftCore
import Testing

@testable import RaftReplica

/// A standalone n1, whose log of two entries says that it is a voter.
struct CountedDiskTests {
    private var driver = Driver.standalone(terms: [1, 1])

    @Test("a node has no vote for as long as its leader addresses another disk")
    mutating func leader() {
        driver.receive(.entries([]), addressing: Incarnation(7))
        #expect(driver.replica.memory.standing == .nonVoter && driver.replica.otherCountedDisk == Incarnation(7))
        driver.receive(.entries([]), addressing: .first)
        #expect(driver.replica.memory.standing == .voter && driver.replica.otherCountedDisk == nil)
    }

    @Test("without a leader, a node believes only a candidate with a newer log", arguments: [1, 2, 3] as [UInt64])
    mutating func candidate(length: UInt64) {
        let last = LogPosition(term: Term(1), index: LogIndex(length))
        let request = VoteRequest(poll: .preVote, last: last, ignoresLeader: false)
        driver.receive(.voteRequest(request), addressing: Incarnation(7))
        #expect(driver.replica.memory.standing == (length == 3 ? .nonVoter : .voter))
    }
}

import RaftCore
import RaftEvents
import RaftStorage
import Testing

@testable import RaftReplica

/// A standalone n1 that starts with an empty disk, beside a cluster that exists.
struct BlankDiskTests {
    private let peers = [Configuration.Member(id: n2), Configuration.Member(id: n3)]

    @Test(
        "a blank disk gives no vote, even to a candidate that has never heard of it", arguments: [Poll.vote, .preVote])
    func noVote(poll: Poll) {
        var driver = Driver.standalone()
        let request = VoteRequest(
            poll: poll, last: LogPosition(term: Term(1), index: LogIndex(1)), ignoresLeader: false)
        let turns = driver.receive(.voteRequest(request), knowing: peers)
        #expect(turns.allSatisfy { $0.messages.isEmpty && !$0.hasWrites })
        #expect(driver.replica.memory.standing == .nonVoter)
    }

    @Test("a blank disk answers a leader only when a new incarnation is on it", arguments: [[], [2]] as [[UInt64]])
    func joining(terms: [UInt64]) {
        var driver = Driver.standalone()
        let turns = driver.receive(.entries(terms), knowing: peers) + driver.receive(.entries(terms), knowing: peers)
        #expect(turns.allSatisfy { $0.messages.isEmpty && $0.writes.isEmpty })
        #expect(turns.first?.identity?.incarnation == Incarnation(2))
        driver.writeAll()
        driver.receive(.entries(terms), knowing: peers)
        #expect(driver.happen(.written).flatMap(\.messages).first?.message.incarnation == Incarnation(2))
        #expect(driver.replica.memory.standing == .nonVoter)
    }

    @Test("the new incarnation is above the lost one, and at least the spare one", arguments: [(9, 5, 10), (1, 5, 5)])
    func newIncarnation(lost: Int, spare: Int, expected: Int) {
        var driver = Driver.standalone()
        driver.replica.spareIncarnation = Incarnation(UInt32(spare))
        driver.receive(.entries([]), knowing: [.init(id: n1, incarnation: Incarnation(UInt32(lost)))])
        driver.writeAll()
        #expect(driver.replica.memory.node?.raft.incarnation == Incarnation(UInt32(expected)))
    }

    @Test("a node stores its leader's list with its first entry, and lists itself only when that entry is on disk")
    func learning() {
        var driver = Driver.joining()
        driver.receive(.entries([]), knowing: peers)
        driver.writeAll()
        #expect(driver.receive(.entries([2]), knowing: peers).first?.identity?.knownLogs.owners == peers)
        func stamp(_ turns: [Replica.Actions]) -> [NodeID]? {
            turns.flatMap(\.messages).last?.message.knownLogs?.logs.owners.map(\.id)
        }
        #expect(stamp(driver.receive(.entries([]), knowing: peers)) == [n2, n3])
        #expect(stamp(driver.happen(.written)) == [n1, n2, n3])
    }

    @Test("a wiped node doesn't start empty when its disk can't be brought back")
    func failedUndo() {
        var driver = Driver.standalone(terms: [1])
        driver.happen(.intervention(.stop(.wipe)))
        driver.happen(.diskOperationEnded(failure: nil), .intervention(.unwipe), .intervention(.start))
        driver.happen(.diskOperationEnded(failure: "the disk is missing"))
        #expect(driver.replica.isSettled && driver.replica.faults[n1].isWiped)
    }
}

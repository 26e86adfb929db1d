import RaftCore
import RaftStorage
import Testing

@testable import RaftReplica

/// A standalone n1 that starts with an empty disk.
struct LostLogTests {
    private static let voteRequest = Message.Body.voteRequest(
        VoteRequest(poll: .vote, last: LogPosition(term: Term(1), index: LogIndex(1)), ignoresLeader: false))
    private let peers = [Configuration.Member(id: n2), Configuration.Member(id: n3)]

    @Test(
        "a node that hears of its old log answers nothing until a new incarnation is on disk",
        arguments: [voteRequest, .entries([]), .entries([2])])
    func noticed(body: Message.Body) {
        var driver = Driver.standalone()
        let turns = driver.receive(body, knowing: [.init(id: n1)]) + driver.receive(body, from: n3, knowing: peers)
        #expect(turns.allSatisfy { $0.messages.isEmpty && $0.writes.isEmpty })
        #expect(turns.first?.identity?.incarnation == Incarnation(2))
        driver.writeAll()
        driver.receive(body, knowing: [.init(id: n1)])
        #expect(driver.happen(.written).flatMap(\.messages).first?.message.incarnation == Incarnation(2))
        #expect(driver.replica.memory.standing == .nonVoter && driver.replica.memory.node?.raft.votedFor == nil)
    }

    @Test("the new incarnation is above the lost one, and at least the spare one", arguments: [(9, 5, 10), (1, 5, 5)])
    func newIncarnation(lost: Int, spare: Int, expected: Int) {
        var driver = Driver.standalone()
        driver.replica.spareIncarnation = Incarnation(UInt32(spare))
        driver.receive(.entries([]), knowing: [.init(id: n1, incarnation: Incarnation(UInt32(lost)))])
        driver.writeAll()
        #expect(driver.replica.memory.node?.raft.incarnation == Incarnation(UInt32(expected)))
    }

    @Test("a first member that starts late votes")
    func lateMember() {
        var driver = Driver.standalone()
        driver.receive(Self.voteRequest, knowing: peers)
        #expect(driver.replica.memory.node?.raft.votedFor == n2)
    }

    @Test("a node stores its leader's list with its first entry, and lists itself only when that entry is on disk")
    func learning() {
        var driver = Driver.standalone()
        driver.receive(.entries([]), knowing: peers)
        driver.writeAll()
        #expect(driver.receive(.entries([2]), knowing: peers).first?.identity?.knownLogs.owners == peers)
        func stamp(_ turns: [Replica.Actions]) -> [NodeID]? {
            turns.flatMap(\.messages).last?.message.knownLogs?.logs.owners.map(\.id)
        }
        #expect(stamp(driver.receive(.entries([]), knowing: peers)) == [n2, n3])
        #expect(stamp(driver.happen(.written)) == [n1, n2, n3])
    }

    @Test("a leader of an earlier version is remembered once it has committed an entry", arguments: [0, 1] as [UInt64])
    func olderLeader(commit: UInt64) {
        var driver = Driver.standalone()
        driver.receive(.entries([2], commit: commit))
        driver.writeAll()
        #expect(driver.replica.knowsLog(of: n2) == (commit == 1))
    }
}

import ByteCoding
import RaftCore
import RaftEvents
import RaftStorage
import Testing

@testable import RaftReplica

/// The first members of a standalone n1, which is started as one of three.
struct FirstMembersTests {
    private static let bound = ClusterID(rawValue: 43)

    private func input(
        _ body: Message.Body, from peer: NodeID = n2, of count: Int, _ clusterID: ClusterID, areInForce: Bool = true
    ) -> Replica.Input {
        var message = Message(from: peer, incarnation: .first, to: n1, term: Term(1), body: body)
        message.clusterID = clusterID
        if count > 0 { message.firstMembers = FirstMembers(Configuration(count: count).voters, areInForce: areInForce) }
        return .message(message, number: 1)
    }

    private let heartbeat = Message.Body.append(
        AppendEntries(previous: .zero, entries: [], commit: .zero, round: .zero))

    @Test("an empty node adopts its leader's first members, and writes them to its disk")
    func adoption() {
        var driver = Driver.joining()
        let turns = driver.happen(input(heartbeat, of: 5, Self.bound))
        #expect(turns.first?.identity?.configuration == Configuration(count: 5))
        #expect(driver.replica.memory.node?.raft.configuration == Configuration(count: 5))
    }

    @Test("an emptied node that once began the cluster alone doesn't become its own majority")
    func formerFounder() {
        var driver = Driver.joining()
        driver.happen(input(heartbeat, of: 1, Self.bound, areInForce: false))
        #expect(driver.replica.memory.node?.raft.configuration == Configuration(count: 3))
    }

    @Test(
        "on a log of 0.1.0, other first members exclude a node only while they are in force",
        arguments: [(5, true, true), (5, false, false), (0, true, false), (3, true, false)])
    func olderLog(count: Int, areInForce: Bool, isExcluded: Bool) {
        var driver = Driver.standalone(terms: [1], clusterID: Self.bound)
        driver.happen(input(heartbeat, of: count, Self.bound, areInForce: areInForce))
        // A leader with its own first members doesn't end that, because both sides would serve.
        if isExcluded { driver.happen(input(heartbeat, from: n3, of: 3, Self.bound)) }
        #expect((driver.replica.exclusion == .foreign) == isExcluded)
    }

    @Test("an empty node that two clusters call in one term follows the first")
    func twoCallers() {
        var driver = Driver.joining()
        driver.happen(input(heartbeat, of: 3, Self.bound), input(heartbeat, from: n3, of: 3, ClusterID(rawValue: 45)))
        #expect(driver.replica.exclusion == nil && driver.replica.memory.node?.raft.leader == n2)
    }

    @Test("a late heartbeat from before the first entry isn't reported as one of another cluster")
    func lateHeartbeat() {
        var driver = Driver.joining()
        let append = AppendEntries(
            previous: .zero, entries: [Entry(term: Term(1), payload: .noop)], commit: LogIndex(1), round: .zero)
        driver.happen(input(.append(append), of: 3, Self.bound), input(heartbeat, of: 3, ClusterID()))
        #expect(driver.replica.clusterID == Self.bound && !driver.replica.memory.hasMetStrangers)
    }

    @Test("a removal ends when an empty node joins another cluster", arguments: [43, 45] as [UInt64])
    func removal(caller: UInt64) {
        var driver = Driver.joining()
        let notice = RemovalNotice(index: LogIndex(50), clusterID: Self.bound)
        driver.happen(.notice(.removal(notice)), input(heartbeat, of: 3, ClusterID(rawValue: caller)))
        #expect(driver.replica.memory.standing == (caller == 43 ? .removed(notice) : .nonVoter))
    }

    @Test("a node stores that it has lost its disk, and doesn't vote after a restart")
    func lostDisk() throws {
        var append = AppendEntries(previous: .zero, entries: [], commit: .zero, round: .zero)
        append.acknowledged = LogIndex(3)
        var first = Driver.standalone(terms: [1], clusterID: Self.bound)
        let stored = try #require(first.happen(input(.append(append), of: 3, Self.bound)).compactMap(\.identity).last)
        let loss = try Identity(decoding: stored.encoded()).loss
        var second = Driver.standalone(terms: [1], clusterID: Self.bound, loss: loss)
        let request = VoteRequest(poll: .preVote, last: .zero, ignoresLeader: false)
        #expect(second.happen(input(.voteRequest(request), of: 3, Self.bound)).flatMap(\.messages).isEmpty)
        #expect(second.replica.memory.standing == .halted && second.replica.deadline == nil)
    }

    @Test("a node with a snapshot doesn't claim that its first members were never changed")
    func snapshot() {
        var driver = Driver.standalone(clusterID: Self.bound)
        let append = AppendEntries(
            previous: .zero, entries: [Entry(term: Term(1), payload: .noop)], commit: LogIndex(1), round: .zero)
        driver.happen(input(.append(append), of: 3, Self.bound))
        driver.writeAll()
        #expect(driver.replica.statedMembers.areInForce)
        driver.happen(.intervention(.snapshot))
        driver.happen(.snapshotWritten(.taken(size: 1, digest: 0)))
        #expect(!driver.replica.statedMembers.areInForce && driver.replica.knownFirstMembers.areInForce)
    }
}

import ByteCoding
import KeyValue
import RaftCore
import RaftEvents
import RaftStorage
import Testing

@testable import RaftReplica

/// The first members of a standalone n1, which is started as one of three.
struct BootstrapTests {
    private static let bound = ClusterID(rawValue: 43)

    private func driver(_ recovered: Recovered = Recovered(), loss: Identity.Loss? = nil) -> Driver {
        var driver = Driver(of: 3)
        driver.replica.checksFirstMembers = true
        driver.happen(.intervention(.start))
        var disk = OpenedDisk(identity: driver.replica.identity, recovered: recovered, machine: StateMachine())
        disk.identity.loss = loss
        driver.happen(.opened(disk, port: nil), .diskOperationEnded(failure: nil))
        return driver
    }

    private func input(
        _ body: Message.Body, from peer: NodeID = n2, of count: Int, _ clusterID: ClusterID, areInForce: Bool = true
    ) -> Replica.Input {
        var message = Message(from: peer, incarnation: .first, to: n1, term: Term(1), body: body)
        message.clusterID = clusterID
        if count > 0 { message.firstMembers = FirstMembers(Configuration(count: count).voters, areInForce: areInForce) }
        return .message(message, number: 1)
    }

    private let refusal = Message.Body.voteResponse(VoteResponse(poll: .preVote, isGranted: false))
    private let heartbeat = Message.Body.append(
        AppendEntries(previous: .zero, entries: [], commit: .zero, round: .zero))

    /// Returns the whole seconds until the node asks for votes; `nil` if it doesn't within a minute.
    private func secondsUntilElection(after inputs: Replica.Input...) -> Int64? {
        var driver = driver()
        for input in inputs { driver.happen(input) }
        driver.writeAll()
        while let deadline = driver.replica.deadline, deadline < .zero + .seconds(60) {
            driver.now = deadline
            let messages = driver.happen(.time).flatMap(\.messages)
            if messages.contains(where: { !$0.message.isBootstrapProbe }) {
                return deadline.nanoseconds / 1_000_000_000
            }
        }
        return nil
    }

    @Test("an empty node founds a cluster if its peers agree or stay silent, and never beside one that exists")
    func bootstrap() {
        #expect(
            secondsUntilElection(
                after: input(refusal, of: 3, ClusterID()), input(refusal, from: n3, of: 3, ClusterID()))
                == 0)
        #expect(secondsUntilElection() == 1)
        #expect(secondsUntilElection(after: input(refusal, of: 5, ClusterID())) == 3)
        #expect(secondsUntilElection(after: .rejected(by: n2)) == nil)
        #expect(secondsUntilElection(after: .rejected(by: n2), input(refusal, of: 3, ClusterID())) == 1)
        #expect(secondsUntilElection(after: .peerIsReading(n2), input(refusal, from: n3, of: 3, ClusterID())) == nil)
        #expect(secondsUntilElection(after: .peerIsReading(n2), input(refusal, of: 3, ClusterID())) == 1)
        #expect(secondsUntilElection(after: input(refusal, of: 0, Self.bound)) == nil)
    }

    @Test("an empty node adopts its leader's first members, and writes them to its disk")
    func adoption() {
        var driver = driver()
        let turns = driver.happen(input(heartbeat, of: 5, Self.bound))
        #expect(turns.first?.identity?.configuration == Configuration(count: 5))
        #expect(driver.replica.memory.node?.raft.configuration == Configuration(count: 5))
    }

    @Test("an emptied node that once began the cluster alone doesn't become its own majority")
    func formerFounder() {
        var driver = driver()
        driver.happen(input(heartbeat, of: 1, Self.bound, areInForce: false))
        #expect(driver.replica.memory.node?.raft.configuration == Configuration(count: 3))
    }

    @Test(
        "on a log of 0.1.0, other first members exclude a node only while they are in force",
        arguments: [(5, true, true), (5, false, false), (0, true, false), (3, true, false)])
    func olderLog(count: Int, areInForce: Bool, isExcluded: Bool) {
        var recovered = Recovered()
        recovered.hardState = HardState(term: Term(1))
        recovered.entries = [Entry(term: Term(1), payload: .noop)]
        recovered.clusterID = Self.bound
        var driver = driver(recovered)
        driver.happen(input(heartbeat, of: count, Self.bound, areInForce: areInForce))
        // A leader with its own first members doesn't end that, because both sides would serve.
        if isExcluded { driver.happen(input(heartbeat, from: n3, of: 3, Self.bound)) }
        #expect((driver.replica.exclusion == .foreign) == isExcluded)
    }

    @Test("an empty node that two clusters call in one term follows the first")
    func twoCallers() {
        var driver = driver()
        driver.happen(input(heartbeat, of: 3, Self.bound), input(heartbeat, from: n3, of: 3, ClusterID(rawValue: 45)))
        #expect(driver.replica.memory.standing == .voter && driver.replica.memory.node?.raft.leader == n2)
    }

    @Test("a late heartbeat from before the first entry isn't reported as one of another cluster")
    func lateHeartbeat() {
        var driver = driver()
        let append = AppendEntries(
            previous: .zero, entries: [Entry(term: Term(1), payload: .noop)], commit: LogIndex(1), round: .zero)
        driver.happen(input(.append(append), of: 3, Self.bound), input(heartbeat, of: 3, ClusterID()))
        #expect(driver.replica.clusterID == Self.bound && !driver.replica.memory.hasMetStrangers)
    }

    @Test("a removal ends when an empty node joins another cluster", arguments: [43, 45] as [UInt64])
    func removal(caller: UInt64) {
        var driver = driver()
        let notice = RemovalNotice(index: LogIndex(50), clusterID: Self.bound)
        driver.happen(.notice(notice), input(heartbeat, of: 3, ClusterID(rawValue: caller)))
        #expect(driver.replica.memory.standing == (caller == 43 ? .removed(notice) : .voter))
    }

    @Test("a node stores that it has lost its disk, and doesn't vote after a restart")
    func lostDisk() throws {
        var append = AppendEntries(previous: .zero, entries: [], commit: .zero, round: .zero)
        append.acknowledged = LogIndex(3)
        var first = driver()
        let stored = try #require(first.happen(input(.append(append), of: 3, Self.bound)).compactMap(\.identity).last)
        var second = driver(loss: try Identity(decoding: stored.encoded()).loss)
        let request = VoteRequest(poll: .preVote, last: .zero, ignoresLeader: false)
        #expect(second.happen(input(.voteRequest(request), of: 3, Self.bound)).flatMap(\.messages).isEmpty)
        #expect(second.replica.memory.standing == .halted && second.replica.deadline == nil)
    }

    @Test("a node with a snapshot doesn't claim that its first members were never changed")
    func snapshot() {
        var driver = driver()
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

import KeyValue
import RaftCore
import RaftEvents
import RaftStorage
import Testing

@testable import RaftReplica

/// Three standalone nodes with empty disks. Their roll calls arrive, but Raft's messages don't.
struct FoundingTests {
    private var nodes = [n1, n2, n3].map { FoundingTests.node($0) }
    /// The ID on each disk.
    private var marks = [ClusterID(), ClusterID(), ClusterID()]
    private var stalled: Set<Int> = []
    private var candidates = NodeSet()
    private var calls: [RollCall] = []

    private static func node(_ id: NodeID, of count: Int = 3, disk: Recovered = Recovered(), seed: UInt64 = 1) -> Driver
    {
        var driver = Driver(id, of: count)
        driver.replica = Replica(identity: driver.replica.identity, settings: Settings(), seed: seed)
        driver.replica.isStandalone = true
        driver.happen(.intervention(.start))
        let opened = OpenedDisk(identity: driver.replica.identity, recovered: disk, machine: StateMachine())
        driver.happen(.opened(opened, port: nil), .diskOperationEnded(failure: nil))
        return driver
    }

    /// Lets the nodes at these indices run for this many heartbeats.
    private mutating func run(_ running: [Int] = [0, 1, 2], heartbeats: Int = 30) {
        for _ in 1...heartbeats {
            let now = (nodes.map(\.now).max() ?? .zero) + Settings().timing.heartbeat
            for index in nodes.indices { nodes[index].now = now }
            for index in running { handle(.time, on: index, among: running) }
        }
    }

    private mutating func handle(_ input: Replica.Input, on index: Int, among running: [Int]) {
        for turn in nodes[index].happen(input) {
            if !turn.messages.isEmpty { candidates.insert(nodes[index].replica.id) }
            if turn.hasWrites, !stalled.contains(index) {
                marks[index] = turn.clusterID ?? marks[index]
                handle(.written, on: index, among: running)
            }
            for (notice, peer) in turn.notices {
                if case .rollCall(let call) = notice { calls.append(call) }
                if let target = running.first(where: { nodes[$0].replica.id == peer }) {
                    handle(.notice(notice), on: target, among: running)
                }
            }
        }
    }

    private var obstacle: Founding.Obstacle? { nodes[0].replica.memory.founding?.obstacle }
    private var isFounded: Bool { !candidates.isEmpty && Set(marks).count == 1 && marks[0].isBound }
    private var hasNotBegun: Bool { candidates.isEmpty && !marks.contains { $0.isBound } }

    @Test("a majority of empty nodes waits for the last first member, and says so")
    mutating func waiting() {
        run([0, 1], heartbeats: 100)
        handle(.intervention(.campaign), on: 0, among: [0, 1])
        #expect(hasNotBegun && obstacle == .silence(of: [n3]) && nodes[0].replica.memory.standing == .nonVoter)
        run()
        #expect(isFounded && nodes.allSatisfy { $0.replica.memory.standing == .voter })
    }

    @Test("no node holds an election while one mark isn't durable")
    mutating func slowDisk() {
        stalled = [2]
        run()
        #expect(candidates.isEmpty && marks[0].isBound && obstacle == .unmarked([n3]))
    }

    @Test("the founding is completed after a crash in any of its rounds", arguments: 1...4)
    mutating func crash(after heartbeats: Int) {
        run(heartbeats: heartbeats)
        var disk = Recovered()
        disk.clusterID = marks[2]
        nodes[2] = FoundingTests.node(n3, disk: disk, seed: 2)
        run()
        #expect(isFounded)
    }

    @Test("a peer with a log, in a later term, or with other members prevents a new cluster", arguments: 0...2)
    mutating func objection(kind: Int) {
        var disk = Recovered()
        if kind < 2 { disk.hardState = HardState(term: Term(1)) }
        if kind == 0 { disk.entries = [Entry(term: Term(1), payload: .noop)] }
        nodes[2] = FoundingTests.node(n3, of: kind == 2 ? 4 : 3, disk: disk)
        run()
        let expected: [Founding.Obstacle] = [
            .cluster(of: n3, voters: [n1, n2, n3]), .spareDisk(of: n3), .otherMembers(of: n3, [1, 2, 3, 4]),
        ]
        #expect(obstacle == expected[kind] && !marks.contains { $0.isBound } && !candidates.contains(n1))
    }

    @Test("late answers from the founding don't give a second disk the cluster's mark")
    mutating func lateAnswers() {
        run()
        nodes[0] = FoundingTests.node(n1, seed: 2)
        for call in calls where call.from != n1 {
            handle(.notice(.rollCall(call)), on: 0, among: [0])
            run([0], heartbeats: 1)
        }
        #expect(nodes[0].replica.isBlank)
    }

    @Test("a marked disk without a log votes only in the cluster that it has founded", arguments: [43, 45] as [UInt64])
    func markedDisk(cluster: UInt64) {
        var driver = Driver.standalone(clusterID: ClusterID(rawValue: 43))
        let request = VoteRequest(
            poll: .vote, last: LogPosition(term: Term(1), index: LogIndex(1)), ignoresLeader: false)
        var message = Message(from: n2, incarnation: .first, to: n1, term: Term(2), body: .voteRequest(request))
        message.clusterID = ClusterID(rawValue: cluster)
        driver.happen(.message(message, number: 1))
        #expect(driver.replica.memory.node?.raft.votedFor == (cluster == 43 ? n2 : nil))
    }
}

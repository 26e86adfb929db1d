import ClusterControl
import ClusterTime
import KeyValue
import RaftCore
import RaftEvents
import Testing

/// The conversion of commands into orders, without a cluster.
struct CommandPlannerTests {
    private var planner = CommandPlanner(
        nodes: (1...3).map { NodeID($0) }, settings: Settings(), speed: 1, latency: .zero ... .zero)

    init() { _ = planner.startAll() }

    private func node(_ number: Int) -> NodeReference { .node(NodeID(number)) }

    private mutating func orders(_ command: Command, given clusterState: ClusterState = ClusterState()) throws
        -> [Order]
    {
        try planner.plan(command, given: clusterState).orders
    }

    private mutating func refusal(_ command: Command, given clusterState: ClusterState = ClusterState()) -> String? {
        do {
            _ = try planner.plan(command, given: clusterState)
            return nil
        } catch {
            return error.description
        }
    }

    @Test("a command that is impossible for one of its nodes changes none of them")
    mutating func wholeOrNothing() throws {
        #expect(refusal(.nodes(.kill, [node(1), node(9)]))?.contains("n9") == true)
        #expect(try orders(.nodes(.kill, [node(1)])) == [.node(NodeID(1), .stop(.kill))], "n1 was not killed before")
        #expect(refusal(.nodes(.kill, [node(2), node(1)]))?.contains("n1") == true)
        #expect(refusal(.nodes(.kill, [node(2), node(2)]))?.contains("n2") == true, "not twice in one line either")
        #expect(try orders(.undo) == [.node(NodeID(1), .start)])
    }

    @Test("undo reverts everything that one command did, except what was repaired by hand since")
    mutating func undoesWholeCommands() throws {
        _ = try orders(.disk(node(1), .full))
        _ = try orders(.nodes(.kill, [node(1), node(2), node(3)]))
        _ = try orders(.nodes(.revive, [node(2)]))
        #expect(try orders(.undo) == [.node(NodeID(3), .start), .node(NodeID(1), .start)])
        #expect(try orders(.undo) == [.node(NodeID(1), .disk(.ok))])
    }

    @Test("undo names the command that it reverts")
    mutating func takenBack() throws {
        _ = try orders(.nodes(.kill, [node(1), node(2)]))
        _ = try orders(.disk(node(3), .full))
        #expect(try planner.plan(.undo, given: ClusterState()).done.takesBack == "disk 3 full")
        #expect(try planner.plan(.freeze, given: ClusterState()).done.takesBack == nil)
        #expect(try planner.plan(.undo, given: ClusterState()).done.takesBack == "kill 1 2")
    }

    @Test("undo still reverts a whole command after more faults than are kept")
    mutating func undoesAfterMany() throws {
        for _ in 0..<200 {
            _ = try orders(.nodes(.kill, [node(2)]))
            _ = try orders(.nodes(.revive, [node(2)]))
        }
        _ = try orders(.nodes(.kill, [node(1), node(3)]))
        #expect(try orders(.undo) == [.node(NodeID(3), .start), .node(NodeID(1), .start)])
    }

    @Test("undo reverts the latest fault that still exists, and skips those that were repaired by hand")
    mutating func undo() throws {
        _ = try orders(.nodes(.kill, [node(1)]))
        _ = try orders(.nodes(.wipe, [node(2)]))
        _ = try orders(.nodes(.pause, [node(3)]))
        _ = try orders(.nodes(.resume, [node(3)]))
        #expect(try orders(.undo) == [.node(NodeID(2), .unwipe), .node(NodeID(2), .start)])
        #expect(try orders(.undo) == [.node(NodeID(1), .start)])
        #expect(refusal(.undo) != nil)
    }

    @Test("a disk can't be wiped twice, until it is restored")
    mutating func wipeTwice() throws {
        _ = try orders(.nodes(.wipe, [node(3)]))
        #expect(refusal(.nodes(.wipe, [node(3)]))?.contains("n3") == true)
        #expect(try orders(.undo) == [.node(NodeID(3), .unwipe), .node(NodeID(3), .start)])
        _ = try orders(.nodes(.wipe, [node(3)]))
    }

    @Test("a partition cuts the links between groups and heals those within, and undo reverts all of it")
    mutating func partition() throws {
        _ = try orders(.links(.cut, [LinkReference(from: node(1), to: node(2))]))
        let orders = try orders(.partition([[node(1), node(2)], [node(3)]]))
        #expect(orders.count { if case .node(_, .link(_, .cut)) = $0 { true } else { false } } == 4)
        #expect(orders.count { if case .node(_, .link(_, .heal)) = $0 { true } else { false } } == 2)
        #expect(refusal(.partition([[node(1), node(2)], [node(3)]])) != nil, "the cluster has this partition")
        #expect(try self.orders(.undo).count == 6)
        #expect(
            refusal(.links(.cut, [LinkReference(from: node(1), to: node(2))])) != nil, "undo restored the first cut")
    }

    @Test("undo skips a partition whose cuts are healed")
    mutating func healedPartition() throws {
        _ = try orders(.nodes(.kill, [node(1)]))
        _ = try orders(.links(.cut, [LinkReference(from: node(1), to: node(2))]))
        _ = try orders(.partition([[node(1), node(2)], [node(3)]]))
        _ = try orders(.links(.heal, []))
        #expect(try orders(.undo) == [.node(NodeID(1), .start)])
    }

    @Test("steps need a frozen clock")
    mutating func steps() throws {
        #expect(refusal(.step(1))?.contains("freeze") == true)
        _ = try orders(.freeze)
        #expect(try orders(.step(3)) == [.step(3)])
        #expect(refusal(.step(0))?.contains("10000") == true)
        #expect(refusal(.step(10_001))?.contains("10000") == true)
        _ = try orders(.thaw)
        #expect(refusal(.step(1)) != nil)
    }

    @Test("a load can be stopped once, and its clients' names are reserved")
    mutating func load() throws {
        #expect(refusal(.load(nil)) != nil)
        #expect(refusal(.load(Load(rate: 0)))?.contains("100000/s") == true)
        #expect(refusal(.load(Load(rate: 9, clients: 257)))?.contains("256") == true)
        #expect(try orders(.load(Load(rate: 9))) == [.load(Load(rate: 9, clients: 16))])
        #expect(try orders(.load(Load(rate: 10))) == [.load(Load(rate: 10))], "another rate takes its place")
        #expect(try orders(.load(nil)) == [.load(nil)])
        #expect(refusal(.load(nil)) != nil)
        _ = try orders(.load(Load(rate: 9)))
        _ = try orders(.reset)
        #expect(refusal(.load(nil)) != nil, "a fresh cluster has none")
        let call = ClientCommand(.write(.set(key: [1], value: [1])), client: "load3")
        #expect(refusal(.client(call))?.contains("load3") == true)
        _ = try orders(.client(ClientCommand(.write(.set(key: [1], value: [1])), client: "loader")))
    }

    @Test("a load has the requested rate, and makes up for only a little of what it missed")
    func schedule() {
        var schedule = LoadSchedule(Load(rate: 1_000, clients: 2), at: .zero)
        func moment(_ milliseconds: Int64) -> Instant { .zero + .milliseconds(milliseconds) }
        #expect(schedule.next(at: moment(0)) == 1)
        #expect(schedule.next(at: moment(0)) == nil, "a write a millisecond")
        #expect(schedule.deadline == moment(1))
        #expect(schedule.next(at: moment(1)) == 2)
        #expect(schedule.next(at: moment(2)) == nil && schedule.deadline == nil, "both wait for their answers")
        schedule.finish(2)
        schedule.finish(3)
        #expect(schedule.next(at: moment(1_000)) == 2)
        var count = 0
        for _ in 1...100 {
            schedule.finish(1)
            if schedule.next(at: moment(1_000)) != nil { count += 1 }
        }
        #expect((9...11).contains(count), "ten milliseconds' worth, not a second's")
    }

    @Test("links, timers and disks can't be held twice, nor released if they aren't held")
    mutating func switches() throws {
        let link = LinkReference(from: node(1), to: node(2), isBothWays: false)
        #expect(try orders(.links(.hold, [link])) == [.node(NodeID(1), .link(to: NodeID(2), .hold))])
        #expect(refusal(.links(.hold, [link])) != nil)
        #expect(try orders(.links(.release, [])) == [.node(NodeID(1), .link(to: NodeID(2), .release))])
        #expect(refusal(.links(.release, [])) != nil)
        #expect(refusal(.nodes(.freeTimer, [node(1)]))?.contains("n1") == true)
        #expect(try orders(.nodes(.holdTimer, [node(1)])) == [.node(NodeID(1), .holdTimer(true))])
        #expect(refusal(.nodes(.holdTimer, [node(1)]))?.contains("n1") == true)
        _ = try orders(.nodes(.holdTimer, [node(3)]))
        #expect(
            try orders(.nodes(.freeTimer, [])) == [
                .node(NodeID(1), .holdTimer(false)), .node(NodeID(3), .holdTimer(false)),
            ])
        #expect(refusal(.nodes(.freeTimer, [])) != nil)
        #expect(try orders(.disk(node(2), .stall)) == [.node(NodeID(2), .disk(.stall))])
        #expect(refusal(.disk(node(2), .stall))?.contains("n2") == true)
        #expect(try orders(.undo) == [.node(NodeID(2), .disk(.ok))])
    }

    @Test("lease reads are rejected while leases are off")
    mutating func leases() throws {
        let command = Command.client(ClientCommand(.get(key: [0x78], .lease)))
        #expect(refusal(command)?.contains("option lease on") == true)
        _ = try orders(.option(.lease(true)))
        #expect(try orders(command).count == 1)
        _ = try orders(.option(.lease(false)))
        #expect(refusal(command) != nil)
        #expect(refusal(.client(ClientCommand(.keys(prefix: [], .lease)))) != nil)
    }

    @Test("a reset keeps disabled rules and a frozen clock, but not cut links and held timers")
    mutating func reset() throws {
        #expect(refusal(.rule(.logMatching, isOn: true))?.contains("logMatching") == true)
        _ = try orders(.rule(.logMatching, isOn: false))
        _ = try orders(.nodes(.holdTimer, [node(1)]))
        _ = try orders(.isolate(node(1)))
        _ = try orders(.freeze)
        #expect(try orders(.reset) == [.restart])
        #expect(!planner.settings.rules[.logMatching])
        #expect(planner.isFrozen)
        #expect(refusal(.nodes(.freeTimer, [node(1)]))?.contains("n1") == true)
        #expect(refusal(.links(.heal, [])) != nil)
        #expect(refusal(.nodes(.revive, [node(1)]))?.contains("n1") == true)
    }

    @Test("a message on its way is found by its number, or as the oldest of a link")
    mutating func messages() throws {
        var clusterState = ClusterState()
        let message = Message(
            from: NodeID(1), incarnation: .first, to: NodeID(3), term: Term(1),
            body: .voteResponse(VoteResponse(poll: .vote, isGranted: true)))
        clusterState.apply(
            Event(at: .zero, sequence: 1, kind: .sent(MessageSent(number: 17, message: message, due: nil))))
        #expect(
            try orders(.messages(.drop, .numbered(17)), given: clusterState)
                == [.node(NodeID(1), .messages(.drop, to: NodeID(3), .numbered(17)))])
        #expect(refusal(.messages(.drop, .numbered(18)), given: clusterState)?.contains("18") == true)
        let both = LinkReference(from: node(3), to: node(1))
        #expect(
            try orders(.messages(.deliver, .oldest(both, count: 2)), given: clusterState)
                == [.node(NodeID(1), .messages(.deliver, to: NodeID(3), .oldest(2)))])
        #expect(refusal(.messages(.deliver, .oldest(both, count: 2)))?.contains("3-1") == true)
    }

    @Test("while the clock is frozen, a new speed is only remembered")
    mutating func clock() throws {
        #expect(try orders(.freeze) == [.clock(rate: 0)])
        #expect(try orders(.speed(2)) == [])
        #expect(try orders(.thaw) == [.clock(rate: 2)])
        #expect(refusal(.thaw) != nil)
        #expect(refusal(.speed(9))?.contains("1/1000") == true)
    }

    @Test("a write that is too large for a message is rejected before it reaches a node")
    mutating func size() throws {
        let large = Request.write(.set(key: [1], value: Bytes(repeating: 1, count: Operation.bytesMax)))
        #expect(refusal(.client(ClientCommand(large)))?.contains("1048577") == true)
        let fits = Request.write(.set(key: [1], value: Bytes(repeating: 1, count: Operation.bytesMax - 1)))
        #expect(refusal(.client(ClientCommand(fits))) == nil)
    }

    @Test("only a client's last write can be retried")
    mutating func retry() throws {
        let first = Request.write(.set(key: [1], value: [1]))
        #expect(refusal(.client(ClientCommand(first, isRetry: true))) != nil)
        _ = try orders(.client(ClientCommand(first)))
        #expect(refusal(.client(ClientCommand(first, isRetry: true))) == nil)
        #expect(refusal(.client(ClientCommand(first, client: "c2", isRetry: true))) != nil)
    }
}

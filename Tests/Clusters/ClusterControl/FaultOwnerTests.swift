import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import Script
import Testing

/// The planner's part in keeping the faults of chaos apart from the user's.
struct FaultOwnerTests {
    private var planner = CommandPlanner(
        nodes: (1...5).map { NodeID($0) }, settings: Settings(), speed: 1, latency: .zero ... .zero)

    init() { _ = planner.startAll() }

    @discardableResult
    private mutating func plan(_ line: String, by owner: Owner = .user) throws -> (orders: [Order], done: CommandDone) {
        try planner.plan(Command.reading(line, nodes: 5), by: owner, given: ClusterState())
    }

    private var repair: String? { planner.chaosFault.repair?.description }

    private var cuts: Int { planner.allLinks.count { planner.link($0).isCut } }

    @Test("repaired faults never push a wipe out of undo, whoever has caused them", arguments: [Owner.chaos, .user])
    mutating func wipeStays(owner: Owner) throws {
        try plan("wipe 3")
        for _ in 1...150 {
            for line in ["kill 1", "revive 1", "partition 1,2 | 3,4,5", "heal"] { try plan(line, by: owner) }
        }
        #expect(try plan("undo").orders == [.node(NodeID(3), .unwipe), .node(NodeID(3), .start)])
    }

    @Test("a cut that a partition has healed can still be undone after many repaired faults")
    mutating func hiddenFaultStays() throws {
        try plan("cut 1-2")
        try plan("partition 1,2 | 3,4,5")
        for _ in 1...150 { for line in ["pause 1", "resume 1"] { try plan(line) } }
        try plan("undo")
        #expect(try plan("undo").done.takesBack == "cut 1-2" && cuts == 0)
    }

    @Test("undo reverts the user's faults first, and then ends that of chaos")
    mutating func order() throws {
        try plan("kill 2")
        try plan("revive 2")
        try plan("pause 1")
        try plan("kill 2", by: .chaos)
        #expect(try plan("undo").orders == [.node(NodeID(1), .resume)] && repair == "revive 2")
        let last = try plan("undo")
        #expect(last.orders == [.node(NodeID(2), .start)] && last.done.takesBack == "kill 2")
        #expect(repair == nil && !planner.canUndo)
    }

    @Test("undoing a partition doesn't bring back the random one that it has replaced")
    mutating func partition() throws {
        try plan("partition 1,2 | 3,4,5", by: .chaos)
        try plan("partition 1,2,3,4 | 5")
        #expect(repair == nil && cuts == 8)
        try plan("undo")
        #expect(cuts == 0 && !planner.canUndo)
    }

    @Test(
        "a command takes over the part of chaos's fault that it covers, and undo then repairs that part",
        arguments: [
            ("kill 2", "kill 2", nil), ("kill 2", "power 1 2", nil), ("kill 2", "wipe 2", nil),
            ("pause 2", "pause 2 3", nil), ("pause 2", "kill 2", nil), ("kill 2", "kill 3", "revive 2"),
            ("partition 1 | 2,3,4,5", "isolate 1", nil), ("partition 1 | 2,3,4,5", "partition 1 | 2,3,4,5", nil),
            ("partition 1 | 2,3,4,5", "isolate 2", "heal 1-3 1-4 1-5"),
            ("partition 1 | 2,3,4,5", "cut 1>2", "heal 1-3 1-4 1-5 2>1"),
        ] as [(String, String, String?)])
    mutating func takeOver(random: String, own: String, rest: String?) throws {
        try plan(random, by: .chaos)
        try plan(own)
        #expect(repair == rest)
        if let rest { try plan(rest, by: .chaos) }
        #expect(try plan("undo").done.takesBack == own)
        #expect(!planner.canUndo && planner.restoringCommands.isEmpty)
        try plan("pause 1 2 3 4 5")
    }

    @Test("a node that chaos has killed gets no second order to stop, unless its disk goes too")
    mutating func noSecondStop() throws {
        try plan("kill 2", by: .chaos)
        var other = self
        #expect(try plan("kill 1 2").orders == [.node(NodeID(1), .stop(.kill))])
        #expect(try other.plan("wipe 2").orders == [.node(NodeID(2), .stop(.wipe))])
    }

    @Test(
        "chaos causes no fault that would end one of the user's",
        arguments: [("pause 2", "kill 2"), ("cut 1-2", "partition 1,2 | 3,4,5")])
    mutating func noInterference(own: String, random: String) throws {
        try plan(own)
        #expect(throws: CommandError.self) { try plan(random, by: .chaos) }
    }

    @Test(
        "a script gets commands that don't depend on the owner of a fault",
        arguments: [
            ([], "undo", ["revive 2"]), (["pause 1"], "undo", ["resume 1"]),
            (["isolate 3"], "undo", ["heal 1-3 2-3 3-4 3-5"]), (["wipe 1"], "undo", ["revive 2", "undo", "kill 2"]),
            (["loss 1-3 1%", "loss 1 1%"], "undo", ["revive 2", "undo", "kill 2"]),
            ([], "kill 1 2", ["revive 2", "kill 1 2"]), ([], "kill 1", nil), ([], "revive 2", nil),
        ] as [([String], String, [String]?)])
    mutating func script(earlier: [String], line: String, expected: [String]?) throws {
        for line in earlier { try plan(line) }
        try plan("kill 2", by: .chaos)
        #expect(try plan(line).done.equivalent?.map(\.description) == expected)
    }
}

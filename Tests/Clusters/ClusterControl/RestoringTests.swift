import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import Testing

/// The commands that restore a cluster's initial state, without a cluster.
struct RestoringTests {
    private static let latency: ClosedRange<Interval> = .milliseconds(10) ... .milliseconds(30)
    private let settings: Settings = {
        var settings = Settings()
        settings.options.preVote = false
        settings.rules[.exactlyOnce] = false
        return settings
    }()
    private var planner: CommandPlanner

    init() {
        planner = CommandPlanner(nodes: (1...3).map { NodeID($0) }, settings: settings, speed: 1, latency: Self.latency)
        _ = planner.startAll()
    }

    private mutating func perform(_ commands: [Command]) throws {
        for command in commands { _ = try planner.plan(command, given: ClusterState()) }
    }

    private func node(_ number: Int) -> NodeReference { .node(NodeID(number)) }

    private static let faults: [Command] = {
        let (one, two) = (NodeReference.node(NodeID(1)), NodeReference.node(NodeID(2)))
        let link = LinkReference(from: one, to: two)
        return [
            .nodes(.holdTimer, [one, two]), .nodes(.pause, [two]), .disk(one, .stall), .links(.cut, [link]),
            .links(.hold, [link]),
            .links(.latency(.milliseconds(350) ... .milliseconds(350)), []), .links(.loss(0.2), [link]),
            .load(Load(rate: 10)),
            .option(.preVote(true)), .option(.checkQuorum(false)), .option(.noop(false)), .option(.lease(true)),
            .option(.electionTimeout(.seconds(2) ... .seconds(3))), .option(.heartbeat(.milliseconds(70))),
            .option(.snapshotEvery(10)), .option(.snapshotTrailing(0)), .rule(.commitOnlyOwnTerm, isOn: false),
            .rule(.exactlyOnce, isOn: true),
        ]
    }()

    @Test(
        "every fault and changed setting is restored by one command, and settings also after a reset",
        arguments: faults)
    mutating func restores(fault: Command) throws {
        #expect(planner.restoringCommands.isEmpty)
        try perform([fault])
        let commands = planner.restoringCommands
        #expect(commands.count == 1)
        let isSetting = planner.settings != settings
        var other = self
        try other.perform([.reset])
        #expect(other.planner.restoringCommands == (isSetting ? commands : []), "a reset keeps settings alone")
        try perform(commands)
        #expect(planner.restoringCommands.isEmpty)
        #expect(planner.settings == settings, "what the cluster was started with stays")
    }

    @Test("after everything else was restored, undo only restarts the nodes that are down")
    mutating func undo() throws {
        try perform([.nodes(.kill, [node(3)])] + Self.faults)
        try perform(planner.restoringCommands)
        #expect(try planner.plan(.undo, given: ClusterState()).orders == [.node(NodeID(3), .start)])
        #expect(throws: CommandError.self) { try planner.plan(.undo, given: ClusterState()).orders }
    }
}

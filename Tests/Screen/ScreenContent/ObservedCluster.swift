import ClusterControl
import RaftCore
import RaftEvents
import Script

@testable import RaftReplica
@testable import RaftSimulator
@testable import ScreenContent

/// Simulated nodes under commands, with what a picture needs.
struct ObservedCluster {
    let cluster: SimulatedCluster
    private(set) var state = ClusterState()
    private(set) var recent = RecentEvents()
    private(set) var events: [Event] = []
    /// All news, each with the index of its event.
    private(set) var news: [(news: News, index: Int)] = []
    private(set) var historyBuilder = HistoryBuilder()
    private var random: Generator

    init(nodes: Int = 5, seed: UInt64 = 1) {
        cluster = SimulatedCluster(.init(nodes: nodes, seed: seed, latency: .milliseconds(10) ... .milliseconds(30)))
        random = Generator(seed: seed)
        cluster.start()
        pass(.milliseconds(1))
    }

    /// Five nodes that n1 leads, with x = 1 on all. No timer runs, and n1 never steps down by itself.
    static func led(nodes: Int = 5) throws -> ObservedCluster {
        var session = ObservedCluster(nodes: nodes)
        let all = (1...nodes).map(String.init).joined(separator: " ")
        for line in ["option checkquorum off", "option prevote off", "hold-timer \(all)"] { try session.perform(line) }
        try session.run("timeout 1", "set x 1 via 1")
        return session
    }

    /// Carries out commands, and lets 200 ms pass after each.
    mutating func run(_ lines: String...) throws {
        for line in lines {
            try perform(line)
            pass(.milliseconds(200))
        }
    }

    mutating func perform(_ line: String) throws {
        guard case .command(let command)? = try Statement.Kind(parsing: line, nodes: nil) else {
            throw CommandError("'\(line)' is not a command")
        }
        try cluster.perform(command, given: state)
        takeEvents()
    }

    /// Is called with the nodes' memory before a turn, and the index of the turn's first event.
    typealias Witness = (ObservedCluster, _ before: [NodeID: Raft], _ index: Int) -> Void

    mutating func pass(_ time: Interval, witness: Witness? = nil) {
        let end = cluster.now + time
        while cluster.now < end {
            let before = witness == nil ? [:] : memories
            let index = events.count
            cluster.waitForEvents(until: end)
            takeEvents()
            if index < events.count { witness?(self, before, index) }
        }
    }

    /// The memory of the running nodes.
    var memories: [NodeID: Raft] {
        cluster.world.servers.reduce(into: [:]) { $0[$1.id] = $1.replica.memory.node?.raft }
    }

    private mutating func takeEvents() {
        for event in cluster.takeEvents() {
            news += historyBuilder.apply(event, index: events.count, before: state, recent).map { ($0.news, $0.index) }
            recent.apply(event, index: events.count, before: state)
            state.apply(event)
            events.append(event)
        }
    }

    var picture: Picture { picture { _ in } }

    func picture(_ change: (inout Picture.Context) -> Void) -> Picture {
        var context = Picture.Context(now: cluster.now)
        change(&context)
        return Picture(state, recent, context)
    }

    var window: EventWindow { EventWindow(events.indices) { [events] in events[$0] } }

    func checks(at index: Int) -> Checks? {
        Checks(at: index, in: window, showsDecisions: true, rulesOff: recent.rules.off(at: index))
    }

    var diagramLog: DiagramLog {
        var log = DiagramLog(after: -1, ClusterState())
        log.catchUp(with: window, findings: [])
        return log
    }

    func diagram() -> TimeDiagram {
        diagramLog.diagram(upTo: events.count - 1, state, now: cluster.now, staleReads: [])
    }

    var sentence: String { picture.headline.claims.map(\.text).joined(separator: " ") }
    var history: [String] { historyBuilder.history.lines.map(\.news.text) }

    // MARK: - Random faults

    /// Carries out a random command now and then, and lets a random time pass.
    mutating func wander(witness: Witness? = nil) {
        // The cluster refuses some commands, such as reviving a node that runs.
        if random.below(3) == 0 { try? perform(randomCommand()) }
        pass(.milliseconds(1 + Int64(random.below(60))), witness: witness)
    }

    private mutating func randomCommand() -> String {
        let nodes = state.nodes.map { Int($0.id.rawValue) }
        let (node, other) = (nodes[draw(nodes.count)], nodes[draw(nodes.count)])
        let sides = Dictionary(grouping: nodes) { _ in draw(3) % 2 }.values.map { $0.map(String.init) }
        let partition = sides.map { $0.joined(separator: ",") }.sorted().joined(separator: " | ")
        let faults = [
            "kill \(node)", "kill leader", "power \(node)", "pause \(node)", "cut \(node)-\(other)",
            "cut \(node)>\(other)", "hold \(node)>\(other)", "isolate leader", "partition \(partition)",
            "timeout \(node)", "timeout \(other)", "snapshot \(node)", "disk \(node) stall", "transfer \(node)",
            "remove \(node)", "add \(nodes.count + 1)", "wipe \(node)", "option checkquorum off", "option prevote off",
            "option snapshot-trailing 0", "option noop off",
        ]
        let repairs = ["heal", "release", "undo", "undo", "revive \(node)", "resume \(node)", "disk \(node) ok"]
        let calls = ["set x \(draw(100)) as c\(draw(4))", "set y \(draw(100)) via \(node)", "get x via \(node)"]
        let group = [faults, repairs, repairs, calls][draw(4)]
        return group[draw(group.count)]
    }

    private mutating func draw(_ count: Int) -> Int { Int(random.below(UInt64(count))) }
}

import Canvas
import ClusterControl
import ClusterTime
import KeyValue
import RaftCore
import RaftEvents
import RaftReplica
import RaftTransport
import Script
import Testing
import TestSupport

@testable import Dashboard
@testable import DashboardState
@testable import Drawing

/// A dashboard over nodes that the test drives, so that its screen is always the same. It starts with the details.
struct TestDashboard {
    private(set) var bench: NodeBench
    private(set) var model: Model
    private(set) var effects: [Effect] = []
    private var emitted = 0
    private var extra: [Event] = []

    init(
        _ nodes: Int, rows: Int = 24, columns: Int = 80, isASCII: Bool = false, settings: Settings = Settings(),
        canBranch: Bool = false, limits: [Capability: String] = [:], showsDetails: Bool = true
    ) {
        bench = NodeBench(nodes, settings: settings)
        let traits = ClusterTraits(limits: canBranch ? limits : limits.merging([.goingBack: "it can't go back"]) { $1 })
        model = Model(Setup(size: Size(rows: rows, columns: columns), speed: ClockSpeed(rate: 0.1)), traits)
        model.setup.isASCII = isASCII
        model.setup.history = ["set old 1", "get old"]
        model.setup.frameBytes = { $0.frame(number: $1) }
        model.setup.display.showsDetails = showsDetails
        emitNewEvents()
    }

    /// Changes the nodes, and passes their events to the dashboard.
    mutating func act(_ body: (inout NodeBench) -> Void) {
        body(&bench)
        emitNewEvents()
    }

    /// Writes the numbers to a key, one after the other.
    mutating func write(_ numbers: ClosedRange<UInt64>, to key: String = "x", every interval: Interval = .zero) {
        act { bench in
            for number in numbers {
                bench.now = bench.now + interval
                _ = bench.perform(.set(key: key.bytes, value: "\(number)".bytes), sequence: number)
            }
        }
    }

    /// Passes an event to the dashboard that no node has emitted.
    mutating func emit(_ kind: Event.Kind) {
        let event = Event(at: bench.now, sequence: model.present.sequence + 1, kind: kind)
        effects = model.update(.events([event], now: bench.now))
    }

    /// Presses keys. Returns the effects that the dashboard requests.
    @discardableResult
    mutating func press(_ keys: Key...) -> [Effect] {
        effects = []
        for key in keys { effects += model.update(.key(key)).map(\.abridged) }
        return effects
    }

    @discardableResult
    mutating func type(_ text: String) -> [Effect] {
        effects = []
        for letter in text {
            effects += model.update(.key(letter == "\n" ? .enter : .character(letter))).map(\.abridged)
        }
        return effects
    }

    mutating func update(_ message: DashboardMessage) { effects = model.update(message).map(\.abridged) }

    mutating func present(_ script: Script, _ start: ActivityStart) { model.presentOnNewCluster(script, start) }

    /// Shows the moment after the event at this index of the timeline.
    mutating func showMoment(after index: Int) { model.run.showMoment(after: index) }

    mutating func start(_ activity: Activity) { model.run.activity = activity }

    mutating func startTrace() { model.setup.isTraced = true }

    mutating func resize(rows: Int, columns: Int) { update(.resized(Size(rows: rows, columns: columns))) }

    var screen: String { model.view().text }

    /// The subject of the open page; `nil` if no page is open.
    var page: Page? { model.overlays.top?.traits.page }

    /// The lesson's sentence or question on the screen.
    var slide: Slide? { model.run.activeLesson?.slide }

    /// Passes the nodes' new events to the dashboard.
    private mutating func emitNewEvents() {
        let events = Array(bench.events[emitted...])
        emitted = bench.events.count
        effects = model.update(.events(events, now: bench.now))
    }
}

extension Event.Kind {
    /// A new state of the link from one node to another.
    static func link(_ from: Int, _ to: Int, isCut: Bool = false, isHeld: Bool = false) -> Event.Kind {
        var state = LinkState(from: NodeID(from), to: NodeID(to))
        (state.isCut, state.isHeld) = (isCut, isHeld)
        return .link(state)
    }
}

extension TestDashboard {
    /// Five nodes. Their leader n1 has a lease and has started a read round, which only n2 has answered.
    static func reads(rows: Int, columns: Int, isASCII: Bool = false) -> TestDashboard {
        var settings = Settings()
        settings.options.lease = true
        var dashboard = TestDashboard(5, rows: rows, columns: columns, isASCII: isASCII, settings: settings)
        dashboard.act { bench in
            bench.passDeadline(of: NodeID(1))
            bench.passDeadline(of: NodeID(1))
            bench.now = bench.now + .milliseconds(30)
            _ = bench.ask(.read(.get(key: "x".bytes, .readindex)), on: NodeID(1))
            bench.deliver { $0.to == NodeID(2) || $0.from == NodeID(2) }
        }
        return dashboard
    }

    /// Five nodes that have elected n3, with some writes, one node down, a cut link and messages on their way.
    static func scene(rows: Int, columns: Int, isASCII: Bool = false) -> TestDashboard {
        let nodes = (1...5).map { NodeID($0) }
        var dashboard = TestDashboard(5, rows: rows, columns: columns, isASCII: isASCII)
        dashboard.act { $0.elect(nodes[0]) }
        dashboard.act { bench in
            for number in 1...7 as ClosedRange<UInt64> {
                _ = bench.perform(.set(key: "k\(number % 3)".bytes, value: "\(number)".bytes), sequence: number)
            }
        }
        dashboard.emit(.command(CommandDone(.nodes(.kill, [.node(NodeID(5))]))))
        dashboard.act { $0.crash(nodes[4]) }
        dashboard.act { bench in
            bench.now = bench.now + .milliseconds(400)
            bench.elect(nodes[2])
        }
        dashboard.emit(.link(1, 2, isCut: true))
        dashboard.act { bench in
            _ = bench.ask(.write(SessionCommand(.set(key: "x".bytes, value: "5".bytes))), on: nodes[2])
        }
        dashboard.act { $0.now = $0.now + .milliseconds(40) }
        let append = AppendEntries(
            previous: LogPosition(term: Term(2), index: LogIndex(9)),
            entries: [Entry(term: Term(2), payload: .noop)], commit: LogIndex(9), round: .zero)
        for receiver in [nodes[0], nodes[3]] {
            let message = RaftCore.Message(
                from: nodes[2], incarnation: .first, to: receiver, term: Term(2), body: .append(append))
            dashboard.emit(
                .sent(
                    MessageSent(
                        number: UInt64(17 + receiver.rawValue), message: message,
                        due: dashboard.bench.now + .milliseconds(20))))
        }
        dashboard.act { $0.now = $0.now + .milliseconds(10) }
        return dashboard
    }
}

import Canvas
import ClusterControl
import EffectRunner
import Effort
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import Testing

@testable import Dashboard
@testable import DashboardState

/// The same events on each kind of cluster. The files in Goldens show what each kind hides.
struct ClusterKindTests {
    enum Kind: String, CaseIterable {
        case own, watched, etcd
        case watchedEtcd = "watched-etcd"
        case program

        /// Returns the first event of such a cluster, instead of that of raft-tui's own nodes.
        func adapt(_ own: ClusterBegan) -> ClusterBegan {
            var began = own
            if self == .watched || self == .watchedEtcd { began.running = own.members }
            if self == .etcd || self == .watchedEtcd { began.engine = "etcd 3.5.1" }
            if self == .program { (began.engine, began.isDerived) = ("a program", true) }
            return began
        }
    }

    /// Each screen with the keys that open it.
    static let screens: KeyValuePairs<String, [Key]> = [
        "picture": [], "details": keys("b"), "node": keys("2\n"), "entries": keys("b") + [.tab, .enter],
        "options": keys("o"), "rules": keys("!"), "time": keys("D"), "viewpoint": keys("2V"), "checks": keys("C"),
        "store": [.tab, .tab] + keys("+"),
    ]

    private static func keys(_ text: String) -> [Key] { text.map { $0 == "\n" ? .enter : .character($0) } }

    @Test("each kind of cluster shows only what can be seen of it", .long, arguments: Kind.allCases)
    func screens(kind: Kind) throws {
        let lines = ["set x 1", "isolate 1", "set y 2", "heal", "kill leader", "set x 3"]
        var model = Self.model(Size(rows: 24, columns: 80))
        let (events, now) = try Self.events(of: lines, as: kind)
        _ = model.update(.events(events, now: now))
        let screens = Self.screens.map { name, keys in
            var copy = model
            for key in keys { _ = copy.update(.key(key)) }
            return "== \(name)\n\(copy.view().text)"
        }
        try GoldenTests.check(screens.joined(separator: "\n"), "kind-\(kind.rawValue)")
    }

    @Test("the time diagram shows no crash at the start of a healthy cluster", arguments: Kind.allCases)
    func healthyStart(kind: Kind) throws {
        var model = Self.model(Size(rows: 24, columns: 200))
        let (events, now) = try Self.events(of: [], as: kind)
        _ = model.update(.events(events, now: now))
        _ = model.update(.key(.character("D")))
        let lanes = model.view().text.split(separator: "\n").filter { $0.prefix(3).contains(/n\d/) }
        #expect(lanes.count == 3 && !lanes.contains { $0.contains("down") }, "\(model.view().text)")
    }

    static func model(_ size: Size) -> Model {
        Model(Setup(size: size, speed: ClockSpeed(rate: 1)), ClusterTraits(limits: [.goingBack: "it can't"]))
    }

    /// Returns the events of three simulated nodes that get a command each second, and the time at their end.
    static func events(of lines: [String], as kind: Kind, seed: UInt64 = 1) throws -> (events: [Event], now: Instant) {
        let timing = ClusterTiming.textbook
        let settings = timing.applied(to: Settings())
        let cluster = SimulatedCluster(.init(nodes: 3, seed: seed, latency: timing.latency, settings: settings))
        var state = ClusterState()
        var events: [Event] = []
        func runForASecond() {
            let end = cluster.now + .seconds(1)
            while cluster.now < end {
                cluster.waitForEvents(until: end)
                let taken = cluster.takeEvents()
                for event in taken { state.apply(event) }
                events += taken
            }
        }
        cluster.start()
        runForASecond()
        for line in lines {
            try cluster.perform(try #require(CommandDone(remark: line).parsed.command), given: state)
            runForASecond()
        }
        events[0].kind = .began(kind.adapt(try #require(state.began)))
        return (kind == .program ? pairingAnswers(in: events) : events, cluster.now)
    }

    /// Returns the events with the request of each answer. The audit of a user's program needs it.
    private static func pairingAnswers(in events: [Event]) -> [Event] {
        var messages: [MessageSent] = []
        return events.map { event in
            guard case .sent(var sent) = event.kind else { return event }
            let message = sent.message
            if message.kind == .voteResponse || message.kind == .appendResponse {
                sent.replyTo = messages.last { $0.message.from == message.to && $0.message.to == message.from }?.number
            }
            messages.append(sent)
            return Event(at: event.at, sequence: event.sequence, kind: .sent(sent))
        }
    }
}

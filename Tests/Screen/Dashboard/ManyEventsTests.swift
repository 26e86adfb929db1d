import Canvas
import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import RaftSimulator
import ScreenContent
import Script
import Testing

@testable import Dashboard
@testable import DashboardState

/// The dashboard after more events than a key has time to read.
struct ManyEventsTests {
    /// An election, a write, some quiet seconds, another election and a write.
    private var events: [Event] = []
    private let setup = Setup(size: Size(rows: 36, columns: 120), speed: ClockSpeed(rate: 1))

    init() throws {
        let cluster = SimulatedCluster(.init(nodes: 3, seed: 1, latency: .milliseconds(10) ... .milliseconds(14)))
        var state = ClusterState()
        cluster.start()
        for (pause, line) in [(1, "set x 1"), (6, "kill leader"), (1, "set y 2"), (1, "get y")] {
            let end = cluster.now + .seconds(Int64(pause))
            while cluster.now < end {
                cluster.waitForEvents(until: end)
                for event in cluster.takeEvents() {
                    state.apply(event)
                    if !event.isAboutClock { events.append(event) }
                }
            }
            guard case .command(let command)? = try Statement.Kind(parsing: line, nodes: 3) else { continue }
            try cluster.perform(command, given: state)
        }
    }

    private func show(_ events: some Collection<Event>, in model: inout Model) {
        _ = model.update(.events(Array(events), now: Array(events).last?.at ?? .zero))
    }

    @Test("End in a replay shows what playing all events would show")
    func jump() {
        var played = Model(setup, ClusterTraits(), activity: .trace)
        show(events.prefix(50), in: &played)
        var jumped = played
        show(events.dropFirst(50), in: &played)
        var end = TraceEnd()
        for event in events { end.add(event) }
        end.flush()
        #expect(jumped.update(.key(.end)) == [.session(.jumpToEndOfTrace)])
        _ = jumped.update(.jumped(to: end))
        for key in [Key.left, .character("("), .character("D"), .home] {
            _ = (played.update(.key(key)), jumped.update(.key(key)))
            #expect(jumped.view().text == played.view().text)
        }
    }

    /// Gives each node a store with these keys, as a snapshot would.
    private func install(_ numbers: Range<Int>, in model: inout Model) {
        var store = Store()
        for number in numbers { _ = store.apply(.set(key: Bytes("k\(number)".utf8), value: Bytes("v".utf8))) }
        for node in model.present.nodes {
            var state = NodeKeyframe(
                incarnation: Incarnation(1), role: .follower, vote: nil, leader: nil, commit: .zero, applied: .zero,
                durable: .zero, log: [], timer: nil, peers: [], store: [], storeCount: store.count)
            state.wholeStore = store
            let kind = Event.Kind.node(node.id, node.term, .state(state))
            show([Event(at: model.run.presentNow, sequence: model.present.sequence + 1, kind: kind)], in: &model)
        }
    }

    @Test("the keys of a large store are listed in parts, with progress, and the list follows the store")
    func largeStore() {
        var model = Model(setup, ClusterTraits())
        show(events.prefix { $0.at < .zero + .milliseconds(100) }, in: &model)
        func finishCopy() { while model.run.keyCopy?.isCopying == true { _ = model.update(.silence) } }
        install(10_000..<22_000, in: &model)
        for key in [Key.tab, .tab, .character("+")] { _ = model.update(.key(key)) }
        #expect(model.view().text.contains("listing the keys: 83 %"))
        finishCopy()
        _ = model.update(.key(.end))
        #expect(model.view().text.contains("–12000 of 12000 keys") && model.view().text.contains("k21999"))
        install(10_000..<22_001, in: &model)
        finishCopy()
        _ = model.update(.key(.end))
        #expect(model.view().text.contains("of 12001 keys") && model.view().text.contains("k22000"))
        _ = model.update(.key(.tab))
        #expect(model.run.keyCopy == nil)
    }

    @Test("the time diagram reaches back over quiet chapters of the timeline, and follows the moment into the past")
    func quietChapters() throws {
        var whole = Model(setup, ClusterTraits())
        var divided = whole
        divided.run.derived = DerivedState(bytesMax: 1 << 30, chapterBytes: 200 * Event.weightMin)
        show(events, in: &whole)
        show(events, in: &divided)
        #expect(divided.run.derived.timeline.chapter(at: events.count - 1).first > 1_000)
        _ = (whole.update(.key(.character("D"))), divided.update(.key(.character("D"))))
        for index in [events.count - 1, events.count / 2, 150] {
            _ = (whole.update(.pointed(.event(index))), divided.update(.pointed(.event(index))))
            let all = try #require(whole.moment.timeDiagram).arrows
            #expect(!all.isEmpty && divided.moment.timeDiagram?.arrows.suffix(12) == all.suffix(12), "event \(index)")
        }
    }
}

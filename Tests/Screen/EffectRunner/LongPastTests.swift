import Canvas
import ClusterControl
import Effort
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import Testing

@testable import Dashboard
@testable import DashboardState
@testable import EffectRunner
@testable import RaftSimulator

/// Sessions whose past has rolled over, or has large values.
struct LongPastTests {
    private let session = SimulatedSession(nodes: 3, pastBytes: 3_000_000)

    private var timeline: Timeline { session.model.run.derived.timeline }

    /// Lets time pass without a look at each event.
    private func skip(seconds: Int) {
        for _ in 0..<seconds {
            guard let cluster = session.cluster else { return }
            cluster.advance(to: cluster.now + .seconds(1), steps: .max)
            session.look()
        }
    }

    private func startLoad() { session.command("option snapshot-every 200", "load 100/s") }

    @Test("the first moment of an old timeline starts a what-if, whose audit knows the dropped events", .long)
    func oldest() throws {
        startLoad()
        skip(seconds: 25)
        try #require(timeline.startIndex > 20_000 && session.present.leader?.snapshot != nil)
        session.press(.home)
        let then = session.model.moment.clusterState
        session.type("X")
        #expect(session.model.run.isWhatIf && session.present.now - then.now < .milliseconds(1))
        skip(seconds: 2)
        #expect(session.present.acknowledgedWrites > then.acknowledgedWrites + 50)
        #expect(session.model.run.audit.findings.isEmpty && session.model.run.audit.safety.unchecked == 0)
        #expect(session.model.run.audit.clients.checked > then.acknowledgedWrites)
        #expect(zip(timeline, timeline.dropFirst()).allSatisfy { $0.sequence + 1 == $1.sequence })
    }

    @Test("the moment on the screen still starts a what-if after the timeline has dropped it, also a second one", .long)
    func held() throws {
        startLoad()
        session.press(.left)
        let index = session.model.run.shownIndex
        skip(seconds: 25)
        try #require(timeline.startIndex > index + 10_000)
        for _ in 1...2 {
            session.type("X", every: 1)
            #expect(session.model.run.whatIfStart?.index == index && session.model.run.audit.findings.isEmpty)
            session.type("qq", every: 0.4)
        }
    }

    @Test("a branch keeps its moment if Left follows the letter that asks for it at once", .long)
    func leftAfterLetter() {
        let session = SimulatedSession()
        session.type("&X", every: 3)
        session.type("b")
        for _ in 1...5 { session.press(.left) }
        let index = session.model.run.shownIndex
        session.type("bt")
        session.press(.left, andWait: 1)
        #expect(session.model.run.whatIfStart?.index == index && session.model.run.audit.findings.isEmpty)
    }

    @Test(
        "under load, Left goes back a little in the details, and a user's write has its steps and its fate", .long,
        arguments: [2, 3])
    func loaded(stepsBack: Int) {
        startLoad()
        session.type("b", every: 1)
        session.press(.left)
        #expect(session.model.moment.isPast && session.present.now - session.model.run.now < .milliseconds(50))
        session.press(.end)
        session.type("b", every: 1)
        session.type("=" + String(repeating: "(", count: stepsBack) + "X", every: 0.4)
        skip(seconds: 2)
        let fate = stepsBack == 3 ? /x←1 (was lost|could no longer commit)/ : /x←1 (survived)/
        #expect(session.screen.contains(fate), "\(session.screen)")
    }

    @Test("Left reaches the past of an idle cluster whose last line is no longer kept", .long)
    func idle() throws {
        skip(seconds: 100)
        try #require(timeline.startIndex > 1_000)
        session.press(.left)
        session.type("x")
        #expect(session.model.run.isWhatIf)
    }

    @Test("a moment without a what-if offers no key for one, and the key leads to the nearest moment that has one")
    func nearest() {
        session.press(.home)
        #expect(!session.screen.contains("x kill"))
        session.type("x", every: 1)
        #expect(session.screen.contains("No what-if while nodes start: now at 0.00, the nearest that works"))
        session.type("i", every: 1)
        #expect(session.model.run.isWhatIf, "\(session.screen)")
    }

    @Test("a story that is opened during a what-if doesn't count as simulated")
    func story() {
        session.type("(x", every: 1)
        #expect(session.model.run.isWhatIf && session.model.moment.canBranch)
        session.command("lesson majorityCommits")
        session.awaitStep()
        #expect(session.model.moment.suspendedRuns.has(.questioned) && !session.model.moment.canBranch)
    }

    @Test("very long values take no room on the timeline, and the audit still follows them", arguments: ["a", "0"])
    func longValues(letter: String) throws {
        let session = SimulatedSession(nodes: 3)
        let (key, value) = (Bytes("x".utf8), Bytes(String(repeating: letter, count: 100_000).utf8))
        let before = session.model.run.derived.timeline.bytes
        for request in [Request.write(.set(key: key, value: value)), .get(key: key, .readindex)] {
            try session.apply(.perform(.client(ClientCommand(request))))
            session.wait(0.3)
        }
        #expect(session.present.nodes.allSatisfy { $0.store[key] == value.abridged })
        session.command("incr x")
        // The command's event has the value once.
        #expect(session.model.run.derived.timeline.bytes - before < 2 * value.count)
        #expect(session.model.run.audit.findings.isEmpty && session.model.run.audit.clients.checked == 3)
    }
}

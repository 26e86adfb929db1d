import Canvas
import DashboardState
import EffectRunner
import Effort
import RaftAudit
import RaftCore
import RaftEvents
import Testing

@testable import Dashboard
@testable import Script

/// Commands that are typed outside the prompt.
struct SlipTests {
    /// The first three letters of all commands but `quit`. Later letters are text. After a slow `s`, letters search the
    /// course for as long as they can, so those commands are whole.
    private static let beginnings: [String] = Set(
        (Catalogue.allNames + ["exit"] + Vocabulary.synonyms.flatMap { $0.value }).map {
            $0.first == "s" ? $0 : String(($0 + " ").prefix(3))
        }
    ).filter { $0.count >= 3 && $0 != "qui" }.sorted()

    /// Returns what a slip must not change. A wiped node would start with another incarnation.
    private func facts(_ session: SimulatedSession) -> [String] {
        let state = session.present
        let nodes = state.nodes.map {
            "\($0.isRunning) \($0.isPaused) \($0.isWiped) \($0.incarnation) \($0.disk) \($0.isTimerHeld)"
        }
        return nodes + state.links.values.filter { $0.isCut || $0.isHeld || $0.loss > 0 }.map { "\($0)" }.sorted()
            + (state.settings?.options ?? []) + ["\(state.rate == 0)"]
    }

    @Test(
        "any command at one to ten letters a second reaches the prompt, and changes no node, disk or link", .long,
        arguments: zip(
            1...8, ["status", "kill 1", "partition", "wipe 2", "pause 1", "cut 1>2", "disk 3 stalled", "freeze"]))
    func anyCommand(seed: UInt64, fault: String) throws {
        var random = Generator(seed: seed)
        let session = SimulatedSession(seed: seed)
        session.command("set x 1", fault, "speed 1/30")
        #expect(Self.beginnings.count > 90)
        for beginning in Self.beginnings {
            for word in [beginning, beginning.uppercased()] {
                session.type("\(Int.random(in: 1...5, using: &random))")
                let (before, display) = (facts(session), session.model.setup.display)
                for letter in word { session.press(.character(letter), andWait: .random(in: 0.1...1, using: &random)) }
                session.wait(0.3)
                try #require(session.line == word)
                // A repair is reverted only with Enter.
                session.press(.control("u"))
                session.type("status\n")
                session.wait(0.3)
                try #require(facts(session) == before, "\(word)")
                try #require(!session.model.screen.isAnythingOpen && session.model.setup.display == display, "\(word)")
            }
        }
        #expect(!session.hasQuit && session.model.run.audit.findings.isEmpty)
    }

    @Test(
        "a notice names what can't be undone",
        arguments: [("tim", "except an election"), ("iso", "keys: undone\n")])
    func lasting(word: String, notice: String) {
        let session = SimulatedSession()
        session.command("speed 1/10")
        session.type("\(session.leader % 5 + 1)" + word, every: 0.5)
        #expect(session.screen.contains(notice) && !session.model.run.isUsed)
    }

    @Test("a key just before a command keeps its effect, and so do letters more than two seconds apart", .long)
    func keys() {
        let session = SimulatedSession()
        session.type("2xput", every: 0.5)
        session.type(" x 1\n", every: 0.1)
        #expect(session.present[NodeID(2)]?.isRunning == false)
        session.press(.escape)
        session.type("put", every: 2.1)
        #expect(session.line == nil && session.present[NodeID(2)]?.isRunning == true)
    }

    @Test(
        "x kills at once, and is reverted only if = follows quickly", .long, arguments: ["x=1", "x = 1"], [0.1, 0.5])
    func assignment(text: String, gap: Double) {
        let session = SimulatedSession()
        session.type(text, every: gap)
        #expect(session.line == (gap < 0.3 ? text : nil) && session.present.rate > 0)
        #expect(session.present[NodeID(1)]?.isRunning == (gap < 0.3))
    }

    @Test("words in the list of questions stay there")
    func search() {
        let session = SimulatedSession()
        session.type("Fread", every: 0.5)
        #expect(session.line == "read")
    }

    @Test(
        "in a lesson, the step and the presenter's own faults stay", .long, arguments: ["put", "inc", "nod", "und"],
        [false, true])
    func inLesson(word: String, hasFault: Bool) throws {
        let session = SimulatedSession()
        try session.begin(ActivityStart(ActivitySubject(named: "leader-crash"), step: 3))
        session.awaitStep()
        if hasFault { session.command("kill 2") }
        let before = facts(session)
        session.type(word, every: 1)
        session.wait(3)
        #expect(session.line == word && session.activeLesson?.step == 3 && !session.model.moment.isPast)
        session.press(.control("u"))
        session.type("status\n", every: 0.1)
        #expect(facts(session) == before && session.clusterManager.suspended.isEmpty)
    }

    @Test("the keys H, e and a leave the network healed")
    func meantKeys() {
        let session = SimulatedSession()
        session.command("partition")
        session.type("Hea", every: 1)
        session.press(.escape, andWait: 1)
        #expect(!session.model.moment.hasCutLink)
    }
}

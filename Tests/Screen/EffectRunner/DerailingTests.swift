import Canvas
import DashboardState
import EffectRunner
import Effort
import Lessons
import RaftCore
import RaftEvents
import Script
import Testing

@testable import Dashboard

/// Keys between the steps of a lesson.
struct DerailingTests {
    private static let keys: [Key] = "   12345xXPwztiHu=@M||c]Dbe".map { .character($0) } + [.right, .right, .left]
    private static let names: [String] = Set(Lesson.all.map(\.name) + FrequentQuestion.all.map(\.answer.name)).sorted()

    @Test(
        "whatever keys were pressed, and however long the clock ran, next shows the next step", .long, arguments: names)
    func anyKeys(name: String) throws {
        var random = Generator(seed: name.utf8.reduce(0) { $0 &* 31 &+ UInt64($1) })
        let session = SimulatedSession(seed: 3)
        try session.begin(ActivityStart(ActivitySubject(named: name), step: Lesson.firstStep(of: name)))
        session.awaitStep()
        while session.activeLesson?.ending == nil {
            let keys = (0..<Int.random(in: 0...3, using: &random)).compactMap { _ in
                Self.keys.randomElement(using: &random)
            }
            for key in keys + [.escape, .escape] { session.press(key, andWait: .random(in: 0...0.5, using: &random)) }
            // A fault in the past returns to the step of that moment.
            session.wait { session.activeLesson?.isPreparing == false && session.activeLesson?.start.sequel == nil }
            let (step, wasAsking) = (try #require(session.activeLesson?.step), session.model.moment.isAsking)
            // A test doesn't skip a question with one key.
            if wasAsking, session.model.moment.test != nil, session.activeLesson?.guess == nil { session.type("1") }
            session.press(.pageDown)
            if wasAsking {
                try #require(
                    session.wait { session.activeLesson?.step == step && !session.model.moment.isAsking }, "\(keys)")
            } else {
                try #require(session.awaitStep(), "\(keys) at step \(step)")
                try #require(
                    session.activeLesson?.step == min(step + 1, session.activeLesson?.allSlides.count ?? 0), "\(keys)")
            }
        }
        #expect(session.failures.isEmpty)
    }

    private func session(playing text: String) throws -> SimulatedSession {
        let session = SimulatedSession()
        session.scripts["own"] = try Script(parsing: "sleep 1ms\n" + text, nodes: 5)
        try session.begin(ActivityStart(ActivitySubject(named: "own"), step: 1))
        session.awaitStep()
        session.press(.pageDown)
        return session
    }

    @Test("a fault while a step plays shows no error, and its cluster runs until next")
    func whilePlaying() throws {
        let session = try session(playing: "say a\nsleep 1s\nexpect not role 1 down\nsay b\n")
        session.press(.character("x"), andWait: 3)
        #expect(session.present[NodeID(1)]?.isRunning == false && session.present.rate > 0)
        session.press(.pageDown)
        session.awaitStep()
        #expect(session.activeLesson?.slide == .sentence("b") && session.failures.isEmpty)
    }

    @Test("a step never describes a cluster on which the presenter has let time pass", .long)
    func afterThaw() throws {
        let session = try session(playing: "say a\nsay b\nsay \"There is no leader.\"\n")
        session.awaitStep()
        session.press(.character(" "), andWait: 3)
        #expect(session.leader > 0)
        session.press(.pageDown)
        session.awaitStep()
        #expect(session.activeLesson?.step == 3 && session.leader == 0)
    }

    @Test("an author still sees the mistake in a script")
    func mistake() throws {
        let session = try session(playing: "say a\nsleep 1s\nexpect role 1 down\nsay b\n")
        session.type("]")
        session.awaitStep()
        #expect(session.screen.contains("stopped at line 4"))
    }
}

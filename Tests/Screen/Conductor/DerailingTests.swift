import Conductor
import Lessons
import Testing

@testable import Dashboard

/// Keys between the steps of a lesson.
struct DerailingTests {
    private static let keys: [Key] = "   12345xXPwztiHu=@M||c]Dbe".map { .character($0) } + [.right, .right, .left]
    private static let names: [String] = Set(Lesson.all.map(\.name) + FrequentQuestion.all.map(\.answer.name)).sorted()

    @Test(
        "whatever keys were pressed, and however long the clock ran, next shows the next step", arguments: names)
    func anyKeys(name: String) throws {
        var random = Generator(seed: name.utf8.reduce(0) { $0 &* 31 &+ UInt64($1) })
        let lectern = Lectern(seed: 3)
        try lectern.begin(name, from: Lesson.firstStep(of: name))
        lectern.awaitStep()
        while lectern.lecture?.ending == nil {
            let keys = (0..<Int.random(in: 0...3, using: &random)).compactMap { _ in
                Self.keys.randomElement(using: &random)
            }
            for key in keys + [.escape, .escape] { lectern.press(key, andWait: .random(in: 0...0.5, using: &random)) }
            // A fault in the past returns to the step of that moment.
            lectern.wait { lectern.lecture?.isRestoring == false && lectern.model.classroom.whatIf == nil }
            let (step, wasAsking) = (try #require(lectern.lecture?.step), lectern.model.moment.isAsking)
            lectern.press(.pageDown)
            if wasAsking {
                try #require(
                    lectern.wait { lectern.lecture?.step == step && !lectern.model.moment.isAsking }, "\(keys)")
            } else {
                try #require(lectern.awaitStep(), "\(keys) at step \(step)")
                try #require(lectern.lecture?.step == min(step + 1, lectern.lecture?.allSlides.count ?? 0), "\(keys)")
            }
        }
        #expect(lectern.failures.isEmpty)
    }

    private func lectern(playing text: String) throws -> Lectern {
        let lectern = Lectern()
        lectern.scripts["own"] = try Script(parsing: "sleep 1ms\n" + text, nodes: 5)
        try lectern.begin("own", from: 1)
        lectern.awaitStep()
        lectern.press(.pageDown)
        return lectern
    }

    @Test("a fault while a step plays shows no error, and its cluster runs until next")
    func whilePlaying() throws {
        let lectern = try lectern(playing: "say a\nsleep 1s\nexpect not role 1 down\nsay b\n")
        lectern.press(.character("x"), andWait: 3)
        #expect(lectern.present[NodeID(1)]?.isRunning == false && lectern.present.rate > 0)
        lectern.press(.pageDown)
        lectern.awaitStep()
        #expect(lectern.lecture?.slide == .sentence("b") && lectern.failures.isEmpty)
    }

    @Test("a step never describes a cluster on which the presenter has let time pass")
    func afterThaw() throws {
        let lectern = try lectern(playing: "say a\nsay b\nsay \"There is no leader.\"\n")
        lectern.awaitStep()
        lectern.press(.character(" "), andWait: 3)
        #expect(lectern.leader > 0)
        lectern.press(.pageDown)
        lectern.awaitStep()
        #expect(lectern.lecture?.step == 3 && lectern.leader == 0)
    }

    @Test("an author still sees the mistake in a script")
    func mistake() throws {
        let lectern = try lectern(playing: "say a\nsleep 1s\nexpect role 1 down\nsay b\n")
        lectern.type("]")
        lectern.awaitStep()
        #expect(lectern.screen.contains("stopped at line 4"))
    }
}

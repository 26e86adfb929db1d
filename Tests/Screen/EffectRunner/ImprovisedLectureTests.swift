import Canvas
import Dashboard
import EffectRunner
import RaftCore
import RaftEvents
import TestSupport
import Testing

/// Random lectures at the automatic pace, in simulated time.
struct ImprovisedLectureTests {
    @Test("every frame is tidy", arguments: 3...6, [Size(rows: 24, columns: 80), Size(rows: 40, columns: 140)])
    func presentation(nodes: Int, size: Size) {
        for round in Effort.rounds(2, thorough: 20) {
            let seed = round * 1_000 + UInt64(size.rows + nodes)
            var lecturer = Lecturer(seed: seed)
            let session = SimulatedSession(seed: seed, nodes: nodes, size: size, isPaced: true)
            let viewer = Viewer()
            session.onLook = viewer.look(at:)
            if round.isMultiple(of: 2) { session.type("M") }
            for _ in 1...16 {
                let usesConsole = lecturer.choice([true, false])
                if session.line != nil { session.press(.escape) }
                session.type((usesConsole ? ">" : ":") + lecturer.usualLine(in: session.present) + "\n")
                session.wait(lecturer.pause())
            }
            #expect(viewer.sentenceCount > 10, "seed \(seed)")
            for (flaw, screen) in viewer.flaws { Issue.record("seed \(seed): \(flaw)\n\(screen)") }
        }
    }

    @Test("the picture, the events and the console's answers are true of the nodes", arguments: Lecturer.Topic.allCases)
    func truth(topic: Lecturer.Topic) {
        var kinds: Set<String> = []
        for seed in Effort.rounds(6, thorough: 60) {
            var lecturer = Lecturer(seed: seed)
            let session = SimulatedSession(seed: seed, nodes: seed.isMultiple(of: 3) ? 5 : 3, isPaced: true)
            let checker = FactChecker()
            session.onLook = checker.look(at:)
            if seed.isMultiple(of: 2) { session.type("M") }
            var said: [String] = []
            for _ in 1...4 {
                for line in lecturer.lines(on: topic, in: session.present) {
                    said.append(line)
                    checker.enter(line, in: session)
                    session.wait(lecturer.pause())
                }
            }
            kinds.formUnion(checker.kinds)
            for (falsehood, screen) in checker.falsehoods {
                Issue.record("seed \(seed): \(falsehood)\n\(said.joined(separator: "; "))\n\(screen)")
            }
        }
        #expect(topic.expectedKinds.subtracting(kinds).isEmpty, "the lectures don't reach what they should check")
    }
}

import Canvas
import Dashboard
import EffectRunner
import RaftCore
import RaftEvents
import TestSupport
import Testing

/// Random lectures at the automatic pace, in simulated time.
struct ImprovisedLectureTests {
    @Test(
        "every frame is tidy, and every sentence is true of the nodes", arguments: 3...6,
        [Size(rows: 24, columns: 80), Size(rows: 40, columns: 140)])
    func presentation(nodes: Int, size: Size) {
        for round in Effort.rounds(2, thorough: 20) {
            let seed = round * 1_000 + UInt64(size.rows + nodes)
            var random = Generator(seed: seed)
            let session = SimulatedSession(seed: seed, nodes: nodes, size: size, isPaced: true)
            let viewer = Viewer()
            session.onLook = viewer.look(at:)
            if round.isMultiple(of: 2) { session.type("M") }
            for _ in 1...16 {
                let usesConsole = random.below(2) == 0
                if session.line != nil { session.press(.escape) }
                session.type((usesConsole ? ">" : ":") + line(for: session, &random) + "\n")
                session.wait([0.5, 3, 6, 10][Int(random.below(4))])
            }
            #expect(viewer.sentenceCount > 10, "seed \(seed)")
            for (flaw, screen) in viewer.flaws { Issue.record("seed \(seed): \(flaw)\n\(screen)") }
        }
    }

    private func line(for session: SimulatedSession, _ random: inout Generator) -> String {
        func choice<Item>(_ items: [Item]) -> Item { items[Int(random.below(UInt64(items.count)))] }
        let nodes = Array(1...session.present.nodes.count)
        let (node, other) = (choice(nodes), choice(nodes))
        let calls = ["set x \(node)", "incr bank 10", "get x", "set y \(other) via \(node)", "get x via \(node)"]
        let faults = [
            "kill leader", "kill \(node) \(other)", "kill all", "partition", "partition \(node) | \(other)",
            "isolate leader", "cut \(node)-\(other)", "pause \(node)",
        ]
        let others = ["heal", "undo", "undo", "revive all", "add \(min(6, nodes.count + 1))", "remove \(node)"]
        return choice(choice([calls, calls, faults, others, others]))
    }
}

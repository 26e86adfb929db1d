import Lessons
import RaftSimulator
import Script
import ScriptPlayer
import Testing

/// Claims about what could happen, which a lesson makes but doesn't play.
struct ClaimTests {
    @Test(
        "the nodes can do what a step says that they could",
        arguments: [
            (
                lesson: "membership", words: "could still act as a majority of the old three",
                proof: "partition 1,4 | 2,3\nrelease\ntimeout 2\nwait leader 2\nset x 1 via 2\nexpect result = ok"
            ),
            (
                lesson: "test-elections", words: "Who can win an election?",
                proof: "kill 4 5\ncut 2-3\nrelease\nsleep 100ms\ntimeout 2\nsleep 1s\nexpect no leader"
            ),
        ])
    func claim(lesson: String, words: String, proof: String) throws {
        let lines = try #require(Lesson(named: lesson)).text.split(separator: "\n")
        let step = try #require(lines.firstIndex { $0.contains(words) })
        let script = try Script(parsing: lines[...step].joined(separator: "\n") + "\n" + proof, nodes: nil)
        var scriptSimulation = ScriptSimulation(script)
        let cluster = SimulatedCluster(.init(nodes: try #require(script.nodes)))
        #expect(scriptSimulation.play(on: cluster) == .passed(expectations: script.expectations.count))
    }
}

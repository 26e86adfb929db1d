import ClusterControl
import RaftAudit
import RaftEvents
import RaftSimulator
import Script
import ScriptPlayer
import Testing

struct LogSearchesTests {
    private static let story = """
        timeout 1
        wait leader 1
        partition 1,2 | 3,4,5
        set x lost via 1 &
        wait entry x = lost on 2
        timeout 3
        wait leader 3
        set x kept via 3
        heal
        wait converged
        power 2
        revive 2
        set y 1
        snapshot 3
        set x kept
        wait converged
        """

    @Test("a search that goes on where it left off has the answer of a new one, after every event")
    func sameAnswers() throws {
        let lines = ["x = lost on 2", "x = kept on 2", "x = kept on 3", "y = 1 on any"].map { "expect entry \($0)" }
        let conditions = try Script(parsing: lines.joined(separator: "\n"), nodes: 5).statements.compactMap {
            if case .expect(let condition) = $0.kind { condition } else { nil }
        }
        var searches = LogSearches()
        var answersOnLostEntry: [Bool?] = []
        var scriptSimulation = ScriptSimulation(try Script(parsing: Self.story, nodes: 5))
        let outcome = scriptSimulation.play(on: SimulatedCluster(.init(nodes: 5, seed: 2))) { event, state in
            searches.apply(event)
            let answers = conditions.map { $0.truth(for: state, &searches) }
            #expect(answers == conditions.map { $0.truth(for: state) }, "event \(event.sequence)")
            if answersOnLostEntry.last != answers[0] { answersOnLostEntry.append(answers[0]) }
        }
        #expect(outcome == .passed(expectations: 0))
        #expect(answersOnLostEntry.starts(with: [false, true, false]))
    }
}

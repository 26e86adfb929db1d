import Lessons
import RaftSimulator
import Script
import ScriptPlayer
import Testing

/// The tests with which the course's chapters end.
struct ChapterTestTests {
    private func script(_ name: String) throws -> Script { try #require(Lesson(named: name)).script() }

    private func cluster(for script: Script) throws -> SimulatedCluster {
        SimulatedCluster(.init(nodes: try #require(script.nodes)))
    }

    @Test("the nodes do what the right choice says, and nothing that a wrong one says", arguments: Course.tests)
    func answers(name: String) throws {
        let script = try script(name)
        var count = 0
        for (index, statement) in script.statements.enumerated() {
            guard case .ask(let question) = statement.kind else { continue }
            count += 1
            let rest = script.statements[(index + 1)...].map { "\($0.kind)" }
            let explanation = try #require(rest.firstIndex { $0.hasPrefix("say ") })
            let proofs = rest[..<explanation].filter { $0.hasPrefix("expect ") }
            let isRight = question.choices.indices.map { $0 + 1 == question.answer }
            #expect(proofs.map { !$0.hasPrefix("expect not ") } == isRight, "\(question.sentence)")
        }
        #expect((5...8).contains(count))
        var rehearsal = Rehearsal(script)
        #expect(rehearsal.play(on: try cluster(for: script)) == .passed(expectations: script.expectations.count))
        #expect(rehearsal.player.checks.compactMap(\.actual) == [])
    }

    @Test("a test begins with logs that no other item has", arguments: Course.tests)
    func logs(name: String) {
        let boots = Course.items.map { (name: $0.name, logs: $0.text.matches(of: /log=\S+/).map(\.output)) }
        let own = boots.first { $0.name == name }?.logs
        #expect(boots.filter { $0.logs == own }.map(\.name) == [name])
    }

    @Test("a test's sheet has the first logs, and needs no screen", arguments: Course.tests)
    func sheet(name: String) throws {
        let script = try script(name)
        let sheet = try script.worksheet(on: cluster(for: script), link: "https://example.org", isTest: true)
        #expect(sheet.ranges(of: "| node ").count == 1)
        for words in ["example.org", "Follow the lesson", "What happened?"] { #expect(!sheet.contains(words)) }
    }
}

import Effort
import Lessons
import RaftSimulator
import Script
import ScriptPlayer
import Testing

/// The tests with which the course's chapters end.
struct ChapterTestTests {
    private func script(_ name: String) throws -> Script { try #require(Lesson(named: name)).script() }

    private func questions(of name: String) throws -> [Question] {
        try script(name).statements.compactMap { if case .ask(let question) = $0.kind { question } else { nil } }
    }

    private func cluster(for script: Script) throws -> SimulatedCluster {
        SimulatedCluster(.init(nodes: try #require(script.nodes)))
    }

    @Test(
        "the nodes do what the right choice says, and nothing that a wrong one says",
        arguments: Effort.sample(of: Course.tests))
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
        var scriptSimulation = ScriptSimulation(script)
        #expect(scriptSimulation.play(on: try cluster(for: script)) == .passed(expectations: script.expectations.count))
        #expect(scriptSimulation.player.checks.compactMap(\.actual) == [])
    }

    @Test("each question names a lesson or a story that comes before its test", arguments: Course.tests)
    func topics(name: String) throws {
        let test = try #require(ChapterTest(named: name))
        let earlier = Course.items.prefix { $0.name != name }
        #expect(try test.topics.count == questions(of: name).count && test.passMark == 6)
        for topic in test.topics { #expect(earlier.contains(topic.item) && topic.item.task == nil, "\(topic.words)") }
    }

    @Test("no choice has a number that is the key of another choice", arguments: Course.tests)
    func digits(name: String) throws {
        let numerals = ["one": 1, "two": 2, "three": 3, "four": 4]
        for question in try questions(of: name) {
            for (key, choice) in zip(1..., question.choices) {
                // A log such as 1,1,3 isn't a number.
                let words = choice.matches(of: /[\d,]*\d|[a-z]+/).map { String($0.output) }
                let numbers = words.compactMap { Int($0) ?? numerals[$0] }
                #expect(!numbers.contains { $0 != key && (1...question.choices.count).contains($0) }, "\(choice)")
            }
        }
    }

    @Test("no choice stands out by the case of its first letter", arguments: Course.tests)
    func letters(name: String) throws {
        for question in try questions(of: name) {
            #expect(Set(question.choices.map { $0.first?.isUppercase }).count == 1, "\(question.choices)")
        }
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
        #expect(!sheet.contains(/\n\d+\./), "only questions have numbers")
        for words in ["example.org", "Follow the lesson", "What happened?"] { #expect(!sheet.contains(words)) }
    }
}

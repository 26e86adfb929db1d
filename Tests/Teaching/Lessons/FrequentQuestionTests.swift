import Testing

@testable import Lessons
@testable import Script

struct FrequentQuestionTests {
    @Test("a question is first among those that match its own text", arguments: FrequentQuestion.all)
    func own(question: FrequentQuestion) {
        #expect(FrequentQuestion.matching(question.text).first?.number == question.number)
        #expect(FrequentQuestion.matching("\(question.number)").first?.number == question.number)
    }

    @Test(
        "synonyms, digits, other forms and beginnings find a question",
        arguments: [("even", 7), ("4 nodes", 7), ("Byzantine?", 24), ("persisted", 18), ("snaps", 22), ("no-op", 19)])
    func found(query: String, number: Int) { #expect(FrequentQuestion.matching(query).first?.number == number) }

    @Test("a question with the word comes before one that has it only as a synonym")
    func textBeforeSynonym() { #expect(FrequentQuestion.matching("stale").first?.text.contains("stale") == true) }

    @Test("no words list all questions, and unknown words none")
    func none() {
        #expect(FrequentQuestion.matching(" what is ").count == 25)
        #expect(FrequentQuestion.matching("zebra").isEmpty)
    }

    @Test(
        "an answer is short, has the question as its title, and ends with a sentence", arguments: FrequentQuestion.all)
    func answers(question: FrequentQuestion) throws {
        let script = try question.answer.script()
        #expect(script.title == question.text && question.text.count <= 72)
        #expect((3...9).contains(script.slideCount - question.answer.firstStep + 1))
        guard case .sentence? = script.slides.last else { return #expect(Bool(false)) }
        for slide in script.slides { if case .sentence(let text) = slide { #expect(text.count <= 150, "\(text)") } }
    }
}

import Testing

@testable import Script

struct ConditionSentenceTests {
    @Test(
        "a condition on a vote reads as one would say it",
        arguments: [
            ("vote 1 = 1", "n1 has voted for itself"), ("vote 1 = 2", "n1 has voted for n2"),
            ("not vote 1 = 1", "n1 has not voted for itself"), ("vote 1 = none", "n1 has not voted"),
            ("vote any = 1", "at least one node has voted for n1"),
        ])
    func votes(text: String, sentence: String) throws {
        let statement = try #require(try Script(parsing: "expect \(text)", nodes: 3).statements.first)
        guard case .expect(let condition) = statement.kind else { return #expect(Bool(false), "\(statement.kind)") }
        #expect(condition.sentence == sentence)
    }
}

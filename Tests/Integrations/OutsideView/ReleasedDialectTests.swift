import Testing
import TestSupport

@testable import OutsideView

/// Files for `--dialect` that a released version printed or accepted.
struct ReleasedDialectTests {
    @Test("a dialect that a released version printed has the same meaning")
    func printed() throws {
        let dialect = try DialectCorrections(parsing: Released.fourth.text("printed.dialect"))
        let kinds: [String: RequestKind?] = ["request_vote": .vote, "append_entries": .append]
        #expect(dialect.kinds == kinds)
        let fields: [String: MessageSchema.Meaning?] = [
            "type": nil, "term": .term, "leader_id": nil, "prev_log_index": .previousIndex,
            "prev_log_term": .previousTerm, "entries": .entries, "leader_commit": .commit, "msg_id": nil,
        ]
        #expect(dialect.meanings["append_entries"] == fields)
    }

    @Test("corrections for a released version have the same meaning")
    func corrections() throws {
        let dialect = try DialectCorrections(parsing: Released.fourth.text("corrections.dialect"))
        let kinds: [String: RequestKind?] = ["install": .snapshot, "my ping": nil]
        #expect(dialect.kinds == kinds)
        let fields: [String: MessageSchema.Meaning?] = ["refused": .refusal, "match": .index]
        #expect(dialect.meanings["reply"] == fields)
        #expect(dialect.yes == [AnswerSigns.Sign(type: "granted")])
        #expect(dialect.origins[.previousIndex] == -1)
        #expect(dialect.commitExcess == 1)
    }
}

import Effort
import Lessons
import RaftCore
import Testing

/// The words that a student meets on the way through the course.
@Suite(.long)
struct TermTests {
    /// The lines that a student reads, in the order of the course, each from its first quotation mark to its last.
    private static let lines: [(item: String, text: Substring)] = Course.items.flatMap { item in
        let text = Lesson(named: item.name)?.textForStudent ?? item.text
        return text.split(separator: "\n").compactMap { line in
            line.firstMatch(of: /^(?:# with: )?(?:say|ask|choose|hint|goal|solved)[^"]*(".*")/).map {
                (item.name, $0.1)
            }
        }
    }

    /// Each term, with some of the plain words that explain it.
    private static let figure2 = [
        "RequestVote": "asks the others", "AppendEntries": "sends this entry", "currentTerm": "noted the term",
        "votedFor": "their vote", " log": "lists", "commitIndex": "last committed entry", "lastApplied": "have applied",
        "nextIndex": "next entry to send", "matchIndex": "log matches", "persistent": "to disk",
        "volatile": "all the rest", "candidateId": "name", "voteGranted": "yes or no", "lastLogIndex": "its length",
        "lastLogTerm": "its last term", "leaderId": "names its leader", "prevLogIndex": "the index and term",
        "prevLogTerm": "the index and term", "leaderCommit": "last committed entry",
    ]
    private static let figure3 = [
        "Election Safety": "one leader at most", "Leader Append-Only": "Only followers delete",
        "Log Matching": "agree up to it", "Leader Completeness": "every new leader has",
        "State Machine Safety": "never apply different entries",
    ]
    private static let others = [
        "InstallSnapshot": "sent its snapshot", "state machine": "apply the same entries", "majority": "more than half",
        "no-op": "an empty entry", "lineariz": "single server", "snapshot": "a copy of its store",
        "heartbeat": "small messages", "CheckQuorum": "hears no majority", "ReadIndex": "asks a majority",
        " lease": "promise to elect no other", "configuration": "list of members",
        "joint consensus": "a majority of the old",
        "consensus": "must agree", "deterministic": "the same result", "Byzantine": "liar",
        "2f+1": "survive two crashes", "is safety": "nothing bad happens", "liveness": "something good happens",
    ]

    @Test(
        "the course's first use of a term comes right after plain words for it", arguments: [figure2, figure3, others])
    func introductions(terms: [String: String]) throws {
        for (term, words) in terms {
            let first = try #require(TermTests.lines.first { $0.text.contains(term) }, "no item says \(term)")
            #expect(first.text.contains(words), "\(first.item) uses \(term) without explaining it: \(first.text)")
            #expect(!Course.tests.contains(first.item), "\(term)")
        }
    }

    @Test("no sentence has a rule's identifier")
    func identifiers() {
        for line in TermTests.lines { #expect(!Rule.allCases.contains { line.text.contains($0.name) }, "\(line)") }
    }
}

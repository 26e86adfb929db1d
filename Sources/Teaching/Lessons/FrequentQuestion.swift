/// A question that learners keep asking, with the short lesson that answers it.
package struct FrequentQuestion: Sendable, CustomStringConvertible {
    /// The place in the list, counted from 1.
    package let number: Int
    /// The answer. Its name is `faq-` and the number, and its title is the question.
    package let answer: Lesson
    /// Other words by which the question is found.
    let synonyms: String

    package var text: String { answer.title }
    package var description: String { answer.name }

    private static let namePrefix = "faq-"

    /// Whether a lesson's name is that of an answer.
    package static func isAnswer(_ name: String) -> Bool { name.hasPrefix(namePrefix) }

    /// The source of an answer: a file in `Answers`, or some steps of a lesson under the question as their title.
    private enum Source {
        case file(String)
        case steps(ClosedRange<Int>, of: String, asking: String)
    }

    package static let all: [FrequentQuestion] = table.enumerated().map { index, entry in
        let name = namePrefix + "\(index + 1)"
        let answer =
            switch entry.source {
            case .file(let file): Lesson(name, file: "\(file).raft")
            case .steps(let steps, let lesson, let question): Lesson(name, title: question, steps: steps, of: lesson)
            }
        return FrequentQuestion(number: index + 1, answer: answer, synonyms: entry.synonyms)
    }

    private static let table: [(source: Source, synonyms: String)] = [
        (
            .steps(2...9, of: "figure-8", asking: "Why doesn't a leader commit an old term's entry by counting?"),
            "figure eight previous earlier prior replicas copies overwritten current indirectly"
        ),
        (.file("commit-and-die"), "committed crash acknowledged notify unaware learn told lost survive durable"),
        (.file("half-copied"), "partial partly replicated uncommitted crash mid during flight pending incomplete"),
        (
            .steps(1...4, of: "split-brain", asking: "Can there be two leaders?"),
            "split brain multiple dual both simultaneous network partition once same time"
        ),
        (
            .steps(1...7, of: "minority", asking: "What becomes of the minority's writes?"),
            "partition isolated smaller side heal rollback rolled back discarded uncommitted overwritten"
        ),
        (
            .steps(8...11, of: "commit", asking: "A majority of the living nodes, or of all?"),
            "quorum size alive dead down count total reachable running shrink"
        ),
        (.file("even-number"), "even five six size how many servers cluster fault tolerance"),
        (.file("two-sites"), "datacenter dc center site region zone location geo disaster availability"),
        (.file("lost-quorum"), "quorum loss recover force salvage failed permanently stuck shrink"),
        (.file("joint-consensus"), "membership change configuration reconfiguration old new overlapping resize"),
        (.file("new-node"), "add join learner catch up member server nonvoting disruptive removal"),
        (
            .steps(1...9, of: "split-vote", asking: "Why are timeouts random?"),
            "split vote tie randomized jitter election timer candidates livelock"
        ),
        (
            .steps(1...8, of: "timing", asking: "What if timeouts are too short?"),
            "timing latency slow network low small tuning heartbeat interval flapping constant elections aggressive"
        ),
        (
            .steps(4...7, of: "election", asking: "Does a candidate wait for all votes?"),
            "how many needed win enough majority replies responses election unanimous"
        ),
        (
            .steps(1...9, of: "disruptive-rejoin", asking: "What if a node returns with a high term?"),
            "rejoin reconnect prevote pre vote checkquorum disruptive partitioned isolated inflated higher comes back depose"
        ),
        (
            .steps(1...5, of: "who-may-lead", asking: "Who can be elected?"),
            "election restriction up date log outdated behind lagging stale eligible become leader completeness win"
        ),
        (.file("indices"), "next match index last applied commitindex variables state progress tracking"),
        (
            .steps(1...9, of: "vote-on-disk", asking: "What must be on disk, and why?"),
            "persistent persist durable stable storage fsync sync votedfor currentterm restart reboot volatile saved"
        ),
        (
            .file("empty-entry"),
            "noop no op blank dummy first start term"
        ),
        (
            .steps(1...7, of: "stale-read", asking: "Can a read be stale?"),
            "linearizable consistent outdated old value data follower readindex lease query get"
        ),
        (
            .steps(1...8, of: "exactly-once", asking: "Is a retry applied twice?"),
            "duplicate exactly once idempotent deduplication resend session serial client request executed"
        ),
        (
            .steps(1...7, of: "snapshot", asking: "When is a snapshot sent?"),
            "installsnapshot compaction log grow truncate trim far behind lagging follower catch up"
        ),
        (.file("find-leader"), "redirect forward discover locate routing contact connect which server request"),
        (.file("liar"), "byzantine malicious lying cheat bft pbft attacker corrupt trust evil dishonest buggy"),
        (.file("paxos"), "2pc multi difference compare comparison versus vs other protocols zab transaction"),
    ]
}

import RaftCore
import RaftEvents

// What each node can know and have.

extension AnswerAudit {
    /// A request without an answer.
    struct Request: Sendable {
        var message: RecordedMessage
        var sequence: UInt64
    }

    struct Answer {
        var message: RecordedMessage
        var request: Request
        var sequence: UInt64
    }

    /// The answers by which a leader must know of a later term.
    struct Warnings {
        var term: Term
        /// The event of the first one.
        var first: UInt64
        /// How often each follower has answered so to a message that was sent after its last such answer had arrived.
        var rounds: [NodeID: (count: Int, arrival: UInt64)] = [:]

        var count: Int { rounds.values.map { $0.count }.max() ?? 0 }
    }

    /// After so many rounds, a leader that works has read the first answer. It may have many others to read before.
    static let warningsMax = 40

    /// An entry that a message has shown.
    struct Shown {
        var position = LogPosition.zero
        /// The message's event.
        var sequence: UInt64 = 0
    }

    /// The knowledge and the entries of a node.
    struct Knowledge {
        /// The latest term whose leader has sent it anything.
        var led = Term.zero
        /// An entry that is in its log. The log doesn't end before it until a leader of a term after ``led`` appears.
        var certain = Shown()
        /// The term in which it had that entry. A message of an earlier term says nothing about it.
        var certainIn = Term.zero
        /// The same for entries that it has acknowledged. Its own ones, and a candidate's, may not be on its disk yet.
        private var promised = (shown: Shown(), term: Term.zero)
        /// The last entry that it has acknowledged to the leader of ``led``.
        var acknowledged = Shown()
        /// The last message of the same leader that it has accepted afterwards, and that ends earlier. A follower that
        /// cuts its log without a conflict does so then.
        var earlier: Shown?
        /// The last entry of each term that was sent to it.
        var received: [Term: LogIndex] = [:]
        /// The last entry of the snapshots that were sent to it.
        var snapshot = LogIndex.zero
        /// The highest commit index that it can know.
        var commit = LogIndex.zero
        /// The latest term that it has led, and how far the followers' logs matched its own then.
        var leads = Term.zero
        var matches: [NodeID: Shown] = [:]
        /// The highest index that each follower has named in an answer then, if that is later.
        var named: [NodeID: LogIndex] = [:]
        /// The latest term in which it has asked for votes.
        var campaigned = Term.zero
        /// The answers with a later term that it got as a leader, by its own term.
        var warnings: [Term: Warnings] = [:]
        /// The votes that reached it after their term.
        var oldVotes = 0
        /// The nodes that have granted it their vote in that term.
        var voters = NodeSet()
        /// The last vote that it has given to another node.
        var vote: (term: Term, candidate: NodeID, sequence: UInt64)?
        /// The event of its last start.
        var started: UInt64 = 0

        /// Notes an entry that the node had in `term`.
        mutating func learn(_ shown: Shown, in term: Term, isPromised: Bool = false) {
            guard term >= led else { return }
            if shown.position > certain.position { (certain, certainIn) = (shown, term) }
            if isPromised, shown.position > promised.shown.position { promised = (shown, term) }
        }

        /// Notes that the node has started again, with what is on its disk.
        mutating func restart(at sequence: UInt64) {
            (certain, certainIn) = promised
            (started, warnings) = (sequence, [:])
        }

        /// Notes that the node leads a term. What it has counted in an earlier one is no longer valid.
        mutating func lead(_ term: Term) {
            if term > leads { (leads, matches, named) = (term, [:], [:]) }
        }

        /// The message that may have cut the log.
        var culprit: [UInt64] { earlier.map { [$0.sequence] } ?? [] }

        /// The end of a sentence about a lost entry.
        var hint: String {
            earlier.map { ": an older message had only entries up to \($0.position.index)" } ?? ""
        }

        /// The words after an entry that the node had, if it has restarted since.
        var restart: String { started > certain.sequence ? " before its restart" : "" }

        /// The rules of which the node has broken one if it lacks an entry that it had when it sent this message.
        func rules(since sequence: UInt64) -> [Rule] {
            started > sequence
                ? [.persistBeforeReply, .truncateOnlyOnConflict, .logMatching]
                : [.truncateOnlyOnConflict, .logMatching]
        }
    }
}

extension RecordedMessage {
    /// The last entry that the receiver of a leader's message has afterwards.
    var end: LogPosition {
        if let last { return last }
        let previous = previous ?? .zero
        return LogPosition(
            term: entries?.last?.term ?? previous.term, index: previous.index.advanced(by: entries?.count ?? 0))
    }
}

extension LogPosition {
    var entry: String { "entry \(index) of term \(term)" }
    /// The end of a sentence about a log with this last entry.
    var ending: String { index == .zero ? "is empty" : "ends at \(entry)" }
}

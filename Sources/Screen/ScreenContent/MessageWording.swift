import Basics
import Explanations
import KeyValue
import RaftCore
import RaftEvents

/// A message in the words of the picture.
struct MessageWording {
    private let message: RecordedMessage
    private let sender: NodeState?
    private let receiver: NodeState?
    /// True for the request with which a leader looks for the end of the entries that a follower shares.
    var isInRepair = false
    /// The empty entries up to this term are called by their indices (``ClusterState/name(of:)``).
    private let lastBareTerm: Term

    /// Without a state, the words use only what the message itself says.
    init(_ message: RecordedMessage, in state: ClusterState? = nil) {
        self.message = message
        sender = state?[message.from]
        receiver = state?[message.to]
        lastBareTerm = state?.lastBareTerm ?? .zero
    }

    var content: Picture.Content {
        switch message.kind {
        case .voteRequest: .words(message.isPreVote == true ? ["can I win?", "win?"] : ["vote?"])
        case .voteResponse where message.isPreVote == true && message.isGranted == true: .words(["you can", "yes"])
        case .voteResponse: .words([message.isGranted.map { $0 ? "yes" : "no" } ?? "answer"])
        case .append where isInRepair && !repairWords.isEmpty: .words(repairWords)
        case .append where !message.isHeartbeat: .words(entryWords)
        case .append: isForRead(at: sender) ? .words(MessageWording.readQuestion) : .heartbeat
        case .appendResponse where isLateRefusal: .wordless
        case .appendResponse: message.isRejection ? .words(["no"]) : acknowledgement
        case .snapshot: message.isHeartbeat ? .heartbeat : .words(["snapshot"])
        case .snapshotResponse: .acknowledgement
        case .timeoutNow: .words(["take over"])
        case .transferRequest: .words(["hand over"])
        case .readIndexRequest: .words(["read?"])
        case .readIndexResponse: .words(message.index.map { ["read at \($0)", "at \($0)"] } ?? ["no"])
        case .proposal: .words(entryWords)
        case .other: .words([message.name ?? "?", "?"])
        }
    }

    /// The words of any message, the longest first, for views in which no sign stands for a heartbeat.
    var diagramWords: [String] {
        if message.isAnswerToAppend, !message.isRejection, let match = message.match {
            return probeWords ?? [
                "got \(sender?.log.entry(at: match).flatMap { isNamed($0) ? $0.name : nil } ?? "\(match)")"
            ]
        }
        if message.isPreVote == true, message.kind == .voteRequest { return ["can I win?"] }
        if message.isPreVote == true, message.isGranted == true { return ["you can"] }
        return switch content {
        case .heartbeat: ["heartbeat", "beat"]
        case .acknowledgement: ["ok"]
        case .wordless: ["no"]
        case .words where message.isHeartbeat: ["heartbeat", "beat"]
        case .words(let words) where message.entries?.count != 1: words
        // The commands of labs are bare numbers.
        case .words(let words) where Int64(words[0]) != nil && message.previous != nil: [message.entryRange.inWords]
        // One entry's content matters more than the room.
        case .words(let words): [words[0]]
        }
    }

    /// The message in a sentence, after its sender: `n1's heartbeat`.
    var noun: String {
        switch message.kind {
        case .voteRequest: message.isPreVote == true ? "pre-vote request" : "vote request"
        case .voteResponse:
            message.isGranted == true ? (message.isPreVote == true ? "yes to a pre-vote" : "vote") : "refusal"
        case .append, .proposal: message.isHeartbeat ? "heartbeat" : "message with \(entryWords[0].brief)"
        case .appendResponse: message.isRejection ? "refusal" : content.isRoutine ? "routine answer" : "acknowledgement"
        case .snapshot: message.isHeartbeat ? "heartbeat" : "snapshot"
        case .timeoutNow: "request to take over"
        case .readIndexRequest: "request for a read"
        case .snapshotResponse, .readIndexResponse: "answer"
        case .transferRequest, .other: "message"
        }
    }

    var detail: String? {
        switch message.kind {
        case .voteRequest:
            message.last.map { "\(message.from)'s log " + ($0.index == .zero ? "is empty" : "ends at \($0.inWords)") }
        case .append where !message.isHeartbeat:
            message.previous.flatMap { $0.index == .zero ? nil : "after \($0.inWords)" }
        case .snapshot where !message.isHeartbeat: message.last.map { "up to \($0.inWords)" }
        case .appendResponse where message.lost != nil: "\(message.from) has lost its disk"
        case .proposal: "forwarded"
        default: nil
        }
    }

    /// Returns the words with the previous entry of a request or the reason of a refusal; `nil` for other messages.
    func steppingWords(refusal: String?) -> [String]? {
        if let refusal {
            return ["no: \(refusal)", refusal] + (message.rejected.map { ["no to \($0)"] } ?? []) + ["no"]
        }
        if message.kind == .appendResponse, content.isRoutine {
            return message.match.map { ["ok up to \($0)", "ok"] }
        }
        guard message.kind == .append, let previous = message.previous else { return nil }
        let load = message.isHeartbeat ? "heartbeat" : message.entries?.count == 1 ? entryWords[0].brief : entryWords[1]
        return [
            "\(load) after \(previous.inWords)", "after \(previous.inWords)",
            "after \(previous.index), t\(previous.term)",
        ]
    }

    /// True for the refusal of a request that the leader has given up. It would seem to answer the present one.
    var isLateRefusal: Bool {
        guard let refused = message.rejected, let leader = receiver, leader.term == message.term else { return false }
        return leader.peers[message.from].map { $0.isProbing && refused >= $0.next } ?? false
    }

    /// A request that will be refused only asks a question, whatever entries it has.
    private var repairWords: [String] {
        guard let previous = message.previous else { return [] }
        guard receiver?.log.wouldChange(by: message) != true else {
            return message.entries?.count == 1 ? entryWords : [message.entryRange.inWords, entryWords[1]]
        }
        guard previous.index > .zero else { return [] }
        return [
            "is entry \(previous.index) of term \(previous.term)?", "entry \(previous.index): term \(previous.term)?",
            "entry \(previous.index)?",
        ]
    }

    private var entryWords: [String] {
        let entries = message.entries ?? []
        let count = entries.count.of("entry", "entries")
        guard let last = entries.last(where: { $0.isCommand }) ?? entries.last else { return [count] }
        guard isNamed(last) else { return [message.entryRange.inWords, count] }
        guard entries.count > 1 else { return [last.words, count] }
        return ["\(last.words) and \(entries.count - 1) more", count]
    }

    private func isNamed(_ entry: ObservedEntry) -> Bool { !entry.isNoop || entry.term > lastBareTerm }

    /// The words of a heartbeat that confirms a read (thesis §6.4).
    static let readQuestion: [String] = ["do I still lead?", "lead?"]

    /// Whether the message belongs to the round of confirmation that a leader's reads wait for.
    private func isForRead(at leader: NodeState?) -> Bool {
        guard let leader, let open = leader.readRound, leader.term == message.term else { return false }
        let follower = leader.id == message.from ? message.to : message.from
        return message.round ?? .zero >= open.round && !open.confirmedBy.contains(follower)
    }

    /// The words of an answer that only says up to which entry the logs agree; `nil` if it confirms new entries.
    private var probeWords: [String]? {
        guard let match = message.match, let progress = receiver?.peers[message.from], progress.isProbing,
            match < progress.next
        else { return nil }
        return ["same up to \(match)", "up to \(match)"]
    }

    /// An answer has words if it confirms a read, or reports entries that the leader doesn't know the follower to have.
    private var acknowledgement: Picture.Content {
        guard let match = message.match, let leader = receiver, leader.role == .leader, leader.term == message.term,
            match > leader.peers[message.from]?.match ?? .zero
        else { return isForRead(at: receiver) ? .words(["yes"]) : .acknowledgement }
        if let probeWords { return .words(probeWords) }
        if let progress = leader.peers[message.from], progress.isProbing, match > progress.next {
            return .words(["got all up to \(match)", "got them"])
        }
        guard let entry = leader.log.entry(at: match) else { return .words(["got \(match)"]) }
        return .words(["got \(isNamed(entry) ? entry.words : "entry \(match)")", "got it"])
    }
}

extension ClusterState {
    /// Returns an entry's content in words; `nil` for an entry of a board, which has only its index and its term.
    package func name(of entry: ObservedEntry) -> String? {
        !entry.isNoop || entry.term > lastBareTerm ? entry.words : nil
    }
}

extension LogPosition {
    /// `3 (term 1)`.
    var inWords: String { "\(index) (term \(term))" }
}

extension ObservedEntry {
    /// ``words``, unless they could be taken for an index: the commands of labs are bare numbers.
    fileprivate var name: String? { Int64(words) == nil ? words : nil }

    /// The entry's content in a box or a message: `x←3`, `no-op`, `6 voters`.
    var words: String {
        if case .payload(.configuration(let members)) = content {
            if members.isJoint { return "old+new voters" }
            return members.learners.isEmpty ? members.voters.count.of("voter", "voters") : "learner \(members.learners)"
        }
        let text = abridged.shorthand
        return text.isEmpty ? "no-op" : text
    }
}

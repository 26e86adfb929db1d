import Explanations
import KeyValue
import RaftCore
import RaftEvents

/// A message in the words of the picture.
struct MessageWording {
    private let message: RecordedMessage
    private let sender: NodeState?
    private let receiver: NodeState?

    init(_ message: RecordedMessage, sender: NodeState? = nil, receiver: NodeState? = nil) {
        self.message = message
        self.sender = sender
        self.receiver = receiver
    }

    var content: Picture.Content {
        switch message.kind {
        case .voteRequest: .words([message.isPreVote == true ? "pre-vote?" : "vote?"])
        case .voteResponse: .words([message.isGranted.map { $0 ? "yes" : "no" } ?? "answer"])
        case .append where !message.isHeartbeat: .words(entryWords)
        case .append: isForRead(at: sender) ? .words(MessageWording.readQuestion) : .heartbeat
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
            return probeWords ?? ["got \(sender?.log.entry(at: match)?.name ?? "\(match)")"]
        }
        return switch content {
        case .heartbeat: ["heartbeat", "beat"]
        case .acknowledgement, .sign: ["ok"]
        case .words where message.isHeartbeat: ["heartbeat", "beat"]
        case .words(let words) where message.entries?.count != 1: words
        // The commands of labs are bare numbers.
        case .words(let words) where Int64(words[0]) != nil && message.previous != nil: [message.entryRange.inWords]
        // One entry's content matters more than the room.
        case .words(let words): [words[0]]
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

    private var entryWords: [String] {
        let entries = message.entries ?? []
        let count = entries.count.of("entry", "entries")
        guard let last = entries.last(where: { $0.isCommand }) ?? entries.last else { return [count] }
        guard entries.count > 1 else { return [last.words, count] }
        return ["\(last.words) +\(entries.count - 1) more", count]
    }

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
        return .words(leader.log.entry(at: match).map { ["got \($0.words)", "got it"] } ?? ["got \(match)"])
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

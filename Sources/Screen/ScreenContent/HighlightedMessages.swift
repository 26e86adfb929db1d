import RaftCore
import RaftEvents

/// The messages that the newest line of the history is about, or else the headline.
struct HighlightedMessages {
    /// The messages on one subject that a node sends or receives.
    fileprivate typealias Conversation = (subject: News.Subject, node: NodeID)

    private let conversation: Conversation?

    init(on news: [News], _ claims: [Claim]) {
        conversation = news.compactMap { $0.conversation }.last ?? claims.compactMap { $0.conversation }.first
    }

    func includes(_ message: RecordedMessage) -> Bool {
        guard let (subject, node) = conversation else { return false }
        return subject.includes(message.kind) && (message.from == node || message.to == node)
    }
}

extension Claim {
    fileprivate var conversation: HighlightedMessages.Conversation? {
        switch self {
        case .asksForVotes(let node, _, _, _): (.votes, node)
        case .waits(_, .copies(let node, _, _)), .repairs(let node, _), .sendsSnapshot(let node, _): (.entries, node)
        default: nil
        }
    }
}

extension News {
    fileprivate var conversation: HighlightedMessages.Conversation? {
        switch self {
        case .lost(_, let node, _, _, _), .duplicated(_, let node, _), .reached(_, let node, _, _),
            .sent(let node, _, _),
            .stored(_, _, leader: let node), .retried(let node, _), .askedAgain(let node, _),
            .committed(let node, _, _, _, _), .committedOlder(let node, _, _), .repaired(let node, _, _),
            .overwritten(_, _, on: let node), .sentSnapshot(_, to: let node), .installedSnapshot(let node):
            (.entries, node)
        case .forwardedRead(_, _, leader: let node), .checkedLeadership(let node, _), .confirmedLeader(let node, _):
            (.read, node)
        case .askedForPreVotes(let node), .askedForVotes(let node, _, _), .refusedVote(_, candidate: let node, _, _),
            .won(let node, _, _),
            .handedOver(let node, _):
            (.votes, node)
        default: nil
        }
    }
}

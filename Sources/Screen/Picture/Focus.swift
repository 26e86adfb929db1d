import RaftCore
import RaftEvents

/// The messages that a sentence is about.
struct Focus {
    /// The messages on one subject that a node sends or receives.
    fileprivate typealias Conversation = (subject: News.Subject, node: NodeID)

    private let conversations: [Conversation]

    init(on claims: [Picture.Claim]) { conversations = claims.compactMap { $0.conversation } }

    func includes(_ message: RecordedMessage) -> Bool {
        conversations.contains {
            $0.subject.includes(message.kind) && (message.from == $0.node || message.to == $0.node)
        }
    }
}

extension Picture.Claim {
    fileprivate var conversation: Focus.Conversation? {
        switch self {
        case .news(let news): news.conversation
        case .asksForVotes(let node, _, _, _): (.votes, node)
        case .waitsForCopies(_, let node, _, _, _), .repairs(let node, _), .sendsSnapshot(_, let node): (.entries, node)
        default: nil
        }
    }
}

extension News {
    fileprivate var conversation: Focus.Conversation? {
        switch self {
        case .lost(_, let node, _, _), .askedToWrite(let node, _), .sends(let node, _, _),
            .stored(_, _, leader: let node), .retried(let node, _), .askedAgain(let node, _),
            .committed(let node, _, _, _, _), .committedOlder(let node, _, _), .repaired(let node, _, _),
            .overwritten(_, _, on: let node), .caughtUp(let node), .sentSnapshot(_, to: let node),
            .installedSnapshot(let node):
            (.entries, node)
        case .forwardedRead(_, leader: let node), .checkedLeadership(let node), .confirmedLeader(let node, _, _):
            (.read, node)
        case .askedForVotes(let node, _, _), .refusedOlderLog(_, candidate: let node), .won(let node, _, _),
            .wonAnyway(let node, _, _, _), .handedOver(let node, _), .disturbed(let node):
            (.votes, node)
        case .answered, .askedForPreVotes, .splitVote, .steppedDown, .fault, .step, .fate, .lostWithSender,
            .gaveUpTransfer, .clientOfOverwritten, .alsoRepaired, .alsoRemoved, .tookSnapshot:
            nil
        }
    }
}

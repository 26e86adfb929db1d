import RaftCore

/// The news of a step of the frozen clock that has no other. The `String` of a case is a message's noun.
package enum StepNews: Hashable, Sendable {
    case nothingDue
    case woke(NodeID)
    case sentHeartbeats(NodeID)
    case got(NodeID, String, from: NodeID)
    /// The receiver is paused or has halted.
    case unread(NodeID, String, from: NodeID)
    case voted(NodeID, for: NodeID, isPreVote: Bool)
    case refused(NodeID, NodeID, reason: String)
    case stored(NodeID, Range<LogIndex>)
    case learnedMatch(NodeID, of: NodeID, LogIndex)
    /// The tally is `nil` if the copies can't be named.
    case committed(NodeID, LogIndex, Tally?)
    case learnedCommit(NodeID, LogIndex)
    /// The leader has gone back further already.
    case ignoredRefusal(NodeID, from: NodeID)

    var text: String {
        switch self {
        case .nothingDue: "There was no next step: no message travelled, and no timer ran."
        case .woke(let node): "\(node) checked its timers, and had nothing to do."
        case .sentHeartbeats(let node): "\(node)'s heartbeat was due, so it sent AppendEntries."
        case .got(let node, let noun, let sender): "\(node) got \(sender)'s \(noun)."
        case .unread(let node, let noun, let sender):
            "\(sender)'s \(noun) reached \(node), which was paused or had halted."
        case .voted(let node, let candidate, isPreVote: true): "\(node) told \(candidate) that it would vote for it."
        case .voted(let node, let candidate, isPreVote: false): "\(node) voted for \(candidate)."
        case .refused(let node, let sender, let reason): "\(node) said no to \(sender): \"\(reason)\"."
        case .stored(let node, let entries): "\(node) appended \(entries.inWords)."
        case .learnedMatch(let node, let follower, let index):
            "\(node) learned that \(follower)'s log matched its own up to entry \(index)."
        case .committed(let node, let index, let copies?):
            "\(node) learned that \(copies.yes.inWords) had entry \(index): committed up to there."
        case .committed(let node, let index, nil): "\(node) committed the entries up to \(index)."
        case .learnedCommit(let node, let index):
            "\(node) learned from its leader that entry \(index) was committed."
        case .ignoredRefusal(let node, let follower):
            "\(node) ignored \(follower)'s no, which was a reply to an older request."
        }
    }
}

import Explanations
import RaftCore
import RaftEvents

// While the user steps, each step is news, however ordinary. What a node then does replaces the news of the arrival.

extension NewsFinder {
    /// A step of the frozen clock.
    struct Step: Sendable {
        /// The number of the message that it delivers.
        var message: UInt64?
        /// True once it has had news of another kind, which says more.
        var isTold: Bool = false
    }

    mutating func stepNews(in event: Event, _ state: ClusterState) -> StepNews? {
        switch event.kind {
        case .stepped(let stepped) where stepped.message == nil: return stepped.from.map { .woke($0) } ?? .nothingDue
        case .sent(let sent) where step?.message == nil && sent.message.kind == .append:
            return .sentHeartbeats(sent.message.from)
        case .delivered(let delivered):
            step?.message = delivered.number
            return state.inFlight[delivered.number].map { arrival(of: $0.sent.message, state) }
        case .node(let id, let term, .raft(.voteCast(let cast))):
            return cast.isGranted
                ? .voted(id, for: cast.candidate, isPreVote: cast.isPreVote)
                : .refused(id, cast.candidate, reason: cast.reasonInWords(of: id, in: term))
        case .node(let id, let term, .raft(.appendRejected(let rejected))):
            return .refused(id, rejected.leader, reason: rejected.reasonInWords(of: id, in: term))
        case .node(let id, _, .raft(.appended(let appended))) where state[id]?.role != .leader:
            return .stored(id, appended.first..<appended.first.advanced(by: appended.entries.count))
        case .node(let id, _, .raft(.progressed(let progress)))
        where progress.match > state[id]?.peers[progress.peer]?.match ?? .zero:
            return .learnedMatch(id, of: progress.peer, progress.match)
        case .node(let id, _, .raft(.committed(let commit))):
            guard commit.stored != nil, let leader = state[id] else { return .learnedCommit(id, commit.to) }
            return .committed(id, commit.to, state.copies(for: commit, by: leader))
        default: return nil
        }
    }

    /// Also turns to the repair that the message belongs to.
    private mutating func arrival(of message: RecordedMessage, _ state: ClusterState) -> StepNews {
        let wording = MessageWording(message, in: state)
        if message.kind == .appendResponse {
            repair = Repair(leader: message.to, term: message.term, follower: message.from)
        }
        if state[message.to]?.isAwake == false { return .unread(message.to, wording.noun, from: message.from) }
        return wording.isLateRefusal
            ? .ignoredRefusal(message.to, from: message.from) : .got(message.to, wording.noun, from: message.from)
    }
}

import RaftCore

/// The progress of a node that has just started towards a store with all that was committed before the start.
///
/// The commit index isn't stored (paper Figure 2), so the store lacks keys until a leader supplies it. A new leader knows
/// the true index only when it has committed an entry of its own term (paper §8).
struct StoreRecovery: Sendable {
    var isComplete = false
    /// The first commit index that the latest leader has sent. A busy follower might never reach the present one.
    private var goal: (term: Term, commit: LogIndex)?

    /// Notes an input that `raft` has handled.
    mutating func note(_ input: Input, applied: LogIndex, _ raft: Raft) {
        guard goal?.term != raft.currentTerm else { return }
        if raft.leader == raft.id {
            goal = (raft.currentTerm, raft.commitIndex)
        } else if case .message(let message) = input, case .append(let append) = message.body {
            if message.term == raft.currentTerm { goal = (message.term, append.commit) }
        }
        note(applied: applied, raft)
    }

    mutating func note(applied: LogIndex, _ raft: Raft) {
        guard let goal, goal.term == raft.currentTerm, applied >= goal.commit else { return }
        // Without the empty entry, a term has no entry of its own until a client writes.
        let hasAppliedAll = !raft.settings.options.noop && applied == raft.log.lastIndex
        isComplete = hasAppliedAll || raft.log.term(at: applied) == goal.term
    }
}

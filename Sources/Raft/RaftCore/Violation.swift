/// A broken invariant with its numbers. A node that finds one halts. If all rules are on (``Rule``), only a lost disk,
/// a committed entry that the state machine can't apply, or a defect of this program can break one.
public enum Violation: Hashable, Sendable, Error, CustomStringConvertible {
    /// A term has two leaders (paper §5.2, Election Safety).
    case twoLeaders(term: Term, one: NodeID, other: NodeID)
    /// A leader would replace an entry that this node knows to be committed (paper §5.4, Leader Completeness).
    case committedEntryReplaced(index: LogIndex, own: Term, other: Term, commit: LogIndex)
    /// The commit index is beyond the end of this node's log (paper Figure 2).
    case commitBeyondLog(commit: LogIndex, last: LogIndex)
    /// The node's disk was replaced without the node's knowledge (thesis §3.8).
    case diskLost(acknowledged: LogIndex, last: LogIndex)
    /// Another invariant is broken (``Raft/checkInvariants()``).
    case invariant(String)

    /// Instructions for making a node that lost its disk a voter again (thesis §3.8).
    package static let diskAdvice =
        "move the node's directory away and restart it, then remove and add it in raft-tui watch"

    public var description: String {
        switch self {
        case .twoLeaders(let term, let one, let other):
            // Without ``Rule/stepDownOnLaterTerm``, a follower takes an earlier term's leader for that of its own term.
            "\(one) and \(other) both count as the leader of term \(term) (Election Safety, §5.2)"
        // A message without entries removes one only if ``Rule/truncateOnlyOnConflict`` is off.
        case .committedEntryReplaced(let index, let own, .zero, let commit):
            "entry \(index) of term \(own) is committed (commit index \(commit)), but a message without entries would remove it (§5.3)"
        case .committedEntryReplaced(let index, let own, let other, let commit):
            """
            entry \(index) of term \(own) is committed (commit index \(commit)), but the leader's entry is of term \
            \(other) (Leader Completeness, §5.4)
            """
        case .commitBeyondLog(let commit, let last):
            "the leader's commit index is \(commit), but the log ends at \(last) (Figure 2)"
        case .diskLost(let acknowledged, let last):
            "its disk was replaced (it acknowledged \(acknowledged), its log ends at \(last)): \(Violation.diskAdvice)"
        case .invariant(let sentence): sentence
        }
    }
}

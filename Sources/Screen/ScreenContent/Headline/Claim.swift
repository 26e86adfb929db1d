import RaftCore
import RaftEvents

/// A part of the headline: a statement that is true of the moment on the screen.
package enum Claim: Hashable, Sendable {
    // Alarms.
    /// A property of Raft is broken. The text is the evidence.
    case violation(String, brief: String? = nil)
    case lostCommit(LogPosition)
    /// The picture shows a partition that isn't applied yet.
    case preview

    // Advice.
    /// Only the user can start an election, because the timers are held. The last one may have been lost.
    case waitsForUser(Picture.Defeat?, Picture.ElectionInput)
    /// The same, while timers run on nodes that can't win. The node can.
    case majorityWaitsForUser(NodeID, Picture.ElectionInput)
    /// A leader has no entry of its own term, and only the user can give it one. Until then, it commits nothing (paper
    /// §5.4.2), and answers no read (thesis §6.4).
    case waitsForWrite(NodeID, Term, Picture.ElectionInput, isForRead: Bool)

    // Who leads, or wants to.
    /// The leader of the latest term is first.
    case leaders([Leader])
    case noLeader
    /// Some nodes don't reveal their state, and no other leads.
    case leaderUnknown
    /// The tally is `nil` if the votes can't be seen.
    case asksForVotes(NodeID, Term, Tally?, isRemoved: Bool)
    /// Nodes ask whether they could win (thesis §9.6).
    case askForPreVotes(NodeSet)
    /// Several nodes ask for votes in the same term. `isSplit` if none of them can get a majority any more,
    /// also when only one of them is left.
    case compete(NodeSet, Term, isSplit: Bool)

    // Faults.
    case absent([Absence], Remainder)
    case links(LinkWords, LinkFault)
    /// The timing that Raft needs doesn't hold (paper §5.6).
    case tooSlow(isHeartbeat: Bool)
    /// The time is the longest latency of the nodes' links.
    case slowNodes(NodeSet, Interval)

    // What is unfinished.
    case waits(String, Wait)
    /// The other open calls: their number, and the latest of them.
    case othersWait(Int, latest: String)
    /// A majority has an entry, but it is of an earlier term than the leader's (paper §5.4.2).
    case holdsBack(NodeID, LogIndex, Term)
    /// A change of members waits for these learners. Without any, it waits for a leader, or for its commit.
    case changesMembers(learners: NodeSet, Absence.Reason?)
    case handsOver(NodeID, to: NodeID)
    case repairs(NodeID, followers: NodeSet)
    /// The followers lack committed entries, which are on their way.
    case areBehind(NodeSet)
    case sendsSnapshot(NodeID, to: NodeSet)

    package struct Leader: Hashable, Sendable {
        package let node: NodeID
        package let term: Term
        /// True if a later term has or had a leader.
        package let isReplaced: Bool
        /// `nil` if that can't be seen, or if another claim says it.
        package let ability: Ability?
    }

    package enum Ability: Hashable, Sendable {
        case canCommit
        case cannotCommit(Scope)
        /// The links work, but too many voters are in a later term.
        case outdated(Scope)
        /// The leader may commit regardless, because a rule is off or it runs a user's program.
        case lacksMajority
    }

    /// The entries that can't be committed.
    package enum Scope: Hashable, Sendable {
        case all
        /// An earlier entry may still get enough copies, because it was stored before the fault.
        case new
    }

    /// The voters that can still take part.
    package enum Remainder: Hashable, Sendable {
        case majority(Tally)
        /// A count would mislead, because links are faulty or nodes can't be seen.
        case uncounted
        case cannotCommit(Scope)
        /// They may commit regardless, because a rule is off or they run a user's program.
        case noMajority(Tally)
        /// The nodes that don't answer the viewer may still answer each other.
        case noMajoritySeen
    }

    package enum LinkFault: Hashable, Sendable {
        case cut, held, slow, lossy, losesAll
    }

    /// The reason why a call waits.
    package enum Wait: Hashable, Sendable {
        /// The leader that has appended the write knows of too few copies.
        case copies(leader: NodeID, Tally, isReplaced: Bool)
        /// No majority answers the leader that must confirm a read (thesis §6.4).
        case confirmation(leader: NodeID, isReplaced: Bool)
        /// The only node that the client asks doesn't answer.
        case node(NodeID)
        case leader
        case unknown
    }

    /// True if the claim reports that Raft's promises are broken.
    package var isAlarming: Bool {
        switch self {
        case .violation, .lostCommit: true
        case .absent(let absences, _): absences.contains { $0.reason == .halted }
        default: false
        }
    }

    /// Where room is short, the claim with the highest rank goes first.
    var rank: Int {
        switch self {
        case .violation, .lostCommit, .preview: 0
        case .waitsForUser, .majorityWaitsForUser, .waitsForWrite: 1
        case .absent, .holdsBack: 2
        case .leaders, .noLeader, .leaderUnknown, .asksForVotes, .askForPreVotes, .compete: 3
        case .waits, .changesMembers: 4
        case .links, .tooSlow, .slowNodes, .handsOver: 5
        case .othersWait, .repairs, .areBehind, .sendsSnapshot: 6
        }
    }
}

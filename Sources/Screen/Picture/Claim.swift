import RaftCore
import RaftEvents

extension Picture {
    /// A part of the sentence that says what is going on.
    package enum Claim: Hashable, Sendable {
        /// A property of Raft is broken. The text is the evidence.
        case violation(String, brief: String? = nil)
        case staleRead(Call)
        case lostCommit(LogPosition)
        case halted(NodeID)
        /// The working voters are no majority. `isBinding` is false if the nodes may commit regardless, because a rule
        /// is off or they run a user's program.
        case tooFewWork(Int, of: Int, areOthersDown: Bool, isBinding: Bool)
        /// During a membership change, the old or the new voters lack a majority (paper §6).
        case noJointMajority(isBinding: Bool)
        case noSideHasMajority(isBinding: Bool)
        /// No wall is in the way, but each node lacks working links to a majority.
        case noNodeReachesMajority(isBinding: Bool)
        case leads(NodeID, Term)
        /// A leader can't exchange messages with a majority of its term. `isReplaced` if a later term has a leader.
        case leadsWithoutMajority(NodeID, Term, isReplaced: Bool, isBinding: Bool)
        /// A leader's messages reach a majority, but too few answers come back.
        case hearsNoMajority(NodeID, Term)
        /// A leader's links work, but too many of the voters are in a later term.
        case leadsPastTerm(NodeID, Term)
        case leaderPaused(NodeID, Term, isReplaced: Bool)
        case leaderDown(NodeID)
        case noLeader
        /// Only the user can start an election, because the timers are held. The last one may have been lost.
        case waitsForUser(Defeat?, ElectionInput)
        /// The same, while timers run on nodes that can't win. The node can.
        case majorityWaitsForUser(NodeID, ElectionInput)
        /// Some nodes don't reveal their state, and no other leads.
        case leaderUnknown
        case asksForVotes(NodeID, Term, votes: Int, needed: Int)
        /// Nodes ask whether they could win (thesis §9.6).
        case askForPreVotes(NodeSet)
        /// Several nodes ask for votes in the same term. `isSplit` if none of them can get a majority any more.
        case compete(NodeSet, Term, isSplit: Bool)
        case steppedDown(NodeID, StepDownReason)
        /// The leader that has appended a write knows of too few copies.
        case waitsForCopies(String, leader: NodeID, copies: Int, needed: Int, isReplaced: Bool)
        /// A read waits at a leader that no majority answers (thesis §6.4).
        case waitsForConfirmation(String, leader: NodeID, isReplaced: Bool)
        /// A call waits at a node that doesn't answer.
        case waitsForNode(String, NodeID)
        case waitsForLeader(String)
        /// A majority has an entry, but it is of an earlier term than the leader's (paper §5.4.2).
        case holdsBack(NodeID, LogIndex, Term)
        /// A leader has no entry of its own term, and only the user can give it one.
        case waitsForWrite(NodeID, Term, ElectionInput)
        /// Until it has committed such an entry, a leader answers no read (thesis §6.4).
        case readWaitsForWrite(NodeID, Term, ElectionInput)
        /// These voters have refused a node, because they hear their leader.
        case refusedForLeader(NodeID, by: NodeSet, leader: NodeID)
        case termClimbs(NodeSet)
        /// A removed node keeps starting elections.
        case disturbs(NodeID)
        case messagesHeld(LinkWords)
        case disksStall(NodeSet)
        case messagesLost(LinkWords, isTotal: Bool)
        /// The timing that Raft needs doesn't hold (paper §5.6).
        case tooSlow(isHeartbeat: Bool)
        case repairs(NodeID, followers: NodeSet)
        /// Followers have just removed entries that the leader doesn't have.
        case removed(NodeSet, String)
        case sendsSnapshot(NodeID, to: NodeID)
        case cutOneWay(from: NodeID, to: NodeID)
        case cut(NodeID, NodeID)
        /// This many links are cut, in one or both directions, and no wall explains them.
        case cutLinks(Int)
        /// A wall separates these nodes from the side that has a majority.
        case cutOff(NodeSet)
        /// The picture shows a partition that isn't applied yet.
        case preview
        /// These voters don't answer, but the others are a majority.
        case absent(NodeSet, working: Int, of: Int)
        /// The end of the write that the last fault has overtaken.
        case fate(WriteFate)
        /// Something that has just happened.
        case news(News)
    }

    package enum StepDownReason: Hashable, Sendable {
        case laterTerm(Term)
        /// No majority answered for an election timeout (thesis §6.2).
        case majorityLost
        case removed

        /// - Parameter term: The node's term afterwards.
        init?(_ reason: RoleChange.Reason, term: Term) {
            switch reason {
            case .majorityLost: self = .majorityLost
            case .laterTerm: self = .laterTerm(term)
            case .removed: self = .removed
            default: return nil
            }
        }
    }
}

extension Picture.Claim {
    /// More claims than this can't be read at a glance.
    package static let shownMax = 3

    /// True if the claim reports that Raft's promises are broken.
    package var isAlarming: Bool {
        switch self {
        case .violation, .staleRead, .lostCommit, .halted: true
        default: false
        }
    }

    /// A lost commit waits for the sentence of the fault that has caused it.
    var interruptsNews: Bool { if case .lostCommit = self { false } else { isAlarming || self == .preview } }

    /// True for a lost majority and for a leader without one. News that has been read gives way to these.
    var isGrave: Bool {
        switch self {
        case .tooFewWork, .noJointMajority, .noSideHasMajority, .noNodeReachesMajority, .leadsWithoutMajority,
            .hearsNoMajority, .lostCommit:
            true
        default: false
        }
    }
}

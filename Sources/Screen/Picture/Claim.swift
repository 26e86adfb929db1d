import RaftCore
import RaftEvents

extension Picture {
    /// A part of the sentence that says what is going on.
    package enum Claim: Hashable, Sendable {
        /// A property of Raft is broken. The text is the evidence.
        case violation(String)
        case staleRead(Call)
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
        case leaderPaused(NodeID, Term)
        case leaderDown(NodeID)
        case noLeader
        /// Only the user can start an election, because the timers are held. The last one may have been lost.
        case waitsForUser(Defeat?, ElectionInput)
        /// Some nodes don't reveal their state, and no other leads.
        case leaderUnknown
        case asksForVotes(NodeID, Term, votes: Int, needed: Int)
        /// Nodes ask whether they could win (thesis §9.6).
        case askForPreVotes(NodeSet)
        /// Several nodes ask for votes in the same term. `isSplit` if none of them can get a majority any more.
        case compete(NodeSet, Term, isSplit: Bool)
        case steppedDown(NodeID, StepDownReason)
        /// The leader that has appended a write knows of too few copies.
        case waitsForCopies(String, leader: NodeID, copies: Int, needed: Int)
        /// A call waits at a node that doesn't answer.
        case waitsForNode(String, NodeID)
        case waitsForLeader(String)
        /// A majority has an entry, but it is of an earlier term than the leader's (paper §5.4.2).
        case holdsBack(NodeID, LogIndex, Term)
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
        case .violation, .staleRead, .halted: true
        default: false
        }
    }

    /// True for a lost majority and for a leader without one. News that has been read gives way to these.
    var isGrave: Bool {
        switch self {
        case .tooFewWork, .noJointMajority, .noSideHasMajority, .noNodeReachesMajority, .leadsWithoutMajority: true
        default: false
        }
    }

    private static func share(_ count: Int, of all: Int, _ areOthersDown: Bool) -> String {
        guard count > 0 else { return areOthersDown ? "No voter runs" : "No node can vote" }
        return "Only \(count) of \(all) " + (!areOthersDown ? "can vote" : count == 1 ? "runs" : "run")
    }

    /// The claim in fewer words.
    package var shortText: String {
        switch self {
        case .tooFewWork(let count, let all, let areDown, _): Self.share(count, of: all, areDown) + ": no majority."
        case .noJointMajority: "The old or the new members lack a majority."
        case .noNodeReachesMajority: "No node reaches a majority."
        case .noSideHasMajority: "No side has a majority."
        case .waitsForUser(let defeat?, let input): defeat.text(input, isShort: true)
        case .asksForVotes(let node, let term, _, _): "\(node) asks for votes in term \(term)."
        case .compete(let nodes, let term, isSplit: true): "Split vote in term \(term): \(nodes.inWords) can't win."
        case .waitsForCopies(let write, let leader, let copies, _):
            "\(write) waits: \(leader) knows of \(copies.of("copy", "copies"))."
        case .removed(let nodes, let words): "\(nodes.inWords) removed \(words)."
        case .cutOneWay(let from, let to): "\(to) can't hear \(from)."
        case .news(.overwritten(let entries, _, let node)): "\(node) removed its \(entries.inWords)."
        case .steppedDown(let node, .laterTerm): "\(node) stepped down."
        default: text
        }
    }

    package var text: String {
        switch self {
        case .news(let news): return news.text
        case .violation(let evidence): return "Broken: \(evidence)."
        case .staleRead(let call): return "Stale read: \(call.words) missed a write that was acknowledged before."
        case .halted(let node): return "\(node) has halted: it found a broken invariant."
        case .tooFewWork(_, _, _, let isBinding), .noJointMajority(let isBinding), .noSideHasMajority(let isBinding),
            .noNodeReachesMajority(let isBinding):
            return isBinding ? shortText.dropLast() + ", so nothing can commit." : shortText
        case .leads(let node, let term): return "\(node) leads term \(term)."
        case .leadsWithoutMajority(let node, let term, let isReplaced, let isBinding):
            let consequence = isReplaced && isBinding ? "can't commit" : "reaches no majority"
            return "\(node) \(isReplaced ? "still " : "")leads term \(term), but \(consequence)."
        case .leaderPaused(let node, let term): return "\(node), the leader of term \(term), is paused."
        case .leaderDown(let node): return "The leader \(node) is down."
        case .preview: return "Preview of a partition: the network is not changed yet."
        case .noLeader: return "There is no leader."
        case .waitsForUser(let defeat, let input): return defeat?.text(input, isShort: false) ?? input.waitingText
        case .leaderUnknown: return "The leader is unknown."
        case .asksForVotes(let node, let term, let votes, let needed):
            return "\(node) asks for votes in term \(term): it has \(votes), and needs \(needed)."
        case .askForPreVotes(let nodes):
            return
                "\(nodes.inWords) \(nodes.count == 1 ? "asks whether it" : "ask whether they") could win an election."
        case .compete(let nodes, let term, isSplit: false): return "\(nodes.inWords) ask for votes in term \(term)."
        case .compete(let nodes, let term, isSplit: true):
            return "Split vote: \(nodes.inWords) ask in term \(term), and none can get a majority."
        case .steppedDown(let node, .laterTerm(let term)): return "\(node) stepped down: it heard of term \(term)."
        case .steppedDown(let node, .majorityLost): return "\(node) stepped down: no majority answered it."
        case .steppedDown(let node, .removed): return "\(node) stepped down: it was removed."
        case .waitsForCopies(let write, let leader, let copies, let needed):
            return "\(write) waits: \(leader) knows of \(copies.of("copy", "copies")), and needs \(needed)."
        case .waitsForNode(let request, let node): return "\(request) waits: \(node) doesn't answer."
        case .waitsForLeader(let request): return "\(request) waits for a leader."
        case .holdsBack(let node, let index, let term):
            return "\(node) doesn't commit entry \(index) by its copies: it is of term \(term)."
        case .repairs(let leader, let followers):
            return "\(leader) repairs the \(followers.count == 1 ? "log" : "logs") of \(followers.inWords)."
        case .removed(let nodes, let words): return "\(nodes.inWords) removed \(words), which the leader doesn't have."
        case .sendsSnapshot(let leader, let node): return "\(leader) sends \(node) its snapshot."
        case .cutOneWay(let from, let to): return "\(to) can't hear \(from): their link is cut in one direction."
        case .cut(let one, let other): return "The link between \(one) and \(other) is cut."
        case .cutLinks(let count): return "\(count) links are cut."
        case .cutOff(let nodes): return "\(nodes.inWords) \(nodes.count == 1 ? "is" : "are") cut off from the majority."
        case .absent(let nodes, let working, let all):
            return "Without \(nodes.inWords), \(working) of \(all) are still a majority."
        }
    }
}

extension NodeSet {
    /// `n1, n2 and n4`.
    package var inWords: String {
        let names = map { $0.description }
        guard let last = names.last, names.count > 1 else { return names.joined() }
        return names.dropLast().joined(separator: ", ") + " and " + last
    }
}

import ClusterTime
import NodeForHTTP
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage
import RaftTransport
import RealNode

// The problems of a standalone node with its peers, for its log, `/status` and `/health`. Their texts name the node
// itself only where it matters, so that the reports of several nodes are equal.

extension NodeHost {
    var problems: [NodeProblem] {
        guard replica.checksFirstMembers, let raft = replica.memory.node?.raft else { return [] }
        let objection = raft.leader == nil && raft.isVoter ? replica.memory.bootstrap?.objection : nil
        // A follower hears only from its leader, so its knowledge of the others may be old.
        let isInformed = raft.leader == nil || raft.leader == id
        let strangers = replica.exclusion == nil && isInformed ? replica.memory.strangers : NodeSet()
        let connections = (endpoint?.problems ?? [:]).sorted { $0.key < $1.key }
        let disk = replica.diskHang(at: clock.now) == nil ? [] : [NodeProblem.hangingDisk(of: id)]
        return disk + voteProblems(raft) + (objection.map { [problem(with: $0.peer, $0.objection)] } ?? [])
            + strangers.map {
                let text =
                    "\($0) has the disk of another cluster, and \(Exclusion.lastCopy). If the keys aren't needed, "
                return NodeProblem(with: $0, text + Violation.diskAdvice, isExpectedWhileDown: true)
            }
            + connections.filter {
                raft.commitIndex == .zero || $0.value.isRejection || raft.configuration.contains($0.key)
            }.map(problem) + memberProblems(raft) + changeProblems(raft)
    }

    private func problem(with peer: NodeID, _ objection: Bootstrap.Objection) -> NodeProblem {
        let reason =
            switch objection {
            case .hasCluster:
                "\(peer) has one: to join it, restart \(id) with --replaces, and type add \(id.rawValue) in raft-tui watch"
            case .proposes(let members):
                "\(peer) has the first members \(members): start all nodes with the same members, and move away the directory of \(peer) if it still differs"
            case .isReading where endpoint?.problems[peer] == .readingDisk:
                "\(peer) is still reading its disk, which may belong to one: wait until \(peer) has started"
            case .isReading:
                "the disk of \(peer) may belong to one: start \(peer), or restart \(id) if that disk is gone for good"
            case .rejectsNode where endpoint?.problems[peer] == .unlisted:
                "\(peer) runs without it: \(listingAdvice(for: peer))"
            case .rejectsNode where endpoint?.problems[peer]?.isRejection == true:
                "\(peer) rejects it and may have one: raft-tui status names the reason"
            case .rejectsNode:
                "\(peer) has rejected it and may have one: start \(peer), or restart \(id) if \(peer) is gone for good"
            }
        return NodeProblem(with: peer, "\(id) founds no cluster, because \(reason)")
    }

    private func problem(with peer: NodeID, _ problem: ConnectionProblem) -> NodeProblem {
        let place = "\(peer) at \(addresses[peer]?.description ?? "?")"
        let text =
            switch problem {
            case .unreachable(let reason):
                "\(id) can't reach \(place) (\(reason)): if \(peer) runs, compare its --raft with --peers, and check the firewall"
            case .unanswered:
                "\(place) closes connections without an answer: upgrade it if its version is older, or correct --peers"
            case .http:
                "\(place) answers in HTTP: in the --peers of \(id), use the --raft address of \(peer), not its --http address"
            case .readingDisk: "\(peer) is still reading its disk: wait until it has started"
            case .unlisted: "\(peer) rejects \(id): \(listingAdvice(for: peer))"
            case .otherSecret:
                "\(min(id, peer)) and \(max(id, peer)) have different secrets"
                    + (secret?.hasByteOrderMark == true
                        ? ", and that of \(id) begins with a byte order mark: save it without one"
                        : ": copy one --secret-file to all nodes")
            case .rejected(let reason): "\(place) rejects \(id): \(reason)"
            }
        let isAbsent = if case .unreachable = problem { true } else { problem == .readingDisk }
        return NodeProblem(with: peer, text, isExpectedWhileDown: isAbsent)
    }

    /// Returns the remedy for a peer whose `--peers` lacks this node. The option only gives addresses, so a peer that has a
    /// cluster must also add the node.
    private func listingAdvice(for peer: NodeID) -> String {
        let restart = "restart \(peer) with \(NodeSet(addresses.keys).with(id).without(peer)) in --peers"
        guard replica.memory.bootstrap != nil else { return restart }
        return restart + ", and then type add \(id.rawValue) in raft-tui watch unless \(id) is a member"
    }

    private func voteProblems(_ raft: Raft) -> [NodeProblem] {
        guard replica.memory.standing == .nonVoter else { return [] }
        // While the node catches up, the members in its own log may be outdated.
        let isConfirmed = !replica.witnessesOfLoss.isEmpty || replica.isStoreRecovered
        let isListed = raft.log.last == .zero || raft.configuration.voters.contains(id)
        guard isListed, isConfirmed || raft.isVoter else { return [] }
        let remedy = raft.leader == nil ? NodeProblem.remedyWithoutLeader(for: id) : NodeProblem.remedy(for: id)
        if let counted = replica.otherCountedDisk, counted > raft.incarnation {
            let cause = "\(id) runs on an old disk, which has no vote since it was replaced"
            return [NodeProblem(with: id, "\(cause): restart it on the disk that replaced it, or else, \(remedy)")]
        }
        let cause = replica.identity.isReplacement ? "has" : "came back empty, so it has"
        let advice = NodeProblem.remedyForNewDisk(otherwise: remedy)
        return [NodeProblem(with: id, "\(id) \(cause) a new disk and no vote: \(advice)")]
    }

    /// Reports a change of members that this leader can't complete yet.
    private func changeProblems(_ raft: Raft) -> [NodeProblem] {
        let members = raft.configuration
        let awaited = raft.membersAwaitedByChange
        guard raft.leader == id, let learner = members.learners.min(), !awaited.isEmpty else { return [] }
        let removed = members.leavingVoters
        let change = "add \(members.learners.numbers)" + (removed.isEmpty ? "" : " remove \(removed.numbers)")
        let ending = "to give it up, type remove \(members.learners.numbers) in raft-tui watch"
        return [NodeProblem(with: learner, "the change '\(change)' waits for \(awaited): \(ending)")]
    }

    /// Compares `--peers` with the members. Only the leader is sure to know the latest ones.
    private func memberProblems(_ raft: Raft) -> [NodeProblem] {
        guard raft.commitIndex > .zero, replica.exclusion == nil else { return [] }
        let (members, peers) = (NodeSet(raft.configuration.members.map(\.id)), NodeSet(addresses.keys))
        let outsiders = raft.role.name == .leader ? peers.subtracting(members) : NodeSet()
        return outsiders.map {
            NodeProblem(
                with: $0,
                "\($0) is in --peers, but isn't a member: type add \($0.rawValue) in raft-tui watch, or leave it out")
        }
            + members.subtracting(peers).without(id).map {
                NodeProblem(
                    with: $0, "\(id) has no address for the member \($0): add \($0) to its --peers, and restart it")
            }
    }
}

extension NodeSet {
    /// The nodes as a command names them, such as `4 5`.
    fileprivate var numbers: String { map { "\($0.rawValue)" }.joined(separator: " ") }
}

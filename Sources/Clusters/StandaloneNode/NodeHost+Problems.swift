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
        guard replica.isStandalone, let raft = replica.memory.node?.raft else { return [] }
        // A follower hears only from its leader, so its knowledge of the others may be old.
        let isInformed = raft.leader == nil || raft.leader == id
        let strangers = replica.exclusion == nil && isInformed ? replica.memory.strangers : NodeSet()
        let connections = (endpoint?.problems ?? [:]).sorted { $0.key < $1.key }
        let disk = replica.diskHang(at: clock.now) == nil ? [] : [NodeProblem.hangingDisk(of: id)]
        return disk + voteProblems(raft)
            + strangers.map { problem(withStranger: $0, raft) }
            + connections.filter {
                raft.log.last == .zero || $0.value.isRejection || raft.configuration.contains($0.key)
            }.map(problem) + memberProblems(raft) + changeProblems(raft)
    }

    private func problem(withStranger peer: NodeID, _ raft: Raft) -> NodeProblem {
        guard raft.log.last != .zero else {
            let cause = "\(id) has an empty disk from another founding than that of \(peer)"
            return NodeProblem(
                with: id, "\(cause): check its --data-dir and its volume, or else \(Violation.diskAdvice)")
        }
        let text = "\(peer) has the disk of another cluster, and \(Exclusion.lastCopy). If the keys aren't needed, "
        return NodeProblem(with: peer, text + Violation.diskAdvice, isExpectedWhileDown: true)
    }

    private func problem(with peer: NodeID, _ problem: ConnectionProblem) -> NodeProblem {
        let place = "\(peer) at \(addresses[peer]?.description ?? "?")"
        let text =
            switch problem {
            case .unreachable(let reason):
                "\(id) can't reach \(place) (\(reason)): if \(peer) runs, compare its --raft with --peers, and check the firewall"
            case .unanswered:
                "\(place) closes connections without an answer: correct --peers"
            case .http:
                "\(place) answers in HTTP: in the --peers of \(id), use the --raft address of \(peer), not its --http address"
            case .outdated: Endpoint.refusal(ofOutdated: peer)
            case .unlisted: "\(peer) rejects \(id): \(listingAdvice(for: peer))"
            case .otherSecret:
                "\(min(id, peer)) and \(max(id, peer)) have different secrets"
                    + (secret?.hasByteOrderMark == true
                        ? ", and that of \(id) begins with a byte order mark: save it without one"
                        : ": copy one --secret-file to all nodes")
            case .rejected(let reason): "\(place) rejects \(id): \(reason)"
            }
        let isAbsent = if case .unreachable = problem { true } else { false }
        return NodeProblem(with: peer, text, isExpectedWhileDown: isAbsent)
    }

    /// Returns the remedy for a peer whose `--peers` lacks this node. The option only gives addresses, so a peer that has a
    /// cluster must also add the node.
    private func listingAdvice(for peer: NodeID) -> String {
        let restart = "restart \(peer) with \(NodeSet(addresses.keys).with(id).without(peer)) in --peers"
        guard replica.isBlank else { return "if \(id) was removed, stop it; otherwise, \(restart)" }
        return restart + ", and then type add \(id.rawValue) in raft-tui watch unless \(id) is a member"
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
        // An address alone is harmless, as before a node is added, and after it was removed and stopped.
        let running = endpoint?.connectedPeers ?? NodeSet()
        let outsiders = raft.role.name == .leader ? running.subtracting(members) : NodeSet()
        return outsiders.map {
            NodeProblem.outsider($0)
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

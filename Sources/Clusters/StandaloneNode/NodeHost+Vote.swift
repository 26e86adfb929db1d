import NodeForHTTP
import RaftCore
import RaftReplica
import RaftTransport
import RealNode

// The reasons why a standalone node has no vote, or holds no first election.

extension NodeHost {
    func voteProblems(_ raft: Raft) -> [NodeProblem] {
        guard replica.exclusion == nil else { return [] }
        let founding = replica.memory.founding
        let own = founding == nil ? problemOfDisk(raft) : founding?.obstacle.flatMap(problem)
        let wipe = own?.peer == id ? earlierWipe : nil
        return [own, wipe].compactMap { $0 } + emptyVoters(raft)
    }

    private var earlierWipe: NodeProblem? {
        wipedDiskPath.map {
            NodeProblem(
                with: id,
                "\(id) was once wiped: if it has had no vote since, stop it, and replace its directory with \($0)")
        }
    }

    private func problem(with obstacle: Founding.Obstacle) -> NodeProblem? {
        let cause: String
        switch obstacle {
        // A founder that has missed the first election hears from its cluster's next leader or candidate.
        case .cluster where !replica.isBlank: return nil
        case .cluster(_, let voters) where voters.contains(id):
            return .newDisk(of: id, otherwise: NodeProblem.remedyWithoutLeader(for: id))
        case .cluster: return .outsider(id)
        case .spareDisk(let node):
            let text =
                "\(node) founds no cluster, because it was once started with --replaces, or has met a cluster: start the nodes that have a log; "
                + "for a new cluster, start \(node) with an empty directory and without --replaces"
            return NodeProblem(with: node, text)
        case .otherMembers(let peer, let members):
            cause =
                "\(peer), which has the first members \(members): start all nodes with the same members, "
                + "and move away the directory of \(peer) if it still differs"
        // The problem with the connection names the cause.
        case .silence(let peers) where peers.allSatisfy({ endpoint?.problems[$0]?.isRejection == true }): return nil
        case .silence(let peers) where !peers.allSatisfy(replica.canReach):
            cause = "\(peers), but its links are cut: run raft-tui heal"
        case .silence(let peers) where !olderPeers(among: peers).isEmpty:
            cause =
                "\(olderPeers(among: peers)) of an earlier version: for a new cluster, upgrade all nodes; "
                + "to join a cluster, type add \(id.rawValue) in raft-tui watch"
        case .silence(let peers):
            cause =
                "\(peers), because a new cluster begins only with all its first members: start \(peers), "
                + "or if \(id) should have a log, check its --data-dir and its volume"
        case .unmarked(let peers):
            cause = "\(peers) to join the founding: check that all nodes reach each other, and that their disks work"
        }
        return NodeProblem(with: id, "\(id) is empty, and waits for \(cause)")
    }

    private func olderPeers(among peers: NodeSet) -> NodeSet { peers.intersection(endpoint?.olderPeers ?? []) }

    /// Names the empty peers while there is no leader, in the words that they use themselves.
    private func emptyVoters(_ raft: Raft) -> [NodeProblem] {
        guard raft.leader == nil, let connected = endpoint?.connectedPeers else { return [] }
        let voters = replica.memory.emptyPeers.intersection(connected).intersection(raft.configuration.electorate)
        return voters.map { .newDisk(of: $0, otherwise: NodeProblem.remedyWithoutLeader(for: $0)) }
    }

    /// Returns the problem of a voter that runs on another disk than the counted one.
    private func problemOfDisk(_ raft: Raft) -> NodeProblem? {
        guard replica.memory.standing == .nonVoter, let counted = replica.otherCountedDisk else { return nil }
        // While the node catches up, the members in its own log may be outdated.
        guard replica.memory.addressedDisk != nil || replica.isStoreRecovered || raft.leader == nil else { return nil }
        let remedy = raft.leader == nil ? NodeProblem.remedyWithoutLeader(for: id) : NodeProblem.remedy(for: id)
        guard counted > raft.incarnation else { return .newDisk(of: id, otherwise: remedy) }
        let cause = "\(id) runs on an old disk, which has no vote since it was replaced"
        return NodeProblem(with: id, "\(cause): restart it on the disk that replaced it, or else, \(remedy)")
    }
}

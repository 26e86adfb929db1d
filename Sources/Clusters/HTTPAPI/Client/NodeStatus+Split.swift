import RaftCore
import RaftEvents

extension NodeStatus {
    /// Returns a proof that these nodes aren't one cluster; `nil` if their statuses have none. Most proofs need no
    /// cluster ID, which the disks of early versions lack.
    static func split(among all: [NodeStatus]) -> String? {
        for (index, one) in all.enumerated() {
            for other in all[(index + 1)...] where one.node != other.node {
                guard let proof = one.contradiction(with: other, among: all) else { continue }
                return "\(one.node) and \(other.node) belong to clusters that were founded separately (\(proof))"
            }
        }
        return nil
    }

    private func contradiction(with other: NodeStatus, among all: [NodeStatus]) -> String? {
        if clusterID != other.clusterID, isFounded, other.isFounded { return "their cluster IDs differ" }
        if let own = firstMembers, let others = other.firstMembers, own != others {
            return "their first members are \(NodeSet(own)) and \(NodeSet(others))"
        }
        if term == other.term, let leader, let second = other.leader, leader != second {
            return "\(leader) and \(second) both lead term \(term)"
        }
        if applied == other.applied, keys != other.keys { return "their stores differ at entry \(applied)" }
        // A node without a vote may only guess its members.
        if isVoter, other.isVoter, commit > .zero, [last, other.commit, other.last].allSatisfy({ $0 == commit }),
            members != other.members
        {
            return "their members at entry \(commit) are \(NodeSet(members)) and \(NodeSet(other.members))"
        }
        return leadsMajority(among: all) && other.leadsMajority(among: all) ? "each leads a majority of its own" : nil
    }

    private var isFounded: Bool { clusterID != nil && last > .zero || commit > .zero }

    private func leadsMajority(among all: [NodeStatus]) -> Bool {
        let followers = Set(all.filter { $0.leader == node && $0.term == term }.map(\.node)).intersection(members)
        return role == .leader && 2 * followers.count > members.count
    }
}

import NodeForHTTP
import RaftCore
import RaftEvents

// The verdicts below the table: whether the cluster can serve, and which nodes can be stopped. A voter whose address
// wasn't given is judged by the leader's list of answering voters.

extension StatusTable {
    private var leader: NodeStatus? { NodeStatus.leader(of: statuses) }

    /// The members among which majorities are counted.
    private var voters: Set<NodeID> { members.subtracting(bestInformed?.learners ?? []) }

    /// The voters that have no row with their name.
    private var unlisted: Set<NodeID> { voters.subtracting(rows.compactMap(\.node)) }

    private var unlistedButAnswering: Set<NodeID> { unlisted.intersection(leader?.answeringVoters ?? []) }

    /// The voters that don't keep up with the leader, according to the leader.
    var silent: NodeSet { leader?.answeringVoters.map { NodeSet(voters.subtracting($0)) } ?? [] }

    /// The silent voters whose addresses weren't given.
    var unlistedAndSilent: NodeSet { unnamedCount == 0 ? silent.intersection(NodeSet(unlisted)) : [] }

    /// The silent voters that follow the leader, and work as far as they know. Their disks may not be the counted ones.
    var ignored: NodeSet {
        let working = statuses.filter { $0.role != .halted && $0.diskHangSeconds == nil && $0.faults.isEmpty }
        let following = working.filter { $0.leader == leader?.node && $0.node != leader?.node }
        return silent.intersection(NodeSet(following.map(\.node)))
    }

    /// The number of voters that answer. Each address without an answer may belong to one that the leader still lists.
    private var answeringCount: Int {
        let listed = voters.intersection(statuses.filter { $0.role != .halted }.map(\.node))
        return listed.count + min(unlistedButAnswering.count, max(0, unlisted.count - unnamedCount))
    }

    /// A node with the latest term, if it follows a leader whose address isn't in the table.
    private var followerOfUnlistedLeader: NodeStatus? {
        guard let latest = statuses.max(by: { $0.term < $1.term }), let leader = latest.leader else { return nil }
        return rows.contains { $0.node == leader } ? nil : latest
    }

    private var healing: String? { hasFaults ? "undo the faults with raft-tui heal" : nil }

    /// Why the cluster may be unavailable, as a sentence; `nil` if a majority of the voters answers and there is a leader.
    package var trouble: String? {
        if let split = NodeStatus.split(among: statuses) {
            return "\(split). Copy the keys that you need from one of them. Then, for each node of that one, "
                + Violation.diskAdvice
        }
        guard let outage else { return nil }
        // Other advice could be to give up a disk that is about to be back.
        let starting = NodeSet(rows.filter { $0.finding.faults?.starting == true }.compactMap(\.node))
        return starting.isEmpty ? outage : "the cluster can't serve yet: wait until \(starting) has read its disk"
    }

    private var outage: String? {
        let count = answeringCount
        if isUnfounded { return troubleBeforeFounding }
        if 2 * count <= voters.count { return trouble(withOnly: count) }
        let hanging = voters.intersection(statuses.filter { $0.diskHangSeconds != nil }.map(\.node))
        if 2 * (count - hanging.count) <= voters.count {
            return "no majority can store a write: repair the disk of \(NodeSet(hanging))"
        }
        if followerOfUnlistedLeader != nil { return nil }
        return troubleOfJointConsensus ?? (leader == nil ? troubleWithoutLeader : nil)
    }

    /// True if nodes answer, and none of them has a log or knows a leader.
    private var isUnfounded: Bool {
        let all = rows.compactMap(\.finding.status)
        return !all.isEmpty && all.allSatisfy(\.waitsForCluster)
    }

    private var troubleBeforeFounding: String {
        let absent = NodeSet(voters.subtracting(statuses.map(\.node)))
        let ofPresent = problems.isEmpty ? "retry in a moment" : "solve the problems above"
        let advice = absent.isEmpty ? ofPresent : "start \(absent), or check that its address is given"
        return "no node that answers has a log: \(healing ?? advice)"
    }

    private func trouble(withOnly count: Int) -> String {
        if unnamedCount == 0, !hasFaults, let address = followerOfUnlistedLeader?.leaderAddress {
            return "only the leader knows whether a majority answers: add its address, \(address)"
        }
        if count == 0, let reason = rows.lazy.compactMap(\.finding.status?.excluded).first { return reason }
        if statuses.allSatisfy({ $0.role == .halted }) {
            return healing.map { "no node runs: \($0)" } ?? "no node answers: start the nodes, or check their addresses"
        }
        let advice = "start the others, or add their addresses; if their disks are lost, see raft-tui salvage --help"
        return "\(count) of \(voters.count) members answer: \(healing ?? advice)"
    }

    /// Names the voters of a joint configuration that have no working majority (paper §6).
    private var troubleOfJointConsensus: String? {
        let listed = statuses.filter { status in
            // A new voter may not have received the joint configuration yet.
            let willVote = status.isVoter || (status.learners ?? []).contains(status.node)
            return willVote && status.diskHangSeconds == nil
        }
        let working = NodeSet(unlistedButAnswering.union(listed.map(\.node)))
        let groups = (bestInformed?.jointVoters ?? []).map { NodeSet($0) }
        guard let group = groups.first(where: { 2 * $0.intersection(working).count <= $0.count }) else { return nil }
        return "the change of members needs a majority of \(group): start or repair \(group.subtracting(working)); "
            + "if too many disks are lost, see raft-tui salvage --help"
    }

    private var troubleWithoutLeader: String {
        let withVote = statuses.count(where: \.isVoter)
        guard 2 * withVote <= voters.count else {
            return "there is no leader: "
                + (healing ?? (problems.isEmpty ? "retry in a moment" : "solve the problems above"))
        }
        // An absent node may have later members than those that answer, so it is too early for a salvage.
        guard voters.isSubset(of: rows.compactMap(\.finding.status?.node)) else {
            return "there is no leader, because too few of the members that answer have a vote: start the others"
        }
        let share = 2 * withVote == voters.count ? "half of the" : "most"
        return "there is no leader, because \(share) members have lost their disks: "
            + "if they lack their volumes or have the wrong --data-dir, restart them with the right ones; otherwise, see raft-tui salvage --help"
    }

    /// A sentence that names the nodes that can be stopped now without losing the majority.
    package var stoppingAdvice: String {
        guard let leader else { return "to see which nodes can be stopped, add the leader's address" }
        guard leader.jointVoters == nil else { return "stop no node until the change of members is complete" }
        guard ignored.isEmpty else { return "stop no other node while the leader doesn't count \(ignored)" }
        let following = statuses.filter { $0.isVoter && $0.leader == leader.node }
        let working = following.filter { $0.diskHangSeconds == nil }.map(\.node)
        let failing = Set(rows.compactMap(\.node)).subtracting(working)
        // The nodes of a dashboard don't say which voters answer.
        let able = voters.intersection(leader.answeringVoters ?? working).subtracting(failing)
        let spare = able.count - (voters.count / 2 + 1)
        // The leader can't see whether its followers would reach each other.
        let isInDoubt = statuses.filter { able.contains($0.node) }.contains { status in
            !status.faults.isEmpty || (status.problems ?? []).contains { able.contains($0.peer) }
        }
        if spare < 0 { return "stop no node now: no majority is known to keep up with the leader" }
        if spare > 0, isInDoubt { return "stop no node until the faults and problems above are solved" }
        if spare > 0 { return "any \(spare) of \(NodeSet(able)) can be stopped now without losing the majority" }
        let others = NodeSet(Set(rows.compactMap(\.finding.status?.node)).subtracting(able)).union(unlistedAndSilent)
        return (others.isEmpty ? "no node" : "only \(others)")
            + " can be stopped now: the majority needs \(NodeSet(able))"
    }
}

extension NodeStatus {
    fileprivate var waitsForCluster: Bool { last == .zero && leader == nil && role != .halted }
}

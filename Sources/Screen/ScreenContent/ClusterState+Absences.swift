import RaftCore
import RaftEvents

// Who can take part. The first line, the headline and the captions of walls all count with `impediment(of:among:)`.

/// Voters that can't take part, for the same reason.
package struct Absence: Hashable, Sendable {
    package fileprivate(set) var nodes: NodeSet
    package let reason: Reason

    package enum Reason: Hashable, Sendable {
        case down, paused, halted
        /// A watched node doesn't answer the viewer. It may be down.
        case unreachable
        case disk(DiskCondition)
        /// The node has forgotten its votes with its disk (thesis §4.1).
        case lostDisk
        /// A watched node runs on another disk than the one that counts, which may still exist.
        case otherDisk
        /// A watched node has no log, and has seen no election. It waits for the other first members, or for a leader.
        case emptyDisk
        /// A watched node runs on the disk of another cluster.
        case foreignDisk
        case cutOff(from: Counterpart)
        /// Some messages pass between the node and a majority, but too few links work in both directions.
        case partlyCutOff
        /// Messages pass only from the leader to the node, or only the other way.
        case oneWay(leader: NodeID, hearsLeader: Bool)
    }

    /// The nodes with which cut-off voters can't exchange messages.
    package enum Counterpart: Hashable, Sendable {
        case leader(NodeID)
        case majority
        /// All nodes beyond their wall, while there is no majority.
        case others
    }

    var isCutOff: Bool { if case .cutOff = reason { true } else { false } }
}

extension ClusterState {
    /// Returns why a node can't vote or store entries, whatever its links; `nil` if it can, or if that can't be seen.
    func impediment(of node: NodeState, among members: Configuration) -> Absence.Reason? {
        if node.isUnseen || node.isStarting { return nil }
        if !node.isRunning { return shows(.network) ? .down : .unreachable }
        if node.isPaused { return .paused }
        if node.halted != nil { return .halted }
        if !shows(.start), node.exclusion == .foreign || node.exclusion == .alone { return .foreignDisk }
        // A learner's disk is recorded only when it becomes a voter.
        let hasOtherDisk = members.incarnation(of: node.id) != node.incarnation && !members.learners.contains(node.id)
        if hasOtherDisk, remembersDisks { return shows(.start) ? .lostDisk : .otherDisk }
        let isEmpty = node.term == .zero && node.log.last == .zero
        if isEmpty, !shows(.start), remembersDisks { return .emptyDisk }
        return node.disk == .ok ? nil : .disk(node.disk)
    }

    /// The watched voters that run on another disk than the one that counts.
    package var votersOnOtherDisks: NodeSet {
        let members = members
        let voters = nodes.filter { members.electorate.contains($0.id) }
        return NodeSet(voters.filter { impediment(of: $0, among: members) == .otherDisk }.map { $0.id })
    }

    /// True if the members tell a node's new disk from its old one.
    var remembersDisks: Bool { shows(.algorithm) && settings?.rulesOff.contains(Rule.rememberIdentity.name) != true }

    /// The voters that can't take part, grouped by their reasons.
    package var absences: [Absence] {
        let members = members
        let absences = absences(among: members.electorate) { impediment(of: $0, among: members) }
        guard links.values.contains(where: { $0.isBroken }) else { return absences }
        return absences + cutOff(among: workingNodes.intersection(members.electorate))
    }

    private func absences(among voters: NodeSet, reason: (NodeState) -> Absence.Reason?) -> [Absence] {
        var absences: [Absence] = []
        for node in nodes where voters.contains(node.id) {
            guard let reason = reason(node) else { continue }
            if let index = absences.firstIndex(where: { $0.reason == reason }) {
                absences[index].nodes.insert(node.id)
            } else {
                absences.append(Absence(nodes: [node.id], reason: reason))
            }
        }
        return absences
    }

    /// Returns why a node can't exchange messages with a leader; `nil` if it can.
    func separation(of node: NodeID, from leader: NodeID) -> Absence.Reason? {
        switch (link(from: leader, to: node).isBroken, link(from: node, to: leader).isBroken) {
        case (false, false): nil
        case (true, true): .cutOff(from: .leader(leader))
        case (let isDeaf, _): .oneWay(leader: leader, hearsLeader: !isDeaf)
        }
    }

    /// Returns the voters without two-way links to the leader that can commit. Without such a leader, they lack links to
    /// every node that could be elected. Without any such node, they are outside the largest side of a partition.
    private func cutOff(among voters: NodeSet) -> [Absence] {
        func circle(of hub: NodeID) -> NodeSet { NodeSet(voters.filter { isOpen(between: hub, and: $0) }) }
        func absence(outside circle: NodeSet, from counterpart: Absence.Counterpart) -> [Absence] {
            let others = voters.subtracting(circle)
            return others.isEmpty ? [] : [Absence(nodes: others, reason: .cutOff(from: counterpart))]
        }
        if let leader = ableLeader {
            let reached = circle(of: leader.id)
            let side = groups.first { $0.contains(leader.id) } ?? []
            // Nodes that this leader doesn't count may follow the others, which are then cut off only from it.
            let hasOutsiders = nodes.contains { $0.isAwake && !side.contains($0.id) && !members.contains($0.id) }
            let isWalled = voters.intersection(side) == reached && !hasOutsiders
            if isWalled { return absence(outside: reached, from: .majority) }
            return absences(among: voters) { separation(of: $0.id, from: leader.id) }
        }
        let hubs = nodes.filter { canLead($0) && hasMajority(around: $0.id) }
        guard hubs.isEmpty else {
            let majority = hubs.reduce(NodeSet()) { $0.union(circle(of: $1.id)) }
            return absences(among: voters.subtracting(majority)) { node in
                let ways = majority.flatMap { [link(from: node.id, to: $0), link(from: $0, to: node.id)] }
                return ways.allSatisfy { $0.isBroken } ? .cutOff(from: .majority) : .partlyCutOff
            }
        }
        // Absent voters count here, so that a further fault doesn't swap the sides. Of equal sides, the leader's stays.
        let (sides, all, leader) = (groups, members.electorate, leaders.first?.id)
        func weight(of side: NodeSet) -> Int {
            2 * side.intersection(all).count + (leader.map(side.contains) == true ? 1 : 0)
        }
        let largest = sides.max { weight(of: $0) < weight(of: $1) }
        return sides.filter { $0 != largest }.flatMap { absence(outside: voters.subtracting($0), from: .others) }
    }
}

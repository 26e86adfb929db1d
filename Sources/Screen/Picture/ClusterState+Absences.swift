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
        case cutOff(from: Counterpart)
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
    /// True if the nodes were running before they were observed. Their real network can't be seen.
    var isWatched: Bool { began?.running != nil }

    /// Returns why a node can't vote or store entries, whatever its links; `nil` if it can, or if that can't be seen.
    func impediment(of node: NodeState, among members: Configuration) -> Absence.Reason? {
        if node.isUnseen || node.isStarting { return nil }
        if !node.isRunning { return isWatched ? .unreachable : .down }
        if node.isPaused { return .paused }
        if node.halted != nil { return .halted }
        if members.incarnation(of: node.id) != node.incarnation, remembersDisks { return .lostDisk }
        return node.disk == .ok ? nil : .disk(node.disk)
    }

    /// True if the members tell a node's new disk from its old one.
    var remembersDisks: Bool { !isForeign && settings?.rulesOff.contains(Rule.rememberIdentity.name) != true }

    /// The voters that can't take part, grouped by their reasons.
    package var absences: [Absence] {
        let members = members
        var absences: [Absence] = []
        for node in nodes where members.electorate.contains(node.id) {
            guard let reason = impediment(of: node, among: members) else { continue }
            if let index = absences.firstIndex(where: { $0.reason == reason }) {
                absences[index].nodes.insert(node.id)
            } else {
                absences.append(Absence(nodes: [node.id], reason: reason))
            }
        }
        guard links.values.contains(where: { $0.isCut }) else { return absences }
        return absences + cutOff(among: workingNodes.intersection(members.electorate))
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
            let isWalled = voters.intersection(side) == reached
            return absence(outside: reached, from: isWalled ? .majority : .leader(leader.id))
        }
        let hubs = nodes.filter { canLead($0) && hasMajority(around: $0.id) }
        guard hubs.isEmpty else {
            return absence(outside: hubs.reduce(NodeSet()) { $0.union(circle(of: $1.id)) }, from: .majority)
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

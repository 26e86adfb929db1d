import HTTP
import NodeForHTTP
import RaftCore
import RaftEvents

/// A cluster's status as a table with one line for each node.
package struct StatusTable: Hashable, Sendable {
    private struct Row: Hashable, Sendable {
        var address: NodeAddress
        var finding: Survey.Finding
        /// The node's ID. If the node didn't report it, the only member that is at no other address; `nil` if there are
        /// several.
        var node: NodeID?
    }

    private var rows: [Row]

    package init(_ findings: [(address: NodeAddress, finding: Survey.Finding)]) {
        rows = findings.map {
            Row(address: $0.address, finding: $0.finding, node: $0.finding.status?.node ?? $0.finding.faults?.node)
        }
        let unnamed = rows.indices.filter { rows[$0].node == nil }
        let missing = members.subtracting(rows.compactMap(\.node))
        if unnamed.count == 1, missing.count == 1 { rows[unnamed[0]].node = missing.first }
        // Addresses whose node is unknown come last, in their original order.
        rows =
            rows.filter { $0.node != nil }.sorted { ($0.node?.rawValue ?? 0) < ($1.node?.rawValue ?? 0) }
            + rows.filter { $0.node == nil }
    }

    /// The statuses of the nodes that take part in a cluster.
    private var statuses: [NodeStatus] { rows.compactMap(\.finding.status).filter { $0.excluded == nil } }

    /// The leader or, without a leader, the first node with the longest log. An empty node can only guess the members.
    private var bestInformed: NodeStatus? { NodeStatus.leader(of: statuses) ?? statuses.max { $0.last < $1.last } }

    private var hasUnnamedRow: Bool { rows.contains { $0.node == nil } }

    private var members: Set<NodeID> { Set(bestInformed?.members ?? []) }

    /// The members among which majorities are counted.
    private var voters: Set<NodeID> { members.subtracting(bestInformed?.learners ?? []) }

    /// The voters that are at none of the addresses.
    private var unlisted: Set<NodeID> { voters.subtracting(rows.compactMap(\.node)) }

    /// The unlisted voters that keep up with the leader.
    private var unlistedButAnswering: Set<NodeID> {
        // An address that doesn't answer may be theirs, and the leader notices a failure only after a second.
        guard !hasUnnamedRow else { return [] }
        return unlisted.intersection(NodeStatus.leader(of: statuses)?.answeringVoters ?? [])
    }

    /// Why the cluster may be unavailable, as a sentence; `nil` if a majority of the voters answers and there is a leader.
    package var trouble: String? {
        let count = voters.intersection(statuses.filter { $0.role != .halted }.map(\.node)).union(unlistedButAnswering)
            .count
        if let split = NodeStatus.split(among: statuses) {
            return "\(split). Copy the keys that you need from one of them. Then, for each node of that one, "
                + Violation.diskAdvice
        }
        if count == 0, let reason = rows.lazy.compactMap(\.finding.status?.excluded).first { return reason }
        if count == 0 { return "no node answers: start the nodes, or check their addresses" }
        let healing = hasFaults ? "undo the faults with raft-tui heal" : nil
        let withoutVote = voters.intersection(statuses.filter { !$0.isVoter && $0.role != .halted }.map(\.node))
        let hasLeader = NodeStatus.leader(of: statuses) != nil || hasUnlistedLeader
        if !hasLeader, 2 * withoutVote.count >= voters.count, statuses.contains(where: { $0.last > .zero }) {
            return "there is no leader, because most members have lost their disks: see raft-tui salvage --help"
        }
        if 2 * count <= voters.count {
            if healing == nil, let address = addressOfUnlistedLeader {
                return "only the leader knows whether a majority answers: add its address, \(address)"
            }
            let advice =
                healing
                ?? "start the others, or add their addresses; if their disks are lost, see raft-tui salvage --help"
            return "\(count) of \(voters.count) members answer: \(advice)"
        }
        let hanging = voters.intersection(statuses.filter { $0.diskHangSeconds != nil }.map(\.node))
        if 2 * (count - hanging.count) <= voters.count {
            return "no majority can store a write: repair the disk of \(NodeSet(hanging))"
        }
        if hasLeader { return nil }
        if 2 * statuses.count(where: \.isVoter) <= voters.count {
            if count < voters.count {
                return "there is no leader, because too few of the members that answer have a vote: start the others"
            }
            return "no cluster was founded: start the nodes with empty directories, and without --replaces"
        }
        return "there is no leader: "
            + (healing ?? (problems.isEmpty ? "retry in a moment" : "solve the problems above"))
    }

    /// A sentence that names the nodes that can be stopped now without losing the majority.
    package var stoppingAdvice: String {
        guard let leader = NodeStatus.leader(of: statuses) else {
            return "to see which nodes can be stopped, add the leader's address"
        }
        let working = statuses.filter { $0.isVoter && $0.leader == leader.node && $0.diskHangSeconds == nil }.map(
            \.node)
        let failing = Set(rows.compactMap(\.node)).subtracting(working)
        // A leader before 0.3.0 doesn't say which voters answer.
        let majority = self.voters.count / 2 + 1
        let voters = voters.intersection(leader.answeringVoters ?? working).subtracting(failing)
        let spare = voters.count - majority
        // The leader can't see whether its followers would reach each other.
        let isInDoubt = statuses.contains { status in
            voters.contains(status.node)
                && (!status.faults.isEmpty || status.problems?.contains { voters.contains($0.peer) } == true)
        }
        if spare < 0 { return "stop no node now: no majority is known to keep up with the leader" }
        if spare > 0, isInDoubt { return "stop no node until the faults and problems above are solved" }
        if spare > 0 { return "any \(spare) of \(NodeSet(voters)) can be stopped now without losing the majority" }
        let others = NodeSet(Set(rows.compactMap(\.finding.status?.node)).subtracting(voters))
        return (others.isEmpty ? "no node" : "only \(others)")
            + " can be stopped now: the majority needs \(NodeSet(voters))"
    }

    /// The problems that nodes have with their peers, each once, without those that the table shows already.
    package var problems: [String] {
        let all = statuses.flatMap { $0.problems ?? [] }.filter { problem in
            let isShown = hasUnnamedRow || rows.contains { $0.node == problem.peer }
            return !problem.isExpectedWhileDown || !isShown || statuses.contains { $0.node == problem.peer }
        }
        return all.reduce(into: []) { if !$0.contains($1.text) { $0.append($1.text) } }
    }

    /// The nodes, or else their addresses, that are down or without a vote or a leader, or report a fault or a problem.
    package var unwellNodes: [String] {
        rows.filter { row in
            guard let status = row.finding.status else { return true }
            return !status.isVoter || status.leader == nil || !status.faults.isEmpty || status.diskHangSeconds != nil
                || status.problems?.contains { problems.contains($0.text) } == true
        }.map { row in row.node.map { "\($0)" } ?? row.address.authority } + silentUnlisted.map { "\($0)" }
    }

    /// The unlisted voters that don't keep up with the leader.
    private var silentUnlisted: NodeSet {
        let isKnown = NodeStatus.leader(of: statuses)?.answeringVoters != nil && !hasUnnamedRow
        return isKnown ? NodeSet(unlisted.subtracting(unlistedButAnswering)) : []
    }

    private var addressOfUnlistedLeader: String? {
        guard hasUnlistedLeader, !hasUnnamedRow else { return nil }
        return statuses.max { $0.term < $1.term }?.leaderAddress
    }

    /// Whether the nodes with the latest term follow a leader whose address isn't in the table.
    private var hasUnlistedLeader: Bool {
        let latest = statuses.max { $0.term < $1.term }
        return latest?.leader.map { leader in !rows.contains { $0.node == leader } } ?? false
    }

    /// Whether a node has standing faults.
    package var hasFaults: Bool { rows.contains { $0.finding.faults?.faults.isEmpty == false } }

    /// The lines of the table. The first is the heading.
    package var lines: [String] {
        let heading = ["node", "role", "term", "commit", "applied", "leader", "faults", "address"]
        var cells = [heading] + rows.map(StatusTable.cells)
        // Most clusters have no faults: omit the column.
        if !hasFaults { for row in cells.indices { cells[row].remove(at: heading.count - 2) } }
        let widths = cells[0].indices.map { column in cells.map { $0[column].count }.max() ?? 0 }
        return cells.map { row in
            let padded = zip(row, widths).dropLast().map { $0 + String(repeating: " ", count: $1 - $0.count) }
            return (padded + row.suffix(1)).joined(separator: "  ")
        }
    }

    private static func role(of status: NodeStatus) -> String {
        if status.excluded != nil { return "excluded" }
        return status.role.rawValue + (status.isVoter || status.role == .halted ? "" : ", no vote")
    }

    private static func cells(_ row: Row) -> [String] {
        let address = row.address.authority
        let name = row.node.map { "\($0)" } ?? "?"
        let faults = row.finding.faults?.faults ?? []
        let faultList = faults.isEmpty ? "-" : faults.joined(separator: ", ")
        switch row.finding {
        case .up(let status):
            let leader = status.leader.map { "\($0)" } ?? "-"
            return [
                name, role(of: status), "\(status.term)", "\(status.commit)", "\(status.applied)", leader, faultList,
                address + ((status.halted ?? status.excluded).map { ": \($0)" } ?? ""),
            ]
        case .stopped:
            return [
                name, "down", "-", "-", "-", "-", faultList, "\(address): the node is stopped, and its process answers",
            ]
        case .down(let reason): return [name, "down", "-", "-", "-", "-", faultList, "\(address): \(reason)"]
        }
    }
}

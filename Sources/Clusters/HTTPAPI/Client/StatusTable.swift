import HTTP
import NodeForHTTP
import RaftCore
import RaftEvents
import TextColumns

/// A cluster's status as a table with one line for each node.
package struct StatusTable: Hashable, Sendable {
    struct Row: Hashable, Sendable {
        var address: NodeAddress
        var finding: Survey.Finding
        /// The node's ID. If the node didn't report it, the only member that is at no other address; `nil` if there are
        /// several.
        var node: NodeID?
    }

    private(set) var rows: [Row]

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
    var statuses: [NodeStatus] { rows.compactMap(\.finding.status).filter { $0.excluded == nil } }

    /// The leader or, without a leader, the first node with the longest log. An empty node can only guess the members.
    var bestInformed: NodeStatus? { NodeStatus.leader(of: statuses) ?? statuses.max { $0.last < $1.last } }

    /// The number of addresses whose node is unknown.
    var unnamedCount: Int { rows.count { $0.node == nil } }

    var members: Set<NodeID> { Set(bestInformed?.members ?? []) }

    /// The problems that nodes have with their peers, each once, without those that the table shows already.
    package var problems: [String] {
        let all = statuses.flatMap { $0.problems ?? [] }.filter { problem in
            let isShown = unnamedCount > 0 || rows.contains { $0.node == problem.peer }
            return !problem.isExpectedWhileDown || !isShown || statuses.contains { $0.node == problem.peer }
        }
        let unexplained = unlistedAndSilent.subtracting(NodeSet(all.map(\.peer)))
        return all.reduce(into: []) { if !$0.contains($1.text) { $0.append($1.text) } }
            + strayAddresses.map { "\($0) doesn't answer, and all members have other addresses: leave it out" }
            + unexplained.map { "\($0) doesn't count towards the leader's majority now: add its address to see why" }
            + ignored.subtracting(NodeSet(all.map(\.peer))).map {
                "the leader doesn't count \($0) towards its majority: \(remedy(forIgnored: $0))"
            }
    }

    /// The silent addresses that belong to no member, such as that of a node that was removed and stopped.
    private var strayAddresses: [String] {
        guard NodeStatus.leader(of: statuses) != nil, members.isSubset(of: rows.compactMap(\.node)) else { return [] }
        return rows.filter { $0.node == nil }.map(\.address.authority)
    }

    private func remedy(forIgnored node: NodeID) -> String {
        hasFaults
            ? "first undo the faults with raft-tui heal"
            : "wait until \(node) has caught up, or else " + NodeProblem.remedy(for: node)
    }

    /// The nodes, or else their addresses, that are down or without a vote or a leader, report a fault or a problem, or
    /// don't keep up with the leader.
    package var unwellNodes: [String] {
        rows.filter { row in
            guard let status = row.finding.status else { return true }
            if silent.contains(status.node) { return true }
            return !status.isVoter || status.leader == nil || !status.faults.isEmpty || status.diskHangSeconds != nil
                || status.problems?.contains(where: countsAgainstReporter) == true
        }.map { row in row.node.map { "\($0)" } ?? row.address.authority } + unlistedAndSilent.map { "\($0)" }
    }

    /// False for a problem that isn't shown, or whose peer has no vote and is named itself.
    private func countsAgainstReporter(_ problem: NodeProblem) -> Bool {
        let isPeerNamed = rows.contains { $0.node == problem.peer && $0.finding.status?.isVoter == false }
        return problems.contains(problem.text) && !isPeerNamed
    }

    /// Whether a node has standing faults.
    package var hasFaults: Bool { rows.contains { $0.finding.faults?.faults.isEmpty == false } }

    /// The lines of the table. The first is the heading.
    package var lines: [String] {
        let heading = ["node", "role", "term", "commit", "applied", "leader", "faults", "address"]
        var cells = [heading] + rows.map(cells(of:))
        // Most clusters have no faults: omit the column.
        if !hasFaults { for row in cells.indices { cells[row].remove(at: heading.count - 2) } }
        return cells.tableLines
    }

    private func role(of status: NodeStatus) -> String {
        if status.excluded != nil { return "excluded" }
        if !status.isVoter, status.role != .halted { return "\(status.role.rawValue), no vote" }
        return status.role.rawValue + (ignored.contains(status.node) ? ", not counted" : "")
    }

    private func cells(of row: Row) -> [String] {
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
        case .stopped(let faults) where faults.starting == true:
            return [name, "starting", "-", "-", "-", "-", faultList, "\(address): the node is still reading its disk"]
        case .stopped:
            return [
                name, "down", "-", "-", "-", "-", faultList, "\(address): the node is stopped, and its process answers",
            ]
        case .down(let reason): return [name, "down", "-", "-", "-", "-", faultList, "\(address): \(reason)"]
        }
    }
}

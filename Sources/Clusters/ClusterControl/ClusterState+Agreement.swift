import RaftCore
import RaftEvents
import TextColumns

extension ClusterState {
    /// Whether all running members have the same log on disk, and have committed and applied all of it. For nodes of which
    /// only messages are seen, the log and its commit must do.
    package var isConverged: Bool {
        let members = leader?.members
        let running = nodes.filter { $0.isRunning && members?.contains($0.id) ?? true }
        guard let first = running.first else { return false }
        return running.allSatisfy {
            $0.halted == nil && $0.log.matches(first.log) && $0.commit == $0.log.last
                && (!shows(.disks) || $0.durable >= $0.log.last && $0.applied == $0.commit)
        }
    }

    /// The nodes as a table, which helps to see why an expectation failed.
    package var table: [String] {
        let header = ["node", "role", "term", "last", "commit", "applied", "log"]
        let rows = nodes.map { node -> [String] in
            if node.isUnseen { return ["\(node.id)", node.standing.rawValue] + header.dropFirst(2).map { _ in "?" } }
            return [
                "\(node.id)", node.standing.rawValue, "\(node.term)", "\(node.log.last)", "\(node.commit)",
                "\(node.applied)", (node.log.terms.count > 24 ? "…," : "") + Array(node.log.terms.suffix(24)).listed,
            ]
        }
        return ([header] + rows).aligned.map { $0.joined(separator: "  ") }
    }
}

extension [Term] {
    /// The terms of a log as scripts write them: `1,1,2`.
    package var listed: String { isEmpty ? "empty" : map { $0.description }.joined(separator: ",") }
}

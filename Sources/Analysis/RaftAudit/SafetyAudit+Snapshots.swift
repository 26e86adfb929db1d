import RaftCore
import RaftEvents

// Checks of snapshots (paper §7).

extension SafetyAudit {
    /// Checks a snapshot that replaces a node's log. It must cover exactly what was committed (paper §7).
    mutating func install(_ installed: SnapshotInstalled, on node: NodeID) {
        let server = servers[node]
        if installed.last.index < server.commit {
            find(
                .monotone,
                "\(node) knows entry \(server.commit) to be committed, and goes back to a snapshot up to \(installed.last.index)"
            )
        }
        let next = installed.last.index.next
        if next <= server.promisedLog, let known = committed[next], known.entry == server.log.term(at: next) {
            find(.promise, "\(node) discards entry \(next), which it acknowledged and which is committed")
        }
        servers[node].log = TermLog(after: installed.last)
        servers[node].isLogKnown = true
        servers[node].commit = installed.last.index
        servers[node].applied = installed.last.index
        // The acknowledged entries that are committed are in the snapshot. The others aren't promised any more.
        servers[node].promisedLog = min(server.promisedLog, installed.last.index)
        checkStandsFor(installed.last, on: node)
    }

    /// Checks that the last entry that a snapshot covers is the one that was committed at its index.
    mutating func checkStandsFor(_ last: LogPosition, on node: NodeID) {
        guard let known = committed[last.index], known.entry != .zero else { return verdict.unchecked += 1 }
        guard known.entry != last.term else { return }
        find(
            .stateMachineSafety,
            "\(node) has a snapshot up to an entry \(last.index) of term \(last.term), where one of term \(known.entry) was committed"
        )
    }

    /// Checks that nodes that have applied the same entries have the same state (paper §5.4.3).
    mutating func check(_ step: SnapshotStep, of node: NodeID) {
        guard let digest = step.digest else { return }
        if let other = digests[step.last], other.digest != digest {
            find(
                .stateMachineSafety,
                "\(other.node) and \(node) both have a snapshot up to \(step.last), but not the same one")
        }
        if digests.count >= SafetyAudit.digestsMax { digests = [:] }
        digests[step.last] = (digest, node)
    }
}

import RaftAudit
import RaftCore
import RaftEvents

/// The highest term and the last committed entry that a cluster has reached. Nodes forget them, but the audience doesn't.
package struct Peaks: Sendable {
    package private(set) var term: Term = .zero
    private var committed = LogPosition.zero
    /// A committed entry without which a leader has committed others.
    package private(set) var overwritten: LogPosition?

    /// Applies a node's event that `state` doesn't include yet.
    mutating func apply(_ event: NodeEvent, of id: NodeID, in term: Term, before state: ClusterState) {
        self.term = max(self.term, term)
        guard case .raft(.committed(let commit)) = event, commit.stored != nil, state.showsWholeLogs,
            let log = state[id]?.log, let entryTerm = log.term(at: commit.to)
        else { return }
        // A replaced leader can still learn that its older entries are committed.
        if !log.holds(committed), term > committed.term || commit.to >= committed.index {
            overwritten = overwritten ?? committed
        }
        if commit.to > committed.index { committed = LogPosition(term: entryTerm, index: commit.to) }
    }

    /// Takes over the commits of an earlier run, once the nodes have read their disks.
    mutating func resume(after earlier: EarlierVerdict, in state: ClusterState) {
        overwritten = overwritten ?? earlier.overwrittenEntry
        // Another run may have replaced the disks of a data directory since then.
        let held = state.began?.committed.flatMap { entry in state.nodes.contains { $0.log.holds(entry) } ? entry : nil
        }
        if let entry = earlier.missingEntry ?? held, entry.index > committed.index { committed = entry }
    }

    /// Returns a committed entry that is lost. That takes a rule that is off, or wiped disks.
    package func lostCommit(in state: ClusterState) -> LogPosition? {
        overwritten ?? (!state.showsWholeLogs || state.nodes.contains { $0.log.holds(committed) } ? nil : committed)
    }
}

extension ClusterState {
    fileprivate var showsWholeLogs: Bool { began != nil && shows([.start, .decisions]) && droppedEvents == 0 }
}

extension LogState {
    fileprivate func holds(_ entry: LogPosition) -> Bool {
        entry.index <= base.index || term(at: entry.index) == entry.term
    }
}

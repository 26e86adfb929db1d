import RaftEvents

@testable import RaftCore
@testable import RaftReplica
@testable import RaftSimulator

/// Compares the nodes, indices and counts in events with the memory of simulated nodes before and after these events.
package struct EventWitness {
    private var before: [NodeID: Raft] = [:]
    private var after: [NodeID: Raft] = [:]

    package init() {}

    /// Returns the false events among those that have happened since the last call.
    package mutating func falsehoods(among events: [Event], in cluster: SimulatedCluster) -> [String] {
        before = after
        after = cluster.world.servers.reduce(into: [:]) { $0[$1.id] = $1.replica.memory.node?.raft }
        return events.compactMap { event in
            guard case .node(let node, let term, .raft(let observation)) = event.kind else { return nil }
            guard let earlier = before[node], let later = after[node], later.violation == nil else { return nil }
            return holds(observation, in: term, before: earlier, after: later) ? nil : "\(node): \(observation)"
        }
    }

    private func holds(_ observation: Observation, in term: Term, before: Raft, after: Raft) -> Bool {
        switch observation {
        case .truncated(let truncated):
            return truncated.had == before.log.term(at: truncated.first) && truncated.last <= before.log.lastIndex
                && (truncated.first.rawValue...truncated.last.rawValue).allSatisfy { raw in
                    // Without `truncateOnlyOnConflict`, a node removes entries and stores the same ones again.
                    after.log.term(at: LogIndex(raw)) != before.log.term(at: LogIndex(raw))
                        || !after.settings.rules[.truncateOnlyOnConflict] || !after.settings.rules[.logMatching]
                }
        case .appended(let appended):
            return appended.entries.enumerated().allSatisfy { offset, entry in
                after.log.term(at: appended.first.advanced(by: offset)) == entry.term
            }
        case .appendRejected(let rejected):
            return rejected.own == before.log.term(at: rejected.previous.index)
                && (rejected.isEarlierTerm || rejected.own != rejected.previous.term)
        case .committed(let committed):
            return committed.from >= before.commitIndex && committed.to <= after.commitIndex
        case .progressed(let progressed): return progressed.match < progressed.next
        case .termChanged(let change): return change.from >= before.currentTerm && change.to <= after.currentTerm
        case .voteCast(let cast) where !cast.isPreVote:
            return cast.own == before.log.last && (!cast.isGranted || after.votedFor == cast.candidate)
        case .roleChanged(let change) where change.role == .leader:
            return after.role.name == .leader && after.currentTerm == term && change.votes ?? 0 >= change.needed ?? 0
        case .configured(let configured): return configured.index <= after.log.lastIndex
        default: return true
        }
    }
}

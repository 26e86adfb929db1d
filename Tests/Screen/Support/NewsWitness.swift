import RaftEvents

@testable import Picture
@testable import RaftCore
@testable import RaftReplica
@testable import RaftSimulator

/// Remembers the memory of simulated nodes over their latest turns. News is in the past tense, so one of these turns
/// must bear it out.
package struct NewsWitness {
    private var turns: [[NodeID: Raft]] = []

    package init() {}

    package mutating func observe(_ cluster: SimulatedCluster) {
        if turns.count > 2_000 { turns.removeFirst(1_000) }
        turns.append(cluster.world.servers.reduce(into: [:]) { $0[$1.id] = $1.replica.node?.raft })
    }

    /// True also for news about clients and links, which the nodes' memory doesn't show.
    package func hasSeen(_ news: News) -> Bool {
        zip(turns, turns.dropFirst()).reversed().contains { NewsWitness.holds(news, before: $0, after: $1) ?? true }
    }

    /// Compares news with the nodes before and after a turn. Returns `nil` if their memory doesn't decide it.
    package static func holds(_ news: News, before: [NodeID: Raft], after: [NodeID: Raft]) -> Bool? {
        func log(_ node: NodeID) -> Log? { after[node]?.log }
        func names(in raft: Raft?) -> [String] {
            raft.map { $0.log.entries(from: $0.log.firstIndex).map { ObservedEntry($0).words } } ?? []
        }
        switch news {
        case .sends(let node, let entry, _): return log(node)?.term(at: entry.index) == after[node]?.currentTerm
        case .stored(let node, let name, _): return names(in: after[node]).contains(name)
        case .committed(let node, let entry, _, let stored, let voters):
            return before[node]?.commitIndex ?? .zero < entry.index && entry.index <= after[node]?.commitIndex ?? .zero
                && (stored ?? voters) * 2 > voters
        case .won(let node, let term, let voters):
            return after[node]?.role.name == .leader
                && voters.compactMap { after[$0] }.allSatisfy { $0.currentTerm != term || $0.votedFor == node }
        case .sentMissing(let leader, let node): return log(leader)?.last != log(node)?.last
        case .rejected(let node, let index, let isMissing): return isMissing == (log(node)?.term(at: index) == nil)
        case .caughtUp(let node):
            return after.values.contains { $0.role.name == .leader && $0.log.last == log(node)?.last }
        case .overwritten(let name, _, let node):
            return name.hasPrefix("Entry") || names(in: before[node]).contains(name)
        case .askedForPreVotes(let node): return after[node]?.role.name != .follower
        case .askedForVotes(let node, let term, _):
            return after[node]?.currentTerm == term && after[node]?.votedFor == node
        case .steppedDown(let node, _): return before[node]?.role.name == .leader && after[node]?.role.name != .leader
        case .askedToWrite(let node, _), .checkedLeadership(let node), .confirmedLeader(let node, _, _):
            return after[node]?.role.name == .leader
        default: return nil
        }
    }
}

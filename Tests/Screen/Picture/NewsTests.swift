import KeyValue
import RaftCore
import RaftEvents
import TestSupport
import Testing

@testable import Picture

/// News is computed from events. This test compares it with the memory of the simulated nodes themselves.
struct NewsTests {
    @Test("under random faults, the news is true of the simulated nodes")
    func truth() {
        var kinds: Set<Substring> = []
        for seed in Effort.rounds(30, thorough: 200) {
            var session = Session(nodes: seed.isMultiple(of: 2) ? 3 : 5, seed: seed)
            for _ in 1...200 {
                session.wander { session, before, index in
                    for (news, _) in session.news.reversed().prefix(while: { $0.index >= index }) {
                        guard let isTrue = holds(news, before: before, after: session.memories) else { continue }
                        #expect(isTrue, "seed \(seed): \(news.text)")
                        kinds.insert("\(news)".prefix { $0 != "(" })
                    }
                }
            }
        }
        #expect(kinds.count == 8, "\(kinds)")
    }

    /// Returns `nil` for news that only repeats the fields of one event.
    private func holds(_ news: News, before: [NodeID: Raft], after: [NodeID: Raft]) -> Bool? {
        func log(_ node: NodeID) -> Log? { after[node]?.log }
        func names(in raft: Raft?) -> [String] {
            raft.map { $0.log.entries(from: $0.log.firstIndex).map { ObservedEntry($0).words } } ?? []
        }
        switch news {
        case .sends(let node, let entry, _): return log(node)?.term(at: entry.index) == after[node]?.currentTerm
        case .stored(let node, let name): return names(in: after[node]).contains(name)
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
        default: return nil
        }
    }
}

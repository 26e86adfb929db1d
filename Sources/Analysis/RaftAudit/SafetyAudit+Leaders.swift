import RaftCore

// Election Safety and Leader Completeness (paper §5.2, §5.4).

extension SafetyAudit {
    /// Records that a node leads a term, and checks that it is the only one.
    mutating func lead(_ term: Term, by node: NodeID) {
        let server = servers[node]
        if let other = leaders[term], other.node != node || other.life != server.life {
            find(
                .electionSafety, FindingSentence.twoLeaders(other.node, node, in: term), nodes: [other.node, node])
        }
        latestLed = max(latestLed, term)
        forgetTerms(before: latestLed)
        leaders[term] = Leader(node: node, life: server.life, log: server.isLogKnown ? server.log : nil)
    }

    mutating func elect(_ node: NodeID, in term: Term) {
        lead(term, by: node)
        let server = servers[node]
        guard server.isLogKnown else { return verdict.unchecked += 1 }
        guard let index = missing(from: server.log, committedBefore: term), let known = committed[index] else { return }
        find(
            .leaderCompleteness,
            FindingSentence.missingEntry(
                index, of: known.entry, committedIn: known.committedIn, on: node, leading: term),
            entry: index, nodes: [node])
    }

    /// Returns the first entry committed before `term` that isn't in `log`.
    private func missing(from log: TermLog, committedBefore term: Term) -> LogIndex? {
        guard let known = committed.known else { return nil }
        func isMissing(_ index: UInt64) -> Bool {
            guard let entry = committed[LogIndex(index)], entry.entry != .zero,
                !log.hasForgotten(LogIndex(index))
            else { return false }
            return entry.committedIn < term && log.term(at: LogIndex(index)) != entry.entry
        }
        // By Log Matching, which is checked separately, a log that contains the last of these entries contains them
        // all.
        let last = known.last { committed[LogIndex($0)].map { $0.committedIn < term } ?? false }
        guard let last, isMissing(last) else { return nil }
        return known.first(where: isMissing).map { LogIndex($0) }
    }

    /// Removes the leaders and votes of the oldest terms to limit memory.
    private mutating func forgetTerms(before term: Term) {
        guard leaders.count > SafetyAudit.termsMax else { return }
        let oldest = Term(term.rawValue - min(term.rawValue, UInt64(SafetyAudit.termsMax / 2)))
        leaders = leaders.filter { $0.key >= oldest }
        votes = votes.filter { $0.key.term >= oldest }
    }
}

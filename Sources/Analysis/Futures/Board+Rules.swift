import RaftCore

// The rules that all disks of a cluster obey. Logs that obey them may still be impossible.

extension Board {
    /// The rule that these disks break, with the entries; `nil` if they break none.
    package var brokenRule: String? { malformation ?? impossibleTerm }

    /// The broken rule among those that need only the logs.
    var malformation: String? {
        for (node, log) in logs.enumerated() {
            guard let offset = log.indices.dropFirst().first(where: { log[$0] < log[$0 - 1] }) else { continue }
            return
                "\([node].names) has \(entry(at: offset, of: log).words) after term \(log[offset - 1]), but terms never fall (§5.3)"
        }
        for one in rows.indices {
            for other in rows.indices.dropFirst(one + 1) {
                if let rule = conflict(one, other) { return rule }
            }
        }
        return nil
    }

    private func conflict(_ one: Int, _ other: Int) -> String? {
        let (left, right) = (rows[one].log, rows[other].log)
        let common = left.commonCount(with: right)
        if let same = (common..<min(left.count, right.count)).first(where: { left[$0] == right[$0] }) {
            return "\([one, other].names) share \(entry(at: same, of: left).words), but differ at entry "
                + "\(entry(at: common, of: left).index) (Log Matching, §5.3)"
        }
        for (offset, term) in left.enumerated().dropFirst(common) {
            guard let elsewhere = right[common...].firstIndex(of: term) else { continue }
            return "\([one].names)'s entry \(entry(at: offset, of: left).index) and \([other].names)'s entry "
                + "\(entry(at: elsewhere, of: right).index) need two leaders of term \(term) (§5.2), as no log can hold both"
        }
        return nil
    }

    private var impossibleTerm: String? {
        for (node, row) in rows.enumerated() {
            guard let term = row.term, term < row.log.end.term else { continue }
            return
                "a node adopts its leader's term (§5.1), but \([node].names) is in term \(term), and has \(end(of: node).words)"
        }
        for term in Set(logs.joined()).sorted() {
            let reached = rows.indices.filter { rows[$0].term ?? term >= term }
            let claim = "a majority has elected the leader of term \(term) (§5.2), but only"
            guard reached.count >= majority else { return "\(claim) \(reached.doing("has", "have")) reached that term" }
            // A voter that is still in this term has its log from then, or a part of that leader's.
            let candidate = longestLog(endingIn: term).filter { $0 < term }.end
            let refusers = reached.filter {
                let end = rows[$0].log.end
                return rows[$0].term == term && end.term < term && !candidate.isAtLeastAsUpToDate(as: end)
            }
            guard reached.count - refusers.count < majority else { continue }
            return "\(claim) \(reached.filter { !refusers.contains($0) }.names) can have voted for it: "
                + "\([refusers[0]].names) is still in that term, and its \(end(of: refusers[0]).words) is newer than that leader's log was (§5.4.1)"
        }
        return nil
    }

    /// The reason why nodes with these votes can elect a second leader of a term; `nil` if they can't.
    package var missingVotes: String? {
        let term = lastTerm
        let hasVoted = rows.map { $0.term ?? .zero > term || $0.term == term && $0.vote != nil }
        let canWin = rows.indices.contains { node in
            rows[node].term ?? .zero < term && logs.voters(for: node).count { !hasVoted[$0] } >= majority
        }
        return canWin
            ? "a majority has voted in term \(term) (§5.2), but too few nodes have vote= to prevent a second leader"
            : nil
    }

    /// Returns as much of the log of a term's leader as has survived.
    func longestLog(endingIn term: Term) -> [Term] {
        logs.map { $0.filter { $0 <= term } }.filter { $0.last == term }.max { $0.count < $1.count } ?? []
    }
}

import RaftCore

/// The answer to whether a board's leader can lead with its logs.
package struct GivenLeader: Sendable {
    package let node: NodeID
    package let term: Term
    /// `undecided` if there is neither a proof against it, nor a history.
    package let verdict: Origin.Verdict
    /// The verdict with its reason.
    package let sentence: String
    /// The disks just before its election, and what it does in its term; `nil` unless the verdict is yes.
    let way: (before: Board, leadership: Leadership)?

    /// The way from empty nodes to its term; `nil` unless the verdict is yes.
    private(set) var history: [Leadership]?

    /// Returns `nil` if the board has no leader.
    package init?(_ board: Board) {
        guard let leader = board.leader else { return nil }
        let term = board.term(ofLeader: leader)
        let name = [leader].names
        node = NodeID(leader + 1)
        self.term = term
        if let later = board.rows.firstIndex(where: { max($0.log.end.term, $0.term ?? .zero) > term }), later != leader
        {
            // A leader that hasn't heard of that term would still lead.
            (verdict, way) = (.no, nil)
            let reached = max(board.rows[later].log.end.term, board.rows[later].term ?? .zero)
            sentence =
                "\(name) can't lead the latest term: it has term \(term), and \([later].names) has reached term \(reached)."
            return
        }
        if let reason = board.obstacle(to: leader, in: term) {
            (verdict, way) = (.no, nil)
            sentence = "\(name) can't lead term \(term) with these logs: \(reason)."
            return
        }
        var search = HistorySearch(for: board)
        guard let history = search.run(endingWith: leader, in: term), let last = history.last else {
            (verdict, way) = (.undecided, nil)
            sentence = "Undecided whether \(name) can lead term \(term): a bounded search found no history."
            return
        }
        verdict = .yes
        self.history = history
        way = (search.disks(of: board, after: Array(history.dropLast())), last)
        let commit = board.commitCount(of: leader, in: term)
        sentence =
            board.rows[leader].log.last != term
            ? "\(name) has just won term \(term)."
            : "\(name) leads term \(term), and has committed "
                + (commit == 0 ? "no entry of it yet." : "up to entry \(board.omitted + UInt64(commit)).")
    }
}

extension Board {
    /// Returns the given term. Without one, it is that of the leader's last entry, unless another log rules that out.
    fileprivate func term(ofLeader leader: Int) -> Term {
        if let given = leaderTerm ?? rows[leader].term { return given }
        let log = rows[leader].log
        return log.last == lastTerm && longestLog(endingIn: lastTerm) == log ? lastTerm : lastTerm.next
    }

    /// Returns the number of entries that a leader has committed, once the followers have acknowledged what they hold.
    func commitCount(of leader: Int, in term: Term) -> Int {
        let counts = logs.map { $0.last == term ? $0.count : 0 }.sorted(by: >)
        return counts[majority - 1]
    }

    /// Returns the proof that a node doesn't lead this term; `nil` if there is none.
    fileprivate func obstacle(to leader: Int, in term: Term) -> String? {
        if rows[leader].isDown { return "it is down" }
        if term == .zero { return "the first election is for term 1" }
        if let own = rows[leader].term, own != term { return "terms= says that it is in term \(own)" }
        if (brokenRule ?? impossibleElection) != nil { return "the logs can't exist" }
        let log = rows[leader].log
        for (node, row) in rows.enumerated() {
            let words = "\([node].names) has \(end(of: node).words)"
            if row.log.end.term > term { return "\(words), which is a later term" }
            if row.log.last == term, !log.starts(with: row.log) {
                return "\(words), and the leader of that term has all its entries (§5.3)"
            }
        }
        // A node with a newer entry of an earlier term had it at the election, or didn't take part (§5.1).
        let candidate = log.filter { $0 < term }.end
        let refusers = rows.indices.filter {
            rows[$0].log.end.term < term && !candidate.isAtLeastAsUpToDate(as: rows[$0].log.end)
        }
        let behind = rows.indices.filter { rows[$0].term ?? term < term && !refusers.contains($0) }
        let votes = rows.count - refusers.count - behind.count
        guard votes < majority else { return nil }
        let reasons = [
            refusers.isEmpty ? nil : "\(refusers.doing("has a newer log", "have newer logs")) (§5.4.1)",
            behind.isEmpty ? nil : "\(behind.doing("hasn't", "haven't")) reached that term",
        ]
        return reasons.compactMap { $0 }.joined(separator: ", and ")
            + ", so it gets at most \(votes) of \(rows.count) votes"
    }
}

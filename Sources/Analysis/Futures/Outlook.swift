import RaftCore

/// The nodes that can become leader, and the fate of each entry, in all futures after a restart of all nodes.
///
/// Every majority includes one of the *winners*, the nodes that can win an election at once. So another node can win only
/// after a winner's log has become less up to date. That takes a leader whose log forks from the winner's: it replaces
/// the tail, and crashes after the first entry. The oldest entry that follows a fork among the winners is therefore a
/// *floor*, below which no log can win. The nodes above the floor become winners, too, and their forks may lower it.
/// Entries of new terms never do, because they are newer than all others.
///
/// A future leader thus has all entries that the final winners share, and no old entry that none of them has.
package struct Outlook: Sendable {
    package enum Fate: String, Sendable {
        /// Every future leader has the entry.
        case safe
        case open
        /// No future leader has the entry.
        case doomed
    }

    /// The time at which a node can win with its present log. `now` counts only running nodes.
    package enum Chance: String, Sendable {
        case now, later, never
    }

    package let board: Board
    /// For each node, the leaderships after which it can win; `nil` if it can't.
    let ways: [[Leadership]?]

    /// - Parameter board: Logs that obey Log Matching.
    package init(_ board: Board) {
        self.board = board
        ways = board.rows.indices.map { node in
            var campaign = Campaign(logs: board.logs, term: board.rows.compactMap { $0.term }.max() ?? board.lastTerm)
            return campaign.prepare(node) ? campaign.leaderships : nil
        }
    }

    /// The nodes that can win now or later.
    var winners: [Int] { ways.indices.filter { ways[$0] != nil } }

    package func chance(of node: Int) -> Chance {
        ways[node] == nil
            ? .never : !board.rows[node].isDown && voters(for: node).count >= board.majority ? .now : .later
    }

    /// Returns the running nodes whose logs allow a vote for a node.
    package func voters(for node: Int) -> [Int] {
        board.rows.indices.filter { !board.rows[$0].isDown && refusal(of: $0, to: node) == nil }
    }

    package func fate(of entry: LogPosition) -> Fate {
        winner(having: true, entry) == nil ? .doomed : winner(having: false, entry) == nil ? .safe : .open
    }

    /// Returns the node with or without an entry that can win soonest.
    func winner(having: Bool, _ entry: LogPosition) -> Int? {
        let holders = board.holders(of: entry)
        func effort(_ node: Int) -> (Int, Int) { (ways[node]?.count ?? 0, chance(of: node) == .now ? 0 : 1) }
        return winners.filter { holders.contains($0) == having }.min { effort($0) < effort($1) }
    }
}

/// A term with a leader: it wins, appends entries, sends parts of its log, and crashes.
struct Leadership: Hashable, Sendable {
    var term: Term
    var leader: Int
    /// The leader's log after it has appended its entries.
    var log: [Term]
    /// For each node, the number of this log's first entries that reach it.
    var copies: [Int]
}

/// The construction of leaderships after which a node can win.
private struct Campaign {
    var logs: [[Term]]
    /// The latest term of any node.
    var term: Term
    var leaderships: [Leadership] = []

    /// Returns false if the node can't win with its log.
    mutating func prepare(_ node: Int) -> Bool {
        while !logs.canWin(node) {
            guard let (leader, floor) = oldestFork(among: logs.indices.filter { logs.canWin($0) }) else { return false }
            var next = node
            if logs[node].end < floor.end {
                // First another node has to become a winner, whose fork lowers the floor.
                let helpers = logs.indices.filter { logs[$0].end >= floor.end }
                    .map { (node: $0, floor: oldestFork(among: [leader, $0])?.floor.end ?? floor.end) }
                guard let helper = helpers.min(by: { $0.floor < $1.floor }), helper.floor < floor.end else {
                    return false
                }
                next = helper.node
            }
            gainVotes(for: next, leader: leader, floor: floor)
        }
        return true
    }

    /// Returns the log up to the oldest entry after a fork, and the most up-to-date node that has it.
    private func oldestFork(among nodes: [Int]) -> (leader: Int, floor: [Term])? {
        nodes.flatMap { leader in
            nodes.compactMap { logs[leader].overwriting(logs[$0]) }.map { (leader: leader, floor: $0) }
        }.min { ($0.floor.end, logs[$1.leader].end) < ($1.floor.end, logs[$0.leader].end) }
    }

    /// Cuts logs back to the floor or below, until a majority votes for a node.
    private mutating func gainVotes(for node: Int, leader: Int, floor: [Term]) {
        let refusers = logs.indices.filter { logs[$0].end > logs[node].end }.sorted { logs[$0].end > logs[$1].end }
        let missing = logs.majority - (logs.count - refusers.count)
        let rivals = refusers.filter { !logs[$0].starts(with: floor) }
        // A leader can't shorten a log that agrees with its own, so a rival has to overwrite that first.
        let allies = refusers.filter { $0 != leader && !rivals.contains($0) }.prefix(max(0, missing - rivals.count))
        if !allies.isEmpty {
            var trial = self
            trial.overwrite(allies, by: rivals[0])
            // With an even number of nodes, the leader may then need an entry of a new term to win again.
            if !trial.logs.canWin(leader) {
                logs[leader].append(term.next)
                overwrite([], by: leader)
            }
            overwrite(allies, by: rivals[0])
        }
        overwrite(rivals.prefix(missing) + allies, by: leader)
    }

    private mutating func overwrite(_ followers: ArraySlice<Int>, by leader: Int) {
        term = term.next
        var leadership = Leadership(term: term, leader: leader, log: logs[leader], copies: logs.map { _ in 0 })
        for follower in followers {
            logs[follower] = logs[leader].overwriting(logs[follower]) ?? logs[follower]
            leadership.copies[follower] = logs[follower].count
        }
        leaderships.append(leadership)
    }
}

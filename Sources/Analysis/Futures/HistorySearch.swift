import RaftCore

/// A depth-first search for a history, from the last term back to the first.
///
/// Each log arrives as late as possible, because an empty node votes for any candidate. That leaves the choice of each
/// term's leader, and of a few leaders that append nothing. Histories that need entries of which no copy is left aren't found.
struct HistorySearch {
    private let goal: [[Term]]
    /// The latest term that each node may reach.
    private let limits: [Term]
    /// The logs of the leaders whose entries are on the board, by term.
    private let leaderLogs: [[Term]]
    /// The number of leaderships that may still be played.
    private var budget = 0

    private static let idleLeadersMax = 4
    private static let budgetPerRound = 60_000

    init(for board: Board) {
        goal = board.logs
        limits = board.rows.map { $0.term ?? Term(.max) }
        leaderLogs = Set(goal.joined()).sorted().map { board.longestLog(endingIn: $0) }
    }

    mutating func run() -> [Leadership]? {
        for idle in 0...HistorySearch.idleLeadersMax {
            budget = HistorySearch.budgetPerRound
            if let history = complete([], from: goal, idleLeaders: idle) { return hastened(history) }
        }
        return nil
    }

    /// Returns a history whose last leader is still in office. If that leader can have done without sending entries of
    /// earlier terms, it has.
    mutating func run(endingWith leader: Int, in term: Term) -> [Leadership]? {
        for sendsOldEntries in [false, true] {
            var last = Leadership(term: term, leader: leader, log: goal[leader], copies: [])
            last.copies = goal.indices.map { node in
                let isSent = sendsOldEntries || goal[node].last == term
                return node != leader && isSent && limits[node] >= term && last.log.starts(with: goal[node])
                    ? goal[node].count : 0
            }
            var before = zip(goal, last.copies).map { $1 > 0 ? [] : $0 }
            before[leader] = last.log.filter { $0 != term }
            guard leadsToGoal([last], from: before) else { continue }
            for idle in 0...HistorySearch.idleLeadersMax {
                budget = HistorySearch.budgetPerRound
                if let history = complete([last], from: before, idleLeaders: idle) { return hastened(history) }
            }
        }
        return nil
    }

    /// Returns a board with the logs, terms and votes after a history.
    func disks(of given: Board, after history: [Leadership]) -> Board {
        var board = given
        var logs = given.logs.map { _ in [Term]() }
        for node in logs.indices { board.rows[node].term = .zero }
        for step in history {
            let voters = voters(in: step, logs)
            for node in logs.indices where voters.contains(node) || step.copies[node] > 0 {
                board.rows[node].term = step.term
                board.rows[node].vote = voters.contains(node) ? NodeID(step.leader + 1) : nil
            }
            _ = play([step], &logs)
        }
        for node in logs.indices { board.rows[node].log = logs[node] }
        return board
    }

    private func voters(in step: Leadership, _ logs: [[Term]]) -> [Int] {
        logs.voters(for: step.leader).filter { limits[$0] >= step.term }
    }

    /// Returns false if Raft doesn't allow the history.
    private func play(_ history: [Leadership], _ logs: inout [[Term]]) -> Bool {
        for step in history {
            let voters = voters(in: step, logs)
            guard voters.count >= logs.majority, voters.contains(step.leader),
                logs[step.leader].elementsEqual(step.log.prefix { $0 != step.term })
            else { return false }
            logs[step.leader] = step.log
            for (node, count) in step.copies.enumerated() where count > logs[node].commonCount(with: step.log) {
                guard limits[node] >= step.term else { return false }
                logs[node] = Array(step.log[..<count])
            }
        }
        return true
    }

    private func leadsToGoal(_ history: [Leadership], from start: [[Term]]) -> Bool {
        var logs = start
        return play(history, &logs) && logs == goal
    }

    /// Returns a whole history that ends with `later`, which leads from `logs` to the goal.
    private mutating func complete(_ later: [Leadership], from logs: [[Term]], idleLeaders: Int) -> [Leadership]? {
        let end = later.first?.term ?? Term(.max)
        guard let written = leaderLogs.last(where: { $0.end.term < end }) else { return later }
        let last = written.end.term
        let holders = logs.indices.filter { logs[$0] == written }
        let empty = logs.indices.filter { logs[$0].isEmpty }
            .sorted { goal[$0].commonCount(with: written) > goal[$1].commonCount(with: written) }
        var choices = (holders + empty).map { Leadership(term: last, leader: $0, log: written, copies: []) }
        for gap in 0..<UInt64(idleLeaders) where last.rawValue + gap + 1 < end.rawValue {
            let term = Term(last.rawValue + gap + 1)
            choices += logs.indices.map { Leadership(term: term, leader: $0, log: logs[$0], copies: []) }
        }

        for var step in choices where budget > 0 {
            step.copies = logs.indices.map {
                $0 != step.leader && limits[$0] >= step.term && step.log.starts(with: logs[$0])
                    ? logs[$0].count : 0
            }
            guard step.term == last || step.copies.contains(where: { $0 > 0 }) else { continue }
            var before = zip(logs, step.copies).map { $1 > 0 ? [] : $0 }
            before[step.leader] = step.log.filter { $0 != step.term }
            let rest = idleLeaders - (step.term == last ? 0 : 1)
            if let history = joining(step, later, from: before),
                let whole = complete(history, from: before, idleLeaders: rest)
            {
                return whole
            }
        }
        return nil
    }

    /// Puts a leadership before the others. If its leader's log is in the way, one of them overwrites it.
    private mutating func joining(_ step: Leadership, _ later: [Leadership], from logs: [[Term]]) -> [Leadership]? {
        for index in 0...later.count {
            var history = [step] + later
            if index > 0 {
                guard history[index].leader != step.leader, history[index].copies[step.leader] == 0 else { break }
                guard let log = history[index].log.overwriting(step.log) else { continue }
                history[index].copies[step.leader] = log.count
            }
            budget -= history.count
            if leadsToGoal(history, from: logs) { return history }
        }
        return nil
    }

    /// Returns the more natural history in which entries arrive as early as they can, and only once.
    private func hastened(_ history: [Leadership]) -> [Leadership] {
        var history = history
        var logs = goal.map { _ in [Term]() }
        for (index, step) in history.enumerated() {
            for node in logs.indices where node != step.leader {
                let wanted = history[index...].first { $0.leader == node }?.log ?? goal[node]
                for count in (0...wanted.commonCount(with: step.log)).reversed()
                where count > history[index].copies[node] {
                    var rest = Array(history[index...])
                    rest[0].copies[node] = count
                    if leadsToGoal(rest, from: logs) { history[index] = rest[0] }
                }
                if history[index].copies[node] <= logs[node].commonCount(with: step.log) {
                    history[index].copies[node] = 0
                }
            }
            _ = play([history[index]], &logs)
        }
        return history
    }
}

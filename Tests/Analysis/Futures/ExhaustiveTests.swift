import Effort
import Futures
import RaftCore
import Testing

extension Board {
    /// Returns logs that obey Log Matching, with many forks.
    static func random(nodes: Int, terms: UInt64, _ random: inout Generator) -> Board {
        var logs: [[Term]] = [[]]
        for term in 1...terms {
            logs.append(logs[Int(random.below(UInt64(logs.count)))] + [Term(term)])
            if random.chance(0.2) { logs.append(logs[logs.count - 1] + [Term(term)]) }
        }
        return Board(
            (1...nodes).map { _ in
                Row(log: logs[max(Int(random.below(UInt64(logs.count))), Int(random.below(UInt64(logs.count))))])
            })
    }
}

/// Compares the answers with a search through all futures, in which leaders append entries and copy any part of their logs.
struct ExhaustiveTests {
    /// A log has a hexadecimal digit for each entry's term.
    private struct State: Hashable {
        var logs: [Int]
        var leader: Int
        var newTerm: Int
    }

    private func log(_ log: Int, startsWith part: Int) -> Bool {
        log > part ? self.log(log >> 4, startsWith: part) : log == part
    }

    private func number(of log: some Sequence<Term>) -> Int { log.reduce(0) { $0 << 4 + Int($1.rawValue) } }

    /// Returns the logs with which a node can win.
    private func winningLogs(_ board: Board, appends: Int) -> Set<Int> {
        var open = [State(logs: board.logs.map(number).sorted(), leader: 0, newTerm: 16 - appends)]
        var (seen, winning) = (Set(open), Set<Int>())
        while let state = open.popLast() {
            func visit(_ node: Int, log: Int, leader: Int, newTerm: Int) {
                var next = State(logs: state.logs, leader: leader, newTerm: newTerm)
                next.logs[node] = log
                next.logs.sort()
                if seen.insert(next).inserted { open.append(next) }
            }
            for (node, own) in state.logs.enumerated() {
                if state.logs.count(where: { ($0 & 15, $0) <= (own & 15, own) }) >= board.majority {
                    winning.insert(own)
                    visit(node, log: own, leader: own, newTerm: state.newTerm)
                    let longer = own << 4 + state.newTerm
                    if state.newTerm < 16 { visit(node, log: longer, leader: longer, newTerm: state.newTerm + 1) }
                }
                var part = state.leader
                while !log(own, startsWith: part) {
                    visit(node, log: part, leader: state.leader, newTerm: state.newTerm)
                    part >>= 4
                }
            }
        }
        return winning
    }

    @Test(
        "fates and chances are those of an exhaustive search", .long,
        arguments: [(3, 2, 300), (4, 1, 150), (5, 0, 100), (6, 1, 12)])
    func search(nodes: Int, appends: Int, rounds: UInt64) {
        var laterCount = 0
        for seed in Effort.rounds(rounds, thorough: 10 * rounds) {
            var random = Generator(seed: seed)
            let board = Board.random(nodes: nodes, terms: 7, &random)
            let (outlook, winning) = (Outlook(board), winningLogs(board, appends: appends))
            for (node, terms) in board.logs.enumerated() {
                #expect(
                    (outlook.chance(of: node) != .never) == winning.contains(number(of: terms)),
                    "\(board.line): \(node)")
                if outlook.chance(of: node) == .later { laterCount += 1 }
                for offset in terms.indices {
                    let count = winning.count { log($0, startsWith: number(of: terms[...offset])) }
                    let fate: Outlook.Fate = count == 0 ? .doomed : count == winning.count ? .safe : .open
                    #expect(outlook.fate(of: board.entry(at: offset, of: terms)) == fate, "\(board.line)")
                }
            }
        }
        #expect(laterCount > 2)
    }
}

import Effort
import Futures
import RaftCore
import Script
import Testing

/// Raft's elections and replication, with messages that are lost, repeated or late.
struct RandomHistory {
    private enum Message {
        case requestVote(log: [Term])
        case vote(candidate: Int)
        /// A prefix of the leader's log.
        case append(log: [Term])
    }

    private(set) var logs: [[Term]]
    private(set) var terms: [Term]
    private var hasVoted: [Bool]
    /// The votes that each node has received in its current term.
    private var voters: [Set<Int>]
    private var sent: [(sender: Int, term: Term, message: Message)] = []
    private var random: Generator

    init(nodes: Int, seed: UInt64) {
        logs = Array(repeating: [], count: nodes)
        terms = Array(repeating: .zero, count: nodes)
        hasVoted = Array(repeating: false, count: nodes)
        voters = Array(repeating: [], count: nodes)
        random = Generator(seed: seed)
    }

    mutating func step() {
        let node = pick(logs.count)
        if sent.isEmpty || pick(6 * logs.count) == 0 {
            (terms[node], hasVoted[node], voters[node]) = (terms[node].next, true, [node])
            sent.append((node, terms[node], .requestVote(log: logs[node])))
        } else if voters[node].count > logs.count / 2, random.chance(0.6) {
            if random.chance(0.5) { logs[node].append(terms[node]) }
            guard random.chance(0.3) else { return }
            sent.append((node, terms[node], .append(log: Array(logs[node].prefix(pick(logs[node].count + 1))))))
        } else {
            deliver(sent.count - 1 - pick(random.chance(0.2) ? sent.count : min(sent.count, logs.count)), to: node)
        }
    }

    private mutating func pick(_ count: Int) -> Int { Int(random.below(UInt64(count))) }

    private mutating func deliver(_ index: Int, to node: Int) {
        let (sender, term, message) = sent[index]
        guard term >= terms[node] else { return }
        if term > terms[node] { (terms[node], hasVoted[node], voters[node]) = (term, false, []) }
        switch message {
        case .requestVote(let log):
            guard !hasVoted[node], (log.last ?? .zero, log.count) >= (logs[node].last ?? .zero, logs[node].count)
            else { return }
            hasVoted[node] = true
            sent.append((node, term, .vote(candidate: sender)))
        case .vote(let candidate):
            if terms[candidate] == term { voters[candidate].insert(sender) }
        case .append(let log):
            if !logs[node].starts(with: log) { logs[node] = log }
        }
    }
}

/// Checks the proof that no majority can have voted in a term.
struct ImpossibilityTests {
    @Test(
        "an impossible election names the term and the nodes",
        arguments: [
            ("1,1,1 1,1,2,2,2 1,1,3", "in term 3. The candidate's log ended with entry 2 of term 1, and 2 different"),
            ("1,1,1 1,1,2,2,2 1,1,3", "entry 3 of term 1 (now on n1), and on a node with entry 5 of term 2"),
            ("1,1,1 1,1,2,2,2 1,1,3 first=10", "entry 12 of term 1 (now on n1)"),
            ("1 2", "in term 2. The candidate's log was empty, and one log was already newer"),
            ("1,5 2 3 4 -", "in term 4. The candidate's log was empty, and 3 different"),
            ("1 2 - terms=3,3,1", "in term 2, which n3 hasn't reached"),
            ("1 1 2 terms=2,3,3", "on n1, which is still in that term, and on a node with entry 1"),
        ])
    func impossible(logs: String, reason: String) throws {
        let origin = Origin(try Board(parsing: logs))
        #expect(origin.verdict == .no && origin.sentence.contains(reason), "\(origin.sentence)")
    }

    @Test(
        "newer entries on one branch cost only one vote",
        arguments: ["1,1,3 1,2,2 1,2,2", "1,1,1 1,2,2,2 1,1,1,3", "1 1,1 2", "1,1 1 2", "1 1 2 2 3"])
    func possible(logs: String) throws { #expect(Origin(try Board(parsing: logs)).verdict == .yes) }

    @Test("all boards of three nodes with up to three entries and terms are decided")
    func smallBoards() {
        var logs: [[Term]] = [[]]
        for term in [Term(1), Term(2), Term(3)] {
            logs = logs.flatMap { log in (0...3 - log.count).map { log + Array(repeating: term, count: $0) } }
        }
        var counts: [Origin.Verdict: Int] = [:]
        for first in logs.indices {
            for second in first..<logs.count {
                for third in second..<logs.count {
                    let board = Board([first, second, third].map { Board.Row(log: logs[$0]) })
                    counts[Origin(board).verdict, default: 0] += 1
                }
            }
        }
        #expect(counts == [.yes: 589, .no: 951])
    }

    @Test("the logs of a random history are never called impossible", arguments: 2...5)
    func soundness(nodes: Int) {
        for seed in Effort.rounds(100, thorough: 1000) {
            var history = RandomHistory(nodes: nodes, seed: seed)
            for _ in 0..<40 * nodes { history.step() }
            for hasTerms in [false, true] {
                let rows = zip(history.logs, history.terms).map { Board.Row(log: $0, term: hasTerms ? $1 : nil) }
                #expect(Origin(Board(rows)).verdict != .no, "\(Board(rows).line)")
            }
        }
    }
}

import Basics
import RaftCore

/// Writes a script in which nodes play leaderships. It controls every election and every copy, so that no timing matters.
struct ScriptWriter {
    private var lines: [String] = []
    private(set) var logs: [[Term]]
    private(set) var terms: [Term]
    private(set) var down: [Int] = []
    /// The latest term that each node may reach.
    var limits: [Term?]
    private var writes = 0
    /// True if the entries have no commands.
    private let isDrawn: Bool
    /// A sentence for each leadership so far.
    private(set) var story: [String] = []

    /// Begins with nodes that have a board's disks, and run the paper's Raft with held timers.
    ///
    /// - Parameter setup: Further lines before the nodes start.
    init(_ board: Board, title: String?, setup: [String] = []) {
        isDrawn = board.look != nil
        logs = board.logs
        limits = logs.map { _ in nil }
        // A candidate needs two lines for each term that it is behind.
        let latest = board.rows.compactMap { $0.term?.rawValue }.max() ?? 0
        terms = board.rows.map { max($0.term ?? .zero, Term(latest - min(latest, 2 * Board.termMax))) }
        if let title { add("title \"\(title)\"") }
        if let look = board.look { add(look.comment) }
        add("cluster \(logs.count)")
        for (node, row) in board.rows.enumerated() where terms[node] > .zero {
            let vote = row.vote.map { " vote=\($0.rawValue)" } ?? ""
            // A command sets x to its entry's term, so that different entries give different stores.
            let log = row.log.map { isDrawn ? "\($0)" : "\($0):x=\($0)" }.joined(separator: ",")
            add("boot \(node + 1) term=\(terms[node])\(vote)" + (row.log.isEmpty ? "" : " log=\(log)"))
        }
        add("option prevote off", "option checkquorum off", "option stay-candidate on", "option noop off")
        add("hold-timer", for: Array(logs.indices))
        lines += setup
        kill(logs.indices.filter { board.rows[$0].isDown })
    }

    var text: String { lines.map { $0 + "\n" }.joined() }
    var running: [Int] { logs.indices.filter { !down.contains($0) } }
    var nextTerm: Term { (terms.max() ?? .zero).next }

    mutating func add(_ new: String...) { lines += new }

    /// Adds a command with an argument for each node, unless there are no nodes.
    mutating func add(_ command: String, for nodes: [Int], _ argument: (Int) -> String = { "\($0)" }) {
        if !nodes.isEmpty { add(command + nodes.map { " " + argument($0 + 1) }.joined()) }
    }

    mutating func setLog(of node: Int, to log: [Term]) { logs[node] = log }

    mutating func say(_ sentence: String) { add("say \"\(sentence)\"") }

    mutating func expectLogs() {
        for node in running { add("expect log \(node + 1) = \(logs[node].isEmpty ? "empty" : logs[node].text)") }
    }

    mutating func kill(_ nodes: [Int]) {
        add("kill", for: nodes)
        down += nodes
    }

    mutating func reviveAll() {
        add("revive", for: down)
        down = []
    }

    /// Lets a node time out until it has reached a term. Its requests reach no other node.
    mutating func advance(_ node: Int, to term: Term) {
        guard terms[node] < term else { return }
        add("isolate \(node + 1)")
        while terms[node] < term {
            terms[node] = terms[node].next
            add("timeout \(node + 1)", "wait term \(node + 1) = \(terms[node])")
        }
        add("speed 1", "sleep 200ms", "speed auto", "heal")
    }

    /// Lets a node ask all running nodes for their votes. Returns those that grant them.
    mutating func campaign(_ node: Int) -> [Int] {
        let term = nextTerm
        advance(node, to: Term(term.rawValue - 1))
        add("timeout \(node + 1)")
        for other in running {
            add("wait term \(other + 1) = \(term)")
            terms[other] = term
        }
        let voters = logs.voters(for: node).filter { !down.contains($0) }
        if voters.count >= logs.majority {
            add("wait leader \(node + 1)")
        } else {
            add("sleep 100ms", "expect no leader")
        }
        return voters
    }

    /// Lets a leader commit a write, and with it its whole log (paper §5.4.2).
    mutating func commit(at leader: Int) {
        add("set x \(terms[leader]) via \(leader + 1)", "expect result = ok", "wait converged")
        let log = logs[leader] + [terms[leader]]
        for node in running { logs[node] = log }
        expectLogs()
        add("expect commit \(leader + 1) = \(log.count)", "expect safe")
    }

    /// Plays a leadership. All nodes run before and after it.
    mutating func play(_ step: Leadership) {
        let (leader, term) = (step.leader + 1, step.term)
        let voters = logs.voters(for: step.leader).filter { limits[$0] ?? term >= term }
        let appended = (logs[step.leader].count..<step.log.count).map { $0 + 1 }
        let followers = logs.indices.filter { step.copies[$0] > 0 }
        var sentence = "n\(leader) wins term \(term) with the votes of \(voters.names)"
        if let first = appended.first {
            sentence +=
                ", and appends " + appended.count.word("entry \(first)", "entries \(first) to \(step.log.count)")
        }
        let copies = Set(followers.map { step.copies[$0] }).sorted().map { count in
            "\(followers.filter { step.copies[$0] == count }.names) up to entry \(count)"
        }
        var sending =
            followers.isEmpty
            ? "n\(leader) sends nothing" : "n\(leader)'s log reaches " + copies.joined(separator: "; ")
        let losers = followers.filter { step.log.overwriting(logs[$0]) != nil }
        if !losers.isEmpty { sending += ", so \(losers.doing("deletes", "delete")) conflicting entries" }
        story.append("\(sentence). \(sending).")

        elect(step.leader, in: term, by: voters.filter { $0 != step.leader })
        if isDrawn, let last = appended.last {
            add("noop \(leader) \(appended.count)", "wait last \(leader) = \(last)")
        }
        for index in appended where !isDrawn {
            writes += 1
            add("set x \(term) via \(leader) as c\(writes) &", "wait last \(leader) = \(index)")
        }
        logs[step.leader] = step.log
        if !followers.isEmpty { say(sentence + ". Its links are cut for now.") }
        let isHealed = copy(step, in: term, to: followers)
        // The leader's own disk needs this time.
        add("speed 1", "sleep 200ms")
        expectLogs()
        say((followers.isEmpty ? "\(sentence). " : "") + "\(sending). Next, n\(leader) crashes and restarts.")
        add("kill \(leader)")
        if !isHealed { add("heal") }
        add("revive \(leader)")
    }

    /// Elects a leader that reaches no other node. The votes wait until its links are cut.
    mutating func elect(_ node: Int, in term: Term, by voters: [Int]) {
        let leader = node + 1
        advance(node, to: Term(term.rawValue - 1))
        add("cut", for: logs.indices.filter { $0 != node && !voters.contains($0) }) { "\(leader)>\($0)" }
        add("hold", for: voters) { "\($0)>\(leader)" }
        add("timeout \(leader)")
        for voter in voters { add("wait term \(voter + 1) = \(term)") }
        add("cut", for: voters) { "\(leader)>\($0)" }
        add("release", "wait role \(leader) leader")
        for voter in voters + [node] { terms[voter] = term }
    }

    /// Returns true if no link is cut afterwards.
    mutating func copy(_ step: Leadership, in term: Term, to followers: [Int]) -> Bool {
        let leader = step.leader + 1
        let partial = followers.filter { step.copies[$0] < step.log.count }
        for node in followers {
            logs[node] = Array(step.log[..<step.copies[node]])
            terms[node] = term
        }
        if !partial.isEmpty { add("option entries-per-message 1") }
        for node in partial { add("when log \(node + 1) = \(logs[node].text) do cut \(node + 1)-\(leader)") }
        add("heal", for: followers) { "\(leader)>\($0)" }
        for node in followers { add("wait log \(node + 1) = \(logs[node].text)") }
        if !partial.isEmpty { add("option entries-per-message off") }
        return partial.isEmpty && followers.count == logs.count - 1
    }
}

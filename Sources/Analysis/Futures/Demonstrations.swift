import Basics
import RaftCore

// Scripts that show an answer on running nodes.

extension Board {
    /// The beginning of a script's first sentence if its nodes count entries differently.
    package var renumbering: String { renumbering(in: "On these nodes") }

    package func renumbering(in place: String) -> String {
        omitted == 0 ? "" : "\(place), entry \(omitted + 1) is entry 1. "
    }

    /// A single node elects itself at its start, which no script can hold back.
    package func requireSeveralNodes() throws(BoardError) {
        guard rows.count > 1 else {
            throw BoardError("a single node always leads: give a log for each of several nodes")
        }
    }
}

extension Outlook {
    /// Returns a script with a node's election, after whatever lets it win.
    package func script(electing node: Int) throws(BoardError) -> String {
        try board.requireSeveralNodes()
        var writer = ScriptWriter(board, title: "The election of \([node].names)")
        let voters = elect(node, in: &writer, after: "")
        writer.say(result(of: node, voters, in: writer))
        return writer.text
    }

    /// Returns a script in which an entry gets committed, or lost.
    ///
    /// - Throws: ``BoardError`` with the reason if that can't happen.
    package func script(for entry: LogPosition, isCommitted: Bool) throws(BoardError) -> String {
        try board.requireSeveralNodes()
        guard let node = winner(having: isCommitted, entry) else { throw BoardError(sentence(about: entry)) }
        let words = "entry \(board.offset(of: entry) + 1) of term \(entry.term)"
        let name = [node].names
        var writer = ScriptWriter(board, title: "How \(words) gets \(isCommitted ? "committed" : "lost")")
        let holders = board.holders(of: entry).doing("has", "have")
        let voters = elect(node, in: &writer, after: "\(holders) \(words). ")
        let returning = writer.down.isEmpty ? "" : "\(writer.down.doing("restarts", "restart")), and "
        writer.say(result(of: node, voters, in: writer) + " Next, \(returning)a client writes at \(name).")
        writer.reviveAll()
        writer.commit(at: node)
        writer.say(
            isCommitted
                ? "\(name) has committed an entry of its own term, and with it \(words) (§5.4.2)."
                : "\(name) has replaced \(words) in all logs (§5.3). It was never committed: later leaders don't count its copies (§5.4.2)."
        )
        return writer.text
    }

    private func elect(_ node: Int, in writer: inout ScriptWriter, after introduction: String) -> [Int] {
        let way = ways[node] ?? []
        let restarts = !writer.down.isEmpty && (chance(of: node) == .later || board.rows[node].isDown)
        let returning = restarts ? "\(writer.down.doing("restarts", "restart")), and " : ""
        let obstacle = way.isEmpty ? "" : "\([node].names) can't win yet. "
        let first = way.first?.leader ?? node
        let term = Term(writer.nextTerm.rawValue - 1)
        let isBehind = writer.terms[first] < term && !board.rows[first].isDown
        if isBehind { writer.advance(first, to: term) }
        writer.expectLogs()
        writer.say(
            board.renumbering + introduction + obstacle
                + (isBehind ? "\([first].names) has tried in vain up to term \(term). " : "")
                + "Next, \(returning)\([first].names) asks for votes in term \(term.next).")
        if restarts { writer.reviveAll() }
        for step in way { writer.play(step) }
        return writer.campaign(node)
    }

    private func result(of node: Int, _ voters: [Int], in writer: ScriptWriter) -> String {
        var present = Board(writer.logs.map { Board.Row(log: $0) })
        for node in writer.down { present.rows[node].isDown = true }
        let outcome = voters.count >= board.majority ? "wins" : "can't win"
        return
            "\([node].names) \(outcome) term \(writer.terms[node]) with the \(voters.count.word("vote", "votes")) of \(voters.names)."
            + (voters.count == board.rows.count ? " No log is more up to date (§5.4.1)." : "")
            + (board.rows[node].hiddenEnd == nil ? Outlook(present).refusals(to: node) : "")
    }
}

extension Origin {
    /// The lines of a script that start nodes with these disks.
    package var prologue: String { ScriptWriter(board, title: nil).text }

    /// The history, a sentence for each leader.
    package var story: [String] { writer.story }

    /// Returns a script that leads from empty nodes to these logs.
    package func script() throws(BoardError) -> String {
        guard verdict == .yes else { throw BoardError(sentence) }
        try board.requireSeveralNodes()
        return writer.text
    }

    private var writer: ScriptWriter {
        var empty = Board(board.rows.map { _ in Board.Row(log: []) })
        empty.look = board.look
        var writer = ScriptWriter(empty, title: "How these logs can arise")
        writer.limits = board.rows.map { $0.term }
        writer.expectLogs()
        writer.say(board.renumbering + "All logs are empty. A node skips a term by timing out while it is cut off.")
        for step in history { writer.play(step) }
        for (node, row) in board.rows.enumerated() { writer.advance(node, to: row.term ?? .zero) }
        writer.expectLogs()
        writer.kill(board.rows.indices.filter { board.rows[$0].isDown })
        writer.say("These are the logs on the board.")
        return writer
    }
}

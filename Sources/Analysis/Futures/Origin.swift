import RaftCore

/// The answer to whether a board's logs can exist.
package struct Origin: Sendable {
    package enum Verdict: String, Sendable {
        case yes, no, undecided
    }

    package let verdict: Verdict
    /// The verdict with its reason.
    package let sentence: String
    /// The rule that the logs break; `nil` unless the verdict is no.
    let rule: String?
    /// The board as it was given.
    package let given: Board
    /// The same with each node's term and vote.
    package let board: Board
    /// The way from empty nodes to these logs, if the verdict is yes.
    let history: [Leadership]

    /// - Parameter endsWithLeader: True for a history whose last leader is the board's, if there is such a history.
    package init(_ given: Board, endsWithLeader: Bool = false) {
        self.given = given
        let rule = given.brokenRule ?? given.impossibleElection
        self.rule = rule
        var search = HistorySearch(for: given)
        let leader = endsWithLeader ? GivenLeader(given) : nil
        let found = rule == nil ? leader?.history ?? search.run() : nil
        history = found ?? []
        verdict = rule != nil ? .no : found == nil ? .undecided : .yes
        sentence =
            switch verdict {
            case .yes: "These logs can exist."
            case .no: "These logs can't exist: \(rule ?? "")."
            case .undecided: "Undecided whether these logs can exist: a bounded search found no history."
            }

        var board = search.disks(of: given, after: history)
        // A node reaches a later term as a candidate.
        for node in given.rows.indices {
            board.rows[node].log = given.rows[node].log
            let term = given.rows[node].term ?? (found == nil ? given.lastTerm.next : board.rows[node].term)
            if term != .zero, found == nil || term != board.rows[node].term { board.rows[node].vote = NodeID(node + 1) }
            board.rows[node].term = term
        }
        self.board = board
    }

    /// The note that the nodes' terms weren't given; empty if they were.
    package var choice: String {
        given.rows[0].term == nil ? "Terms chosen to fit: \(board.rows.compactMap { $0.term }.text)." : ""
    }
}

import RaftCore

/// A typed board as running nodes show it: with its indices, its names and its leader, and without made-up commands.
package struct StagedBoard: Hashable, Sendable {
    /// The board as it was typed.
    package let given: Board
    /// The origin of the running nodes' logs. For two typed rows, it may have a third one.
    package let origin: Origin
    package let leader: GivenLeader?

    package init(_ given: Board) {
        self.given = given
        let typed = Origin(given)
        let isExcerpt =
            given.rows.count == 2 && given.brokenRule == nil
            && (typed.verdict == .no || GivenLeader(given)?.verdict == .no)
        origin = (isExcerpt ? given.completed(withAtMost: 1) : nil).map { Origin($0) } ?? typed
        leader = GivenLeader(origin.given)
    }

    package static func == (one: StagedBoard, other: StagedBoard) -> Bool { one.given == other.given }
    package func hash(into hasher: inout Hasher) { hasher.combine(given) }

    /// True if the nodes open with a leader, and with a frozen clock.
    package var isLed: Bool { leader?.verdict == .yes }

    /// The disks of nodes without a leader. Unless their terms were given, all are in the latest one, so that the first
    /// election of a node that can win isn't lost only because it asks in a term that is over.
    package var board: Board {
        var board = origin.board
        guard given.rows[0].term == nil, let latest = board.rows.compactMap({ $0.term }).max() else { return board }
        for node in board.rows.indices where board.rows[node].term != latest {
            board.rows[node].term = latest
            board.rows[node].vote = nil
        }
        return board
    }

    /// The text above the nodes.
    package var introduction: String {
        var parts = given.hasRealIndices ? [] : [given.renumbering.dropLast()].map { String($0) }
        if origin.given.rows.count > given.rows.count {
            let lack = Origin(given).verdict == .no ? "These logs can't exist" : "This leader can't be elected"
            parts.append("\(lack) in a cluster of 2 nodes, so n3 is added: \(origin.given.line).")
        } else if origin.verdict == .no || leader == nil {
            parts.append(origin.explanation)
        }
        if let leader, origin.verdict != .no { parts.append(leader.sentence) }
        if !isLed, origin.verdict != .no, given.rows[0].term == nil, let term = board.rows[0].term, term > .zero {
            parts.append("All nodes are in term \(term).")
        }
        return parts.joined(separator: " ")
    }

    /// Returns the script that starts the nodes. Logs that no node can hold are left out.
    ///
    /// - Parameter setup: Lines to carry out before the nodes start.
    package func script(after setup: [String]) -> String {
        guard given.brokenRule == nil else {
            return ScriptWriter(Board(given.rows.map { _ in Board.Row(log: []) }), title: nil).text
        }
        let drawn = origin.given.asDrawn
        guard isLed, let way = GivenLeader(drawn)?.way else {
            return ScriptWriter(board.asDrawn, title: nil, setup: setup).text
        }
        return ScriptWriter(leading: drawn, from: way.before, through: way.leadership, setup: setup).text
    }
}

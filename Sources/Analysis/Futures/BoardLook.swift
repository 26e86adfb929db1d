import RaftCore

/// The parts of a typed board that its running nodes don't have. A script keeps them in a comment, so that a saved
/// session and a demonstration look like their board.
package struct BoardLook: Hashable, Sendable, Codable {
    /// The first index on the board. The entries before it are out of sight.
    package let first: UInt64
    /// The user's name for each node; `nil` if the node has none.
    let names: [String?]

    private static let mark = "# Drawn as a board:"

    init(first: UInt64, names: [String?]) {
        self.first = first
        self.names = names
    }

    /// Reads ``comment``; `nil` for any other line.
    package init?(comment: String) {
        guard comment.hasPrefix(BoardLook.mark) else { return nil }
        let words = comment.dropFirst(BoardLook.mark.count).split { $0.isWhitespace }
        func value(of name: String) -> Substring? { words.first { $0.hasPrefix(name) }?.dropFirst(name.count) }
        first = value(of: "first=").flatMap { UInt64($0) } ?? 1
        names = (value(of: "names=")?.split(separator: ",") ?? []).prefix(Board.nodesMax).map {
            $0 == "-" ? nil : String($0.prefix(Board.nameMax))
        }
    }

    package var comment: String {
        let list = names.contains { $0 != nil } ? " names=" + names.map { $0 ?? "-" }.joined(separator: ",") : ""
        return "\(BoardLook.mark) first=\(first)\(list)"
    }

    /// The names of the nodes that have one.
    package var nodeNames: [NodeID: String] {
        var known: [NodeID: String] = [:]
        for (node, name) in names.enumerated() { known[NodeID(node + 1)] = name }
        return known
    }
}

extension Board {
    /// The largest first index that running nodes really get.
    package static let firstMax: UInt64 = 100

    /// True if running nodes can have the board's indices.
    package var hasRealIndices: Bool { omitted < Board.firstMax && rows.allSatisfy { $0.hiddenEnd == nil } }

    /// The board for nodes that look like it. Its entries have no commands, and the first entry, which all logs share,
    /// is repeated for the omitted ones.
    package var asDrawn: Board {
        var board = self
        board.look = BoardLook(first: hasRealIndices ? omitted + 1 : 1, names: rows.map { $0.name })
        guard hasRealIndices else { return board }
        board.omitted = 0
        for (node, row) in rows.enumerated() {
            if let first = row.log.first { board.rows[node].log = repeatElement(first, count: Int(omitted)) + row.log }
        }
        return board
    }
}

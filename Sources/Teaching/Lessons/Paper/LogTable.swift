import KeyValue
import RaftCore
import RaftEvents
import TextColumns

/// The nodes and their logs as a table for paper.
struct LogTable: Equatable {
    /// A node's role and term, and its entries by index.
    private struct Row: Equatable {
        var label: [String]
        var entries: [UInt64: Cell]
    }

    private struct Cell: Equatable {
        var text: String
        var isCommitted: Bool

        func text(marksCommits: Bool) -> String { isCommitted || !marksCommits ? text : "(\(text))" }
    }

    private static let heading = ["node", "role", "term"]
    /// The fewest entries for which an empty table has room.
    private static let emptyEntriesMin: UInt64 = 6

    private var rows: [Row]
    /// The names of the safety rules that are switched off.
    let rulesOff: [String]

    /// The table of a running cluster; `nil` before the nodes start, and under a load, whose entries fit on no page.
    init?(_ clusterState: ClusterState) {
        guard clusterState.load == nil, clusterState.nodes.contains(where: { $0.isRunning }) else { return nil }
        rulesOff = clusterState.settings?.rulesOff ?? []
        rows = clusterState.nodes.map { node in
            Row(
                label: ["\(node.id)", node.standing.rawValue, "\(node.term)"],
                entries: LogTable.entries(of: node, in: clusterState))
        }
    }

    /// Whether there is something to see: entries, or nodes that differ.
    var isInformative: Bool { hasEntries || Set(rows.map { $0.label.dropFirst() }).count > 1 }

    /// Without a leader, as with typed logs, a question isn't about the commits so far.
    var hasLeader: Bool { rows.contains { $0.label.contains(StateWord.leader.rawValue) } }

    /// Whether any log has an entry.
    var hasEntries: Bool { last > 0 }

    /// The table's cells. If they are too wide for a page, roles and terms are left out, and then the first entries.
    ///
    /// - Parameters:
    ///   - marksCommits: Whether entries that are not committed stand in parentheses.
    ///   - showsRoles: Whether each node's role and term stand before its log.
    func cells(marksCommits: Bool, showsRoles: Bool) -> [[String]] {
        var labels = showsRoles ? LogTable.heading.count : 1
        var indexes = last > 0 ? Array(1...last) : []
        func table() -> [[String]] {
            var table = [Array(LogTable.heading.prefix(labels)) + indexes.map { "\($0)" }]
            for row in rows {
                let entries = indexes.map { row.entries[$0]?.text(marksCommits: marksCommits) ?? "" }
                table.append(Array(row.label.prefix(labels)) + entries)
            }
            return table
        }
        if LogTable.width(of: table()) > MarkdownPage.columnsMax { labels = 1 }
        while indexes.count > 1, LogTable.width(of: table()) > MarkdownPage.columnsMax { indexes.removeFirst() }
        return table()
    }

    /// An empty table of the nodes in `nodes`, for students to fill in, with room for more entries than `drawn` has.
    static func empty(after drawn: LogTable?, nodes: LogTable) -> [[String]] {
        let count = max(emptyEntriesMin, (drawn?.last ?? 0) + 2, nodes.last)
        let blank = String(repeating: " ", count: max(2, min(7, Int((MarkdownPage.columnsMax - 9) / Int(count)) - 3)))
        var table = [["node"] + (1...count).map(String.init)]
        for row in nodes.rows { table.append([row.label[0]] + (1...count).map { _ in blank }) }
        return table
    }

    /// The index of the last entry in any log.
    private var last: UInt64 { rows.compactMap { $0.entries.keys.max() }.max() ?? 0 }

    /// Whether both tables have the same entries, committed or not.
    func hasSameLogs(as other: LogTable) -> Bool {
        rows.map { $0.entries.mapValues { $0.text } } == other.rows.map { $0.entries.mapValues { $0.text } }
    }

    private static func width(of table: [[String]]) -> Int {
        let columns = table.first?.indices ?? 0..<0
        return 1 + columns.reduce(0) { sum, column in sum + 3 + max(2, table.map { $0[column].width }.max() ?? 0) }
    }

    private static func entries(of node: NodeState, in clusterState: ClusterState) -> [UInt64: Cell] {
        guard node.log.last > .zero else { return [:] }
        var entries: [UInt64: Cell] = [:]
        for index in 1...node.log.last.rawValue {
            let index = LogIndex(index)
            guard let term = node.log.term(at: index) else {
                entries[index.rawValue] = Cell(text: "snap", isCommitted: true)
                continue
            }
            let write = node.log.entry(at: index)?.command.map { " " + $0.operation.cell } ?? ""
            entries[index.rawValue] = Cell(
                text: "\(term)\(write)", isCommitted: isCommitted(index, term, on: node, in: clusterState))
        }
        return entries
    }

    /// Whether the node knows that the entry is committed. For a node that is down, the running nodes decide.
    private static func isCommitted(
        _ index: LogIndex, _ term: Term, on node: NodeState, in clusterState: ClusterState
    ) -> Bool {
        if node.isRunning { return index <= node.commit }
        return clusterState.nodes.contains { $0.isRunning && index <= $0.commit && $0.log.term(at: index) == term }
    }
}

extension KeyValue.Operation {
    /// The operation in few letters: `x=1`.
    fileprivate var cell: String {
        switch self {
        case .set(let key, let value): "\(Word.quoted(key))=\(Word.quoted(value))"
        default: description
        }
    }
}

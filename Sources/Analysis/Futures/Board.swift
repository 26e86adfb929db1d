import Basics
import RaftCore

/// The disks of a cluster with fixed members, as an exam draws them: each log is the list of its entries' terms.
///
/// Within this module, a node is its index in ``rows``.
package struct Board: Hashable, Sendable {
    package struct Row: Hashable, Sendable {
        package var log: [Term]
        /// The node's current term; `nil` if it isn't given.
        package var term: Term?
        package var vote: NodeID?
        package var isDown: Bool = false
        /// The user's name for the node, such as `S0`.
        package var name: String?
        /// The real end of a log that lacks the first entry on the board, which is committed. ``log`` is empty then.
        package var hiddenEnd: LogPosition?

        package init(log: [Term], term: Term? = nil, vote: NodeID? = nil) {
            self.log = log
            self.term = term
            self.vote = vote
        }
    }

    package var rows: [Row]
    /// The number of entries that are left out at the beginning of each log.
    package var omitted: UInt64 = 0
    /// The node that is marked as the leader, and its term if that is given.
    package var leader: Int?
    package var leaderTerm: Term?
    /// `nil` unless the board is ``asDrawn``.
    var look: BoardLook?

    package static let nodesMax: Int = 9
    /// The largest number of entries in a typed log.
    package static let entriesMax: Int = 20
    package static let nameMax: Int = 12
    /// The latest term of typed logs. A history needs an election for each term before it.
    package static let termMax: UInt64 = 99

    package init(_ rows: [Row]) { self.rows = rows }

    /// The command that opens this board.
    package var line: String {
        let down = rows.indices.filter { rows[$0].isDown }.map { "\($0 + 1)" }.joined(separator: ",")
        let terms = rows.compactMap { $0.term }
        return "futures " + logs.map { $0.text }.joined(separator: " ") + (down.isEmpty ? "" : " down=\(down)")
            + (terms.isEmpty ? "" : " terms=\(terms.text)") + (omitted == 0 ? "" : " first=\(omitted + 1)")
            + (leader.map { " leader=\($0 + 1)" } ?? "") + (leaderTerm.map { " term=\($0)" } ?? "")
    }

    /// The same with the user's names for the nodes, if a link can hold them.
    package var lineWithNames: String {
        let names = rows.map { row in
            row.name.flatMap { $0.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber) } ? $0 : nil }
        }
        return line + (names.contains { $0 != nil } ? " names=" + names.map { $0 ?? "-" }.joined(separator: ",") : "")
    }

    /// A line for each node, such as `n1 (S0): 1,1,2`.
    package var rowLines: [String] {
        rows.enumerated().map { node, row in
            [node].names + (row.name.map { " (\($0))" } ?? "") + ": " + row.log.text + (row.isDown ? " (down)" : "")
                + (node == leader ? " (leader)" : "")
        }
    }

    package var logs: [[Term]] { rows.map { $0.log } }
    package var majority: Int { logs.majority }

    /// All different entries, by index and then by term.
    package var entries: [LogPosition] {
        Set(logs.flatMap { log in log.indices.map { entry(at: $0, of: log) } })
            .sorted { ($0.index, $0.term) < ($1.index, $1.term) }
    }

    /// The latest term that has an entry.
    var lastTerm: Term { logs.joined().max() ?? .zero }

    package func entry(at offset: Int, of log: [Term]) -> LogPosition {
        LogPosition(term: log[offset], index: LogIndex(omitted + UInt64(offset) + 1))
    }

    package func offset(of entry: LogPosition) -> Int { Int(entry.index.rawValue - omitted) - 1 }

    /// Returns the nodes that have one of ``entries``.
    package func holders(of entry: LogPosition) -> [Int] {
        rows.indices.filter { rows[$0].log.dropFirst(offset(of: entry)).first == entry.term }
    }

    func end(of node: Int) -> LogPosition {
        let log = rows[node].log
        return rows[node].hiddenEnd ?? (log.isEmpty ? .zero : entry(at: log.count - 1, of: log))
    }
}

extension [Term] {
    var end: LogPosition { LogPosition(term: last ?? .zero, index: LogIndex(UInt64(count))) }

    /// The log as in `1,1,2`; `-` if it is empty.
    var text: String { isEmpty ? "-" : map { "\($0)" }.joined(separator: ",") }

    func commonCount(with other: [Term]) -> Int {
        var common = 0
        while common < Swift.min(count, other.count), self[common] == other[common] { common += 1 }
        return common
    }

    /// Returns a follower's log after it has stored only the first entry of this log that conflicts with its own (paper
    /// §5.3); `nil` if none conflicts.
    func overwriting(_ follower: [Term]) -> [Term]? {
        let common = commonCount(with: follower)
        return common < Swift.min(count, follower.count) ? Array(self[...common]) : nil
    }
}

extension [[Term]] {
    var majority: Int { count / 2 + 1 }

    func voters(for node: Int) -> [Int] { indices.filter { self[node].end.isAtLeastAsUpToDate(as: self[$0].end) } }

    func canWin(_ node: Int) -> Bool { voters(for: node).count >= majority }
}

extension [Int] {
    /// The nodes as in `n1, n2 and n3`.
    var names: String { map { "n\($0 + 1)" }.inWords }

    /// Returns the nodes with the form of a verb that fits them.
    func doing(_ one: String, _ many: String) -> String { "\(names) \(count.word(one, many))" }
}

extension LogPosition {
    var words: String { "entry \(index) of term \(term)" }
}

/// The reason why there is no answer, as a sentence.
package struct BoardError: Error, Hashable, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}

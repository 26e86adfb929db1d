import Basics
import RaftCore

// Slides often show only some logs of a cluster, such as a leader's and one follower's.

extension Board {
    /// The name of a node that wasn't typed.
    private static let addedName = "added"

    /// Returns this board with more nodes, beside which its logs can exist and its leader can lead; `nil` if none of the
    /// few likely ones does that.
    func completed(withAtMost count: Int) -> Board? {
        guard malformation == nil else { return nil }
        let common = logs.dropFirst().reduce(rows[0].log) { Array($0[..<$0.commonCount(with: $1)]) }
        // An empty node votes for any candidate. With omitted entries, each log must have the first one.
        let least = omitted == 0 ? [] : Array(common.prefix(1))
        var likely: [[Term]] = []
        for log in [common, least] + logs where !likely.contains(log) { likely.append(log) }
        let additions = likely.map { [$0] } + likely.map { [$0, $0] } + likely.map { [least, $0] }
        return additions.lazy.filter { $0.count <= count && rows.count + $0.count <= Board.nodesMax }.map(adding)
            .first { Origin($0).verdict == .yes && GivenLeader($0)?.verdict ?? .yes == .yes }
    }

    private func adding(_ logs: [[Term]]) -> Board {
        var board = self
        for log in logs {
            var row = Row(log: log, term: rows.compactMap { $0.term }.max())
            row.name = Board.addedName
            board.rows.append(row)
        }
        return board
    }
}

extension Origin {
    /// The line of a larger cluster in which the logs can exist; `nil` if they can as they are, or if none was found.
    package var largerBoard: Board? { verdict == .no ? given.completed(withAtMost: 2) : nil }

    /// The verdict with its reason. It names the number of nodes if that matters, and a larger cluster if one helps.
    package var explanation: String {
        guard let rule else { return sentence }
        let verdict =
            "These logs can't exist in a cluster of \(given.rows.count.of("node", "nodes"))"
        guard given.malformation == nil else { return "\(verdict), or in a larger one: \(rule)." }
        let remedy = largerBoard.map { larger in
            let more = (larger.rows.count - given.rows.count).word("one more node", "two more nodes")
            return " They can exist beside \(more): \(larger.line)"
        }
        return "\(verdict): \(rule)." + (remedy ?? "")
    }
}

import ClusterControl
import Futures
import RaftCore
import RaftEvents

// The line `futures 1,2 1,2 1`, which stands for the lines that start nodes with these logs.

extension Board {
    /// Reads a line that begins with `futures` and has logs; `nil` for any other line.
    ///
    /// - Throws: ``ScriptError`` if the logs are invalid or impossible.
    init?(command line: String) throws(ScriptError) {
        let words = line.drop { $0.isWhitespace }
        guard words.prefix(7).lowercased() == "futures", words.dropFirst(7).first?.isWhitespace == true else {
            return nil
        }
        let logs = words.dropFirst(8).prefix { $0 != "#" }
        guard logs.contains(where: { !$0.isWhitespace }) else { return nil }
        do throws(BoardError) {
            try self.init(parsing: String(logs))
            if let brokenRule { throw BoardError(brokenRule) }
            try requireSeveralNodes()
        } catch {
            throw ScriptError(error.description, column: 9)
        }
    }
}

extension Script {
    /// The script that starts nodes with these logs. Logs that no node can hold are left out.
    package init(startingWith board: Board) throws(CommandError) {
        let held = board.brokenRule == nil ? board : Board(board.rows.map { _ in Board.Row(log: []) })
        do { try self.init(parsing: held.line, nodes: nil) } catch { throw CommandError(error.message) }
    }

    package var boots: [Boot] { statements.compactMap { if case .boot(let boot) = $0.kind { boot } else { nil } } }

    /// Returns why no cluster of this size can have the disks of the `boot` lines; `nil` if they break no rule.
    package func bootWarning(nodes: Int) -> String? {
        let boots = boots
        // The rules take quadratic time.
        guard boots.allSatisfy({ $0.log.count <= 1_000 }) else { return nil }
        let board = Board(
            (0..<nodes).map { node in
                let boot = boots.first { $0.node == NodeID(node + 1) }
                return Board.Row(log: boot?.log.map { $0.term } ?? [], term: boot?.term ?? .zero, vote: boot?.vote)
            })
        return (board.brokenRule ?? board.impossibleElection ?? board.missingVotes).map {
            "warning: these disks are impossible: \($0)"
        }
    }
}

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
        guard Typography.narrowed(words.prefix(7)).lowercased() == "futures",
            words.dropFirst(7).first?.isWhitespace == true
        else {
            return nil
        }
        var logs = words.dropFirst(8).prefix { $0 != "#" }
        // A shell needs quotes around all rows, and users copy such a line.
        let parts = logs.split(separator: "\"").filter { !$0.allSatisfy { $0.isWhitespace } }
        if parts.count == 1, logs.contains(":") { logs = parts[0] }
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

extension Board {
    /// Returns the lines that a script's line `futures` stands for. Its entries count from 1 and have commands, and a
    /// row's mark as the leader has no effect, because scripts rely on that. Only `leader=` gives a leader.
    func lines(inPlaceOf line: String) throws(ScriptError) -> String {
        guard line.lowercased().contains("leader=") else { return Origin(self).prologue }
        var board = self
        board.omitted = 0
        guard let leader = GivenLeader(board), leader.verdict != .yes else {
            return StagedBoard(board).script(after: [])
        }
        throw ScriptError(leader.sentence, column: 9)
    }
}

extension Script {
    /// The script that starts nodes which look like a typed board.
    ///
    /// - Parameter setup: The commands before the nodes start.
    package init(startingWith board: Board, after setup: [Command] = []) throws(CommandError) {
        let text = StagedBoard(board).script(after: setup.map { $0.description })
        do { try self.init(parsing: text, nodes: nil) } catch { throw CommandError(error.message) }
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

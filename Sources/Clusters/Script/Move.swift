import KeyValue
import RaftCore
import RaftEvents

/// A command of a lesson that its student gives, with the key that gives it outside a lesson.
package struct Move: Hashable, Sendable {
    /// The word after `move`.
    package enum Key: String, CaseIterable, Sendable {
        case killLeader = "X"
        case killOrRevive = "x"
        case elect = "t"
        case isolate = "i"
        case heal = "H"
        case write = "="
        case writeHere = "@"

        /// The commands that the key stands for.
        fileprivate var forms: String {
            switch self {
            case .killLeader: "kill leader"
            case .killOrRevive: "kill N or revive N"
            case .elect: "timeout N"
            case .isolate: "isolate N"
            case .heal: "heal"
            case .write: "set KEY VALUE via leader"
            case .writeHere: "set KEY VALUE via N"
            }
        }
    }

    package let key: Key
    /// The node that must be selected; `nil` if the key doesn't depend on the selection.
    package let node: NodeID?
    /// The move's effect, such as `kill the leader`.
    package let words: String

    /// The same for a button, where it must be short.
    package var label: String {
        guard let node else { return words }
        return key == .elect ? "elect \(node)" : key == .writeHere ? "write at \(node)" : words
    }

    /// Returns `nil` if the key doesn't usually give this command.
    init?(_ key: Key, giving command: Command) {
        self.key = key
        switch (key, command) {
        case (.killLeader, .nodes(.kill, [.leader])): (node, words) = (nil, "kill the leader")
        case (.heal, .links(.heal, [])): (node, words) = (nil, "heal the network")
        case (.isolate, .isolate(.node(let id))): (node, words) = (id, "cut \(id) off")
        case (.killOrRevive, .nodes(let action, let nodes)) where action == .kill || action == .revive:
            guard nodes.count == 1, case .node(let id) = nodes[0] else { return nil }
            (node, words) = (id, "\(action.rawValue) \(id)")
        case (.elect, .nodes(.timeout, let nodes)):
            guard nodes.count == 1, case .node(let id) = nodes[0] else { return nil }
            (node, words) = (id, "start an election at \(id)")
        case (.write, .client(let call)):
            guard let assignment = call.assignment, call.via == .leader else { return nil }
            (node, words) = (nil, "write \(assignment)")
        case (.writeHere, .client(let call)):
            guard let assignment = call.assignment, case .node(let id)? = call.via else { return nil }
            (node, words) = (id, "write \(assignment) at \(id)")
        default: return nil
        }
    }
}

extension ClientCommand {
    /// `x = cat`; `nil` unless this is a new `set`.
    fileprivate var assignment: String? {
        guard case .write(.set(let key, let value)) = request, !isRetry else { return nil }
        return "\(Word.shown(key.abridged)) = \(Word.shown(value.abridged))"
    }
}

extension Script {
    /// The moves of the lines `move`, by the number of the step that they follow.
    package var moves: [Int: Move] { (try? checkedMoves()) ?? [:] }

    /// - Throws: ``ScriptError`` at the first line `move` that isn't a move.
    @discardableResult
    func checkedMoves() throws(ScriptError) -> [Int: Move] {
        var moves: [Int: Move] = [:]
        var step = 0
        for (index, statement) in statements.enumerated() {
            if statement.kind.isSlide { step += 1 }
            guard case .move(let key) = statement.kind else { continue }
            func failure(_ message: String) -> ScriptError {
                var error = ScriptError(message, column: 1)
                error.line = statement.line
                return error
            }
            guard step > 0, moves[step] == nil else {
                throw failure("'move' needs a say or an ask of its own before it")
            }
            guard case .command(let command)? = statements.dropFirst(index + 1).first?.kind,
                let move = Move(key, giving: command)
            else { throw failure("the line after 'move \(key.rawValue)' must be \(key.forms)") }
            moves[step] = move
        }
        return moves
    }
}

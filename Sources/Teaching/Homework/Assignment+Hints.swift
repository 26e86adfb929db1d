import RaftCore
import RaftEvents
import Script

// Tries a task's steps on a copy of the cluster, so that a student gets only advice that works.

extension Assignment {
    /// The number of moves after which steps that haven't solved a task count as going in circles.
    private static let movesMax = 30
    /// The same for one step in a row. A client gives up after five steps of a second.
    private static let repeatsMax = 6

    /// The result of making each move that the hints advise.
    package enum Way {
        /// These further lines solve the task.
        case solves([Statement])
        /// The moves are refused, lead to a dead end, or go in circles.
        case fails
        /// The hints advise no move at some point.
        case unknown
    }

    /// Follows the hints from the end of a script that has been played.
    package func way(from start: Attempt, by other: Guide? = nil) -> Way {
        var attempt = start
        var added: [Statement] = []
        var steps: [Hint] = []
        for _ in 0..<Assignment.movesMax {
            if attempt.meetsFirstCheck, attempt.isPassed { return .solves(added) }
            guard attempt.hint(.deadEnd) == nil else { return .fails }
            guard let step = attempt.step(by: other ?? guide), let move = step.move else { return .unknown }
            guard steps.suffix(Assignment.repeatsMax).count(where: { $0 == step }) < Assignment.repeatsMax else {
                break
            }
            steps.append(step)
            guard let statements = make(move, in: &attempt) else { return .fails }
            added += statements
        }
        return .fails
    }

    /// Plays a move, and returns its lines; `nil` if the task or the cluster refuses it.
    private func make(_ move: Command, in attempt: inout Attempt) -> [Statement]? {
        guard let lines = try? lines(for: [move.asKey(in: attempt.state)], in: attempt.state) else { return nil }
        let number = (attempt.script.statements.last?.line ?? 0) + 1
        let statements = lines.map { Statement(line: number, kind: $0) }
        attempt.add(statements)
        attempt.play()
        return attempt.failure == nil && attempt.refusal(fromLine: number) == nil ? statements : nil
    }

    /// Returns the next step; `nil` if none is known to help. The student may have given the nodes other roles than the
    /// task's author has.
    package func step(from attempt: Attempt) -> Hint? {
        guard case .fails = way(from: attempt) else { return attempt.step(by: guide) }
        guard attempt.hint(.deadEnd) == nil else { return nil }
        return stepWithOtherRoles(from: attempt) ?? repair(from: attempt)
    }

    /// Returns the advice to end a fault, if the task's steps work after that.
    private func repair(from attempt: Attempt) -> Hint? {
        let revivals = attempt.state.nodes.filter { !$0.isRunning }.map { node in
            Hint("Is a node down that you still need? Revive \(node.id).", move: .nodes(.revive, [.node(node.id)]))
        }
        let healing = Hint("Can the nodes that you need reach each other? Heal the network.", move: .links(.heal, []))
        return (revivals + [healing]).first { hint in
            var repaired = attempt
            guard let move = hint.move, make(move, in: &repaired) != nil, repaired.alert == nil else { return false }
            if case .solves = way(from: repaired) { return true }
            return false
        }
    }

    private func stepWithOtherRoles(from attempt: Attempt) -> Hint? {
        for order in otherOrders {
            let renaming = ScriptRenaming(
                node: { [nodes] node in nodes.firstIndex(of: node).map { order[$0] } ?? node }, key: { $0 },
                value: { $0 })
            let other = Guide(of: renaming(task))
            if case .solves = way(from: attempt, by: other) { return attempt.step(by: other) }
        }
        return nil
    }

    /// The nodes with any two of them swapped, and in each rotation. For three nodes, these are all other orders.
    private var otherOrders: [[NodeID]] {
        let nodes = nodes
        let swaps = nodes.indices.flatMap { one in
            (0..<one).map { other in
                var order = nodes
                order.swapAt(one, other)
                return order
            }
        }
        return swaps + nodes.indices.dropFirst().map { Array(nodes[$0...] + nodes[..<$0]) }
    }
}

import ClusterControl
import KeyValue
import RaftCore
import RaftEvents

/// A line whose command depends on the cluster's state, such as `revive all`. Events and saved scripts have the command.
package enum Shorthand: Hashable, Sendable {
    /// Acts on all nodes that the action can change, and on a node that has the same fault from chaos.
    case all(NodeAction)
    /// Cuts the leader and its neighbours off from the majority.
    case partition
    /// Restores the links of a node.
    case heal(NodeReference)
    case slower
    case faster
    /// Lets the screen set the clock's rate.
    case automaticPace
    /// The speeds of `slower` and `faster`. Each is about three times the previous one.
    private static let speeds = [0.001, 1.0 / 300, 0.01, 1.0 / 30, 0.1, 1.0 / 3, 1, 2, 4]

    /// Returns the command that the line means now.
    ///
    /// - Parameter speed: The clock's rate while it isn't frozen.
    package func command(in state: ClusterState, speed: Double) throws(CommandError) -> Command {
        switch self {
        case .all(let action):
            let nodes = state.nodes.filter { $0.isChanged(by: action) || state.chaosHasDone(action, to: $0.id) }
            guard !nodes.isEmpty else {
                throw CommandError(
                    "no node is \(action == .revive ? "down" : action == .resume ? "paused" : "running")")
            }
            return .nodes(action, nodes.map { .node($0.id) })
        case .partition:
            guard let first = state.leader?.id ?? state.nodes.first?.id, state.nodes.count > 1 else {
                throw CommandError("a partition needs two nodes")
            }
            return state.partition(cuttingOff: state.minority(around: first))
        case .heal(let reference): return try Shorthand.healing(reference, in: state)
        case .automaticPace: throw CommandError("speed auto needs a screen: give a rate, such as speed 1/10")
        case .slower:
            guard let rate = Shorthand.speeds.last(where: { $0 < speed * 0.99 }) else {
                throw CommandError("this is the lowest speed")
            }
            return .speed(rate)
        case .faster:
            guard let rate = Shorthand.speeds.first(where: { $0 > speed * 1.01 }) else {
                throw CommandError("this is the highest speed")
            }
            return .speed(rate)
        }
    }

    private static func healing(_ reference: NodeReference, in state: ClusterState) throws(CommandError) -> Command {
        guard let node = state.node(reference) else { throw .noLeader }
        let others = state.nodes.map { $0.id }.filter {
            $0 != node && (state.link(from: node, to: $0).isCut || state.link(from: $0, to: node).isCut)
        }
        guard !others.isEmpty else {
            let isLossy = state.nodes.allSatisfy { $0.id == node || state.link(from: node, to: $0.id).loss > 0 }
            var advice = isLossy ? ": loss \(node.rawValue) 0% ends its loss" : ""
            if state[node]?.standing == .down { advice = ": revive \(node.rawValue) starts it" }
            throw CommandError("no link of \(node) is cut" + advice)
        }
        return .links(.heal, others.map { LinkReference(from: .node(node), to: .node($0)) })
    }

    /// The name of the command that it stands for.
    var name: CommandName {
        switch self {
        case .all(let action): Command.nodes(action, []).name
        case .partition: .partition
        case .heal: .heal
        case .slower, .faster, .automaticPace: .speed
        }
    }
}

extension Shorthand: CustomStringConvertible {
    package var description: String {
        switch self {
        case .all(let action): "\(action.rawValue) all"
        case .partition: "partition"
        case .heal(let node): "heal \(node)"
        case .slower: "slower"
        case .faster: "faster"
        case .automaticPace: "speed auto"
        }
    }
}

extension LineParser {
    private static let actionsOnAll: [NodeAction] = [.kill, .power, .pause, .revive, .resume, .snapshot]

    /// Reads the rest of the line if it is a shorthand that begins with `name`.
    mutating func shorthand(_ name: String) throws(ScriptError) -> Shorthand? {
        switch name {
        case "slower" where next != nil, "lag": throw adviceOnSlowNode()
        case "slower": return .slower
        case "faster": return .faster
        case "speed": return takes("auto") ? .automaticPace : nil
        case "partition" where next == nil: return .partition
        case "heal" where wordsLeft == 1 && next.map({ $0.isNode || node(named: $0.text) != nil }) == true:
            return .heal(try nodeReference())
        default:
            guard let action = NodeAction(rawValue: name), LineParser.actionsOnAll.contains(action) else { return nil }
            return takes("all") ? .all(action) : nil
        }
    }

    /// Returns the error for a line such as `slow 3` or `lag 3 50ms`. It proposes the command with the same words.
    private func adviceOnSlowNode() -> ScriptError {
        let node = rest.first { $0.isNode || self.node(named: $0.text) != nil }?.text ?? "3"
        let length = rest.first { (try? LineParser.duration($0.text, "", column: 0)) != nil }?.text ?? "200ms"
        return ScriptError("to slow a node down, type latency \(node) \(length)", column: column)
    }
}

extension ClusterState {
    fileprivate func chaosHasDone(_ action: NodeAction, to node: NodeID) -> Bool {
        switch action {
        case .kill, .power: chaosFault.owner(of: .down(node)) == .chaos
        case .pause: chaosFault.owner(of: .paused(node)) == .chaos
        default: false
        }
    }
}

extension NodeState {
    fileprivate func isChanged(by action: NodeAction) -> Bool {
        switch action {
        case .revive: standing == .down && !hasLeft
        case .resume: isPaused
        case .pause, .snapshot: isRunning && !isPaused
        default: standing != .down
        }
    }
}

import KeyValue
import RaftCore
import RaftEvents

// The nodes that a condition looks at: a node, `any` running node, or the leader.

extension Condition.Subject {
    /// The nodes that can make the condition true.
    ///
    /// - Parameter areRunning: Whether `any` leaves out nodes that are down.
    func nodes(in clusterState: ClusterState, areRunning: Bool = true) -> [NodeState] {
        switch self {
        case .node(let node): clusterState[node].map { [$0] } ?? []
        case .any: clusterState.nodes.filter { !areRunning || $0.isRunning }
        }
    }

    /// Whether at least one of the nodes matches; if `isEqual` is false, whether at least one doesn't. A node that
    /// doesn't exist matches nothing.
    func holds(in clusterState: ClusterState, _ isEqual: Bool, _ matches: (NodeState) -> Bool) -> Bool {
        if case .node(let node) = self, clusterState[node] == nil { return !isEqual }
        return nodes(in: clusterState).contains { matches($0) == isEqual }
    }

    /// Describes each node, in one sentence.
    func sentence(in clusterState: ClusterState, areRunning: Bool = true, _ describe: (NodeState) -> String) -> String {
        let nodes = nodes(in: clusterState, areRunning: areRunning)
        guard nodes.isEmpty else { return nodes.map(describe).joined(separator: ", ") }
        return switch self {
        case .node(let node): "\(node) doesn't exist"
        case .any: "no node runs"
        }
    }
}

extension Condition.Subject: CustomStringConvertible {
    /// The subject as it is written in a script: the node's number, or `any`.
    package var description: String {
        switch self {
        case .node(let node): "\(node.rawValue)"
        case .any: "any"
        }
    }
}

extension Condition {
    /// The nodes that `on` names; the leader if `subject` is `nil`.
    static func nodes(_ subject: Subject?, in clusterState: ClusterState) -> [NodeState] {
        subject?.nodes(in: clusterState) ?? clusterState.leader.map { [$0] } ?? []
    }

    /// Describes each of the nodes that `on` names, or the leader if `subject` is `nil`, in one sentence.
    static func sentence(_ subject: Subject?, in clusterState: ClusterState, _ describe: (NodeState) -> String)
        -> String
    {
        subject?.sentence(in: clusterState, describe) ?? clusterState.leader.map(describe) ?? "there is no leader"
    }
}

extension NodeState {
    /// The voters in the node's log; `nil` until they are committed, and while a change is in progress.
    var votingMembers: NodeSet? {
        guard let members, members.isSettled, membersIndex <= commit else { return nil }
        return members.voters
    }
}

extension LogState {
    /// Whether an entry is a `set` or a `setnx` of `key` to `value`; `nil` if only an entry with unknown content could be.
    /// The log doesn't say whether a `setnx` has won.
    func writes(_ value: Bytes, to key: Bytes, after start: LogIndex = .zero) -> Bool? {
        // The entries of etcd and of the user's own nodes are known only by texts like these.
        let texts = ["put", "set"].map {
            ObservedEntry.Content.text("\($0) \(Word.quoted(key)) \(Word.quoted(value))")
        }
        let whole: [Operation] = [.set(key: key, value: value), .setIfAbsent(key: key, value: value)]
        let operations = whole + whole.map { $0.abridged }
        return contains(after: start) { entry in
            entry.command.map { operations.contains($0.operation) } ?? texts.contains(entry.content)
        }
    }
}

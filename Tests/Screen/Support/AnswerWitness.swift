import RaftEvents

@testable import ClusterTime
@testable import RaftCore
@testable import RaftReplica
@testable import RaftSimulator

/// Compares the console's answer to a command with the simulated nodes just before and after that command.
package struct AnswerWitness {
    private let before: [NodeID: Replica]
    /// The nodes whose disks are wiped.
    private let wiped: NodeSet

    /// Call this before the command.
    package init(_ cluster: SimulatedCluster, wiped: NodeSet) {
        before = AnswerWitness.replicas(of: cluster)
        self.wiped = wiped
    }

    private static func replicas(of cluster: SimulatedCluster) -> [NodeID: Replica] {
        Dictionary(uniqueKeysWithValues: cluster.world.servers.map { ($0.id, $0.replica) })
    }

    /// Returns the false clauses of an answer. Call this after the command, before time passes.
    package func falsehoods(in answer: String, _ cluster: SimulatedCluster) -> [String] {
        let after = AnswerWitness.replicas(of: cluster)
        return answer.split(separator: "; ").map(String.init).filter { clause in
            let named = clause.matches(of: /n(\d)/).compactMap { Int($0.1).map { NodeID($0) } }
            return !named.allSatisfy { holds(clause, of: $0, after) }
                || clause == "no link is cut any more"
                    && after.values.contains { sender in after.keys.contains { sender.links[$0].isCut } }
        }
    }

    private func holds(_ clause: String, of node: NodeID, _ after: [NodeID: Replica]) -> Bool {
        guard let replica = after[node] else { return false }
        let raft = replica.memory.node?.raft
        func says(_ phrases: String...) -> Bool { phrases.contains { clause.contains($0) } }
        if says("is down", "are down", "down: ") { return raft == nil }
        if says("from its disk", "from their disks") { return !wiped.contains(node) }
        if says("empty disk") { return wiped.contains(node) }
        if says("is paused", "are paused", "paused: ") { return replica.memory.isPaused }
        if says("runs again", "run again") { return raft != nil && !replica.memory.isPaused }
        if says("starts an election", "start elections"), !says("can start") { return raft?.role.name != .follower }
        if says("leads term") { return raft.map { $0.role.name == .leader && says("term \($0.currentTerm)") } ?? false }
        if says("running: ") {
            return raft != nil && !replica.memory.isPaused && raft?.violation == nil && isMember(node)
        }
        if says("removed or not added") { return !isMember(node) }
        if says("halted") { return raft?.violation != nil }
        return true
    }

    private func leader(among replicas: [NodeID: Replica]) -> Raft? {
        replicas.values.compactMap { $0.memory.node?.raft }.filter { $0.role.name == .leader }
            .max { $0.currentTerm < $1.currentTerm }
    }

    /// Whether the latest leader counts a node as a member; without a leader, the running node with the newest log.
    private func isMember(_ node: NodeID) -> Bool {
        let running = before.values.compactMap { $0.memory.node?.raft }
        return (leader(among: before) ?? running.max { $0.log.last < $1.log.last })?.configuration.contains(node)
            ?? true
    }
}

import RaftCore
import RaftEvents

extension ClusterState {
    /// Returns a node and its nearest neighbours on the ring: as many as leave the others a majority.
    package func minority(around centre: NodeID) -> NodeSet {
        let ring = nodes.filter { $0.id == centre || !$0.hasLeft && !$0.isOutside }.map { $0.id }
        guard let seat = ring.firstIndex(of: centre) else { return [centre] }
        let count = max(1, (ring.count - 1) / 2)
        return NodeSet((0..<count).map { ring[(seat + $0 - (count - 1) / 2 + ring.count) % ring.count] })
    }

    /// Returns the command that puts a wall between these nodes and the others.
    package func partition(cuttingOff side: NodeSet) -> Command {
        let others = NodeSet(nodes.map { $0.id }).subtracting(side)
        return .partition([side.map { .node($0) }, others.map { .node($0) }])
    }
}

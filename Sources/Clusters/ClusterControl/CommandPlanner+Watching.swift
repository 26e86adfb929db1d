import RaftCore
import RaftEvents

// Keeps a planner up to date from events, for a cluster that other processes control, too.

extension CommandPlanner {
    /// Updates the planner's state from an event.
    package mutating func note(_ kind: Event.Kind) {
        switch kind {
        case .began(let began): adopt(began.settings)
        case .node(let node, _, let event): note(event, of: node)
        case .link(let state): links[ClusterState.LinkID(from: state.from, to: state.to)] = state
        case .settings(let changed): adopt(changed)
        default: break
        }
    }

    /// Replaces the planned state by the actual one in `clusterState`, because some orders may not have been carried
    /// out.
    package mutating func adopt(_ clusterState: ClusterState) {
        for node in clusterState.nodes {
            if !nodes.contains(node.id) { nodes = (nodes + [node.id]).sorted() }
            standing[node.id] = !node.isRunning ? .down : node.isPaused ? .paused : .up
            if node.isTimerHeld { heldTimers.insert(node.id) } else { heldTimers.remove(node.id) }
            disks[node.id] = node.disk
        }
        links = clusterState.links
        if let settings = clusterState.settings { adopt(settings) }
    }

    private mutating func note(_ event: NodeEvent, of node: NodeID) {
        switch event {
        case .started, .resumed: standing[node] = .up
        case .state: if standing[node, default: .down] == .down { standing[node] = .up }
        case .stopped, .failed: standing[node] = .down
        case .paused: standing[node] = .paused
        case .timerHeld: heldTimers.insert(node)
        case .timerFreed: heldTimers.remove(node)
        case .disk(let condition): disks[node] = condition
        case .raft, .unwiped, .hungUp, .applied, .snapshot, .reported, .salvaged, .excluded, .ignores: break
        }
    }
}

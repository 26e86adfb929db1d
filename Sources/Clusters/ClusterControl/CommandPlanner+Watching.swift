import RaftCore
import RaftEvents

// Keeps a planner up to date from events, for a cluster that other processes control, too.

extension CommandPlanner {
    /// Updates the planner's state from an event.
    package mutating func note(_ kind: Event.Kind) {
        faults.apply(kind)
        switch kind {
        case .began(let began): adopt(began.settings)
        case .settings(let changed): adopt(changed)
        case .node(let node, _, .stopped(let stopped)) where stopped.how == .wipe: rememberWipe(of: node)
        // Another viewer may have ended the wipe. A later stop is then a different fault.
        case .node(let node, _, .started), .node(let node, _, .unwiped): forgetWipe(of: node)
        default: break
        }
    }

    /// Replaces the planned state by the actual one in `clusterState`, because some orders may not have been carried
    /// out.
    package mutating func adopt(_ clusterState: ClusterState) {
        nodes = Set(nodes + clusterState.nodes.map { $0.id }).sorted()
        faults = Faults(clusterState)
        if let settings = clusterState.settings { adopt(settings) }
    }
}

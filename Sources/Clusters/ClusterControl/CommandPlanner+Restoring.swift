import RaftCore
import RaftEvents

// Undoes the faults and changes of settings that a lesson leaves behind.

extension CommandPlanner {
    /// The commands that undo every present fault, end the load, and return to ``restoredSettings``.
    ///
    /// They don't start nodes that are down, and don't undo changes of members or of the clock. The screen shows these,
    /// with the keys that undo them.
    package var restoringCommands: [Command] {
        let settings = SettingsChanged(restoredSettings).commands(changing: SettingsChanged(settings))
        let repairs = faults.restored(latency: restoredLatency).singleCommands(from: faults)
        let paused = repairs.filter { $0.name == .resume }.flatMap { $0.meaning.nodes }
        var joined: [Command] = []
        for repair in repairs {
            let command: Command =
                switch repair {
                case .links(let change, _): .links(change, [])
                case .nodes(.resume, _): .nodes(.resume, paused)
                // Some clusters can release timers only all together.
                case .nodes(.freeTimer, _): .nodes(.freeTimer, [])
                default: repair
                }
            if !joined.contains(command) { joined.append(command) }
        }
        let first = joined.filter { !CommandPlanner.lastRepairs.contains($0.name) }
        let last = CommandPlanner.lastRepairs.flatMap { name in joined.filter { $0.name == name } }
        return settings + (load == nil ? [] : [.load(nil)]) + first + last
    }

    /// The order of the last repairs: links work before their messages move, and timers run only in a whole cluster.
    private static let lastRepairs: [CommandName] = [.latency, .loss, .heal, .release, .resume, .freeTimer]
}

extension Command {
    /// Whether the command has no effect in a restored cluster. Restoring repairs everything but stopped nodes.
    package var isDoneByRestoring: Bool { isRepair && !has(.startsNodes) }
}

extension ClusterState {
    /// Whether the cluster can't work without a reset. Either a term has two leaders, so that every node that receives
    /// messages from both halts, or a node lost its vote with its disk (thesis §4.1).
    var needsReset: Bool {
        let running = nodes.filter { $0.isRunning }
        let terms = running.filter { $0.role == .leader }.map { $0.term }
        return Set(terms).count < terms.count || running.contains { $0.hasLostVote }
    }
}

extension NodeState {
    /// Whether the configuration has the node with another incarnation of its disk, so its vote doesn't count.
    fileprivate var hasLostVote: Bool {
        guard let members else { return incarnation != .first }
        return members.incarnation(of: id).map { $0 != incarnation } ?? false
    }
}

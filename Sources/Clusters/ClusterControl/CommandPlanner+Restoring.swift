import RaftCore
import RaftEvents

// Undoes the faults and changes of settings that a lesson leaves behind.

extension CommandPlanner {
    /// The commands that undo every present fault, end the load, and return to ``restoredSettings``.
    ///
    /// They don't start nodes that are down, and don't undo changes of members or of the clock. The screen shows these,
    /// with the keys that undo them.
    package var restoringCommands: [Command] {
        var commands = SettingsChanged(restoredSettings).commands(changing: SettingsChanged(settings))
        if load != nil { commands.append(.load(nil)) }
        commands += nodes.filter { disks[$0, default: .ok] != .ok }.map { .disk(.node($0), .ok) }
        let links = allLinks.map(link)
        if links.contains(where: { $0.latencyMin...$0.latencyMax != restoredLatency }) {
            commands.append(.links(.latency(restoredLatency), []))
        }
        if links.contains(where: { $0.loss > 0 }) { commands.append(.links(.loss(0), [])) }
        if links.contains(where: { $0.isCut }) { commands.append(.links(.heal, [])) }
        if links.contains(where: { $0.isHeld }) { commands.append(.links(.release, [])) }
        let paused = nodes.filter { standing[$0] == .paused }
        if !paused.isEmpty { commands.append(.nodes(.resume, paused.map { .node($0) })) }
        if !heldTimers.isEmpty { commands.append(.nodes(.freeTimer, [])) }
        return commands
    }
}

extension Command {
    /// Whether the command has no effect in a restored cluster. Restoring repairs everything but stopped nodes.
    package var isDoneByRestoring: Bool { isRepair && !has(.startsNodes) }
}

extension SettingsChanged {
    /// Returns the commands that change a cluster's settings from `former` to these.
    package func commands(changing former: SettingsChanged) -> [Command] {
        let switches: [(name: String, change: (Bool) -> OptionChange)] = [
            ("prevote", OptionChange.preVote), ("checkquorum", OptionChange.checkQuorum), ("noop", OptionChange.noop),
            ("lease", OptionChange.lease), ("stay-candidate", OptionChange.stayCandidate),
            ("back-by-one", OptionChange.backByOne),
        ]
        var changes: [OptionChange] = []
        for (name, change) in switches where options.contains(name) != former.options.contains(name) {
            changes.append(change(options.contains(name)))
        }
        if electionTimeout != former.electionTimeout, let low = electionTimeout.first, let high = electionTimeout.last,
            low <= high
        {
            changes.append(.electionTimeout(low...high))
        }
        if heartbeat != former.heartbeat { changes.append(.heartbeat(heartbeat)) }
        if snapshotEvery != former.snapshotEvery { changes.append(.snapshotEvery(snapshotEvery)) }
        if snapshotTrailing != former.snapshotTrailing, let snapshotTrailing {
            changes.append(.snapshotTrailing(snapshotTrailing))
        }
        if entriesPerMessage != former.entriesPerMessage { changes.append(.entriesPerMessage(entriesPerMessage)) }
        let rules = Rule.allCases.filter { rulesOff.contains($0.name) != former.rulesOff.contains($0.name) }
        return changes.map { .option($0) } + rules.map { .rule($0, isOn: !rulesOff.contains($0.name)) }
    }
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

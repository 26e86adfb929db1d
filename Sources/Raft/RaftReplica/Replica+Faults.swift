import ClusterTime
import RaftCore
import RaftEvents

// The faults that commands have injected into this node, and that last until a command undoes them.

extension Replica {
    /// The node's faults and settings, with the links that were used or changed.
    package var faults: Faults {
        var node = NodeFaults(id, isDown: !isRunning && !isReadingDisk)
        if isWiped, node.isDown { node.apply(.stop(.wipe)) }
        if memory.isPaused { node.apply(.pause) }
        node.apply(.holdTimer(isTimerHeld))
        node.apply(.disk(disk))
        let used = links.all.map { $0.link.state(from: id, to: $0.peer) }
        return Faults(nodes: [node], links: used, settings: SettingsChanged(settings))
    }

    /// The same before any command.
    package var firstFaults: Faults {
        let used = links.all.map { links.untouched.state(from: id, to: $0.peer) }
        return Faults(nodes: [NodeFaults(id)], links: used, settings: SettingsChanged(firstSettings))
    }

    /// Emits the node's settings, its faults, and the links that were used or changed.
    package mutating func emitSettingsAndFaults() {
        let faults = faults
        emitSettings()
        for link in faults.links { turn.events.append(.link(link)) }
        // Emit this even if the disk works, because for a stopped node it may be the only event that names the node.
        emit(.disk(disk))
        if faults[id].isWiped { emit(.stopped(NodeStopped(how: .wipe))) }
        var reported = faults
        reported[id] = NodeFaults(id)
        reported[id].apply(.disk(disk))
        for case .node(_, _, let event) in faults.events(from: reported, in: .zero) { emit(event) }
    }

    /// Emits the node's settings.
    package mutating func emitSettings() { turn.events.append(.settings(SettingsChanged(settings))) }
}

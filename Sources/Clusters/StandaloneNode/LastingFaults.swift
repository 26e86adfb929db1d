import ClusterControl
import NodeForHTTP
import RaftCore
import RaftEvents
import RaftReplica

extension Replica {
    /// Each lasting fault, as the command that causes it and the command that undoes it. Settings that differ from the
    /// initial ones count as faults.
    var lastingFaults: [LastingFault] {
        let node = NodeReference.node(id)
        var pairs: [(fault: Command, undo: Command)] = []
        if !isRunning, !isReadingDisk { pairs.append((.nodes(.kill, [node]), .nodes(.revive, [node]))) }
        if isPaused { pairs.append((.nodes(.pause, [node]), .nodes(.resume, [node]))) }
        if isTimerHeld { pairs.append((.nodes(.holdTimer, [node]), .nodes(.freeTimer, [node]))) }
        if disk != .ok { pairs.append((.disk(node, disk), .disk(node, .ok))) }
        for link in usedLinks { pairs += link.present.faults(beside: link.first) }
        let (first, present) = (SettingsChanged(firstSettings), SettingsChanged(settings))
        pairs += zip(present.commands(changing: first), first.commands(changing: present)).map { (fault: $0, undo: $1) }
        return pairs.map { LastingFault(command: "\($0.fault)", undo: "\($0.undo)") }
    }
}

extension LinkState {
    fileprivate func faults(beside usual: LinkState) -> [(fault: Command, undo: Command)] {
        let link = LinkReference(from: .node(from), to: .node(to), isBothWays: false)
        var pairs: [(fault: Command, undo: Command)] = []
        if isCut { pairs.append((.links(.cut, [link]), .links(.heal, [link]))) }
        if isHeld { pairs.append((.links(.hold, [link]), .links(.release, [link]))) }
        if loss != usual.loss { pairs.append((.links(.loss(loss), [link]), .links(.loss(usual.loss), [link]))) }
        if (latencyMin, latencyMax) != (usual.latencyMin, usual.latencyMax) {
            pairs.append(
                (
                    .links(.latency(latencyMin...latencyMax), [link]),
                    .links(.latency(usual.latencyMin...usual.latencyMax), [link])
                ))
        }
        return pairs
    }
}

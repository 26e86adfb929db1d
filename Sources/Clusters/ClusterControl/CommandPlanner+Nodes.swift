import RaftCore
import RaftEvents

// Commands for nodes.

extension CommandPlanner {
    mutating func start(_ node: NodeID) -> [Order] {
        forgetStops(of: node)
        return [order(.start, to: node)]
    }

    mutating func act(_ action: NodeAction, on node: NodeID, _ names: Names) throws(CommandError) -> [Order] {
        try check(action, on: node, leader: names.clusterState.leader?.id)
        // Use the node's own configuration: a removed node that doesn't know of its removal can still start elections.
        if action == .timeout { try requireVoter(node, in: names.clusterState[node]?.members, "start an election") }
        switch action {
        case .kill: return [order(.stop(.kill), to: node)]
        case .power: return [order(.stop(.power), to: node)]
        case .wipe: return [order(.stop(.wipe), to: node)]
        case .revive: return start(node)
        case .salvage:
            guard let last = names.clusterState[node]?.log.last, last > .zero else {
                throw CommandError("\(node) has no entries: salvage another node")
            }
            return [.node(node, .salvage)] + start(node)
        case .pause: return [order(.pause, to: node)]
        case .resume: return [order(.resume, to: node)]
        case .timeout: return [.node(node, .campaign)]
        case .snapshot: return try takeSnapshot(of: node, names.clusterState)
        case .holdTimer: return [order(.holdTimer(true), to: node)]
        case .freeTimer: return [order(.holdTimer(false), to: node)]
        }
    }

    mutating func freeAllTimers() throws(CommandError) -> [Order] {
        let held = faults.nodes.filter { $0.isTimerHeld }
        guard !held.isEmpty else { throw CommandError("no election timer is held") }
        return held.map { order(.holdTimer(false), to: $0.id) }
    }

    private func check(_ action: NodeAction, on node: NodeID, leader: NodeID?) throws(CommandError) {
        let state = faults[node]
        func obstacle(_ condition: String, remedy: NodeAction) -> CommandError {
            CommandError("\(node) is \(condition)", remedy: .nodes(remedy, [.node(node)]))
        }
        switch action {
        case .kill, .power: if state.isDown { throw CommandError("\(node) is already down") }
        case .wipe: if state.isWiped { throw CommandError("the disk of \(node) is already wiped") }
        case .revive: if !state.isDown { throw CommandError("\(node) is already running") }
        case .salvage: if !state.isDown { throw obstacle("running", remedy: .kill) }
        case .pause:
            if state.isDown { throw CommandError("\(node) is down") }
            if state.isPaused { throw CommandError("\(node) is already paused") }
        case .resume:
            if state.isDown { throw CommandError("\(node) is down: revive \(node.rawValue) starts it") }
            if !state.isPaused { throw CommandError("\(node) isn't paused") }
        case .timeout, .snapshot:
            if state.isDown { throw obstacle("down", remedy: .revive) }
            if state.isPaused { throw obstacle("paused", remedy: .resume) }
            if action == .timeout, leader == node { throw CommandError("\(node) is already the leader") }
        case .holdTimer: if state.isTimerHeld { throw CommandError("the timer of \(node) is already held") }
        case .freeTimer: if !state.isTimerHeld { throw CommandError("the timer of \(node) isn't held") }
        }
    }

    private func takeSnapshot(of node: NodeID, _ clusterState: ClusterState) throws(CommandError) -> [Order] {
        if let known = clusterState[node] {
            if let last = known.isTakingSnapshot {
                throw CommandError("\(node) is already writing a snapshot up to \(last.index)")
            }
            if known.applied == .zero { throw CommandError("\(node) has not applied any entry yet") }
            if let last = known.snapshot?.index, last >= known.applied {
                throw CommandError("\(node) has not applied any entry since its snapshot up to \(last)")
            }
        }
        return [.node(node, .snapshot)]
    }

    private func requireVoter(
        _ node: NodeID, in members: Configuration?, _ purpose: String
    ) throws(CommandError) {
        guard let members, !members.electorate.contains(node) else { return }
        throw CommandError(
            members.contains(node)
                ? "\(node) is a learner, so it can't \(purpose): wait until it is a voter"
                : "\(node) is not a member, so it can't \(purpose): run add \(node.rawValue) first")
    }

    /// Transfers leadership to `target`.
    func transfer(to target: NodeID, _ names: Names) throws(CommandError) -> [Order] {
        let leader = try names.node(.leader)
        if leader == target { throw CommandError("\(target) is already the leader") }
        if faults[target].isDown { throw CommandError("\(target) is down and can't lead") }
        if faults[target].isPaused { throw CommandError("\(target) is paused and can't lead") }
        try requireVoter(target, in: names.clusterState[leader]?.members, "lead")
        if let other = names.clusterState[leader]?.transferTarget {
            throw CommandError("\(leader) is already transferring its leadership to \(other)")
        }
        if names.clusterState[leader]?.peers[target]?.isCounted == false {
            throw CommandError("the disk of \(target) was wiped, so it can't lead: remove and add \(target) first")
        }
        guard faults[leader].isAwake else {
            throw CommandError("\(leader) is paused and can't transfer its leadership")
        }
        return [.node(leader, .transfer(to: target))]
    }

    /// Makes the election timers of these nodes expire together, when the first of them is due.
    mutating func align(_ references: [NodeReference], _ names: Names) throws(CommandError) -> [Order] {
        var deadlines: [NodeID: Instant] = [:]
        for reference in references {
            let node = try names.node(reference)
            guard faults[node].isAwake else { throw CommandError("\(node) isn't running") }
            guard !faults[node].isTimerHeld else {
                throw CommandError("the timer of \(node) is held", remedy: .nodes(.freeTimer, []))
            }
            guard let timer = names.clusterState[node]?.timer else {
                throw CommandError("\(node) is the leader and has no election timer")
            }
            deadlines[node] = timer.deadline
        }
        guard let first = deadlines.values.min(), deadlines.count > 1 else {
            throw CommandError("align needs at least two nodes")
        }
        return deadlines.keys.sorted().map { .node($0, .setTimer(first)) }
    }

    /// Sets a node's election timer, and releases it if it is held.
    mutating func startTimer(of node: NodeID, _ delay: Interval, _ names: Names) throws(CommandError) -> [Order] {
        guard faults[node].isAwake else { throw CommandError("\(node) isn't running") }
        guard names.clusterState[node]?.role != .leader else {
            throw CommandError("\(node) is the leader and has no election timer")
        }
        return [.node(node, .startTimer(delay))]
            + (faults[node].isTimerHeld ? [order(.holdTimer(false), to: node)] : [])
    }

    func appendNoops(_ count: Int, at node: NodeID, _ names: Names) throws(CommandError) -> [Order] {
        guard faults[node].isAwake else { throw CommandError("\(node) isn't running") }
        guard let leader = names.clusterState[node], leader.standing == .leader else {
            throw CommandError("\(node) isn't a leader, and only a leader appends entries")
        }
        if let target = leader.transferTarget {
            throw CommandError("\(node) is transferring its leadership to \(target): retry later")
        }
        return [.node(node, .appendNoops(count))]
    }

    mutating func setDisk(of node: NodeID, _ condition: DiskCondition) throws(CommandError) -> [Order] {
        guard faults[node].disk != condition else {
            throw CommandError("the disk of \(node) is already \(condition.rawValue)")
        }
        return [order(.disk(condition), to: node)]
    }
}

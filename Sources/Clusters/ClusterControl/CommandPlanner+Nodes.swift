import RaftCore
import RaftEvents

// Commands for nodes, and undoing the last fault.

extension CommandPlanner {
    mutating func start(_ node: NodeID) -> [Order] {
        standing[node] = .up
        wiped.remove(node)
        // The node uses its new disk now, so the wiped one can't be restored any more.
        for index in undoable.indices {
            undoable[index].undos.removeAll { if case .unwipe(node, _) = $0 { true } else { false } }
        }
        return [.node(node, .start)]
    }

    mutating func act(_ action: NodeAction, on node: NodeID, _ names: Names) throws(CommandError) -> [Order] {
        try check(action, on: node, leader: names.clusterState.leader?.id)
        // Use the node's own configuration: a removed node that doesn't know of its removal can still start elections.
        if action == .timeout { try requireVoter(node, in: names.clusterState[node]?.members, "start an election") }
        switch action {
        case .kill: return stop(node, .kill, undo: .revive(node))
        case .power: return stop(node, .power, undo: .revive(node))
        case .wipe:
            wiped.insert(node)
            return stop(node, .wipe, undo: .unwipe(node, revives: standing[node, default: .down] != .down))
        case .revive: return start(node)
        case .salvage:
            guard let last = names.clusterState[node]?.log.last, last > .zero else {
                throw CommandError("\(node) has no entries: salvage another node")
            }
            return [.node(node, .salvage)] + start(node)
        case .pause:
            standing[node] = .paused
            remember(.resume(node))
            return [.node(node, .pause)]
        case .resume:
            standing[node] = .up
            return [.node(node, .resume)]
        case .timeout: return [.node(node, .campaign)]
        case .snapshot: return try takeSnapshot(of: node, names.clusterState)
        case .holdTimer:
            heldTimers.insert(node)
            return [.node(node, .holdTimer(true))]
        case .freeTimer:
            heldTimers.remove(node)
            return [.node(node, .holdTimer(false))]
        }
    }

    mutating func freeAllTimers() throws(CommandError) -> [Order] {
        guard !heldTimers.isEmpty else { throw CommandError("no election timer is held") }
        defer { heldTimers = [] }
        return heldTimers.sorted().map { .node($0, .holdTimer(false)) }
    }

    private func check(_ action: NodeAction, on node: NodeID, leader: NodeID?) throws(CommandError) {
        switch (action, standing[node] ?? .down) {
        case (.kill, .down), (.power, .down): throw CommandError("\(node) is already down")
        case (.revive, .up), (.revive, .paused): throw CommandError("\(node) is already running")
        case (.salvage, .up), (.salvage, .paused): throw CommandError("\(node) is running: kill \(node.rawValue) first")
        case (.pause, .paused): throw CommandError("\(node) is already paused")
        case (.resume, .up): throw CommandError("\(node) isn't paused")
        case (.resume, .down): throw CommandError("\(node) isn't paused, but down: revive \(node.rawValue) starts it")
        case (.pause, .down), (.timeout, .down), (.snapshot, .down): throw CommandError("\(node) is down")
        case (.timeout, .paused), (.snapshot, .paused): throw CommandError("\(node) is paused")
        case (.timeout, .up) where leader == node: throw CommandError("\(node) is already the leader")
        case (.wipe, _) where wiped.contains(node): throw CommandError("the disk of \(node) is already wiped")
        case (.holdTimer, _) where heldTimers.contains(node): throw CommandError("the timer of \(node) is already held")
        case (.freeTimer, _) where !heldTimers.contains(node): throw CommandError("the timer of \(node) isn't held")
        default: break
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

    private mutating func stop(_ node: NodeID, _ how: CrashKind, undo: Undo) -> [Order] {
        standing[node] = .down
        remember(undo)
        return [.node(node, .stop(how))]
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
        switch standing[target] ?? .down {
        case .down: throw CommandError("\(target) is down and can't lead")
        case .paused: throw CommandError("\(target) is paused and can't lead")
        case .up: break
        }
        try requireVoter(target, in: names.clusterState[leader]?.members, "lead")
        if let other = names.clusterState[leader]?.transferTarget {
            throw CommandError("\(leader) is already transferring its leadership to \(other)")
        }
        if names.clusterState[leader]?.peers[target]?.isCounted == false {
            throw CommandError("the disk of \(target) was wiped, so it can't lead: remove and add \(target) first")
        }
        guard standing[leader] == .up else {
            throw CommandError("\(leader) is paused and can't transfer its leadership")
        }
        return [.node(leader, .transfer(to: target))]
    }

    /// Makes the election timers of these nodes expire together, when the first of them is due.
    mutating func align(_ references: [NodeReference], _ names: Names) throws(CommandError) -> [Order] {
        var deadlines: [NodeID: Instant] = [:]
        for reference in references {
            let node = try names.node(reference)
            guard standing[node] == .up else { throw CommandError("\(node) isn't running") }
            guard !heldTimers.contains(node) else {
                throw CommandError("the timer of \(node) is held: run free-timer first")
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
        guard standing[node] == .up else { throw CommandError("\(node) isn't running") }
        guard names.clusterState[node]?.role != .leader else {
            throw CommandError("\(node) is the leader and has no election timer")
        }
        return [.node(node, .startTimer(delay))]
            + (heldTimers.remove(node) == nil ? [] : [.node(node, .holdTimer(false))])
    }

    func appendNoops(_ count: Int, at node: NodeID, _ names: Names) throws(CommandError) -> [Order] {
        guard standing[node] == .up else { throw CommandError("\(node) isn't running") }
        guard let leader = names.clusterState[node], leader.standing == .leader else {
            throw CommandError("\(node) isn't a leader, and only a leader appends entries")
        }
        if let target = leader.transferTarget {
            throw CommandError("\(node) is transferring its leadership to \(target): retry later")
        }
        return [.node(node, .appendNoops(count))]
    }

    mutating func setDisk(of node: NodeID, _ condition: DiskCondition) throws(CommandError) -> [Order] {
        guard disks[node, default: .ok] != condition else {
            throw CommandError("the disk of \(node) is already \(condition.rawValue)")
        }
        disks[node] = condition
        if condition != .ok { remember(.disk(node)) }
        return [.node(node, .disk(condition))]
    }

    // MARK: - Undo

    private static let undoableMax = 100

    mutating func remember(_ undo: Undo) { undoable.append(Fault(undos: [undo])) }

    mutating func forgetOldFaults() {
        if undoable.count > CommandPlanner.undoableMax {
            undoable.removeFirst(undoable.count - CommandPlanner.undoableMax)
        }
    }

    /// Merges the faults after the first `count` into one, because one command caused them and undo reverts the whole
    /// command.
    mutating func joinUndos(after count: Int) {
        let last = undoable.dropFirst(count).flatMap { $0.undos }
        guard !last.isEmpty else { return }
        undoable = undoable.prefix(count) + [Fault(undos: last)]
    }

    /// True if `undo` would revert a fault.
    package var canUndo: Bool { undoable.contains { $0.undos.contains(where: isStanding) } }

    mutating func takeBack() throws(CommandError) -> [Order] {
        // Skip faults that were already repaired by other commands.
        while let last = undoable.last, !last.undos.contains(where: isStanding) { undoable.removeLast() }
        guard let last = undoable.popLast() else { throw CommandError("there is no fault to undo") }
        takenBack = last.text
        return last.undos.reversed().filter(isStanding).flatMap { takeBack($0) }
    }

    private mutating func takeBack(_ undo: Undo) -> [Order] {
        switch undo {
        case .revive(let node): return start(node)
        case .unwipe(let node, let revives):
            wiped.remove(node)
            return [.node(node, .unwipe)] + (revives ? start(node) : [])
        case .resume(let node):
            standing[node] = .up
            return [.node(node, .resume)]
        case .links(let changes):
            return changes.filter { isInEffect($0.done, on: $0.id) }.flatMap { change([$0.id], $0.inverse) }
        case .disk(let node):
            disks[node] = .ok
            return [.node(node, .disk(.ok))]
        }
    }

    private func isStanding(_ undo: Undo) -> Bool {
        switch undo {
        case .revive(let node), .unwipe(let node, _): standing[node] == .down
        case .resume(let node): standing[node] == .paused
        // A partition also heals links. Once its cuts are healed, no fault is left.
        case .links(let changes): changes.contains { $0.done != .heal && isInEffect($0.done, on: $0.id) }
        case .disk(let node): disks[node, default: .ok] != .ok
        }
    }
}

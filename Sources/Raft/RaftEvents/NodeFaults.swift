import RaftCore

/// The faults of one node, apart from those of its links. The file of `--resume` stores them.
package struct NodeFaults: Codable, Hashable, Sendable {
    package let id: NodeID
    package private(set) var isDown: Bool
    /// True from a wipe until the node starts, or gets its disk back.
    package private(set) var isWiped = false
    package private(set) var isPaused = false
    package private(set) var isTimerHeld = false
    package private(set) var disk = DiskCondition.ok

    /// The ways in which a node can be faulty, in the order of their commands.
    private enum Kind: CaseIterable {
        case life, pause, timer, disk
    }

    /// Creates a node that has no faults, unless it is down.
    package init(_ id: NodeID, isDown: Bool = false) {
        self.id = id
        self.isDown = isDown
    }

    /// True if the node runs, and isn't paused.
    package var isAwake: Bool { !isDown && !isPaused }

    /// The node with only the faults that keep it down.
    var restored: NodeFaults {
        var node = NodeFaults(id, isDown: isDown)
        node.isWiped = isWiped
        return node
    }

    /// Follows an order to the node.
    package mutating func apply(_ intervention: Intervention) {
        switch intervention {
        case .start: change(isDown: false, isWiped: false)
        case .stop(let how): change(isDown: true, isWiped: how == .wipe)
        case .unwipe: isWiped = false
        case .pause: isPaused = true
        case .resume: isPaused = false
        case .holdTimer(let isHeld): isTimerHeld = isHeld
        case .disk(let condition): disk = condition
        case .salvage, .campaign, .snapshot, .appendNoops, .changeMembers, .transfer, .setTimer, .startTimer, .link,
            .messages:
            break
        }
    }

    /// Follows an event of the node.
    mutating func apply(_ event: NodeEvent) {
        switch event {
        case .started: apply(Intervention.start)
        case .stopped(let stopped): apply(.stop(stopped.how))
        case .unwiped: apply(.unwipe)
        case .paused: apply(.pause)
        case .resumed: apply(.resume)
        case .timerHeld: apply(.holdTimer(true))
        case .timerFreed: apply(.holdTimer(false))
        case .disk(let condition): apply(Intervention.disk(condition))
        case .failed: isDown = true
        // Only a node that runs has a state. It may be paused.
        case .state: (isDown, isWiped) = (false, false)
        case .raft, .hungUp, .applied, .snapshot, .reported, .salvaged, .excluded, .ignores: break
        }
    }

    private mutating func change(isDown: Bool, isWiped: Bool) {
        self.isDown = isDown
        self.isWiped = isWiped
        isPaused = false
    }

    /// Returns the orders that lead from `present` to these faults.
    package func changes(from present: NodeFaults) -> [Intervention] {
        var node = present
        return Kind.allCases.compactMap { kind in
            guard let change = change(of: kind, from: node) else { return nil }
            node.apply(change)
            return change
        }
    }

    private func change(of kind: Kind, from present: NodeFaults) -> Intervention? {
        switch kind {
        case .life where isWiped != present.isWiped: isWiped ? .stop(.wipe) : .unwipe
        case .life: isDown == present.isDown ? nil : isDown ? .stop(.kill) : .start
        // A node that has failed during a pause needs no pause.
        case .pause: isDown || isPaused == present.isPaused ? nil : isPaused ? .pause : .resume
        case .timer: isTimerHeld == present.isTimerHeld ? nil : .holdTimer(isTimerHeld)
        case .disk: disk == present.disk ? nil : .disk(disk)
        }
    }
}

import KeyValue
import RaftCore
import RaftEvents

// Undoes the user's latest command whose fault is still present. Without one, it ends the fault of chaos.
//
// The steps that undo a command follow from its orders. A step counts only while ``CommandPlanner/faults`` still has its
// fault, because other commands may have repaired that.

extension CommandPlanner {
    /// A command that can be undone. The file of `--resume` stores it.
    package struct Fault: Codable, Sendable {
        /// The steps that undo it: everything that the command did.
        fileprivate var undos: [Undo]
        fileprivate let text: String
    }

    /// A step that undoes a fault.
    fileprivate enum Undo: Codable, Sendable {
        case revive(NodeID)
        case unwipe(NodeID, revives: Bool)
        case resume(NodeID)
        case links([LinkUndo])
        case disk(NodeID)

        func restoresDisk(of node: NodeID) -> Bool { if case .unwipe(node, _) = self { true } else { false } }
    }

    /// A change of a link, and its inverse. Undoing a cut, for example, leaves the link's latency as it is.
    fileprivate struct LinkUndo: Codable, Sendable {
        let id: ClusterState.LinkID
        let done: LinkChange
        let inverse: LinkChange

        init(_ change: LinkChange, of before: LinkState) {
            id = ClusterState.LinkID(from: before.from, to: before.to)
            done = change
            inverse =
                switch change {
                case .cut, .heal: before.isCut ? .cut : .heal
                case .latency: .latency(before.latencyMin...before.latencyMax)
                case .loss: .loss(before.loss)
                case .hold, .release: before.isHeld ? .hold : .release
                }
        }
    }

    private static let undoableMax = 100

    // MARK: - Remembering

    /// Remembers how to undo a command. A repair isn't undone: that would restore the fault.
    mutating func remember(_ command: Command, carriedOutBy orders: [Order], after before: Faults) {
        guard command.isFault || setsUnusualLatency(command) else { return }
        var undos: [Undo] = []
        var links: [LinkUndo] = []
        for case .node(let node, let intervention) in orders {
            switch intervention {
            case .stop(.wipe): undos.append(.unwipe(node, revives: !before[node].isDown))
            case .stop: undos.append(.revive(node))
            case .pause: undos.append(.resume(node))
            case .disk: undos.append(.disk(node))
            case .link(let peer, let change): links.append(LinkUndo(change, of: before[node, peer]))
            case .start, .unwipe, .salvage, .resume, .campaign, .snapshot, .appendNoops, .changeMembers, .transfer,
                .holdTimer, .setTimer, .startTimer, .messages:
                break
            }
        }
        if !links.isEmpty { undos.append(.links(links)) }
        guard !undos.isEmpty else { return }
        undoable.append(Fault(undos: undos, text: command.description))
        if undoable.count > CommandPlanner.undoableMax { undoable = reachable.suffix(CommandPlanner.undoableMax) }
    }

    /// Remembers a wipe that another viewer has ordered. The node's process knows whether to restart the node.
    mutating func rememberWipe(of node: NodeID) {
        guard !undoable.flatMap({ $0.undos }).contains(where: { $0.restoresDisk(of: node) }) else { return }
        undoable.append(Fault(undos: [.unwipe(node, revives: false)], text: "\(Command.nodes(.wipe, [.node(node)]))"))
    }

    /// The faults that repeated undos would revert. Some of them aren't present: undoing a partition, for example, restores
    /// the cuts that it has healed.
    private var reachable: [Fault] {
        var planner = self
        var reached: [Fault] = []
        while let index = planner.latestStanding {
            reached.append(undoable[index])
            _ = planner.takeBack(at: index)
        }
        return reached.reversed()
    }

    private func setsUnusualLatency(_ command: Command) -> Bool {
        switch command {
        case .links(.latency(let range), _), .latency(_, let range):
            range != untouchedLatency && range != restoredLatency
        default: false
        }
    }

    /// Unlike ``forgetStops(of:)``, this keeps the undo of a kill, which may have been ordered before a late event.
    mutating func forgetWipe(of node: NodeID) {
        for index in undoable.indices { undoable[index].undos.removeAll { $0.restoresDisk(of: node) } }
    }

    /// Notes that a node starts. A wiped disk can't be restored any more, and a later stop is another fault.
    mutating func forgetStops(of node: NodeID) {
        for index in undoable.indices {
            undoable[index].undos.removeAll { undo in
                switch undo {
                case .revive(node), .unwipe(node, _): true
                default: false
                }
            }
        }
    }

    // MARK: - Undoing

    /// True if `undo` would revert a fault of the user.
    package var canUndo: Bool { latestStanding != nil }

    /// The text of the command that `undo` reverts, if it succeeds.
    var nextToUndo: String? { latestStanding.map { undoable[$0].text } ?? chaosCommand?.description }

    /// Returns true if a part of that command's effect is still there in `other`. It may have been there before the command.
    func nextToUndoStands(in other: CommandPlanner) -> Bool {
        latestStanding.map { undoable[$0].undos.contains(where: other.isStanding) } ?? false
    }

    private var latestStanding: Int? { undoable.lastIndex { $0.undos.contains(where: isStanding) } }

    mutating func takeBack(_ names: Names) throws(CommandError) -> [Order] {
        if let index = latestStanding { return takeBack(at: index) }
        guard let repair = chaosFault.repair else { throw CommandError("there is no fault that can be undone") }
        return try carryOut(repair, names)
    }

    private mutating func takeBack(at index: Int) -> [Order] {
        let undos = undoable[index].undos.reversed().filter(isStanding)
        undoable.removeSubrange(index...)
        return undos.flatMap { takeBack($0) }
    }

    private mutating func takeBack(_ undo: Undo) -> [Order] {
        switch undo {
        case .revive(let node): start(node)
        case .unwipe(let node, let revives): [order(.unwipe, to: node)] + (revives ? start(node) : [])
        case .resume(let node): [order(.resume, to: node)]
        case .links(let changes): changes.filter(isInEffect).flatMap { change([$0.id], $0.inverse) }
        case .disk(let node): [order(.disk(.ok), to: node)]
        }
    }

    private func isStanding(_ undo: Undo) -> Bool {
        switch undo {
        case .revive(let node), .unwipe(let node, _): userHas(.down(node))
        case .resume(let node): userHas(.paused(node))
        // A partition also heals links. Once its cuts are healed, no fault is left.
        case .links(let changes): changes.contains { $0.done != .heal && isInEffect($0) }
        case .disk(let node): faults[node].disk != .ok
        }
    }

    private func isInEffect(_ change: LinkUndo) -> Bool {
        change.done == .cut ? userHas(.cut(change.id)) : isInEffect(change.done, on: change.id)
    }

    private func userHas(_ part: ChaosFault.Part) -> Bool { faults.has(part) && chaosFault.owner(of: part) == .user }
}

import KeyValue
import RaftCore
import RaftEvents

// Keeps the faults of chaos apart from the user's.
//
// A command of the user can cover the fault of chaos. So `kill 2` succeeds if chaos has killed n2 already. It needs no
// order then, but the fault becomes the user's: chaos won't repair it, and `undo` will.
//
// A saved script has no owners, so its replay takes chaos's faults for the user's. Where a command would then mean
// something else, the planner adds equivalent commands to its event, and the script has those. Traces store neither the
// owner nor these commands.

extension CommandPlanner {
    /// The faults as they will be when chaos has repaired its own.
    private var userFaults: Faults { faults.without(chaosFault) }

    mutating func carryOutForUser(_ command: Command, _ names: Names) throws(CommandError) -> [Order] {
        let before = userFaults
        let covered = try chaosFault(coveredBy: command, names)
        faults = faults.without(covered)
        chaosFault = chaosFault.filter { !covered.parts.contains($0) }
        let orders = try carryOut(command, names)
        remember(command, carriedOutBy: orders, after: before)
        return orders.filter { order in !covered.parts.contains { order.onlyCauses($0) } }
    }

    /// Carries out a random fault, or its repair.
    mutating func carryOutForChaos(_ command: Command, _ names: Names) throws(CommandError) -> [Order] {
        guard command.isFault else { return try carryOut(command, names) }
        let parts = try parts(causedBy: command, names)
        guard chaosFault.isEmpty, !parts.contains(where: wouldEndUserFault) else {
            throw CommandError("\(command) would interfere with another fault")
        }
        chaosFault = ChaosFault(parts)
        chaosCommand = command
        return try carryOut(command, names)
    }

    /// Chaos chooses its faults from the events, which may not show the user's latest command yet.
    private func wouldEndUserFault(_ part: ChaosFault.Part) -> Bool {
        switch part {
        case .down(let node), .paused(let node): !faults[node].isAwake
        // A partition also heals links.
        case .cut: faults.links.contains { $0.isCut }
        }
    }

    /// Removes the parts that have ended from ``chaosFault``.
    mutating func dropRepairedChaos() { chaosFault = chaosFault.filter { [faults] in faults.has($0) } }

    /// Returns the parts of chaos's fault that the command asks for, too.
    private func chaosFault(coveredBy command: Command, _ names: Names) throws(CommandError) -> ChaosFault {
        guard !chaosFault.isEmpty else { return chaosFault }
        let wanted = try parts(causedBy: command, names)
        return chaosFault.filter { wanted.contains($0) }
    }

    private func parts(causedBy command: Command, _ names: Names) throws(CommandError) -> [ChaosFault.Part] {
        switch command {
        case .nodes(_, let nodes) where command.has(.stopsNodes): try names.nodes(nodes).map { .down($0) }
        case .nodes(.pause, let nodes): try names.nodes(nodes).map { .paused($0) }
        case .links(.cut, let links): try (links.isEmpty ? allLinks : names.links(links)).map { .cut($0) }
        case .isolate(let node): try links(of: names.node(node)).map { .cut($0) }
        case .partition(let groups): try links(between: groups, names).map { .cut($0) }
        default: []
        }
    }

    // MARK: - Scripts

    /// Returns the commands that stand for `command` in a saved script; `nil` if it can stand for itself.
    ///
    /// A script has chaos's faults as ordinary commands. Its replay would refuse to cause one of them again, and its
    /// `undo` would revert them.
    ///
    /// - Parameter next: The planner after the command.
    func equivalent(
        of command: Command, leadingTo next: CommandPlanner, _ names: Names
    ) throws(CommandError) -> [Command]? {
        guard let cause = chaosFault.cause, let repair = chaosFault.repair else { return nil }
        if command == .undo {
            let changes = next.faults.commands(from: faults)
            // Only `undo` brings a disk back. Other commands that aren't repairs could be undone themselves.
            let areRepairs = changes.allSatisfy { $0.isRepair && $0 != .undo }
            return areRepairs && !nextToUndoStands(in: next) ? changes : [repair, .undo, cause]
        }
        let replacesAllCuts = command.name == .partition && cause.name == .cut
        let replaced = replacesAllCuts ? chaosFault : try chaosFault(coveredBy: command, names)
        guard let ending = replaced.repair else { return nil }
        return next.userFaults == userFaults ? [ending] : [ending, command]
    }
}

extension Order {
    /// Returns true if the order has no effect where this part of a fault exists already.
    fileprivate func onlyCauses(_ part: ChaosFault.Part) -> Bool {
        switch part {
        case .down(let node): self == .node(node, .stop(.kill)) || self == .node(node, .stop(.power))
        case .paused(let node): self == .node(node, .pause)
        case .cut(let link): self == .node(link.from, .link(to: link.to, .cut))
        }
    }
}

/// The name of a command, which is the first word of its text.
///
/// The help lists the commands in this order.
package enum CommandName: String, Hashable, Sendable, CaseIterable {
    case set, setnx, get, del, incr, cas, keys, load
    case kill, power, wipe, revive, pause, resume, timeout, transfer, add, remove, salvage, snapshot, noop
    case holdTimer = "hold-timer"
    case freeTimer = "free-timer"
    case align, timer, disk
    case cut, heal, partition, isolate, latency, loss, hold, release, deliver, drop, duplicate
    case freeze, thaw, step, speed
    case rule, option
    case undo, reset, chaos
    case compact, defragment

    /// A fact about all commands of a name. ``Command/meaning`` has the facts that depend on the arguments.
    package enum Trait: Hashable, Sendable {
        /// They may disturb the cluster, so they are suggested only for a close misspelling.
        case mayHarm
        /// They may start the nodes that they name.
        case startsNodes
        case stopsNodes
        /// They may cut links.
        case cutsLinks
        /// They may change links.
        case changesLinks
        case changesMembers
        /// They may change the clock's rate.
        case changesClock
        /// They decide who becomes leader, or when.
        case decidesLeader
        /// Scripts can have them before the nodes start.
        case preparesNodes
    }

    package var traits: Set<Trait> {
        switch self {
        case .kill, .power, .wipe: [.mayHarm, .stopsNodes]
        case .pause, .disk, .drop, .chaos: [.mayHarm]
        case .cut, .partition, .isolate: [.mayHarm, .cutsLinks, .changesLinks]
        case .loss: [.mayHarm, .changesLinks]
        case .hold: [.mayHarm, .changesLinks, .preparesNodes]
        case .latency: [.changesLinks, .preparesNodes]
        case .heal, .release: [.changesLinks]
        case .undo: [.cutsLinks, .changesLinks]
        case .reset: [.stopsNodes, .cutsLinks, .changesLinks, .changesClock]
        case .revive: [.startsNodes]
        case .add: [.startsNodes, .changesMembers, .changesLinks]
        case .remove: [.mayHarm, .changesMembers]
        case .salvage: [.mayHarm, .startsNodes, .changesMembers, .decidesLeader]
        case .timeout: [.mayHarm, .decidesLeader]
        case .transfer, .align, .timer, .freeTimer: [.decidesLeader]
        case .holdTimer: [.decidesLeader, .preparesNodes]
        case .freeze, .thaw, .speed: [.changesClock]
        case .rule, .option: [.preparesNodes]
        case .set, .setnx, .get, .del, .incr, .cas, .keys, .load, .resume, .snapshot, .noop, .deliver, .duplicate,
            .step, .compact, .defragment:
            []
        }
    }
}

extension Command {
    package func has(_ trait: CommandName.Trait) -> Bool { name.traits.contains(trait) }
}

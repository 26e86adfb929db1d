/// The name of a command, which is the first word of its text. Events contain commands only as text.
///
/// The help lists the commands in this order.
package enum CommandName: String, Hashable, Sendable, CaseIterable {
    case set, get, del, incr, cas, keys, load
    case kill, power, wipe, revive, pause, resume, timeout, transfer, add, remove, salvage, snapshot, noop
    case holdTimer = "hold-timer"
    case freeTimer = "free-timer"
    case align, timer, disk
    case cut, heal, partition, isolate, latency, loss, hold, release, deliver, drop, duplicate
    case freeze, thaw, step, speed
    case rule, option
    case undo, reset
    case compact, defragment

    /// A fact about all commands of a name.
    package enum Trait: Hashable, Sendable {
        /// They cause faults. With the argument `ok` or `0%`, they undo them.
        case fault
        /// They only undo faults.
        case repair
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
        case .kill, .power, .wipe: [.fault, .stopsNodes]
        case .pause, .disk: [.fault]
        case .cut, .partition, .isolate: [.fault, .cutsLinks, .changesLinks]
        case .loss: [.fault, .changesLinks]
        case .hold: [.fault, .changesLinks, .preparesNodes]
        case .latency: [.changesLinks, .preparesNodes]
        case .heal, .release: [.repair, .changesLinks]
        case .resume: [.repair]
        case .undo: [.repair, .cutsLinks, .changesLinks]
        case .reset: [.stopsNodes, .cutsLinks, .changesLinks, .changesClock]
        case .revive: [.startsNodes]
        case .add: [.startsNodes, .changesMembers, .changesLinks]
        case .remove: [.changesMembers]
        case .salvage: [.fault, .startsNodes, .changesMembers, .decidesLeader]
        case .timeout, .transfer, .align, .timer: [.decidesLeader]
        case .holdTimer: [.decidesLeader, .preparesNodes]
        case .freeTimer: [.repair, .decidesLeader]
        case .freeze, .thaw, .speed: [.changesClock]
        case .rule, .option: [.preparesNodes]
        case .set, .get, .del, .incr, .cas, .keys, .load, .snapshot, .noop, .deliver, .drop, .duplicate, .step,
            .compact,
            .defragment:
            []
        }
    }
}

extension CommandDone {
    /// The command's name; `nil` if it is unknown, as in a trace of a later version.
    package var name: CommandName? { CommandName(rawValue: String(text.prefix { $0 != " " })) }

    package func has(_ trait: CommandName.Trait) -> Bool { name?.traits.contains(trait) == true }

    /// Whether the command caused a fault.
    package var isFault: Bool { has(.fault) && !text.hasSuffix(" ok") && !text.hasSuffix(" 0%") }
}

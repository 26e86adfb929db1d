import RaftEvents

/// An optional feature of a cluster. The screen greys out unsupported features, and a script that needs an unsupported
/// one doesn't start.
package enum Capability: Hashable, Sendable, CaseIterable {
    /// Clients can send requests.
    case calls
    /// Clients can send `setnx`.
    case setIfAbsent
    /// Commands can stop, pause, wipe and start nodes, start elections, and cut or disturb links.
    case faults
    /// Commands can add and remove members, and transfer leadership.
    case members
    /// Commands can cut a node's power.
    case powerCuts
    /// Commands can make a node's disk stall, run full, or fail.
    case diskFaults
    /// `boot` can write the initial contents of disks before the nodes start, `salvage` can change a disk, and `noop`
    /// can append entries without a client.
    case preparedDisks
    /// Commands can make a node take a snapshot.
    case snapshots
    /// Commands can hold and release the election timers of single nodes at any time.
    case timers
    /// Commands can hold election timers before the nodes start, and later release all of them together.
    case firstTimers
    /// Commands can make the election timers of several nodes expire at the same moment.
    case timeouts
    /// Commands can hold the messages on a link, and deliver, drop or duplicate single messages.
    case messages
    /// Commands can switch safety rules off.
    case rules
    /// Commands can change protocol options.
    case options
    /// Commands can freeze the clock and change its rate.
    case clock
    /// While the clock is frozen, `step` can advance the cluster to the next message or deadline.
    case steps
    /// `when` can run a command in the same step that makes its condition true.
    case armedCommands
    /// Commands can start a steady load of client writes.
    case load
    /// `chaos` can cause random faults, because this program has started the nodes.
    case chaos
    /// Commands can make etcd compact the history of its keys, and defragment its database.
    case maintenance
    /// `reset` can restart the cluster with empty disks.
    case reset
    /// A branch from an earlier moment can replace the cluster, because its nodes are simulated, too.
    case goingBack

    /// True if the commands that need it are requests of clients.
    package var isCall: Bool { self == .calls || self == .setIfAbsent }
}

extension Cluster {
    /// By default, a cluster supports everything except etcd's maintenance commands.
    package func refusal(of capability: Capability) -> CommandError? { capability == .maintenance ? .onlyEtcd : nil }

    /// The unsupported capabilities, each with its reason.
    package var limits: [Capability: String] {
        Capability.allCases.reduce(into: [:]) { $0[$1] = refusal(of: $1)?.description }
    }
}

extension Command {
    /// Returns the capability that the command needs. `hold-timer` before the nodes start (`isFirst`), and `free-timer`
    /// for all nodes, need only ``Capability/firstTimers``.
    package func capability(isFirst: Bool) -> Capability {
        switch self {
        case .nodes(.holdTimer, _) where isFirst, .nodes(.freeTimer, []): .firstTimers
        default: capability
        }
    }

    /// The capability that the command needs once the nodes have started.
    package var capability: Capability { name.capability }
}

extension CommandName {
    /// The capability that the command needs once the nodes have started.
    package var capability: Capability {
        switch self {
        case .set, .get, .del, .incr, .cas, .keys: .calls
        case .setnx: .setIfAbsent
        case .load: .load
        case .chaos: .chaos
        case .kill, .wipe, .revive, .pause, .resume, .timeout, .cut, .heal, .partition, .isolate, .latency, .loss,
            .undo:
            .faults
        case .power: .powerCuts
        case .disk: .diskFaults
        case .add, .remove, .transfer: .members
        case .salvage, .noop: .preparedDisks
        case .snapshot: .snapshots
        case .holdTimer, .freeTimer: .timers
        case .align, .timer: .timeouts
        case .hold, .release, .deliver, .drop, .duplicate: .messages
        case .freeze, .thaw, .speed: .clock
        case .step: .steps
        case .rule: .rules
        case .option: .options
        case .reset: .reset
        case .compact, .defragment: .maintenance
        }
    }
}

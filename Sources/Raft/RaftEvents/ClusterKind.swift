/// The program that a cluster's nodes run, and the way in which they are observed.
package enum ClusterKind: Sendable {
    /// Nodes of raft-tui in this process, real or simulated.
    case own
    /// Nodes of raft-tui that were already running, and send their events over HTTP.
    case watched
    /// Members of etcd that raft-tui has started behind its proxies.
    case etcd
    /// Members of etcd that were already running, and are only asked for their status.
    case watchedEtcd
    /// A user's program or a Go lab, of which only the messages are seen.
    case program

    package init(_ began: ClusterBegan) {
        let wasRunning = began.running != nil
        if began.isDerived == true {
            self = .program
        } else if began.engine != nil {
            self = wasRunning ? .watchedEtcd : .etcd
        } else {
            self = wasRunning ? .watched : .own
        }
    }

    /// The facts that the events of such a cluster show.
    package var visibility: Visibility {
        switch self {
        case .own: .all
        case .watched: .all.subtracting([.start, .network, .attempts])
        case .etcd: [.start, .network, .messages, .disks, .stores, .settings]
        case .watchedEtcd: [.disks, .settings]
        case .program: [.start, .network, .messages, .commands]
        }
    }

    package var isEtcd: Bool { self == .etcd || self == .watchedEtcd }
}

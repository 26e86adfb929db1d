import ClusterControl
import Platform
import RaftCore
import RaftStorage
import RealNode

/// The nodes that a cluster starts with, and the identities of their disks.
struct ClusterPlan {
    /// The identities of the nodes, in ascending order.
    let identities: [Identity]
    /// The suffix of the clients' session names.
    let sessionSuffix: String
    /// Whether no node of the cluster has a disk yet.
    let isNew: Bool

    /// Finds the nodes whose disks are in `directory`, or plans a new cluster.
    init(directory: DataDirectory, options: LiveCluster.Options) throws {
        let found = try directory.identities()
        guard let first = found.first else {
            identities = ClusterPlan.fresh(count: options.nodes ?? LiveCluster.defaultSize)
            sessionSuffix = ""
            isNew = true
            return
        }
        let members = first.configuration.members
        if let wanted = options.nodes, wanted != members.count {
            throw CommandError(
                "\(directory.path) holds a cluster of \(members.count) nodes, not of \(wanted): leave out --nodes, or choose another directory"
            )
        }
        // A node whose directory is gone has forgotten its votes and entries, so that its new disk needs a new
        // incarnation, higher than all earlier ones. The time of day is.
        let incarnation = Incarnation.fromClock
        // The initial configuration lacks the nodes that were added to the cluster since.
        let last = (members.map(\.id) + found.map(\.node)).max() ?? first.node
        identities = (1...Int(last.rawValue)).map { number in
            let node = NodeID(number)
            return found.first { $0.node == node }
                ?? Identity(
                    cluster: first.cluster, node: node, incarnation: incarnation, configuration: first.configuration)
        }
        // The clients of this run need new session names: otherwise their writes would be taken for duplicates of
        // earlier ones.
        isNew = false
        sessionSuffix = ClientHost.randomSuffix
    }

    /// Returns the identities for a new cluster of `count` nodes.
    static func fresh(count: Int) -> [Identity] {
        let cluster = UInt64.random(in: .min ... .max)
        let configuration = Configuration(count: count)
        return configuration.members.map {
            Identity(cluster: cluster, node: $0.id, incarnation: $0.incarnation, configuration: configuration)
        }
    }
}

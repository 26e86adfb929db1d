import ClusterControl

// The facts about a cluster that its events don't report.

/// The facts that never change.
package struct ClusterTraits: Sendable {
    /// The capabilities that the cluster lacks, each with the reason.
    package let limits: [Capability: String]
    /// True if students' phones are the nodes.
    package var hasPhones: Bool = false
    /// True if the cluster has ports or a directory that the user has chosen.
    package var hasFixedPlace: Bool = false
    /// True if the cluster records the moments at which a branch can begin.
    package var recordsPast: Bool = false

    package init(limits: [Capability: String] = [:]) { self.limits = limits }

    package init(of cluster: any RunningCluster) {
        limits = cluster.limits
        hasPhones = cluster.hasPhones
        hasFixedPlace = cluster.hasFixedPlace
        recordsPast = cluster.past != nil
    }
}

/// The facts that change with commands, before their events arrive.
package struct FaultControl: Equatable, Sendable {
    /// True if `undo` would revert a fault of the user.
    package let canUndo: Bool
    /// True while the cluster gets random faults.
    package let hasChaos: Bool

    package init(canUndo: Bool = false, hasChaos: Bool = false) {
        self.canUndo = canUndo
        self.hasChaos = hasChaos
    }
}

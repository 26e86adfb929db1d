import ClusterControl

/// The facts about a cluster that never change, and that its events don't report.
package struct ClusterTraits: Sendable {
    /// The capabilities that the cluster lacks, each with the reason.
    package var limits: [Capability: String]
    /// True if students' phones are the nodes.
    package var hasPhones: Bool

    package init(limits: [Capability: String] = [:], hasPhones: Bool = false) {
        self.limits = limits
        self.hasPhones = hasPhones
    }

    package init(of cluster: any RunningCluster) { self.init(limits: cluster.limits, hasPhones: cluster.hasPhones) }
}

import RaftEvents

/// The state of a cluster after its events so far, and the audit of these events. The conditions of scripts test it,
/// and the screen shows it.
package struct AuditedState: Sendable {
    package private(set) var clusterState = ClusterState()
    package private(set) var audit = Audit()

    package init() {}

    /// Applies the next event to the state, and checks it.
    package mutating func apply(_ event: Event) {
        clusterState.apply(event)
        audit.check(event.kind, sequence: event.sequence)
    }

    /// Returns the state with the audit of the cluster's whole life.
    package func including(_ earlier: EarlierVerdict?) -> AuditedState {
        var whole = self
        whole.audit = audit.including(earlier)
        return whole
    }

    /// Ends the audit. No events follow.
    package mutating func finish() { audit.finish() }
}

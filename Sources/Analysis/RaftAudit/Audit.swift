import RaftEvents

/// The audit of a cluster's events, live or recorded. It checks the nodes' safety properties and the clients' results.
package struct Audit: Sendable {
    /// The verdict on the nodes.
    package var safety: SafetyVerdict { wire?.verdict ?? nodes.verdict }
    private var nodes = SafetyAudit()
    /// The audit of another program's nodes; `nil` for this program's own.
    private var wire: WireAudit?
    package private(set) var clients = ClientAudit()

    /// The findings from before the last reset, which started a new cluster.
    package private(set) var earlierFindings: [Finding] = []

    private var wasUndecided = false

    package init() {}

    /// Whether the check of linearizability has given up on a call, in any cluster so far, as if no events followed.
    package var isUndecided: Bool { wasUndecided || clients.finished.undecided > 0 }

    /// The reason for ``isUndecided``.
    package static let undecidedReason = "too many calls on one key were open at once to try all their orders"

    /// Whether the cluster was already running when observation began, so violations may be missed.
    package var isMidway: Bool { safety.isMidway }

    /// Whether the nodes run another program, so only observations from outside are judged.
    package var isFromOutside: Bool { wire != nil }

    /// Whether there was any evidence by which to judge `property`. Always true for this program's own nodes.
    package func isJudged(_ property: Property) -> Bool {
        guard isFromOutside else { return true }
        return property == .linearizability ? clients.checked > 0 : safety.judged.contains(property)
    }

    package mutating func check(_ kind: Event.Kind, sequence: UInt64) {
        if case .began(let began) = kind {
            clients.finish()
            wasUndecided = isUndecided
            earlierFindings += findings.prefix(max(0, Audit.earlierMax - earlierFindings.count))
            wire = began.engine == nil ? nil : WireAudit(began)
        }
        if wire == nil { nodes.check(kind, sequence: sequence) } else { wire?.check(kind, sequence: sequence) }
        clients.check(kind, sequence: sequence)
    }

    /// Ends the audit. No events follow.
    package mutating func finish() {
        wire?.finish()
        clients.finish()
    }

    private static let earlierMax = 40

    /// Returns the audit of a cluster's whole life. An earlier run without proof counts as one unchecked event or call.
    package func including(_ earlier: EarlierVerdict?) -> Audit {
        guard let earlier else { return self }
        var whole = self
        let findings = earlier.breaches.map { $0.finding }
        whole.nodes.verdict.findings = findings.filter { $0.property != .linearizability } + nodes.verdict.findings
        whole.clients.findings = findings.filter { $0.property == .linearizability } + clients.findings
        if !earlier.isSafetyProven { whole.nodes.verdict.unchecked += 1 }
        if !earlier.areCallsProven { whole.clients.unchecked += 1 }
        return whole
    }

    /// All violations in the present cluster, starting with those of the nodes.
    package var findings: [Finding] { safety.findings + clients.findings }

    /// Returns the first finding, in any cluster so far, whose property isn't in `tolerated`.
    package func firstFinding(besides tolerated: Set<Property>) -> Finding? {
        if earlierFindings.isEmpty, tolerated.isEmpty { return firstFinding }
        return (earlierFindings + findings).filter { !tolerated.contains($0.property) }
            .min { $0.sequence < $1.sequence }
    }

    /// All violations in the present cluster, as if no events followed. Calls without a result may have taken effect or
    /// not.
    package var findingsSoFar: [Finding] { safety.findings + clients.finished.findings }

    /// The first violation in the present cluster.
    package var firstFinding: Finding? {
        // This is called after every step, so it doesn't sort. Both lists are in the order of their events.
        let first = wire == nil ? nodes.verdict.findings.first : safety.findings.first
        guard let one = first, let other = clients.findings.first else { return first ?? clients.findings.first }
        return other.sequence < one.sequence ? other : one
    }
}

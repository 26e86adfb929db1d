import RaftCore

/// The verdict on a cluster at the end of an earlier run. The audit of a resumed cluster sees none of that run's events.
package struct EarlierVerdict: Hashable, Sendable, Codable {
    /// A ``Finding`` without its references to events.
    package struct Breach: Hashable, Sendable, Codable {
        package let property: Property
        let sentence: String
        let entry: LogIndex?

        var finding: Finding { Finding(property, sentence, sequence: 0, entry: entry) }
    }

    /// The first violation of each property.
    package private(set) var breaches: [Breach] = []
    /// True if all events were checked, and no node has skipped a rule. The harm of a skipped rule may show only later,
    /// when the evidence is gone.
    package private(set) var isSafetyProven: Bool = false
    /// True if all results of clients were checked, and none was stale.
    package private(set) var areCallsProven: Bool = false
    /// A committed entry without which a leader has committed others.
    package var overwrittenEntry: LogPosition?
    /// A committed entry that no log has, because its disks are wiped.
    package var missingEntry: LogPosition?

    /// The verdict on disks whose past wasn't seen.
    package static let unknown: EarlierVerdict = EarlierVerdict()

    private init() {}

    package init(of audit: Audit) {
        let clients = audit.clients.finished
        for finding in audit.findingsSoFar where !breaches.contains(where: { $0.property == finding.property }) {
            breaches.append(Breach(property: finding.property, sentence: finding.sentence, entry: finding.entry))
        }
        isSafetyProven = audit.safety.unchecked == 0 && !audit.safety.hasSkippedRule
        areCallsProven = clients.unchecked == 0 && clients.staleReads.isEmpty
    }

    /// The verdict after a further run that wasn't seen. What was broken stays broken.
    package var afterUnseenRun: EarlierVerdict {
        var rest = EarlierVerdict.unknown
        (rest.breaches, rest.overwrittenEntry) = (breaches, overwrittenEntry)
        return rest
    }

    /// Returns what remains after a replay of the run's commands, which has an audit of its own: the violations that the
    /// replay hasn't repeated.
    package func afterReplay(with audit: Audit) -> EarlierVerdict {
        let repeated = audit.findings.map { $0.property }
        var rest = EarlierVerdict()
        rest.breaches = breaches.filter { !repeated.contains($0.property) }
        rest.overwrittenEntry = overwrittenEntry
        (rest.isSafetyProven, rest.areCallsProven) = (true, true)
        return rest
    }
}

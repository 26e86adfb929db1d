import KeyValue
import RaftAudit
import RaftCore
import RaftEvents

/// Remembers how far each log was searched for a write. A condition that is checked after every event then reads each
/// entry only once.
package struct LogSearches {
    private struct Wanted: Hashable {
        let node: NodeID
        let key: Bytes
        let value: Bytes
    }

    private struct Answer {
        /// The ends of the log that was searched.
        let base: LogPosition
        let end: LogPosition
        let isFound: Bool
    }

    private var answers: [Wanted: Answer] = [:]

    package init() {}

    /// Forgets the logs of a cluster that was reset. Call this for each event.
    package mutating func apply(_ event: Event) { if case .began = event.kind { answers = [:] } }

    /// Whether a node's log writes `value` to `key`; `nil` if only an entry with unknown content could do so.
    mutating func finds(_ value: Bytes, for key: Bytes, on node: NodeState, _ audit: Audit) -> Bool? {
        let (log, wanted) = (node.log, Wanted(node: node.id, key: key, value: value))
        var start = LogIndex.zero
        // A log that still has the last entry of a search also has the same entries before it (paper §5.3).
        let logsMatch = audit.safety.findings.isEmpty
        if logsMatch, let old = answers[wanted], old.base == log.base, log.term(at: old.end.index) == old.end.term {
            if old.isFound || old.end == log.end { return old.isFound }
            start = old.end.index
        }
        let isFound = log.writes(value, to: key, after: start)
        answers[wanted] = isFound.map { Answer(base: log.base, end: log.end, isFound: $0) }
        return isFound
    }
}

import KeyValue
import RaftCore
import RaftEvents

/// The latest entries that repeat an earlier entry's write, because its client has sent it again. The store applies
/// only the first one (paper §8).
struct Retries: Sendable {
    private var positions: [LogPosition] = []

    private static let positionsMax = 64
    /// The number of earlier entries with which an entry is compared.
    private static let distanceMax = 32

    func contains(_ entry: LogPosition) -> Bool { positions.contains(entry) }

    /// Applies an event that `state` doesn't include yet.
    mutating func apply(_ event: Event, before state: ClusterState) {
        guard case .node(let id, _, let change) = event.kind, let node = state[id] else { return }
        switch change {
        case .raft(.appended(let appended)) where node.role == .leader:
            if Retries.areSkipped(in: state) { addRetries(among: appended.entries, from: appended.first, to: node.log) }
        // The rule may have changed meanwhile, or the entry was on the disk at the start.
        case .applied(let applied):
            guard let term = node.log.term(at: applied.index) else { return }
            let position = LogPosition(term: term, index: applied.index)
            if applied.isDuplicate { add(position) } else { positions.removeAll { $0 == position } }
        default: break
        }
    }

    /// Whether the store will skip an entry that a leader appends to this log.
    static func isSkipped(_ entry: ObservedEntry, after log: LogState, in state: ClusterState) -> Bool {
        guard areSkipped(in: state), let write = entry.write else { return false }
        return latestWrites(in: log).contains { $0 == write }
    }

    private static func areSkipped(in state: ClusterState) -> Bool {
        state.settings?.rulesOff.contains(Rule.exactlyOnce.name) != true
    }

    private static func latestWrites(in log: LogState) -> [(client: String, sequence: UInt64)] {
        (0..<min(UInt64(distanceMax), log.last.rawValue)).compactMap {
            log.entry(at: LogIndex(log.last.rawValue - $0))?.write
        }
    }

    /// Compares the entries that a leader appends with its log, and with each other.
    private mutating func addRetries(among entries: [ObservedEntry], from first: LogIndex, to log: LogState) {
        let added = entries.enumerated().suffix(Retries.distanceMax).compactMap { offset, entry in
            entry.write.map { (position: LogPosition(term: entry.term, index: first.advanced(by: offset)), write: $0) }
        }
        guard !added.isEmpty else { return }
        var earlier = Retries.latestWrites(in: log)
        for (position, write) in added {
            if earlier.contains(where: { $0 == write }) { add(position) }
            earlier.append(write)
        }
    }

    private mutating func add(_ position: LogPosition) {
        if !contains(position) { positions = positions.suffix(Retries.positionsMax - 1) + [position] }
    }
}

extension ObservedEntry {
    /// The session and the number of the write; `nil` if it has no session, or is too long to decode often.
    fileprivate var write: (client: String, sequence: UInt64)? {
        guard byteCount <= 8_192, let command, !command.client.isEmpty else { return nil }
        return (command.client, command.sequence)
    }
}

import KeyValue
import RaftCore
import RaftEvents

/// The latest entries that have left the store unchanged because their condition didn't hold, such as a `setnx` of a key
/// that exists.
struct FailedWrites: Sendable {
    private var positions: [LogPosition] = []

    /// More than the entries that have a column of their own.
    private static let positionsMax = 128

    func contains(_ entry: LogPosition) -> Bool { positions.contains(entry) }

    /// - Parameter node: The node before it has applied the entry.
    mutating func apply(_ applied: Applied, by node: NodeState) {
        guard let key = applied.key, !applied.isDuplicate, Owner(ofKey: key) == .user else { return }
        guard node.store.knows(key), node.store[key] == applied.value, let entry = node.log.entry(at: applied.index)
        else { return }
        let position = LogPosition(term: entry.term, index: applied.index)
        guard !contains(position), let operation = entry.command?.operation,
            operation.hasFailed(leaving: applied.value)
        else { return }
        positions = positions.suffix(FailedWrites.positionsMax - 1) + [position]
    }
}

extension KeyValue.Operation {
    /// Returns true if the operation must have failed, given that its key had this value before and after it.
    fileprivate func hasFailed(leaving value: Bytes?) -> Bool {
        switch self {
        case .set, .delete: false
        case .setIfAbsent: true
        case .compareAndSet(_, let old, _): value != old
        case .increment(_, let amount): amount != 0
        }
    }
}

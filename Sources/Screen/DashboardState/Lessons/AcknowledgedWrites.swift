import KeyValue
import RaftCore
import RaftEvents

/// The writes that clients got an "ok" for, and those of them that a later leader lacks (paper, Figure 3).
package struct AcknowledgedWrites: Sendable {
    /// The counts after the event at a timeline index.
    package typealias Count = (index: Int, promised: Int, lost: Int)

    private var open: [UInt64: KeyValue.Operation] = [:]
    /// The entries of the promises that are kept so far, each with the latest term at its time.
    private var kept: [(entry: LogPosition, term: Term)] = []
    private var counts: [Count] = []

    /// A lesson's load writes far less. A user's own can run for hours.
    private static let keptMax = 10_000

    /// Returns the counts at a timeline index.
    package func count(at index: Int) -> Count { counts.last { $0.index <= index } ?? (0, 0, 0) }

    /// Applies an event that `state` already includes.
    mutating func apply(_ event: Event, index: Int, given state: ClusterState) {
        var (_, promised, lost) = count(at: .max)
        switch event.kind {
        case .began: (open, kept, promised, lost) = ([:], [], 0, 0)
        case .called(let call):
            if case .write(let operation) = call.request { open[call.call] = operation }
            return
        case .returned(let answer):
            guard let operation = open.removeValue(forKey: answer.call), answer.result.isOK else { return }
            promised += 1
            if let entry = AcknowledgedWrites.entry(of: operation, in: state) {
                kept.append((entry, state.nodes.map { $0.term }.max() ?? .zero))
            }
        case .node(let id, let term, .raft(.roleChanged(let change))) where change.role == .leader:
            guard let log = state[id]?.log else { return }
            let before = kept.count
            kept.removeAll {
                $0.term < term && $0.entry.index > log.base.index && log.term(at: $0.entry.index) != $0.entry.term
            }
            lost += before - kept.count
        default: return
        }
        counts.append((index, promised, lost))
        if kept.count > 2 * AcknowledgedWrites.keptMax { kept.removeFirst(AcknowledgedWrites.keptMax) }
        if counts.count > 2 * AcknowledgedWrites.keptMax { counts.removeFirst(AcknowledgedWrites.keptMax) }
    }

    /// Returns the latest committed entry with an operation.
    private static func entry(of operation: KeyValue.Operation, in state: ClusterState) -> LogPosition? {
        for node in state.nodes.sorted(by: { $0.commit > $1.commit }) {
            var index = node.isRunning ? node.commit : node.log.last
            while let entry = node.log.entry(at: index) {
                if entry.command?.operation == operation { return LogPosition(term: entry.term, index: index) }
                index = index.previous
            }
        }
        return nil
    }
}

import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import Script

/// The conditions by which a script follows one write.
///
/// They name its key and value if these identify it. Otherwise they name its index, which a replay has only if it has
/// all earlier entries.
struct PinnedWrite {
    private let round: Round
    private let operation: Operation
    private let index: LogIndex
    private let old: Bytes?
    /// `nil` unless the write is a `set`, and no other command is the same.
    private var uniqueValue: Bytes?

    /// Returns `nil` for an election, and if no condition can identify the write.
    init?(_ round: Round, in transcript: Transcript) {
        guard case .write(let operation, let index, _, let old) = round.subject else { return nil }
        self.round = round
        self.operation = operation
        self.index = index
        self.old = old
        let count = transcript.steps.count { step in
            if case .client(let client) = step.command { client.request == .write(operation) } else { false }
        }
        if case .set(_, let value) = operation, count == 1, value != old { uniqueValue = value }
        guard uniqueValue != nil || transcript.hasAllEntries else { return nil }
    }

    func isStored(on node: NodeID) -> Condition {
        guard let uniqueValue else { return .number(.last, .node(node), .atLeast, index.rawValue) }
        return .key(operation.key, isEqual: true, uniqueValue, .entry, on: .node(node))
    }

    var isCommitted: Condition {
        guard let uniqueValue else { return .number(.commit, .node(round.node), .atLeast, index.rawValue) }
        return .key(operation.key, isEqual: true, uniqueValue, .value, on: .node(round.node))
    }

    /// Returns what has become of the write in the end; `nil` if that is still open.
    func fate(at leader: NodeState) -> Condition? {
        guard leader.commit >= index || leader.commitTerm ?? .zero > round.term else { return nil }
        let (key, written) = (operation.key, operation.applied(to: old).value)
        let value = leader.store[key]
        let isOverwritten = value != old && value != written
        if isOverwritten, let uniqueValue, leader.log.base.index < index,
            let isInLog = leader.log.contains(where: { $0.command?.operation == operation })
        {
            return .key(key, isEqual: isInLog, uniqueValue, .entry, on: nil)
        }
        if let uniqueValue { return .key(key, isEqual: value == uniqueValue, uniqueValue, .value, on: nil) }
        return (value ?? written ?? old).map { .key(key, isEqual: value != nil, $0, .value, on: nil) }
    }
}

extension Transcript {
    /// Returns the fate of the write or the election that the last what-if has interrupted; `nil` if it is open.
    func fate(in state: ClusterState) -> Condition? {
        guard let fault = firstFaults.last, let leader = state.leader, omitted == 0 else { return nil }
        guard let round = steps[fault].progress?.round, let write = PinnedWrite(round, in: self) else {
            return .leads(leader.id)
        }
        return write.fate(at: leader)
    }

    /// Returns the lines that check that fate.
    func ending(in state: ClusterState) -> [String] {
        guard let fate = fate(in: state) else { return [] }
        // A client's retry or the new leader's first commit may come later than in the original.
        let waits: [Statement.Kind] =
            frozen == nil ? [.wait(for: state.isConverged ? .and(fate, .converged) : fate)] : []
        return ["# The end of the what-if:"] + (waits + [.expect(fate)]).map { $0.description }
    }
}

import KeyValue
import RaftCore
import RaftEvents

// The causes of client results.

extension CauseSearch {
    func cause(of answer: ClientReturn) -> Int? {
        let called = nearest {
            guard case .called(let call) = events[$0].kind else { return isBeginning($0) }
            return call.client == answer.client && call.call == answer.call
        }
        guard let called, case .called(let call) = events[called].kind else { return nil }
        switch call.request {
        case .write(let operation):
            let cause =
                answer.result == .unknown
                ? call.via == nil ? nil : lossOfTheWrite(operation, call, since: called)
                : application(of: operation, call, answer, since: called)
            return cause ?? called
        case .get(_, let mode), .keys(_, let mode, _):
            guard mode.isLinearizable, answer.result.isAnswer else { return called }
            return confirmation(since: called) ?? called
        }
    }

    /// Returns the first event since the call in which any node applied the write. A leader applies an entry before its
    /// followers learn that it is committed.
    private func application(
        of operation: KeyValue.Operation, _ call: ClientCall, _ answer: ClientReturn, since called: Int
    ) -> Int? {
        (called..<events.count).first { index in
            guard case .node(_, _, .applied(let applied)) = events[index].kind, applied.key == operation.key,
                applied.client == nil || applied.client?.prefix(while: { $0 != "~" }) == call.client[...]
            else { return false }
            return applied.isDuplicate || applied.value == operation.value(after: answer.result)
        }
    }

    /// Returns the event that made the result of a write unknown: the node that had received it stopped, or lost its
    /// leadership.
    private func lossOfTheWrite(_ operation: KeyValue.Operation, _ call: ClientCall, since called: Int) -> Int? {
        // The leader that appended the write first. Its followers append it later, and what happens to them doesn't
        // matter.
        var taker: NodeID?
        for index in called..<events.count {
            guard case .node(let node, _, let event) = events[index].kind, taker == nil || node == taker else {
                continue
            }
            switch event {
            case .raft(.appended(let appended)) where taker == nil:
                if appended.entries.contains(where: { $0.isOperation(operation, of: call.client) }) { taker = node }
            case .stopped, .failed, .raft(.halted), .raft(.snapshotInstalled):
                if taker == node || taker == nil && call.via == node { return index }
            case .raft(.roleChanged(let change)): if taker == node, change.role == .follower { return index }
            default: break
            }
        }
        return nil
    }

    /// Returns the event that confirmed a read: a majority confirmed the leader's read round, or the leader's read
    /// index response arrived.
    private func confirmation(since called: Int) -> Int? {
        nearest(until: { $0 <= called }) { index in
            switch events[index].kind {
            case .node(_, _, .raft(.readRound(let step))): step.isConfirmed
            case .delivered(let delivered):
                isDelivery(at: index, to: delivered.to) { $0.kind == .readIndexResponse && $0.index != nil }
            default: false
            }
        }
    }
}

extension KeyValue.Operation {
    /// Returns the key's value after this operation returned `result`; `nil` if the key no longer exists.
    fileprivate func value(after result: ClientResult) -> Bytes? {
        switch self {
        case .set(_, let value): value
        case .delete: nil
        case .increment: if case .value(let value) = result { value } else { nil }
        case .compareAndSet(_, _, let new), .setIfAbsent(_, let new):
            if case .mismatch(let value) = result { value } else { new }
        }
    }
}

extension ObservedEntry {
    fileprivate func isOperation(_ operation: KeyValue.Operation, of client: String) -> Bool {
        guard let command else { return false }
        return command.operation == operation && command.isOf(client)
    }
}

import KeyValue
import RaftCore
import RaftEvents

// The causes of messages between another program's nodes, as far as they can be observed from outside.

extension CauseSearch {
    func foreignCause(of sent: MessageSent) -> Int? {
        let message = sent.message
        let (node, peer) = (message.from, message.to)
        switch message.kind {
        case .voteRequest, .voteResponse: return cause(of: sent)
        case .append where message.entries == nil: return foreignHeartbeatCause(message)
        case .append: return foreignAppendCause(message)
        case .appendResponse:
            guard let request = sent.replyTo else { return foreignAnswerCause(message) }
            return nearest {
                if case .delivered(let delivered) = events[$0].kind { delivered.number == request } else { false }
            }
        case .snapshot: return delivery(to: node, from: peer) { $0.kind == .appendResponse }
        case .timeoutNow: return orderToTransfer(to: peer, from: node)
        case .readIndexRequest: return openCall(at: node) { $0.readMode?.isLinearizable == true }
        case .readIndexResponse:
            return delivery(to: node) {
                $0.kind == .appendResponse && $0.context != nil && $0.context == message.context
            }
                ?? delivery(to: node, from: peer) { $0.kind == .readIndexRequest && $0.context == message.context }
        case .proposal:
            if message.entries?.first?.isName(of: node) == true { return nearest { isStart(of: node, at: $0) } }
            return openCall(at: node) { request in message.entries?.contains { $0.isWrite(of: request) } == true }
        case .snapshotResponse, .transferRequest, .other: return nil
        }
    }

    /// Returns the last call without a result that `node` may have received, and for whose request `fits` is true.
    private func openCall(at node: NodeID, _ fits: (Request) -> Bool) -> Int? {
        var answered: Set<UInt64> = []
        return nearest { index in
            switch events[index].kind {
            case .returned(let answer): answered.insert(answer.call)
            case .called(let call) where !answered.contains(call.call):
                return (call.via == nil || call.via == node) && fits(call.request)
            default: break
            }
            return false
        }
    }

    /// Returns the cause of a heartbeat: the sender's election or, if the heartbeat has a context, the read that this
    /// identifies.
    private func foreignHeartbeatCause(_ message: RecordedMessage) -> Int? {
        guard let context = message.context else { return election(of: message.from) }
        return delivery(to: message.from) { $0.kind == .readIndexRequest && $0.context == context }
            ?? openCall(at: message.from) { $0.readMode?.isLinearizable == true }
    }

    /// Returns the cause of a message with entries: the call or the election that made the leader append the last of
    /// them. If that entry was sent before, or there are no entries, returns the follower's last response, the commit
    /// that the message reports, or the election.
    private func foreignAppendCause(_ message: RecordedMessage) -> Int? {
        let (node, peer) = (message.from, message.to)
        let answer = nearest(inLifeOf: node) { index in
            switch observation(at: index, on: node) {
            case .committed(let committed)? where message.entries?.isEmpty == true: committed.to == message.commit
            case .roleChanged(let change)?: change.role == .leader
            default: isDelivery(at: index, to: node, from: peer) { $0.kind == .appendResponse }
            }
        }
        guard let entry = message.entries?.last else { return answer }
        let logIndex = message.entryRange.upperBound.previous
        let isOld = nearest(inLifeOf: node) { index in
            switch events[index].kind {
            case .node(node, _, .raft(.committed(let committed))): committed.to >= logIndex
            case .sent(let sent):
                sent.message.from == node && sent.message.to == peer && sent.message.term == message.term
                    && sent.message.entry(at: logIndex) != nil
            default: false
            }
        }
        guard isOld == nil else { return answer }
        return proposal(of: entry, at: logIndex, on: node)
            ?? nearestObservation(on: node) {
                guard case .appended(let new) = $0 else { return false }
                return new.first <= logIndex && logIndex < new.first.advanced(by: new.entries.count)
            } ?? answer
    }

    /// Returns the message that a follower acknowledges or rejects.
    private func foreignAnswerCause(_ message: RecordedMessage) -> Int? {
        func request(_ fits: (RecordedMessage) -> Bool) -> Int? {
            delivery(to: message.from, from: message.to) { $0.isFromLeader && fits($0) }
        }
        if let match = message.match {
            return request { $0.term == message.term && $0.end == match }
                // A follower acknowledges all entries that it knows to be committed, even if the message contains
                // fewer.
                ?? request { $0.term == message.term && $0.end.map { $0 < match } ?? false }
        }
        if let rejected = message.rejected { return request { $0.previous?.index == rejected } }
        return request { $0.term == message.term && $0.isWithoutEntries && $0.context == message.context }
            // The response to a leader of an earlier term contains only the follower's own term.
            ?? request { $0.term < message.term }
    }

    /// Returns the command to transfer leadership to `target`, or to start its election; `nil` if the last such command
    /// was already carried out.
    private func orderToTransfer(to target: NodeID, from node: NodeID) -> Int? {
        let index = nearest { index in
            switch events[index].kind {
            case .command(let command):
                (command.name == .timeout || command.name == .transfer) && isNamed(target, at: index)
            case .sent(let sent): sent.message.kind == .timeoutNow && sent.message.to == target
            default: false
            }
        }
        return index.flatMap { command(at: $0) == nil ? nil : $0 }
    }
}

extension RecordedMessage {
    /// The last entry in the follower's log after the message; `nil` for a heartbeat.
    fileprivate var end: LogIndex? {
        if kind == .snapshot { return last?.index }
        return entries == nil ? nil : entryRange.upperBound.previous
    }

    /// Whether it is a heartbeat. etcd has a separate message type for these.
    fileprivate var isWithoutEntries: Bool { kind == .append && entries == nil }
}

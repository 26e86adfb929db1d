import KeyValue
import RaftCore
import RaftEvents

// The causes of a message, of its arrival and of its loss.

extension CauseSearch {
    /// Returns the event that sent the message with this number.
    func sending(of number: UInt64, before end: Int? = nil) -> Int? {
        nearest(before: end) { if case .sent(let sent) = events[$0].kind { sent.number == number } else { false } }
    }

    /// Whether the event at `index` is the delivery to `node` of a message for which `fits` is true. If `peer` is
    /// given, it must be the sender. If the event that sent the message is no longer stored, its content is unknown;
    /// the result is then true for this program's nodes, and false for another program's.
    func isDelivery(at index: Int, to node: NodeID, from peer: NodeID? = nil, _ fits: (RecordedMessage) -> Bool) -> Bool
    {
        guard case .delivered(let delivered) = events[index].kind, delivered.to == node,
            peer == nil || delivered.from == peer
        else { return false }
        guard let start = sending(of: delivered.number, before: index), case .sent(let sent) = events[start].kind else {
            return showsDecisions
        }
        return fits(sent.message)
    }

    /// Returns the last delivery to `node`, since the node's last start, of a message for which `fits` is true.
    func delivery(
        to node: NodeID, from peer: NodeID? = nil, before end: Int? = nil, _ fits: (RecordedMessage) -> Bool
    ) -> Int? {
        nearest(inLifeOf: node, before: end) { isDelivery(at: $0, to: node, from: peer, fits) }
    }

    // MARK: - Sent

    func cause(of sent: MessageSent) -> Int? {
        if sent.copyOf != nil { return nearestCommand { $0.name == .duplicate } }
        let message = sent.message
        let (node, peer) = (message.from, message.to)
        switch message.kind {
        case .append where message.isHeartbeat, .snapshot where message.isHeartbeat: return heartbeatCause(message)
        case .voteRequest:
            return nearestObservation(on: node) {
                guard case .roleChanged(let change) = $0 else { return false }
                return change.role == (message.isPreVote == true ? .precandidate : .candidate)
            }
        case .voteResponse:
            return nearestObservation(on: node) {
                guard case .voteCast(let cast) = $0 else { return false }
                return cast.candidate == peer && cast.isPreVote == (message.isPreVote ?? false)
                    && cast.isGranted == message.isGranted
            }
        case .append: return appendCause(message)
        case .appendResponse: return acknowledgementCause(message)
        case .timeoutNow:
            return nearestObservation(on: node) {
                if case .transfer(let step) = $0 { step.target == peer && step.stage == .timeoutNowSent } else { false }
            }
        case .snapshot:
            return nearestObservation(on: node) {
                guard case .progressed(let progressed) = $0, progressed.peer == peer else { return false }
                return progressed.installing?.last == message.last
                    && progressed.installing?.received == message.offset
            }
        case .snapshotResponse:
            return nearest(inLifeOf: node) {
                if case .snapshotReceived(let received)? = observation(at: $0, on: node) {
                    return received.leader == peer && received.last == message.last
                        && received.received == message.received
                }
                return isDelivery(at: $0, to: node, from: peer) { $0.kind == .snapshot }
            }
        case .readIndexRequest: return nearest { isRead(at: $0, on: node) }
        case .readIndexResponse: return readAnswerCause(message)
        case .proposal, .transferRequest, .other: return nil
        }
    }

    /// Whether a client started a linearizable read at `index` that `node` may have received.
    func isRead(at index: Int, on node: NodeID) -> Bool {
        guard case .called(let call) = events[index].kind else { return false }
        return call.request.readMode?.isLinearizable == true && (call.via == nil || call.via == node)
    }

    /// Returns the index of the event that caused a heartbeat. The leader sends heartbeats to confirm that it still leads
    /// before it answers a read, and otherwise because it was elected.
    private func heartbeatCause(_ message: RecordedMessage) -> Int? {
        let asking = nearestInTurn {
            guard case .readRound(let step)? = observation(at: $0, on: message.from) else { return false }
            return step.round == message.round && step.peer == nil && !step.isConfirmed
        }
        return asking ?? election(of: message.from)
    }

    /// Returns the event with which `node` became leader, in `term` if that is given. That may be long ago.
    func election(of node: NodeID, in term: Term? = nil) -> Int? {
        nearest(inLifeOf: node) {
            guard case .node(node, let present, .raft(.roleChanged(let change))) = events[$0].kind else { return false }
            return change.role == .leader && (term == nil || term == present)
        }
    }

    /// Returns the cause of sending entries: the leader appended them, or the receiver's progress changed.
    private func appendCause(_ message: RecordedMessage) -> Int? {
        let (node, peer) = (message.from, message.to)
        var progress: Int?
        let index = nearest(inLifeOf: node) { index in
            switch observation(at: index, on: node) {
            case .appended(let appended)?:
                return (appended.first..<appended.end).contains(message.entryRange.lowerBound)
                    && appended.entries.last?.term == message.term
            case .progressed(let progressed)? where progressed.peer == peer && isTogether(index):
                progress = index
                return false
            case .roleChanged(let change)?: return change.role == .leader
            default: return isDelivery(at: index, to: node, from: peer) { $0.isAnswerToAppend }
            }
        }
        guard let index, case .delivered = events[index].kind, let progress, progress > index else { return index }
        return progress
    }

    /// Returns the cause of a response to entries: the leader's message, or a disk write.
    private func acknowledgementCause(_ message: RecordedMessage) -> Int? {
        let (node, peer) = (message.from, message.to)
        if let match = message.match {
            return nearest(inLifeOf: node) { index in
                switch observation(at: index, on: node) {
                case .persisted(let persisted)?: persisted.index == match && isTogether(index)
                case .compacted?: isTogether(index)
                default:
                    isDelivery(at: index, to: node, from: peer) { $0.isFromLeader && $0.term == message.term }
                }
            }
        }
        if message.lost != nil {
            return delivery(to: node, from: peer) { $0.kind == .append && $0.term == message.term }
        }
        return nearestObservation(on: node) {
            guard case .appendRejected(let rejected) = $0 else { return false }
            return rejected.leader == peer && rejected.previous.index == message.rejected
        }
    }

    /// Returns the cause of a read index response: a majority confirmed the leader, the leader lost its leadership, or
    /// the request arrived.
    private func readAnswerCause(_ message: RecordedMessage) -> Int? {
        let (node, peer) = (message.from, message.to)
        return nearest(inLifeOf: node) { index in
            switch observation(at: index, on: node) {
            case .readRound(let step)?: step.isConfirmed && message.index != nil && isTogether(index)
            case .roleChanged(let change)?: change.role == .follower && message.index == nil && isTogether(index)
            default:
                isDelivery(at: index, to: node, from: peer) {
                    $0.kind == .readIndexRequest && $0.context == message.context
                }
            }
        }
    }

    // MARK: - Lost

    func cause(of lost: MessageLost) -> Int? {
        switch lost.reason {
        case .cut: cutCause(of: lost) ?? sending(of: lost.number)
        case .chance: link(of: lost) { $0.loss > 0 } ?? sending(of: lost.number)
        case .unreachable, .senderStopped: downCause(of: lost) ?? sending(of: lost.number)
        case .full: sending(of: lost.number)
        case .dropped: nearestCommand { $0.name == .drop }
        }
    }

    /// Returns the event that cut the link of a lost message. For messages that the cut itself lost, returns the
    /// command, because the event of the cut comes after theirs.
    private func cutCause(of lost: MessageLost) -> Int? {
        link(of: lost, { $0.isCut }) ?? nearestCommand { $0.has(.cutsLinks) && $0.names(from: lost.from, to: lost.to) }
    }

    /// Returns the event that stopped the receiver or the sender, or the command for it: the node's own event can come
    /// after those of the messages that its stop loses.
    private func downCause(of lost: MessageLost) -> Int? {
        var up: Set<NodeID> = []
        let ends = [lost.from, lost.to]
        var isFound = false
        let index = nearest { index in
            switch events[index].kind {
            case .began: return true
            case .node(let node, _, .started): if ends.contains(node) { up.insert(node) }
            case .node(let node, _, .stopped), .node(let node, _, .failed):
                isFound = ends.contains(node) && !up.contains(node)
            case .command(let command):
                isFound =
                    command.has(.stopsNodes)
                    && ends.contains { isNamed($0, at: index) && !up.contains($0) }
            default: break
            }
            return isFound || up.count == 2
        }
        return isFound ? index : nil
    }

    /// Returns the event with the latest state of a lost message's link; `nil` unless `fits` is true for this state.
    private func link(of lost: MessageLost, _ fits: (LinkState) -> Bool) -> Int? {
        let index = nearest(until: isBeginning) {
            if case .link(let state) = events[$0].kind { state.from == lost.from && state.to == lost.to } else { false }
        }
        guard let index, case .link(let state) = events[index].kind, fits(state) else { return nil }
        return index
    }
}

extension Appended {
    /// The index after the last entry.
    var end: LogIndex { first.advanced(by: entries.count) }
}

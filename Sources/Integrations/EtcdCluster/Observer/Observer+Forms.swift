import RaftCore
import RaftEvents

// Converts etcd's messages to the form that all messages have in events.

extension Observer {
    mutating func told(_ wire: WireMessage) -> RecordedMessage {
        let message = wire.message
        var told = RecordedMessage(
            kind(of: message.type), named: message.type.description, from: wire.from, to: wire.to,
            term: Term(message.term))
        let position = LogPosition(term: Term(message.logTerm), index: LogIndex(message.index))
        switch message.type {
        case .vote, .preVote:
            (told.isPreVote, told.last) = (message.type == .preVote, position)
            told.ignoresLeader = message.context.elementsEqual("CampaignTransfer".utf8)
        case .voteResponse, .preVoteResponse:
            (told.isPreVote, told.isGranted) = (message.type == .preVoteResponse, !message.reject)
        case .append:
            (told.previous, told.commit) = (position, LogIndex(message.commit))
            told.entries = message.entries.map { observed($0) }
        case .heartbeat:
            told.commit = LogIndex(message.commit)
            if sharesReadNames { told.context = name(message.context) }
        case .heartbeatResponse: if sharesReadNames { told.context = name(message.context) }
        case .appendResponse where message.reject:
            told.rejected = position.index
            told.hint = LogPosition(term: Term(message.logTerm), index: LogIndex(message.rejectHint))
        // A member that is in a later term answers without an index.
        case .appendResponse: told.match = message.index > 0 ? position.index : nil
        case .snapshot: told.last = message.snapshot
        case .propose: told.entries = message.entries.map { observed($0, isProposed: true) }
        // The identifier of a read request is sent as the data of an entry.
        case .readIndex: told.context = name(message.entries.first?.data ?? [])
        case .readIndexResponse:
            (told.context, told.index) = (name(message.entries.first?.data ?? []), position.index)
        default: break
        }
        return told
    }

    /// Converts an entry for an event.
    mutating func observed(_ entry: RaftEntry, isProposed: Bool = false) -> ObservedEntry {
        let (ids, ports) = (ids, nodesByPort)
        return entries.observed(entry, isProposed: isProposed) { content in
            var names: [UInt64: NodeID] = [:]
            if case .memberChanges(let changes) = content {
                for change in changes { names[change.member] = change.node(ids, ports) }
            }
            return content.summary { (names[$0] ?? ids[$0])?.description }
        }
    }

    /// Returns the number that identifies a read request.
    private func name(_ context: [UInt8]) -> UInt64? {
        context.count == 8 ? context.reduce(0) { $0 << 8 | UInt64($1) } : nil
    }

    private func kind(of type: MessageType) -> RecordedMessage.Kind {
        switch type {
        case .vote, .preVote: .voteRequest
        case .voteResponse, .preVoteResponse: .voteResponse
        case .append, .heartbeat: .append
        case .appendResponse, .heartbeatResponse: .appendResponse
        case .snapshot: .snapshot
        case .timeoutNow: .timeoutNow
        case .readIndex: .readIndexRequest
        case .readIndexResponse: .readIndexResponse
        case .propose: .proposal
        case .transferLeader: .transferRequest
        default: .other
        }
    }
}

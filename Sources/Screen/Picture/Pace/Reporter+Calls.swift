import KeyValue
import RaftCore
import RaftEvents

// The news of writes, reads and changes of members. Of several calls at once, the latest is reported.

extension Reporter {
    /// The number of newly committed entries among which one is looked for that is worth naming.
    private static let searchedMax: UInt64 = 8

    mutating func callNews(in event: NodeEvent, of node: NodeState, _ state: ClusterState, _ recent: RecentEvents)
        -> [News]
    {
        guard node.role == .leader, case .raft(let observation) = event else { return [] }
        switch observation {
        case .appended(let appended): return news(in: appended, of: node, state, recent.calls)
        case .committed(let committed): return news(in: committed, of: node, state, recent)
        case .readRound(let step) where step.voters > 1 && step.reads > 0:
            // A follower repeats its request until it has the answer, so one read may cause several rounds.
            guard step.isConfirmed || step.peer == nil, let read = state.openCalls.last(where: { $0.request.isRead }),
                isNew(.readRound(call: read.call, isConfirmed: step.isConfirmed), in: state)
            else { return [] }
            guard step.isConfirmed else { return [.checkedLeadership(node.id)] }
            return [.confirmedLeader(node.id, by: step.confirmedBy.count, of: step.voters)]
        default: return []
        }
    }

    mutating func callNews(in message: RecordedMessage, _ state: ClusterState) -> [News] {
        if message.kind == .readIndexRequest, let read = state.openCalls.last(where: { $0.request.isRead }) {
            return isNew(.forwarding(call: read.call), in: state)
                ? [.forwardedRead(message.from, leader: message.to)] : []
        }
        guard let (position, name) = unconfirmed, message.kind == .appendResponse, message.term == position.term,
            message.match ?? .zero >= position.index
        else { return [] }
        unconfirmed = nil
        return [.stored(message.from, name, leader: message.to)]
    }

    mutating func news(in answer: ClientReturn, _ state: ClusterState, _ calls: RecentCalls) -> [News] {
        guard let record = calls[answer.call], record.call.client == answer.client, !calls.isOvertaken(record),
            answer.result != .unknown || isNew(.result(call: answer.call), in: state)
        else { return [] }
        let write = record.call.request.isRead && record.overlapped?.isRead == false ? record.overlapped : nil
        return [.answered(answer.node, record.call.request, answer.result, during: write)]
    }

    private mutating func news(in appended: Appended, of leader: NodeState, _ state: ClusterState, _ calls: RecentCalls)
        -> [News]
    {
        guard let entry = appended.entries.last, !entry.isInternal(state, calls) else { return [] }
        let position = LogPosition(term: entry.term, index: appended.first.advanced(by: appended.entries.count - 1))
        let isAlone = (leader.members ?? state.members).members.count == 1
        let sending: [News] = isAlone ? [] : [.sends(leader.id, position, entry.subject)]
        if entry.isNoop, state.name(of: entry) == nil {
            return isAlone ? [] : [.sends(leader.id, position, "entry \(position.index)")]
        }
        if entry.isNoop { return isNew(.noop, in: state) ? sending : [] }
        guard entry.isCommand else { return sending }
        let record = calls.records.last { $0.result == nil && entry.contains($0.call.request) }
        // A client that waits sends its write again and again, and a leader that was paused reads an old attempt.
        guard record?.entries.contains(where: { $0.term >= entry.term }) != true else { return [] }
        if let record, calls.isOvertaken(record) { return [] }
        if Retries.isSkipped(entry, after: leader.log, in: state) { return [.retried(leader.id, entry.subject)] }
        unconfirmed = (position, entry.subject)
        if record?.entries.isEmpty == false { return [.askedAgain(leader.id, entry.subject)] + sending }
        return
            (record.map { [.askedToWrite(leader.id, redirectedBy: $0.node == leader.id ? $0.redirectedBy : nil)] } ?? [])
            + sending
    }

    private func news(in committed: Committed, of leader: NodeState, _ state: ClusterState, _ recent: RecentEvents)
        -> [News]
    {
        func isRetry(_ index: LogIndex) -> Bool {
            leader.log.term(at: index).map { recent.retries.contains(LogPosition(term: $0, index: index)) } ?? false
        }
        let next = committed.to.next
        guard leader.log.entry(at: next)?.isCommand != true || isRetry(next) else { return [] }
        // A later leader learns again what is committed. Without an earlier run's word, that may be all it has inherited.
        let known = max(recent.committed(in: state), state.began?.committed == nil ? inherited : .zero)
        let latestTerm = max(leader.term, recent.lastLeader?.term ?? .zero)
        var index = committed.to
        while index > committed.from, committed.to.rawValue - index.rawValue < Reporter.searchedMax {
            if let entry = leader.log.entry(at: index), !entry.isNoop, !entry.isInternal(state, recent.calls),
                !isRetry(index)
            {
                guard index > known || entry.term == latestTerm else { return [] }
                // An entry of an earlier term is committed with a later one, and not by its copies (paper §5.4.2).
                let isCounted = entry.term == leader.term && leader.members?.isJoint != true
                let position = LogPosition(term: entry.term, index: index)
                if entry.term < leader.term, leader.log.term(at: committed.to) == leader.term {
                    return [.committedOlder(leader.id, position, entry.subject)]
                }
                let stored = isCounted ? committed.stored : nil
                return [.committed(leader.id, position, entry.subject, stored: stored, voters: committed.voters)]
            }
            index = index.previous
        }
        return []
    }
}

extension RecentCalls {
    /// Whether a later call of the same kind is open.
    fileprivate func isOvertaken(_ record: Record) -> Bool {
        records.contains {
            $0.result == nil && $0.call.call > record.call.call && $0.call.request.isRead == record.call.request.isRead
        }
    }
}

extension ObservedEntry {
    /// Whether the entry is etcd's, and no call has asked for it.
    fileprivate func isInternal(_ state: ClusterState, _ calls: RecentCalls) -> Bool {
        state.isForeign && !state.isDerived && !calls.records.contains { contains($0.call.request) }
    }

    var isNoop: Bool { content == .payload(.noop) }

    /// The entry's name in a sentence.
    fileprivate var subject: String {
        switch content {
        case .payload(.noop): "an empty entry: no-op"
        case .payload(.configuration(let members)) where members.isJoint: "the joint list of old and new voters"
        case .payload(.configuration(let members)) where !members.learners.isEmpty:
            "\"learner \(members.learners)\""
        case .payload(.configuration(let members)): "the list of \(members.voters.count.of("voter", "voters"))"
        case .payload(.command), .text: words.brief
        }
    }
}

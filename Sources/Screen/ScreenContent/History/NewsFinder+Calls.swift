import Basics
import KeyValue
import RaftCore
import RaftEvents

// The news of writes, reads and changes of members. Of several calls at once, the latest gets its steps reported.

extension NewsFinder {
    /// The number of newly committed entries among which one is looked for that is worth naming.
    private static let searchedMax: UInt64 = 8

    mutating func callNews(in event: NodeEvent, of node: NodeState, _ state: ClusterState, _ recent: RecentEvents)
        -> [News]
    {
        guard node.role == .leader, case .raft(let observation) = event else { return [] }
        switch observation {
        case .appended(let appended): return news(in: appended, of: node, state, recent)
        case .committed(let committed): return news(in: committed, of: node, state, recent)
        case .readRound(let step) where step.voters > 1 && step.reads > 0:
            // A follower repeats its request until it has the answer, so one read may cause several rounds.
            let followers = state.nodes.filter {
                $0.leader == node.id && !state.link(from: $0.id, to: node.id).isBroken
            }
            let askers = NodeSet(followers.map { $0.id }).with(node.id)
            guard step.isConfirmed || step.peer == nil, let read = recent.calls.openRead(at: askers, in: state),
                isNew(.readRound(call: read.call, isConfirmed: step.isConfirmed), in: state)
            else { return [] }
            guard step.isConfirmed else { return [.checkedLeadership(node.id, read.request.brief)] }
            return [.confirmedLeader(node.id, state.confirmations(in: step, of: node))]
        default: return []
        }
    }

    /// Returns the news that a user's write is among the entries of a load.
    mutating func callNewsUnderLoad(
        in event: NodeEvent, of node: NodeState, _ state: ClusterState, _ recent: RecentEvents
    ) -> [News] {
        guard node.role == .leader, case .raft(.appended(let appended)) = event,
            let open = recent.calls.records.last(where: { $0.result == nil }),
            let offset = appended.entries.firstIndex(where: { $0.contains(open.call.request) })
        else { return [] }
        let own = Appended(first: appended.first.advanced(by: offset), entries: [appended.entries[offset]])
        return news(in: own, of: node, state, recent)
    }

    mutating func callNews(in message: RecordedMessage, _ state: ClusterState, _ calls: RecentCalls) -> [News] {
        if message.kind == .readIndexRequest, let read = calls.openRead(at: [message.from], in: state) {
            return isNew(.forwarding(call: read.call, leader: message.to), in: state)
                ? [.forwardedRead(read.request.brief, message.from, leader: message.to)] : []
        }
        if let (position, name) = unsent, message.term == position.term, let previous = message.previous?.index,
            previous < position.index, position.index <= previous.advanced(by: message.entries?.count ?? 0)
        {
            unsent = nil
            return [.sent(message.from, position, name)]
        }
        guard let (position, name, followers) = latestWrite, message.kind == .appendResponse,
            message.term == position.term, message.match ?? .zero >= position.index, !followers.contains(message.from)
        else { return [] }
        latestWrite?.followers.insert(message.from)
        if let copies = latestCopies, !followers.isEmpty, state.now - copies.at <= NewsFinder.mergedTimeMax {
            latestCopies?.followers.insert(message.from)
            return [.stored(copies.followers.with(message.from), name, leader: message.to)]
        }
        // A late copy matters only while the write waits for it.
        guard followers.isEmpty || state[message.to]?.commit ?? .zero < position.index else { return [] }
        latestCopies = ([message.from], state.now)
        return [.stored([message.from], name, leader: message.to)]
    }

    /// Returns the news that a leader has committed the last entry of a change of members.
    func changeOfVoters(in event: NodeEvent, of node: NodeState, _ state: ClusterState, _ recent: RecentEvents) -> News?
    {
        guard case .raft(.committed(let commit)) = event, node.role == .leader, node.membersIndex <= commit.to,
            node.membersIndex > node.commit, node.membersIndex > recent.committed(in: state),
            let members = node.members, members.isSettled
        else { return nil }
        return .changedVoters(node.id, members.voters)
    }

    /// Returns the news that a leader has committed writes of its term whose clients have given up.
    func lateCommits(in event: NodeEvent, of node: NodeState, _ recent: RecentEvents) -> [News] {
        guard case .raft(.committed(let commit)) = event, node.role == .leader else { return [] }
        return recent.unanswered(in: node.term).compactMap { position in
            guard commit.from < position.index, position.index <= commit.to,
                let entry = node.log.entry(at: position.index)
            else { return nil }
            return .committed(node.id, position, entry.subject, nil, isStep: false)
        }
    }

    func news(in attempt: ClientAttempt, _ state: ClusterState, _ calls: RecentCalls) -> [News] {
        guard let record = calls[attempt.call], !record.hasAttempt, calls.rememberedLeader(for: record) == attempt.to,
            state.leader?.id != attempt.to || state[attempt.to]?.isAwake != true
        else { return [] }
        return [.remembered(record.call.request.brief, attempt.to, call: attempt.call)]
    }

    func news(in answer: ClientReturn, _ state: ClusterState, _ recent: RecentEvents) -> [News] {
        guard answer.owner == .user,
            let call = state.openCalls.first(where: { $0.call == answer.call && $0.client == answer.client })
        else { return [] }
        let record = recent.calls[answer.call]
        // A client that gets no answer may have tried several nodes.
        let node = answer.result == .unknown ? call.via : answer.node ?? record?.node
        let write = record?.overlapped.flatMap { call.request.isRead && !$0.isRead ? $0.abridged : nil }
        let news = News.Answer(
            call: call.call, request: call.request.abridged, result: answer.result.abridged, node: node,
            overlapped: write, isRetry: call.isRetry, isEarlierAnswer: recent.isEarlierAnswer(answer, in: state))
        return [.answered(news)]
    }

    private mutating func news(
        in appended: Appended, of leader: NodeState, _ state: ClusterState, _ recent: RecentEvents
    ) -> [News] {
        let calls = recent.calls
        guard let entry = appended.entries.last, !entry.isInternal(state, calls) else { return [] }
        let position = LogPosition(term: entry.term, index: appended.first.advanced(by: appended.entries.count - 1))
        let isAlone = (leader.members ?? state.members).members.count == 1
        let isNameless = entry.isNoop && state.name(of: entry) == nil
        let sending = isAlone ? nil : (position, isNameless ? "entry \(position.index)" : entry.subject)
        guard entry.isCommand else {
            if isNameless || !entry.isNoop || isNew(.noop, in: state) { unsent = sending }
            return []
        }
        let record = calls.records.last { $0.result == nil && entry.contains($0.call.request) }
        // A client that waits sends its write again and again, and a leader that was paused reads an old attempt.
        guard record?.entries.contains(where: { $0.term >= entry.term }) != true else { return [] }
        if let record, calls.isOvertaken(record) { return [] }
        if Retries.isSkipped(entry, after: leader.log, in: state) { return [.retried(leader.id, entry.subject)] }
        unsent = sending
        latestWrite = (position, entry.subject, NodeSet())
        if record?.entries.isEmpty == false { return [.askedAgain(leader.id, entry.subject)] }
        guard let record else { return [] }
        var arrival: News.Arrival = recent.isReplaced(leader, in: state) ? .atReplacedLeader : .direct
        if record.node == leader.id, let origin = record.redirectedBy { arrival = .redirected(by: origin) }
        return [.reached(record.call.request.brief, leader: leader.id, arrival, call: record.call.call)]
    }

    private func news(in committed: Committed, of leader: NodeState, _ state: ClusterState, _ recent: RecentEvents)
        -> [News]
    {
        func isRetry(_ index: LogIndex) -> Bool {
            leader.log.term(at: index).map { recent.retries.contains(LogPosition(term: $0, index: index)) } ?? false
        }
        // Messages reveal a commit only with the next heartbeat, when its call may have been answered.
        if !state.shows(.disks), recent.calls.records.last?.result?.isAnswer == true { return [] }
        let next = committed.to.next
        guard leader.log.entry(at: next)?.isCommand != true || isRetry(next) else { return [] }
        // A later leader learns again what is committed. Without an earlier run's word, that may be all it has inherited.
        let known = max(recent.committed(in: state), state.began?.committed == nil ? inherited : .zero)
        let latestTerm = max(leader.term, recent.lastLeader?.term ?? .zero)
        var index = committed.to
        while index > committed.from, committed.to.rawValue - index.rawValue < NewsFinder.searchedMax {
            if let entry = leader.log.entry(at: index), !entry.isNoop, !entry.isInternal(state, recent.calls),
                !isRetry(index)
            {
                guard index > known || entry.term == latestTerm else { return [] }
                // An entry of an earlier term is committed with a later one, and not by its copies (paper §5.4.2).
                let isCounted = entry.term == leader.term && state.shows(.disks)
                let position = LogPosition(term: entry.term, index: index)
                if recent.unanswered(in: leader.term).contains(position) { return [] }
                if entry.term < leader.term, leader.log.term(at: committed.to) == leader.term {
                    return [.committedOlder(leader.id, position, entry.subject)]
                }
                let copies = isCounted ? state.copies(for: committed, by: leader) : nil
                let isStep = !entry.isCommand || state.openCalls.contains { !$0.request.isRead }
                return [.committed(leader.id, position, entry.subject, copies, isStep: isStep)]
            }
            index = index.previous
        }
        return []
    }
}

extension RecentEvents {
    /// Returns the entries of a term whose calls have ended without an answer.
    fileprivate func unanswered(in term: Term) -> [LogPosition] {
        calls.records.compactMap { $0.result == .unknown ? $0.entry : nil }
            .filter { $0.term == term && !retries.contains($0) }
    }
}

extension RecentCalls {
    /// Returns the latest read that waits at one of some nodes. A node keeps working on a read after its client has
    /// moved on. The clients of other programs don't always reveal their node.
    fileprivate func openRead(at nodes: NodeSet, in state: ClusterState) -> ClientCall? {
        let reads = records.filter { $0.result == nil && $0.call.request.isRead }
        return reads.last { $0.node.map(nodes.contains) ?? !state.shows(.attempts) }?.call
    }

    /// Returns the leader that has answered the previous call of a record's client (paper §8).
    fileprivate func rememberedLeader(for record: Record) -> NodeID? {
        let call = record.call
        let earlier = records.filter { $0.call.client == call.client && $0.call.via == nil && $0.call.call < call.call }
        guard let previous = earlier.last, previous.result?.isAnswer == true, call.request.readMode != .local else {
            return nil
        }
        // A follower may have answered a read.
        return earlier.contains { $0.node == previous.node && !$0.entries.isEmpty } ? previous.node : nil
    }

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
        !state.shows(.commands) && !calls.records.contains { contains($0.call.request) }
    }

    var isNoop: Bool { content == .payload(.noop) }

    /// The entry's name in a sentence.
    fileprivate var subject: String {
        switch content {
        case .payload(.noop): "an empty entry: no-op"
        case .payload(.configuration(let members)) where members.isJoint: "the joint list of old and new voters"
        case .payload(.configuration(let members)) where !members.learners.isEmpty:
            "the list with the \(members.learners.count.word("learner", "learners")) \(members.learners)"
        case .payload(.configuration(let members)): "the list of \(members.voters.count.of("voter", "voters"))"
        case .payload(.command), .text: words.brief
        }
    }
}

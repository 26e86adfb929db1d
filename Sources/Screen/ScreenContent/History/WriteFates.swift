import Explanations
import KeyValue
import RaftCore
import RaftEvents

/// The end of a write that a fault has interrupted, as a later leader has decided it.
package struct WriteFate: Hashable, Sendable {
    package enum Outcome: Hashable, Sendable {
        /// The entry was committed in an earlier term, so this leader has it (paper §5.4.1).
        case kept
        /// The later leader has committed the entry with one of its own (paper §5.4.2).
        case committed
        /// Another entry is committed at its index.
        case lost
        /// Its index is still free, but an entry of a later term is committed before it.
        case doomed
    }

    /// The state of the client's second attempt.
    package enum Retry: Hashable, Sendable {
        case open
        case committed(LogIndex)
    }

    /// The write's first entry, and its words.
    package let entry: LogPosition
    let name: String
    package let outcome: Outcome
    package let leader: NodeID
    /// `nil` if the client has made only one attempt, and makes no other.
    package var retry: Retry?

    var hasSurvived: Bool { outcome == .kept || outcome == .committed }

    var text: String {
        let write = retry == nil ? name : "The first \(name)"
        switch (outcome, retry) {
        case (.kept, _): return "\(name) survived: it was committed, so the new leader \(leader) had it."
        case (.committed, _): return "\(name) survived: the new leader \(leader) committed it."
        case (_, .committed(let index)?):
            return "\(write) didn't survive. It was sent again, and committed as entry \(index)."
        case (.lost, _): return "\(write) was lost: another entry was committed at its index \(entry.index)."
        case (.doomed, _): return "\(write) could no longer commit: \(leader) committed a later term before it."
        }
    }
}

/// The writes that were open or just answered when a fault came, those that a node overwrites, and their fates.
struct WriteFates: Sendable {
    private struct Watch: Sendable {
        let call: UInt64
        /// A term by which the entry was committed. Only the leaders of later terms owe it to that commit.
        var committedBy: Term?
        var fate: WriteFate?

        var wasCommitted: Bool { committedBy != nil }
    }

    /// The oldest first.
    private var watches: [Watch] = []
    /// The log positions of the writes that were reported last, so that no write is reported twice.
    private var told: [LogPosition] = []

    private static let toldMax = 64

    /// The number of heartbeats for which an answered write counts as overtaken. The picture shows its client as long.
    private static let heartbeatsAfterAnswer: Int64 = 10

    /// Applies an event that `state` and `recent` don't include yet. Returns the fates that it decides.
    mutating func apply(_ event: Event, before state: ClusterState, _ recent: RecentEvents) -> [WriteFate] {
        let fates = fates(in: event, before: state, recent)
        if !fates.isEmpty { told = (told + fates.map { $0.entry }).suffix(WriteFates.toldMax) }
        return fates
    }

    private mutating func fates(in event: Event, before state: ClusterState, _ recent: RecentEvents) -> [WriteFate] {
        let calls = recent.calls
        switch event.kind {
        case .node(let id, _, .raft(.truncated(let truncated))) where state.shows(.algorithm):
            guard let log = state[id]?.log, state.settings?.rulesOff.isEmpty == true else { break }
            return calls.all.filter { record in
                record.entries.first.map {
                    truncated.range.contains($0.index) && log.term(at: $0.index) == $0.term && !told.contains($0)
                } ?? false
            }.compactMap { fate(ofOverwritten: $0, calls, state) }
        case .command(let command) where command.changesCluster || command.name == .drop:
            watches.removeAll { $0.fate != nil || $0.wasCommitted && state.leader != nil || calls[$0.call] == nil }
            let isThreat = command.isFault || command.has(.decidesLeader) || command.name == .drop
            if isThreat, state.shows(.algorithm) { watch(recent, at: event.at, state) }
        case .called(let call) where call.owner == .user:
            watches.removeAll { $0.fate != nil || $0.wasCommitted }
        case .node(let id, _, .raft(.committed(let committed))) where !watches.isEmpty:
            // Without a rule, a commit proves nothing.
            guard let leader = state[id], leader.role == .leader, state.settings?.rulesOff.isEmpty == true else {
                break
            }
            let known = recent.committed(in: state)
            return watches.indices.compactMap { index in
                calls.all.last { $0.call.call == watches[index].call }.flatMap {
                    decide(index, $0, calls, by: leader, committing: committed.to, after: known)
                }
            }
        default: break
        }
        return []
    }

    /// Returns the fate of a write that a node removes. If no commit has decided it yet, it is watched (paper §5.4.2).
    private mutating func fate(ofOverwritten record: RecentCalls.Record, _ calls: RecentCalls, _ state: ClusterState)
        -> WriteFate?
    {
        watches.removeAll { $0.call == record.call.call }
        watches.append(Watch(call: record.call.call))
        guard let leader = state.leader else { return nil }
        return decide(watches.count - 1, record, calls, by: leader, committing: leader.commit, after: .zero)
    }

    private mutating func watch(_ recent: RecentEvents, at time: Instant, _ state: ClusterState) {
        let memory = (state.settings?.heartbeat ?? .zero) * WriteFates.heartbeatsAfterAnswer
        for record in recent.calls.records where !record.call.request.isRead {
            let isJustAnswered =
                record.result?.isAnswer == true && !record.isOutdated && time - record.at < memory
                && record.entries.count == 1
            guard record.result == nil || isJustAnswered, !watches.contains(where: { $0.call == record.call.call })
            else { continue }
            let wasCommitted = record.entries.first.map { entry in
                state.nodes.contains { $0.commit >= entry.index && $0.log.term(at: entry.index) == entry.term }
            }
            let term = isJustAnswered || wasCommitted == true ? recent.lastLeader?.term : nil
            watches.append(Watch(call: record.call.call, committedBy: term))
        }
    }

    /// Updates one watch for a leader's new commit index. Returns its fate if this commit has changed it.
    ///
    /// - Parameter known: The last entry that was committed before.
    private mutating func decide(
        _ index: Int, _ record: RecentCalls.Record, _ calls: RecentCalls, by leader: NodeState,
        committing commit: LogIndex,
        after known: LogIndex
    ) -> WriteFate? {
        guard let entry = record.entries.first, case .write(let operation) = record.call.request.abridged else {
            return nil
        }
        // The fate of the first call covers its retries.
        if calls.repeatsEntry(record) { return nil }
        let attempts = calls.attempts(of: record)
        // The survival of a write that has changed nothing would read as its success.
        if case .mismatch? = record.result { return nil }
        func isCommitted(_ entry: LogPosition) -> Bool {
            entry.index <= commit && leader.log.term(at: entry.index) == entry.term
        }
        guard leader.term > entry.term else {
            if isCommitted(entry) { watches[index].committedBy = leader.term }
            return nil
        }
        let outcome: WriteFate.Outcome
        if isCommitted(entry) {
            outcome = watches[index].committedBy.map { $0 < leader.term } == true ? .kept : .committed
        } else if entry.index <= commit, leader.log.term(at: entry.index) != nil {
            outcome = .lost
        } else if entry.index > commit, leader.log.term(at: commit) ?? .zero > entry.term {
            outcome = .doomed
        } else {
            return nil
        }
        var fate = WriteFate(entry: entry, name: operation.shorthand.brief, outcome: outcome, leader: leader.id)
        if !fate.hasSurvived, let retry = attempts.first(where: isCommitted) {
            fate.retry = .committed(retry.index)
        } else if !fate.hasSurvived, record.result == nil && record.call.via == nil || attempts.count > 1 {
            fate.retry = .open
        }
        if let told = watches[index].fate, told.outcome == fate.outcome, told.retry == fate.retry { return nil }
        watches[index].fate = fate
        // A write to a replaced leader can be lost before it is made. A later commit has no part in that.
        let isDecidedNow =
            switch (outcome, fate.retry) {
            case (.kept, _): true
            case (_, .committed(let retry)?): retry > known
            case (.doomed, _): leader.log.term(at: known) ?? .zero <= entry.term
            case (.committed, _), (.lost, _): entry.index > known
            }
        return isDecidedNow ? fate : nil
    }
}

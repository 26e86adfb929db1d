import RaftCore

/// The way in which a program counts entries. Its log may begin with 0, with 1, or with entries that are never sent, and
/// each field may count differently.
package struct Numbering: Equatable, Sendable {
    /// The value of a field while the log is empty, by the field's meaning. The default is 0.
    var origins: [MessageSchema.Meaning: Int] = [:]
    /// The amount by which commit indices exceed the entries, because they count one that is never sent.
    var commitExcess = 0
    /// The contradiction between messages because of which no index has a meaning; `nil` if there is none.
    package internal(set) var conflict: String?

    /// The index of an empty log on the screen. Where a log begins with entries that are never sent, the screen shows
    /// the program's own indices.
    var base: LogIndex { LogIndex(UInt64(max(0, origins[.previousIndex] ?? 0))) }

    func index(_ number: Int, _ meaning: MessageSchema.Meaning) -> LogIndex {
        LogIndex(UInt64(max(0, number - (origins[meaning] ?? 0) + Int(base.rawValue))))
    }

    /// Returns a request with the indices of the screen.
    func message(of request: RawRequest) throws(Unclear) -> ReadMessage {
        var message = ReadMessage(kind: request.kind, term: Term(clamping: request.term), isPreVote: request.isPreVote)
        guard conflict == nil else { return message }
        message.last = request.last.map { position($0, request.kind == .vote ? .lastIndex : .previousIndex) }
        guard request.kind == .append else { return message }
        message.entries = request.entries.map(\.observed)
        // In a log that begins with 0, the previous entry has a term. So a heartbeat without it has no values at all.
        let isUnset = request.previous?.index == 0 && request.previous?.term == 0 && request.entries.isEmpty
        if isUnset, origins[.previousIndex] ?? 0 < 0 { return message }
        message.previous = try previousEntry(of: request)
        // Some programs send the number of committed entries, and some an index.
        message.commit = request.commit.map { number in
            let commit = min(index(number, .commit), index(number, .previousIndex)).rawValue
            return LogIndex(commit - min(commit, UInt64(commitExcess)))
        }
        return message
    }

    private func position(_ position: RawRequest.Position, _ meaning: MessageSchema.Meaning) -> LogPosition {
        LogPosition(term: Term(clamping: position.term ?? 0), index: index(position.index, meaning))
    }

    /// Returns the entry before those of a request. The heartbeats of some programs name none.
    private func previousEntry(of request: RawRequest) throws(Unclear) -> LogPosition? {
        guard let previous = request.previous else {
            return request.entries.isEmpty ? nil : LogPosition(term: .zero, index: base)
        }
        let position = position(previous, .previousIndex)
        if position.index <= base { return LogPosition(term: .zero, index: position.index) }
        if previous.isEntry { return position }
        if request.entries.isEmpty { return nil }
        guard previous.term != nil else { throw Unclear("doesn't say which entry comes before the new ones") }
        // No entry has term 0. That is the program's mistake, which the audit reports.
        return position
    }
}

/// The evidence for a program's ``Numbering``. The order of messages matters only for commit indices.
struct NumberingEvidence: Sendable {
    /// The lowest index that a field has had without a term, and the lowest with one.
    private struct Lowest {
        var empty: Int?
        var entry: Int?
    }

    private var votes = Lowest()
    /// Its `empty` counts only messages with entries, because heartbeats may leave their fields unset.
    private var appends = Lowest()
    private var emptyInHeartbeats: Int?
    /// The highest index of an entry of term 0 that was sent.
    private var placeholder: Int?
    /// True if a leader of term 0 has sent entries, which are indistinguishable from placeholders.
    private var hasEntriesOfTermZero = false
    private var lowestCommit: Int?
    /// The last entry that a leader of the present cluster has sent or named.
    var lastSent: Int?
    /// The largest amount by which a commit index has exceeded ``lastSent``.
    private var commitLead: Int?
    /// True once a follower has agreed with a leader, or no more messages come. Before, the first entries may follow.
    var isSettled = false

    /// Logs may begin with a few entries that are never sent.
    private static let originMax = 8

    mutating func add(_ request: RawRequest) {
        if request.kind == .vote {
            guard let last = request.last else { return }
            if last.isEntry {
                votes.entry.lower(to: last.index)
            } else if request.term > 0, last.index <= NumberingEvidence.originMax {
                votes.empty.lower(to: last.index)
            }
            return
        }
        if let last = request.last { lastSent.raise(to: last.index) }
        if let previous = request.previous { add(previous, of: request) }
        if request.previous == nil, !request.entries.isEmpty { lastSent.raise(to: request.entries.count) }
        // A request with entries omits its commit index only if that is 0.
        guard let commit = request.commit ?? (request.entries.isEmpty ? nil : 0) else { return }
        lowestCommit.lower(to: commit)
        if let lastSent { commitLead.raise(to: commit - lastSent) }
    }

    private mutating func add(_ previous: RawRequest.Position, of request: RawRequest) {
        let index = previous.index
        if previous.isEntry || !request.entries.isEmpty { lastSent.raise(to: index + request.entries.count) }
        if request.hasPlaceholders { placeholder.raise(to: index) }
        if request.hasPlaceholders, request.term <= 0 { hasEntriesOfTermZero = true }
        if previous.isEntry { return appends.entry.lower(to: index) }
        guard index <= NumberingEvidence.originMax else { return }
        if request.entries.isEmpty { emptyInHeartbeats.lower(to: index) } else { appends.empty.lower(to: index) }
    }

    /// Returns the numbering that follows from the evidence, and from the values that the user has given.
    func numbering(given corrections: DialectCorrections) -> Numbering {
        var numbering = Numbering()
        let shown = appends.empty ?? placeholder
        numbering.origins[.previousIndex] = shown ?? origin(Lowest(empty: emptyInHeartbeats, entry: appends.entry))
        numbering.origins[.lastIndex] = origin(votes)
        numbering.origins[.commit] = lowestCommit ?? 0
        numbering.origins.merge(corrections.origins) { $1 }
        if corrections.origins[.previousIndex] == nil { numbering.conflict = conflict(origin: shown) }
        if hasEntriesOfTermZero {
            numbering.conflict = "a leader sends entries in term 0, and raft-tui needs terms from 1"
        }
        // No entry is committed that no leader has sent.
        let shift = max(0, (numbering.origins[.commit] ?? 0) - (numbering.origins[.previousIndex] ?? 0))
        let excess = min(NumberingEvidence.originMax, max(0, (commitLead ?? 0) - shift))
        numbering.commitExcess = corrections.commitExcess ?? excess
        return numbering
    }

    /// An index with a term is an entry, so the empty log lies before it.
    private func origin(_ lowest: Lowest) -> Int { min(lowest.empty ?? 0, (lowest.entry ?? .max) - 1) }

    /// - Parameter origin: The index before the first entry that was sent.
    private func conflict(origin: Int?) -> String? {
        if let origin {
            let isEntry = appends.entry ?? .max <= origin
            let isPlaceholder = placeholder ?? origin > origin
            return isEntry || isPlaceholder ? "the leaders' messages don't agree on the index of the first entry" : nil
        }
        guard isSettled, votes.empty != nil, let entry = appends.entry, entry <= emptyInHeartbeats ?? entry else {
            return nil
        }
        return "leaders name an entry \(entry) that none of them has sent, while candidates begin with an empty log"
    }
}

extension Int? {
    fileprivate mutating func lower(to value: Int) { self = Swift.min(self ?? value, value) }
    fileprivate mutating func raise(to value: Int) { self = Swift.max(self ?? value, value) }
}

import Explanations
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents

/// The latest calls of clients, without those of a load.
struct RecentCalls: Sendable {
    struct Record: Sendable {
        let call: ClientCall
        /// The node that has answered the call, or else the last one that has accepted it.
        var node: NodeID?
        /// The node that has sent the client to ``node``.
        var redirectedBy: NodeID?
        /// True once the client has chosen a node.
        var hasAttempt = false
        /// The entries in which leaders have appended the write, the latest last.
        var entries: [LogPosition] = []
        /// The time of the result; while the call is open, of its beginning.
        var at: Instant
        /// `nil` while the call is open.
        var result: ClientResult?
        /// True if another call or a fault has followed the result.
        var isOutdated = false
        /// An earlier call on the same key that was still open when this one began, preferably a write.
        var overlapped: Request?

        var entry: LogPosition? { entries.last }

        /// Returns the first of the write's entries that a node has in its log.
        func firstEntry(on node: NodeState?) -> LogPosition? {
            entries.first { node?.log.term(at: $0.index) == $0.term }
        }
    }

    /// The calls, the oldest first.
    private(set) var records: [Record] = []

    /// Older writes whose entries may still be overwritten, the oldest first.
    private var doubtful: [Record] = []

    private static let recordsMax = 8
    private static let doubtfulMax = 32

    /// Returns the call that has led to an entry.
    func record(of entry: LogPosition) -> Record? {
        records.last { $0.entries.contains(entry) } ?? doubtful.last { $0.entries.contains(entry) }
    }

    subscript(call: UInt64) -> Record? { records.last { $0.call.call == call } }

    /// The latest calls, and the older writes whose entries may still be overwritten.
    var all: [Record] { doubtful + records }

    /// Returns the entries of a write, with those of the retries that the user has sent.
    func attempts(of record: Record) -> [LogPosition] { record.entries + retries(of: record).flatMap { $0.entries } }

    func hasAnsweredRetry(_ record: Record) -> Bool { retries(of: record).contains { $0.result?.isAnswer == true } }

    private func retries(of record: Record) -> [Record] {
        let later = all.filter { $0.call.client == record.call.client && $0.call.call > record.call.call }
        return Array(later.filter { !$0.call.request.isRead }.prefix { $0.call.repeats(record.call) })
    }

    /// Returns true for the retry of a write that has an entry of its own.
    func repeatsEntry(_ record: Record) -> Bool {
        all.contains { $0.call.call < record.call.call && record.call.repeats($0.call) && !$0.entries.isEmpty }
    }

    /// Applies an event that `state` doesn't include yet.
    mutating func apply(_ event: Event, before state: ClusterState) {
        switch event.kind {
        case .called(let call) where call.owner == .user:
            outdateResults()
            if records.count >= RecentCalls.recordsMax {
                let old = records.remove(at: records.firstIndex { $0.result != nil } ?? 0)
                if let result = old.result, old.entries.count > (result.isAnswer ? 1 : 0) {
                    doubtful = doubtful.suffix(RecentCalls.doubtfulMax - 1) + [old]
                }
            }
            let open = records.filter { $0.result == nil && !call.repeats($0.call) }.map { $0.call.request }.filter {
                $0.canAffect(call.request)
            }
            let overlapped = open.last { !$0.isRead } ?? open.last
            records.append(Record(call: call, node: call.via, at: event.at, overlapped: overlapped))
        case .command(let command) where command.changesCluster: outdateResults()
        case .attempted(let attempt):
            guard let index = records.lastIndex(where: { $0.call.call == attempt.call }) else { return }
            records[index].note(attempt, in: state)
        case .returned(let answer):
            guard let index = records.lastIndex(where: { $0.call.call == answer.call }) else { return }
            records[index].result = answer.result
            records[index].at = event.at
            records[index].node = answer.node ?? records[index].node
        case .node(let node, _, .raft(.appended(let appended))):
            guard records.contains(where: { $0.result == nil }), state[node]?.role == .leader else { return }
            note(appended, by: node)
        default: break
        }
    }

    private mutating func outdateResults() {
        for index in records.indices where records[index].result != nil { records[index].isOutdated = true }
    }

    /// Finds the open writes among the entries that a leader has appended.
    private mutating func note(_ appended: Appended, by leader: NodeID) {
        for (offset, entry) in appended.entries.enumerated() {
            let position = LogPosition(term: entry.term, index: appended.first.advanced(by: offset))
            let index = records.firstIndex { record in
                record.result == nil && record.entry?.term != entry.term && record.call.via ?? leader == leader
                    && entry.contains(record.call.request)
            }
            guard let index else { continue }
            // A leader that was paused appends an attempt that its client has given up.
            if entry.term < records[index].entry?.term ?? .zero {
                records[index].entries = [position] + records[index].entries.suffix(7)
                continue
            }
            records[index].node = leader
            records[index].entries = records[index].entries.suffix(7) + [position]
        }
    }
}

extension RecentCalls.Record {
    /// Moves the client to a node that will work on its call. While it looks for a leader, it asks another node every
    /// 20 ms, and each of them refuses at once.
    fileprivate mutating func note(_ attempt: ClientAttempt, in state: ClusterState) {
        hasAttempt = true
        guard let asked = state[attempt.to] else { return }
        if asked.isRunning, asked.role == .leader || asked.isPaused || call.request.isRead && asked.leader != nil {
            (node, redirectedBy) = (attempt.to, attempt.redirectedBy)
        } else if entry == nil || node == attempt.to || node.flatMap({ state[$0] })?.isRunning != true {
            node = nil
        }
    }
}

extension ClientCall {
    fileprivate func repeats(_ other: ClientCall) -> Bool {
        isRetry && client == other.client && request == other.request
    }
}

extension Request {
    /// Whether the order of two requests can change a result.
    fileprivate func canAffect(_ other: Request) -> Bool {
        !(isRead && other.isRead) && (singleKey == nil || other.singleKey == nil || singleKey == other.singleKey)
    }
}

extension ObservedEntry {
    func contains(_ request: Request) -> Bool {
        guard case .write(let operation) = request else { return false }
        return command?.operation == operation || isWrite(of: request)
    }
}

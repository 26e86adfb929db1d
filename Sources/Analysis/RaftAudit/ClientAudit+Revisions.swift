import DequeModule
import KeyValue
import RaftEvents

// The audit of etcd's results. etcd's store counts its changes, and each result contains that count, the revision.
//
// So the order of all calls is known, including those of other clients, and needn't be searched for. A result must
// match the value of its key at its revision, and must not be older than any result that was returned before its call
// started. The values of keys come from the members' streams of changes. Because these are delayed, results wait for
// them.

/// Results with a revision, and the data to check them.
struct RevisionedAnswers: Sendable {
    var store = StoreHistory()
    /// The results that wait for the members' streams.
    var waiting = Deque<Answer>()
    /// The open calls, each with the value of ``latest`` at its start.
    var open: [UInt64: (request: Request, after: UInt64)] = [:]
    /// The latest revision in any result so far. Reads whose mode allows old values don't count.
    var latest: UInt64 = 0

    /// The largest number of waiting results.
    static let waitingMax = 2_000

    struct Answer: Sendable {
        var returned: ClientReturn
        var request: Request
        var key: Bytes
        /// The value of the key according to this result.
        var value: Digest
        /// The revision at which the key must have had this value.
        var revision: UInt64
        var sequence: UInt64
    }
}

extension ClientAudit {
    mutating func checkRevisioned(_ kind: Event.Kind, sequence: UInt64) {
        switch kind {
        case .called(let call):
            let latest = revisions?.latest ?? 0
            revisions?.open[call.call] = (call.request, latest)
        case .returned(let answer): checkRevisioned(answer, sequence: sequence)
        case .node(let node, _, .applied(let applied)) where applied.revision != nil:
            revisions?.store.record(applied, of: node)
            judgeAnswers()
        case .node(let node, _, .stopped), .node(let node, _, .failed): revisions?.store.end(node)
        // The other client's result is unknown. Its change is in the store's history like any other.
        case .foreignWrite: unchecked += 1
        default: break
        }
    }

    private mutating func checkRevisioned(_ answer: ClientReturn, sequence: UInt64) {
        guard let call = revisions?.open.removeValue(forKey: answer.call), answer.result.isAnswer else { return }
        if call.request.isRead { lastRead = answer.call }
        guard let key = call.request.singleKey, let value = call.request.value(after: answer.result),
            let revision = answer.revision
        else { return unchecked += 1 }
        if call.request.readMode?.isLinearizable != false, let latest = revisions?.latest {
            revisions?.latest = max(latest, revision)
        }
        revisions?.waiting.append(
            RevisionedAnswers.Answer(
                returned: answer, request: call.request, key: key, value: value, revision: max(revision, call.after),
                sequence: sequence))
        judgeAnswers()
        guard let count = revisions?.waiting.count, count > RevisionedAnswers.waitingMax else { return }
        revisions?.waiting.removeFirst()
        unchecked += 1
    }

    /// Judges the waiting results in order, until more events are needed.
    private mutating func judgeAnswers() {
        while let answer = revisions?.waiting.first, let verdict = revisions?.verdict(on: answer) {
            revisions?.waiting.removeFirst()
            if answer.request.isRead { judgedRead = (answer.returned.call, verdict == .wrong) }
            switch verdict {
            case .unknown: unchecked += 1
            case .wrong where !answer.isWeak:
                let (returned, request) = (answer.returned, answer.request)
                find(
                    "\(returned.client) got \(returned.result) for \(request.line) (call \(returned.call)), but \(Word.quoted(answer.key)) was different at revision \(answer.revision)",
                    answer.sequence, returned.call)
            // This read mode allows old values.
            case .right, .wrong: checked += 1
            }
        }
    }

    /// Removes the waiting results, which can't be judged because no events follow.
    mutating func giveUpAnswers() {
        unchecked += revisions?.waiting.count ?? 0
        revisions?.waiting = []
    }
}

extension RevisionedAnswers {
    fileprivate enum Verdict {
        case right
        case wrong
        /// The value of the key isn't known.
        case unknown
    }

    /// Returns the verdict on a result; `nil` if more events are needed.
    fileprivate func verdict(on answer: Answer) -> Verdict? {
        switch store.value(of: answer.key, at: answer.revision) {
        case .notYet: nil
        case .unknown: .unknown
        case .known(answer.value): .right
        // A transaction changes several keys in one revision, so the change of this key may still follow.
        case .known: store.latest > answer.revision || answer.isWeak ? .wrong : nil
        }
    }
}

extension RevisionedAnswers.Answer {
    /// Whether the read mode allows old values.
    fileprivate var isWeak: Bool { request.isWeakRead }
}

extension Request {
    /// Returns the key's value according to the result; `nil` if the result doesn't determine it.
    fileprivate func value(after result: ClientResult) -> Digest? {
        switch (self, result) {
        case (_, .notFound), (.write(.delete), .ok): .of(nil)
        case (_, .value(let value)), (_, .mismatch(let value?)): .of(value)
        case (.write(.set(_, let value)), .ok), (.write(.compareAndSet(_, _, let value)), .ok): .of(value)
        default: nil
        }
    }
}

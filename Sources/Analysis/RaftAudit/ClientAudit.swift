import DequeModule
import HashTreeCollections
import KeyValue
import RaftCore
import RaftEvents

/// Checks that the clients' results are linearizable, key by key.
///
/// A call is judged when every call that started before it has ended, so that their results are known. A call without a
/// result delays the judgement of later calls until its client times out.
package struct ClientAudit: Sendable {
    /// The violations in the order in which they were found.
    package internal(set) var findings: [Finding] = []
    /// The number of calls that couldn't be judged.
    package internal(set) var unchecked = 0
    /// The number of ``unchecked`` calls on which the search has given up.
    package private(set) var undecided = 0
    /// Whether the cluster was already running when observation began. The content of its store and the calls of other
    /// clients are unknown then.
    package private(set) var isMidway = false
    /// The number of judged calls.
    package internal(set) var checked = 0

    private var waiting = Deque<Step>()
    private var calls: [UInt64: Call] = [:]
    /// A persistent collection, because the dashboard keeps checkpoints of the audit.
    var keys: TreeDictionary<Bytes, KeyAudit> = [:]
    var absentKeys = AbsentKeys()
    var broken: Set<Bytes> = []
    /// The open calls that list keys.
    var listings: [UInt64: Listing] = [:]
    /// The nodes that have started since the cluster began, and whether all their logs were empty then.
    private var started = NodeSet()
    private(set) var isStoreKnown = true
    private var lastWrites: [String: UInt64] = [:]
    /// The read with the latest result, and the read that was judged last, with its verdict; `nil` if undecided.
    var lastRead: UInt64?
    var judgedRead: (call: UInt64, isStale: Bool?)? {
        didSet {
            if let judgedRead, judgedRead.isStale == true { staleReads = staleReads.suffix(7) + [judgedRead.call] }
        }
    }
    /// The call numbers of the latest reads that were judged to be stale.
    package private(set) var staleReads: [UInt64] = []
    /// The results of another program's store, which counts its revisions; `nil` for this program's own.
    var revisions: RevisionedAnswers?

    /// The largest number of findings.
    package static let findingsMax = 20

    private struct Step: Sendable {
        var call: UInt64
        var isEnd: Bool
        var sequence: UInt64
    }

    private struct Call: Sendable {
        var call: ClientCall
        var result: ClientResult?
        var hasEnded = false
        /// True while it is an open call of its key's history.
        var isOpen = false
        /// The call that this one retries.
        var original: UInt64?

        /// The store's answer; `nil` if the client didn't receive one.
        var answer: ClientResult? { result?.isAnswer == true ? result : nil }

        /// Whether it is a write that may have taken effect or not.
        var isUncertain: Bool { !call.request.isRead && (result == nil || result == .unknown) }

        var isForgettable: Bool { hasEnded && !isOpen }
    }

    package init() {}

    package mutating func check(_ kind: Event.Kind, sequence: UInt64) {
        if isMidway, !kind.isBeginning {
            if case .returned = kind { unchecked += 1 }
            return
        }
        if revisions != nil, !kind.isBeginning { return checkRevisioned(kind, sequence: sequence) }
        switch kind {
        case .began(let began):
            self = ClientAudit()
            // Only etcd's store counts its revisions.
            if began.engine != nil, began.isDerived != true { revisions = RevisionedAnswers() }
            // Everything before the observation counts as one unchecked call.
            if began.running != nil { (isMidway, unchecked) = (true, 1) }
        case .called(let call):
            calls[call.call] = Call(call: call)
            waiting.append(Step(call: call.call, isEnd: false, sequence: sequence))
            return
        case .returned(let answer):
            guard calls[answer.call] != nil else { return }
            calls[answer.call]?.result = answer.result
            calls[answer.call]?.hasEnded = true
            if calls[answer.call]?.call.request.isRead == true { lastRead = answer.call }
            waiting.append(Step(call: answer.call, isEnd: true, sequence: sequence))
            advance(isOver: false)
        case .node(let node, _, .started(let start)):
            guard !started.contains(node) else { return }
            started.insert(node)
            if !start.log.isEmpty || start.snapshot != nil { isStoreKnown = false }
        default: return
        }
    }

    /// Ends the audit. Open calls won't receive a result.
    package mutating func finish() {
        advance(isOver: true)
        giveUpAnswers()
    }

    /// Whether the read with the latest result missed a write that was acknowledged before the read started. Open calls
    /// may have taken effect or not.
    package var isLastReadStale: Bool { staleRead != nil }

    /// Whether the search has given up on the read with the latest result.
    package var isLastReadUndecided: Bool {
        guard let judged = finished.judgedRead else { return false }
        return judged.call == lastRead && judged.isStale == nil
    }

    /// The call number of the read with the latest result; `nil` if ``isLastReadStale`` is false.
    package var staleRead: UInt64? {
        guard let lastRead, let judged = finished.judgedRead, judged.call == lastRead else { return nil }
        return judged.isStale == true ? lastRead : nil
    }

    /// The audit as it would be if no events followed.
    package var finished: ClientAudit {
        guard !waiting.isEmpty || revisions?.waiting.isEmpty == false else { return self }
        var copy = self
        copy.finish()
        return copy
    }

    private mutating func advance(isOver: Bool) {
        while let step = waiting.first {
            guard let call = calls[step.call] else {
                waiting.removeFirst()
                continue
            }
            if !step.isEnd, !call.hasEnded, !isOver { return }
            waiting.removeFirst()
            if step.isEnd { end(call, sequence: step.sequence) } else { begin(call) }
        }
    }

    private mutating func begin(_ call: Call) {
        let request = call.call.request
        guard let key = request.singleKey else {
            let busy = calls.values.filter { $0.isOpen && $0.answer != nil }.compactMap { $0.call.request.singleKey }
            return beginListing(call.call, answer: call.answer, busyKeys: busy)
        }
        if !listings.isEmpty { noteOverlap(on: key) }
        let number = call.call.call
        if !request.isRead {
            if call.call.isRetry, let original = lastWrites[call.call.client], let first = calls[original],
                first.original != nil || first.isOpen || first.result?.isAnswer == true
            {
                calls[number]?.original = original
                return
            }
            // A rejected write had no effect, so this one is the first with its sequence number.
            if let old = lastWrites[call.call.client] { letGo(old) }
            lastWrites[call.call.client] = number
        }
        // Without an effect that a client observed, the call is no part of the key's history.
        guard call.answer != nil || call.isUncertain else { return }
        begin(call.call, on: key, result: call.answer)
        calls[number]?.isOpen = true
    }

    /// Records that a write won't be retried, because its client has sent a later one.
    private mutating func letGo(_ number: UInt64) {
        guard let call = calls[number] else { return }
        if call.isForgettable { calls[number] = nil }
        guard call.isUncertain, call.isOpen, let key = call.call.request.singleKey else { return }
        keys[key]?.settle(number)
        forgetIfAbsent(key)
    }

    private mutating func end(_ call: Call, sequence: UInt64) {
        let number = call.call.call
        guard let key = call.call.request.singleKey, let result = call.result else {
            endListing(call.call, sequence: sequence)
            calls[number] = nil
            return
        }
        if let original = call.original { return endRetry(call, of: original, result, sequence) }
        if call.isOpen, result.isAnswer {
            let isWeak = call.call.request.isWeakRead
            judge(call, on: key, result, sequence) { $0.end(number, isWeak: isWeak) }
            calls[number]?.isOpen = false
        }
        // A client's last write stays, because the client may retry it.
        if lastWrites[call.call.client] != number || call.call.request.isRead { calls[number] = nil }
    }

    /// Checks a retried write. It has the effect and the result of the first attempt (thesis §6.3).
    private mutating func endRetry(_ call: Call, of original: UInt64, _ result: ClientResult, _ sequence: UInt64) {
        defer { calls[call.call.call] = nil }
        guard let key = call.call.request.singleKey, let first = calls[original], result.isAnswer else { return }
        if let known = first.result, known.isAnswer {
            if known.agrees(with: result) {
                // Once either attempt has returned, the write has taken effect.
                guard first.isOpen else { return }
                calls[original]?.isOpen = false
                return judge(call, on: key, result, sequence) { $0.end(original, isWeak: false) }
            }
            let who = call.call.client
            find(
                "\(who) got two results for one write: \(known), and \(result) for the retry", sequence, call.call.call
            )
        } else if first.isOpen {
            judge(call, on: key, result, sequence) { $0.endRetried(original, result: result) }
            calls[original]?.isOpen = false
            calls[original]?.result = result
        }
    }

    /// Ends `call` in the history of its key with `end`, and records the judgement.
    private mutating func judge(
        _ call: Call, on key: Bytes, _ result: ClientResult, _ sequence: UInt64,
        end: (inout KeyAudit) -> KeyHistory.Judgement
    ) {
        guard !broken.contains(key) else { return unchecked += 1 }
        let isRead = call.call.request.isRead
        let judgement = end(&keys[key, default: KeyAudit(isKnown: isStoreKnown)])
        forgetIfAbsent(key)
        if isRead { judgedRead = (call.call.call, judgement == .undecided ? nil : judgement == .impossible) }
        if judgement == .possible || call.call.request.isWeakRead { return checked += 1 }
        if judgement == .undecided {
            undecided += 1
            return unchecked += 1
        }
        // An impossible read is removed from the history, because it changed nothing. After an impossible write, the
        // state of the key is unknown.
        if !isRead { broken.insert(key) }
        find(
            "\(call.call.client) got \(result) for \(call.call.request.line) (call \(call.call.call)), but no order of the calls on \(Word.quoted(key)) allows it",
            sequence, call.call.call)
    }

    mutating func find(_ sentence: String, _ sequence: UInt64, _ call: UInt64) {
        guard findings.count < ClientAudit.findingsMax else { return }
        findings.append(Finding(.linearizability, sentence, sequence: sequence, call: call))
    }
}

extension Request {
    /// The request's only key; `nil` for a list of keys.
    package var singleKey: Bytes? {
        switch self {
        case .write(let operation): operation.key
        case .get(let key, _): key
        case .keys: nil
        }
    }

    /// Whether it is a read whose mode allows old values.
    var isWeakRead: Bool { readMode?.isLinearizable == false }

    var line: String {
        switch self {
        case .write(let operation): "\(operation)"
        case .get(let key, _): "get \(Word.quoted(key))"
        case .keys: "keys"
        }
    }
}

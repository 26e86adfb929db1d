import DequeModule
import KeyValue

/// The check of one key, for clients that may retry a write whose result is unknown.
///
/// The search is much smaller if such a write is optional. Most are never retried, so that is assumed. If a retry does
/// return a result, the calls since the write's start are checked again with that result.
struct KeyAudit: Sendable {
    private var history: KeyHistory
    /// The steps since the start of the oldest write in ``retriable``.
    private var steps = Deque<Step>()
    /// The writes that may be retried, each with the history before its start.
    private var retriable: [UInt64: KeyHistory] = [:]
    /// True while the key is among the ``AbsentKeys``.
    var isListedAsAbsent = false

    private enum Step: Sendable {
        case begin(UInt64, Request, ClientResult?)
        case end(UInt64, isWeak: Bool, KeyHistory.Judgement)
    }

    /// A retry after more steps than this is undecided.
    private static let stepsMax = 10_000

    /// Starts the check of a key that doesn't exist at first or, unless `isKnown`, whose first value is unknown.
    init(isKnown: Bool) { history = KeyHistory(isKnown: isKnown) }

    /// True if there is nothing to remember but that the key doesn't exist.
    var isAbsent: Bool { retriable.isEmpty && history.isAbsent }

    /// Starts a call, which will return `result`; `nil` if that is unknown.
    mutating func begin(_ call: UInt64, _ request: Request, result: ClientResult?) {
        if result == nil { retriable[call] = history }
        history.begin(call, request, result: result)
        record(.begin(call, request, result))
    }

    /// Ends a call. `isWeak` is true for a read whose mode allows old values.
    mutating func end(_ call: UInt64, isWeak: Bool) -> KeyHistory.Judgement {
        let judgement = isWeak ? history.endWeakRead(call) : history.end(call)
        record(.end(call, isWeak: isWeak, judgement))
        return judgement
    }

    /// Records that a write won't be retried.
    mutating func settle(_ call: UInt64) {
        retriable[call] = nil
        while let first = steps.first {
            if case .begin(let oldest, _, _) = first, retriable[oldest] != nil { return }
            steps.removeFirst()
        }
    }

    /// Ends a write whose result was unknown, because its retry has returned `result`.
    mutating func endRetried(_ call: UInt64, result: ClientResult) -> KeyHistory.Judgement {
        guard let before = retriable[call], let start = start(of: call), case .begin(_, let request, _) = steps[start]
        else { return .undecided }
        steps[start] = .begin(call, request, result)
        history = before
        var judgements = Array(steps[start...]).compactMap { redo($0) }
        settle(call)
        judgements.append(end(call, isWeak: false))
        return judgements.contains(.impossible) ? .impossible : judgements.contains(.undecided) ? .undecided : .possible
    }

    /// Carries out a step again. Returns its judgement if the step was possible the first time.
    private mutating func redo(_ step: Step) -> KeyHistory.Judgement? {
        switch step {
        case .begin(let call, let request, let result):
            if retriable[call] != nil { retriable[call] = history }
            history.begin(call, request, result: result)
            return nil
        case .end(let call, isWeak: true, _):
            _ = history.endWeakRead(call)
            return nil
        case .end(let call, isWeak: false, let first):
            let judgement = history.end(call)
            return first == .possible ? judgement : nil
        }
    }

    private func start(of call: UInt64) -> Int? {
        steps.firstIndex { if case .begin(call, _, _) = $0 { true } else { false } }
    }

    private mutating func record(_ step: @autoclosure () -> Step) {
        guard !retriable.isEmpty else { return }
        steps.append(step())
        if steps.count > KeyAudit.stepsMax, case .begin(let oldest, _, _)? = steps.first { settle(oldest) }
    }
}

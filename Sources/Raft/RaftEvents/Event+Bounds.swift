import KeyValue
import RaftCore

extension Event.Kind {
    /// Whether all counts and sizes are valid. A file may contain anything, and no loop may count up to a number that no
    /// cluster reaches. Terms, indices and times are checked when they are decoded.
    var hasValidCounts: Bool {
        switch self {
        case .began(let began):
            (1...63).contains(began.nodes) && (began.running?.count ?? 0) <= 63 && began.settings.hasValidTimes
        case .settings(let settings): settings.hasValidTimes
        case .node(_, _, .started(let started)): started.log.hasValidCounts
        case .node(_, _, .state(let state)): state.log.hasValidCounts && (0...1 << 30).contains(state.storeCount)
        case .node(_, _, .applied(let applied)):
            applied.revision ?? 0 <= NumberBound.max && (0...1 << 30).contains(applied.storeCount ?? 0)
        case .sent(let sent):
            [sent.message.size, sent.message.offset, sent.message.count, sent.message.received]
                .allSatisfy { (0...1 << 40).contains($0 ?? 0) }
        case .load(let load?): Load.rates.contains(load.rate) && Load.clientCounts.contains(load.clients)
        case .returned(let answer): answer.revision ?? 0 <= NumberBound.max
        default: true
        }
    }
}

extension SettingsChanged {
    /// Whether the times are below two years, so that their multiples don't overflow.
    fileprivate var hasValidTimes: Bool { (electionTimeout + [heartbeat]).allSatisfy { $0.nanoseconds < 1 << 56 } }
}

extension [TermRun] {
    /// Whether the log that consists of these runs has a valid length.
    fileprivate var hasValidCounts: Bool {
        var left = NumberBound.max
        for run in self {
            guard run.count >= 0, UInt64(run.count) <= left else { return false }
            left -= UInt64(run.count)
        }
        return true
    }
}

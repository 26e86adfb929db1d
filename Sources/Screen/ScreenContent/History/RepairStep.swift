import RaftCore
import RaftEvents

/// The news of one step in the repair of a follower's log (paper §5.3).
package enum RepairStep: Hashable, Sendable {
    /// The follower has no entry at the leader's position, or one of the term `own`.
    case refused(LogPosition, own: Term?)
    /// The leader has received the first refusal, or has skipped entries after a later one.
    case wentBack(to: LogIndex, Backtrack)
    /// The leader has received a further refusal, and has moved nextIndex to the refused index.
    case refusedAgain(LogIndex, isMissing: Bool, isHurried: Bool)
    /// A request that passes the check is on its way, and the follower only lacks its entries.
    case sendsMissing(Range<LogIndex>)
    /// The same, but the follower has other entries at some of these indices.
    case sendsOthers(Range<LogIndex>)
    /// The follower has compared the request with its log, and has found the first difference at this index.
    case foundConflict(LogIndex)

    /// How far the leader has gone back, and why.
    package enum Backtrack: Hashable, Sendable {
        case one
        /// The leader uses the follower's hint, as it always does without the option `back-by-one`.
        case hint
        /// The hint is too far back for single steps.
        case far
        /// The hint names an entry that the leader has compacted.
        case compacted
    }

    /// True for a step that only repeats the one before with the next index. It needs no time to be read.
    var isHurried: Bool { if case .refusedAgain(_, _, isHurried: true) = self { true } else { false } }

    /// True for the steps before the logs are found to agree.
    var isRefusal: Bool {
        switch self {
        case .refused, .wentBack, .refusedAgain: true
        case .sendsMissing, .sendsOthers, .foundConflict: false
        }
    }

    func text(of node: NodeID, by leader: NodeID) -> String {
        switch self {
        case .refused(let position, nil):
            return "\(node) said no: it had no entry \(position.index) to compare with \(leader)'s."
        case .refused(let position, let own?):
            return
                "\(node) said no: its entry \(position.index) was of term \(own), but \(leader)'s of term \(position.term)."
        case .wentBack(let next, .one):
            let purpose = next > LogIndex(1) ? ", to compare entry \(next.previous)" : ""
            return "\(leader) moved nextIndex (↑) for \(node) back to \(next)\(purpose)."
        case .wentBack(let next, .hint):
            return "\(leader) used \(node)'s hint, and moved nextIndex (↑) back to \(next)."
        case .wentBack(let next, .far):
            return
                "\(leader) jumped back to \(next): \(node)'s hint was more than \(Options.singleStepsMax) entries back."
        case .wentBack(let next, .compacted):
            return "\(leader) jumped back to \(next): it had compacted the entries that \(node) needed."
        case .refusedAgain(let index, let isMissing, _):
            let reason = isMissing ? "it lacked entry \(index)" : "its entry \(index) differed"
            let step = index > LogIndex(1) ? "tried entry \(index.previous) next" : "went back to the start"
            return "\(node) said no again: \(reason). \(leader) \(step)."
        case .sendsMissing(let entries):
            return "\(leader) sent \(entries.inWords), which \(node) lacked."
        case .sendsOthers(let entries):
            let place = entries.lowerBound > LogIndex(1) ? ", to go after entry \(entries.lowerBound.previous)" : ""
            return "\(leader) sent \(node) its \(entries.inWords)\(place)."
        case .foundConflict(let index):
            let match = index > LogIndex(1) ? "Entry \(index.previous) matched, but " : ""
            return "\(match)\(node)'s entry \(index) conflicted with \(leader)'s."
        }
    }
}

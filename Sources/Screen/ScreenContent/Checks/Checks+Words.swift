import Basics
import Explanations
import RaftCore

// The words of a check. The node speaks of itself.

extension Checks.Answer {
    package var word: String {
        switch self {
        case .yes: "yes"
        case .no: "NO"
        case .done: "→"
        case .skipped: "SKIPPED"
        case .off: "rule off"
        case .unknown: "not seen"
        }
    }
}

extension Checks.Subject {
    /// The rule that switches the check off.
    package var rule: Rule? {
        switch self {
        case .termIsCurrent, .termIsLater: .refuseEarlierTerm
        case .voteIsFree: .voteOncePerTerm
        case .logIsUpToDate: .electionRestriction
        case .hasPrevious: .logMatching
        case .majorityVotes: .majorityElects
        case .majorityStores: .majorityCommits
        case .isOfOwnTerm: .commitOnlyOwnTerm
        case .skips(let skipped): Rule(name: skipped.rule)
        case .adoptsTerm, .noLeaderIsAlive, .mayVote, .isMember, .removes, .appends, .commits: nil
        }
    }

    /// The section of the paper or the thesis.
    package var section: String {
        switch self {
        case .termIsCurrent, .adoptsTerm: "§5.1"
        case .voteIsFree, .majorityVotes: "§5.2"
        case .hasPrevious, .removes, .appends, .commits, .majorityStores: "§5.3"
        case .logIsUpToDate: "§5.4.1"
        case .isOfOwnTerm: "§5.4.2"
        case .termIsLater: "thesis §9.6"
        case .noLeaderIsAlive: "thesis §4.2.3"
        case .mayVote, .isMember: "thesis §3.8"
        case .skips(let skipped): skipped.section ?? ""
        }
    }
}

extension Checks.Step {
    /// The question, or the action.
    package var text: String {
        switch subject {
        case .termIsCurrent(let term, let own):
            "Is term \(term) at least as new as mine\(own.map { " (term \($0))" } ?? "")?"
        case .termIsLater(let term, let own): "Is term \(term) newer than mine (term \(own))?"
        case .adoptsTerm(let term): "I move on to term \(term)."
        case .noLeaderIsAlive: "Is the cluster without a live leader, as far as I know?"
        case .mayVote: "May I vote?"
        case .isMember(let candidate): "Is \(candidate) a member, with the disk that it has now?"
        case .voteIsFree(let term, let candidate, _): "Is my vote in term \(term) free, or already \(candidate)'s?"
        case .logIsUpToDate(let candidate, _, _): "Is \(candidate)'s log at least as up to date as mine?"
        case .hasPrevious(let previous, _) where previous.index == .zero:
            "Does the message start at the log's beginning?"
        case .hasPrevious(let previous, _): "Do I have the entry before: \(previous.ofTerm)?"
        case .removes(let truncated): "I remove \(truncated.range.inWords)."
        case .appends(let range): "I append \(range.inWords)."
        case .commits(let index, let leader): "The leader has committed up to \(leader). I commit up to \(index)."
        case .majorityVotes: "Has a majority said yes?"
        case .majorityStores(let index, _, _): "Does a majority store entry \(index)?"
        case .isOfOwnTerm(let index, _, let own): "Is entry \(index) from my own term (term \(own))?"
        case .skips(let skipped): "The node \(skipped.deed)."
        }
    }

    /// The numbers behind the answer, in sentences; empty if ``text`` has them all.
    package var detail: String {
        let warning = answer == .skipped ? subject.rule.map { "The rule \($0.name) would have stopped this." } : nil
        return [evidence, warning].compactMap { $0 }.joined(separator: " ")
    }

    private var evidence: String? {
        let isFailed = answer == .no || answer == .skipped
        switch subject {
        case .noLeaderIsAlive(let leader) where isFailed:
            return leader.map { "As far as I know, \($0) still leads." } ?? "A leader may still hold a lease."
        case .mayVote: return "My disk was replaced, and with it my earlier votes are lost."
        case .voteIsFree(_, _, let given) where isFailed:
            return given.map { "\($0) has it." } ?? "A leader gives no vote."
        case .logIsUpToDate(let candidate, let last, let own):
            let logs = "\(candidate)'s log \(last.asEnd)" + (own.map { ", mine \($0.asEnd)." } ?? ".")
            return isFailed ? logs + " The later term wins, and then the longer log." : logs
        case .hasPrevious(let previous, let own) where isFailed:
            return own.map { "My entry \(previous.index) is of term \($0)." } ?? "I have no entry \(previous.index)."
        case .removes(let truncated):
            guard let wanted = truncated.wanted, wanted != truncated.had else { return nil }
            return
                "My entry \(truncated.first) is of term \(truncated.had), the leader's of term \(wanted): a conflict."
        case .majorityVotes(let votes, let needed):
            let have = "I have \(votes.of("vote", "votes"))"
            if answer == .no, votes >= needed { return "\(have), but the old and the new voters each need a majority." }
            return answer == .skipped || answer == .off ? have + "." : "\(have), and need \(needed)."
        case .majorityStores(_, let stored, let voters): return "I know of \(stored) of \(voters) nodes that store it."
        case .isOfOwnTerm(_, let entry?, _):
            return "It is from term \(entry), so a later leader could still replace it."
        default: return nil
        }
    }
}

extension LogPosition {
    fileprivate var ofTerm: String { "entry \(index) of term \(term)" }

    fileprivate var asEnd: String { index == .zero ? "is empty" : "ends with \(ofTerm)" }
}

import Effort
import RaftEvents
import Testing

@testable import RaftCore
@testable import ScreenContent

/// The checks come from a node's reports. These tests compare them with its memory before and after each message.
struct ChecksTests {
    /// The rules whose skips the random runs must reach.
    private static let reached: [Rule] = [
        .stepDownOnLaterTerm, .refuseEarlierTerm, .majorityElects, .voteOncePerTerm, .electionRestriction,
        .truncateOnlyOnConflict, .majorityCommits, .commitOnlyOwnTerm, .persistBeforeReply,
    ]

    /// The checks and answers that the runs with all rules must reach.
    private static let wanted: Set = [
        "termIsCurrent no", "adoptsTerm done", "voteIsFree no", "logIsUpToDate no", "logIsUpToDate yes",
        "noLeaderIsAlive no", "hasPrevious no", "hasPrevious yes", "removes done", "appends done", "commits done",
        "majorityVotes no", "majorityVotes yes", "majorityStores yes", "isOfOwnTerm yes", "isOfOwnTerm no",
    ]

    @Test(
        "the checks agree with what the node did, for each message", .long, arguments: [nil] + Rule.allCases
    )
    func agreement(without rule: Rule?) throws {
        var seen: Set<String> = []
        let isWanted = rule.map(Self.reached.contains) ?? true
        var isReached: Bool {
            rule == nil ? Self.wanted.isSubset(of: seen) : !isWanted || seen.contains { $0.hasSuffix("skipped") }
        }
        for seed in 1...12 as ClosedRange<UInt64> where Effort.rounds(1, thorough: 12).contains(seed) || !isReached {
            var session = ObservedCluster(nodes: [3, 5, 4][Int(seed % 3)], seed: seed)
            let options = ["option prevote off", "option checkquorum off", "option noop off"].prefix(Int(seed % 4))
            for line in options + (rule.map { ["rule \($0.name) off"] } ?? []) { try session.perform(line) }
            for _ in 1...250 {
                session.wander { session, before, index in
                    guard let witness = Witness(ofDeliveryAt: index, in: session, before: before) else { return }
                    for wrong in witness.falsehoods(without: rule) { Issue.record("seed \(seed): \(wrong)") }
                    for step in witness.checks?.steps ?? [] {
                        seen.insert("\(step.subject.name) \(step.answer)")
                    }
                }
            }
        }
        #expect(isReached, "\(seen)")
    }

    @Test("without the report of a skip, as in an older trace, a rule that is off gives no yes")
    func olderTrace() throws {
        var session = try ObservedCluster.led()
        try session.run("cut 1-4", "set x 2 via 1", "rule electionRestriction off", "timeout 4")
        let skip = try #require(session.recent.rules.firstSkips[Rule.electionRestriction.name])
        #expect(session.checks(at: skip.index)?.steps.last?.answer == .skipped)
        var events = session.events
        events.remove(at: skip.index)
        let window = EventWindow(events.indices) { events[$0] }
        let older = Checks(at: skip.index, in: window, showsDecisions: true, rulesOff: [Rule.electionRestriction.name])
        #expect(older?.steps.last?.answer == .off)
    }

    @Test("an entry that is accepted after a different one is marked, with the follower's own term")
    func skippedMatch() throws {
        var session = try ObservedCluster.led()
        try session.run("isolate 1", "set x 2 via 1 &", "timeout 2", "timeout 3", "rule logMatching off", "heal")
        let skip = try #require(session.recent.rules.firstSkips[Rule.logMatching.name])
        let step = try #require(session.checks(at: skip.index)?.steps.first { $0.answer == .skipped })
        #expect(step.subject == .hasPrevious(LogPosition(term: Term(2), index: LogIndex(3)), own: Term(1)))
    }

    @Test("a rule that is off is marked only once it makes a difference")
    func firstSkip() throws {
        var session = try ObservedCluster.led()
        try session.run("rule electionRestriction off", "timeout 2", "set x 2 via 2")
        #expect(session.recent.rules.firstSkips.isEmpty)
        try session.run("cut 2-4", "set x 3 via 2", "timeout 4")
        let skip = try #require(session.recent.rules.firstSkips[Rule.electionRestriction.name])
        let election = session.events.lastIndex {
            if case .node(NodeID(4), _, .raft(.roleChanged(let change))) = $0.kind {
                change.role == .leader
            } else {
                false
            }
        }
        #expect(skip.index < (try #require(election)))
        try session.run("rule electionRestriction on")
        #expect(session.recent.rules.firstSkips.isEmpty)
    }
}

extension Checks.Subject {
    fileprivate var name: String { Mirror(reflecting: self).children.first?.label ?? "\(self)" }
}

/// A message, its checks, and the receiver's memory before and after it.
private struct Witness {
    let checks: Checks?
    private let message: RecordedMessage
    private let before: Raft
    private let after: Raft

    /// Returns `nil` unless a node that works has handled this message.
    init?(ofDeliveryAt index: Int, in session: ObservedCluster, before: [NodeID: Raft]) {
        guard let message = session.window.message(arrivingAt: index)?.message, let earlier = before[message.to],
            let after = session.memories[message.to], session.state[message.to]?.isPaused == false,
            earlier.violation == nil, after.violation == nil
        else { return nil }
        checks = session.checks(at: index)
        self.message = message
        self.before = earlier
        self.after = after
    }

    func falsehoods(without rule: Rule?) -> [String] {
        guard let checks else { return isSilenceRight ? [] : ["no checks for \(message)"] }
        var wrong = checks.steps.filter { step in
            switch step.answer {
            case .yes, .done: holds(step.subject) == false
            case .no: holds(step.subject) == true
            case .skipped: holds(step.subject) == true || step.subject.rule != rule
            // Half of the pre-votes only start an election, so the node reports no skip.
            case .off: holds(step.subject) == false && message.isPreVote != true || step.subject.rule != rule
            case .unknown: true
            }
        }.map { "\(checks.title): \($0)" }
        // A request that another check refuses has come to no harm.
        if checks.steps.last?.answer == .no { wrong.removeAll { $0.hasSuffix(".off)") } }
        if !isOutcomeRight(checks) { wrong.append("\(checks.title): \(checks.steps), \(checks.outcome)") }
        return wrong
    }

    /// Whether the message needs no checks: it led to no vote, entry or commit, and is no request that was handled.
    private var isSilenceRight: Bool {
        if before.commitIndex != after.commitIndex, after.role.name == .leader { return false }
        guard message.kind == .voteRequest || message.kind == .append else { return true }
        // The node ignores messages that aren't meant for its disk.
        return before.currentTerm == after.currentTerm && before.log.last == after.log.last
            && before.timers.election == after.timers.election && message.incarnation != .first
    }

    /// Whether the subject's numbers are the node's, and its question is to be answered with yes; `nil` if this isn't
    /// compared.
    private func holds(_ subject: Checks.Subject) -> Bool? {
        switch subject {
        case .termIsCurrent(let term, let own):
            #expect(term == message.term && own == before.currentTerm)
            return term >= before.currentTerm
        case .termIsLater(let term, let own):
            #expect(term == message.term && own == before.currentTerm)
            return term > own
        case .adoptsTerm(let term): return before.currentTerm < term && after.currentTerm == term
        case .voteIsFree(let term, _, let given):
            let vote = before.currentTerm == term ? before.votedFor : nil
            if let given { #expect(given == vote) }
            return (vote ?? message.from) == message.from && after.role.name != .leader
        case .logIsUpToDate(let candidate, let last, let own):
            #expect(candidate == message.from && last == message.last && own == before.log.last)
            return last >= before.log.last
        case .hasPrevious(let previous, let own):
            if let own { #expect(own == before.log.term(at: previous.index)) }
            return previous.index < before.log.base.index || before.log.contains(previous)
        case .removes(let truncated):
            return truncated.last == before.log.lastIndex && truncated.had == before.log.term(at: truncated.first)
        case .appends(let range): return range.upperBound == after.log.lastIndex.next
        case .commits(let index, _): return before.commitIndex < index && after.commitIndex == index
        case .majorityVotes(let votes, _):
            return after.configuration.isJoint ? nil : votes >= after.configuration.majority
        case .majorityStores(_, let stored, let voters): return before.configuration.isJoint ? nil : 2 * stored > voters
        case .isOfOwnTerm(let index, let entry, let own):
            if let entry { #expect(entry == after.log.term(at: index)) }
            return after.log.term(at: index) == own
        case .noLeaderIsAlive, .mayVote, .isMember, .skips: return nil
        }
    }

    /// Whether the node has acted if, and only if, no check has said no, and no change is missing among the steps.
    private func isOutcomeRight(_ checks: Checks) -> Bool {
        let isRefused = checks.steps.contains { $0.answer == .no }
        let names = Set(checks.steps.map { $0.subject.name })
        switch message.kind {
        case .voteRequest where message.isPreVote == true: return before.votedFor == after.votedFor
        case .voteRequest:
            let hasVote = after.currentTerm >= message.term && after.votedFor == message.from
            return isRefused ? !hasVote || before.votedFor == message.from : hasVote
        case .append where isRefused:
            return before.log.last == after.log.last && before.commitIndex == after.commitIndex
        case .append:
            return message.entryRange.upperBound <= after.log.lastIndex.next
                && names.contains("commits") == (before.commitIndex < after.commitIndex)
                && (before.log.lastIndex >= after.log.lastIndex || names.contains("appends"))
                && (before.log.lastIndex <= after.log.lastIndex || names.contains("removes"))
        case .appendResponse where names.contains("isOfOwnTerm"):
            return isRefused == (before.commitIndex == after.commitIndex)
        case .voteResponse where names.contains("majorityVotes"):
            return isRefused != (after.role.name != before.role.name && after.role.name != .follower)
        default: return true
        }
    }
}

import KeyValue
import RaftCore
import RaftEvents

// The rules by which the lines of the history replace each other, and fold.
extension News {
    // MARK: - Parts of one command

    /// Whether this says what a command has done, so that the command needs no line of its own.
    func describes(_ command: News) -> Bool {
        // A remark has no name, and always keeps its line.
        guard case .command(let name?, _) = command else { return false }
        return switch self {
        case .fault: !isBreakdown && name != .add && name != .remove
        case .lost(_, _, _, _, let isChosen): isChosen
        case .handedOver: name == .transfer
        case .duplicated: name == .duplicate
        case .step: name == .deliver
        case .tookSnapshot(_, _, let isAsked): isAsked
        default: false
        }
    }

    /// Whether this describes an earlier line of the same cause, and a further part.
    func includes(_ earlier: News) -> Bool {
        switch (self, earlier) {
        case (.fault(let fault), .fault(let part)): fault.includes(part)
        case (.lost(let noun, let sender, let all, let others, _), .lost(let first, let origin, let some, let count, _)):
            noun == first && sender == origin && all.count + others > some.count + count
        case (.lostWithSender, .lostWithSender), (.tookSnapshot(_, _, isAsked: true), .tookSnapshot): true
        case (.duplicated, _): self == earlier
        default: false
        }
    }

    // MARK: - Further nodes

    /// True if the news only adds a node to an earlier line.
    var isAddition: Bool {
        switch self {
        case .stored(let nodes, _, _), .refusedVote(let nodes, _, _, _): nodes.count > 1
        default: false
        }
    }

    /// Whether this is an earlier line with further nodes.
    func adds(to earlier: News) -> Bool {
        switch (self, earlier) {
        case (.stored(let all, let entry, let leader), .stored(let some, _, _)):
            earlier == .stored(some.intersection(all), entry, leader: leader)
        case (.refusedVote(let all, let candidate, let term, let reason), .refusedVote(let some, _, _, _)):
            earlier == .refusedVote(some.intersection(all), candidate: candidate, term, reason)
        default: false
        }
    }

    // MARK: - Steps and outcomes

    enum Topic: Hashable {
        /// The beginning of one call, which stays while that call waits.
        case request(UInt64)
        /// The further steps of any call.
        case call
        case election
        case repair(NodeID)
        /// Any outcome ends it.
        case passing
    }

    /// `nil` for an outcome.
    var topicOfStep: Topic? {
        switch self {
        case .remembered(_, _, let call), .reached(_, _, _, let call): .request(call)
        case .sent, .stored, .askedAgain, .retried, .committed(_, _, _, _, isStep: true), .forwardedRead,
            .checkedLeadership, .confirmedLeader:
            .call
        // A lost election has a line with its reason. A log that was refused in a pre-vote has only this one, so it stays.
        case .askedForPreVotes, .askedForVotes, .stalledAsCandidate, .refusedVote(_, _, _?, _),
            .refusedVote(_, _, _, .hasLeader):
            .election
        case .repaired(let node, _, _), .sentSnapshot(_, let node): .repair(node)
        case .step, .tookSnapshot(_, _, isAsked: false), .lost(_, _, _, _, isChosen: false): .passing
        default: nil
        }
    }

    /// Whether this is the outcome of the steps on a topic.
    func ends(_ topic: Topic) -> Bool {
        switch (self, topic) {
        case (_, .passing): true
        case (.answered(let answer), .request(let call)): answer.call == call
        case (.answered, .call), (.changedVoters, .call), (.committed, .call): true
        case (.won, .election), (.splitVote, .election): true
        // The repairs of the leader before it will never end.
        case (.won, .repair): true
        case (.caughtUp(let nodes), .repair(let node)): nodes.contains(node)
        case (.overwritten(_, _, let one), .repair(let node)), (.installedSnapshot(let one), .repair(let node)):
            one == node
        default: false
        }
    }

    // MARK: - Runs

    enum Series: Hashable {
        case calls, elections, commits, catchUps
    }

    /// The number of calls, elections or commits from which they become a run.
    private static let runMin = 4

    var series: Series? {
        switch self {
        case .answered, .calls: .calls
        case .won, .steppedDown, .splitVote, .campaignedInVain, .refusedVote(_, _, nil, .olderTerm),
            .refusedVote(_, _, nil, .shorterLog), .handedOver, .elections:
            .elections
        case .committed(_, _, _, _, isStep: false), .commits: .commits
        case .caughtUp: .catchUps
        default: nil
        }
    }

    /// False for a result that the user still wants to read, such as a value.
    var isFullyToldByRun: Bool { if case .answered(let answer) = self { answer.result == .ok } else { true } }

    /// Whether the lines of a series before this one stay apart from those after it. Calls don't separate elections, so
    /// that the two can't take turns at filling the history.
    func interrupts(_ other: Series) -> Bool {
        guard let series else { return topicOfStep == nil }
        if case .elections = self { return false }
        return series == .elections && other != .elections
    }

    /// Returns the run of some lines of one series, the oldest first; `nil` if they are too few.
    init?(run lines: [News]) {
        guard var sum = lines.lazy.compactMap({ $0.asRun }).first else { return nil }
        for run in lines.compactMap({ $0.asRun }).dropFirst() { sum = sum.adding(run) }
        let isLong: Bool
        switch sum {
        // A line with a value or a failure says more than its share of a count.
        case .calls(let tally): isLong = tally.count >= News.runMin * (tally.isAllDone ? 1 : 2)
        case .elections(let count, _, _, _): isLong = count >= News.runMin
        case .commits(_, let entries): isLong = entries.lowerBound.distance(to: entries.upperBound) + 1 >= News.runMin
        default: isLong = true
        }
        // A step-down stays in sight until the next leader is elected.
        guard isLong, lines.count > 1, lines.last?.asRun != nil else { return nil }
        self = sum
    }

    /// The line as a run of one; `nil` if it only accompanies others.
    private var asRun: News? {
        switch self {
        case .answered(let answer): .calls(CallTally(answer))
        case .won(let node, let term, _): .elections(1, winners: [node], last: node, term)
        case .committed(let node, let entry, _, _, _): .commits(node, entry.index...entry.index)
        case .calls, .elections, .commits, .caughtUp: self
        default: nil
        }
    }

    private func adding(_ later: News) -> News {
        switch (self, later) {
        case (.calls(let tally), .calls(let more)): .calls(tally.adding(more))
        case (.elections(let count, let winners, _, _), .elections(let more, let others, let node, let term)):
            .elections(count + more, winners: winners.union(others), last: node, term)
        case (.commits(let earlier, let entries), .commits(let node, let more)) where earlier == node:
            .commits(node, min(entries.lowerBound, more.lowerBound)...more.upperBound)
        case (.caughtUp(let nodes), .caughtUp(let more)): .caughtUp(nodes.union(more))
        default: later
        }
    }
}

import RaftCore
import RaftEvents

// The checks of a request's receiver: RequestVote, AppendEntries (paper, Figure 2) and InstallSnapshot (Figure 13).

extension ReportedTurn {
    var requestChecks: Checks? {
        guard let message, message.isChecked else { return nil }
        if message.kind != .voteRequest { return checks(ofLeader: message) }
        let cast = first { if case .voteCast(let cast) = $0, cast.candidate == message.from { cast } else { nil } }
        return cast.map { checks(of: $0, message) }
    }

    /// Returns the steps of a node that has found the request's term not to be older than its own.
    private func termSteps(of message: RecordedMessage) -> [Checks.Step] {
        let change = first { if case .termChanged(let change) = $0, change.peer != nil { change } else { nil } }
        let check = Checks.Step(.termIsCurrent(message.term, own: change?.from ?? term), passed(.refuseEarlierTerm))
        return [check] + (change.map { [Checks.Step(.adoptsTerm($0.to), .done)] } ?? [])
    }

    // MARK: - Votes

    private func checks(of cast: VoteCast, _ message: RecordedMessage) -> Checks {
        let outcome =
            switch (cast.isGranted, cast.isPreVote) {
            case (true, false): "\(node) votes for \(cast.candidate)."
            case (true, true): "\(node) answers that it would vote for \(cast.candidate)."
            case (false, false): "\(node) refuses \(cast.candidate) its vote."
            case (false, true): "\(node) answers that it would not vote for \(cast.candidate)."
            }
        return checks(message.checksTitle, steps(of: cast, message), outcome: outcome)
    }

    /// The reason of a refusal names the last check. The node has passed those before it.
    private func steps(of cast: VoteCast, _ message: RecordedMessage) -> [Checks.Step] {
        let later = Checks.Subject.termIsLater(cast.forTerm, own: term)
        let opening = cast.isPreVote ? [] : termSteps(of: message)
        let log = Checks.Subject.logIsUpToDate(of: cast.candidate, last: cast.last, own: cast.own)
        switch cast.reason {
        case .earlierTerm: return [Checks.Step(cast.isPreVote ? later : .termIsCurrent(cast.forTerm, own: term), .no)]
        case .notAVoter: return opening + [Checks.Step(.mayVote, .no)]
        case .notAMember: return opening + [Checks.Step(.isMember(cast.candidate), .no)]
        case .leaderAlive, .justStarted: return opening + [Checks.Step(.noLeaderIsAlive(cast.leader), .no)]
        case .alreadyVoted:
            return opening + [Checks.Step(.voteIsFree(in: term, for: cast.candidate, given: cast.votedFor), .no)]
        case .newerLog, nil:
            let free = Checks.Subject.voteIsFree(in: term, for: cast.candidate, given: skip(of: .voteOncePerTerm)?.vote)
            let middle =
                cast.isPreVote
                ? [Checks.Step(.noLeaderIsAlive(nil), .yes), Checks.Step(later, passed(.refuseEarlierTerm))]
                : [Checks.Step(free, passed(.voteOncePerTerm))]
            return opening + middle + [Checks.Step(log, cast.isGranted ? passed(.electionRestriction) : .no)]
        }
    }

    // MARK: - Entries and snapshots

    private func checks(ofLeader message: RecordedMessage) -> Checks? {
        let title = message.checksTitle
        let rejected = first { if case .appendRejected(let rejected) = $0 { rejected } else { nil } }
        if rejected?.isEarlierTerm == true {
            let step = Checks.Step(.termIsCurrent(message.term, own: term), .no)
            return checks(title, [step], outcome: "\(node) refuses, and answers with its own term.")
        }
        let isHalted = first { if case .halted = $0 { true } else { nil } } ?? false
        // A node that follows the sender restarts its timer.
        guard isHalted || first({ if case .timerSet = $0 { true } else { nil } }) == true else { return nil }
        var steps = termSteps(of: message)
        if let rejected {
            steps.append(Checks.Step(.hasPrevious(rejected.previous, own: rejected.own), .no))
            return checks(title, steps, outcome: "\(node) refuses, so that \(message.from) goes back in its log.")
        }
        let skipped = skip(of: .logMatching)
        // A halt may have come before this check.
        if let previous = message.previous, !isHalted || skipped != nil {
            steps.append(Checks.Step(.hasPrevious(previous, own: skipped?.entry?.term), passed(.logMatching)))
        }
        let changes = changes(by: message)
        return checks(title, steps + changes, outcome: outcome(of: message, changes))
    }

    private func changes(by message: RecordedMessage) -> [Checks.Step] {
        reports.compactMap { report in
            switch report {
            case .truncated(let truncated): Checks.Step(.removes(truncated), .done)
            case .appended(let new):
                Checks.Step(.appends(new.first..<new.first.advanced(by: new.entries.count)), .done)
            case .committed(let committed):
                Checks.Step(.commits(upTo: committed.to, leader: message.commit ?? committed.to), .done)
            default: nil
            }
        }
    }

    private func outcome(of message: RecordedMessage, _ changes: [Checks.Step]) -> String {
        if message.isHeartbeat || message.kind == .snapshot {
            return "\(node) follows \(message.from), and restarts its election timer."
        }
        let isNew = changes.contains { if case .appends = $0.subject { true } else { false } }
        return isNew ? "\(node) accepts the new entries." : "\(node) accepts, and has nothing to append."
    }
}

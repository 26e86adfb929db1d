import Basics
import RaftCore

// Explanations of what happens in a node's Raft state machine.

extension Observation {
    func explanation(on node: NodeID, term: Term) -> Explanation {
        switch self {
        case .termChanged(let change):
            guard let peer = change.peer else { return Explanation("starts term \(change.to)", "§5.2") }
            return Explanation(
                "moves from term \(change.from) to \(change.to), learned from \(peer)", "§5.1", with: peer)
        case .roleChanged(let change): return change.explanation(in: term)
        case .voteCast(let cast): return cast.explanation(on: node, term: term)
        case .voteCounted(let counted): return counted.explanation(on: node)
        case .timerSet(let timer):
            return Explanation(
                "sets its election timer to \(Interval.text(of: timer.timeout, timer.timeout))", "§5.2", .background)
        case .appended(let appended): return appended.explanation
        case .truncated(let truncated): return truncated.explanation
        case .appendRejected(let rejected): return rejected.explanation(in: term)
        case .progressed(let progressed): return progressed.explanation
        case .committed(let committed): return committed.explanation
        case .heldBack(let held):
            return Explanation(
                "doesn't commit \(held.index): its term is \(held.entryTerm), not \(term) (stored on \(held.stored) of \(held.voters))",
                "§5.4.2", .important)
        case .persisted(let persisted):
            let what =
                persisted.index == .zero
                ? "has term and vote on disk, no entries yet" : "has entries up to \(persisted.index) on disk"
            return Explanation(what, "Figure 2", .background)
        case .readRound(let step): return step.explanation
        case .transfer(let step): return step.explanation
        case .diskHung(let hung): return hung.explanation
        case .diskLost(let lost): return lost.explanation
        case .configured(let configured): return configured.explanation
        case .changeRejected(let rejected): return rejected.explanation
        case .compacted(let compacted): return compacted.explanation
        case .snapshotReceived(let received): return received.explanation
        case .snapshotInstalled(let installed): return installed.explanation
        case .lease(let step):
            guard step.until != nil else {
                return Explanation("has no lease any more: reads need a majority", "thesis §6.4.1")
            }
            let length = Interval.text(of: step.length, step.length)
            return Explanation("has a lease for \(length), confirmed by a majority", "thesis §6.4.1", .background)
        case .skipped(let skipped): return skipped.explanation
        case .halted(let violation): return Explanation("halts: \(violation)", nil, .alarming)
        }
    }
}

extension RoleChange {
    fileprivate func explanation(in term: Term) -> Explanation {
        let tally = votes.map { ": \($0.of("vote", "votes")), \(needed ?? 0) needed" } ?? ""
        let who = peer?.description ?? "another"
        return switch (role, reason) {
        case (.follower, .unseen): Explanation("is a follower now: etcd doesn't say why", "§5.2", .important)
        case (.precandidate, .unseen), (.candidate, .unseen):
            Explanation("asks for votes: etcd doesn't say why", "§5.2", .important)
        case (.precandidate, _):
            Explanation("timed out without a leader: asks for pre-votes", "thesis §9.6", .important)
        case (.candidate, .requested):
            Explanation("starts an election for term \(term): its timer was cut short", "§5.2", .important)
        case (.candidate, .preVoteWon):
            Explanation("won the pre-vote: starts an election for term \(term)", "§5.2", .important)
        case (.candidate, _):
            Explanation("timed out without a leader: starts an election for term \(term)", "§5.2", .important)
        case (.leader, _): Explanation("becomes leader of term \(term)\(tally)", "§5.2", .important)
        case (.follower, .laterTerm):
            Explanation("steps down: \(who) is in term \(term)", "§5.1", .important, with: peer)
        case (.follower, .leaderDiscovered):
            Explanation("follows \(who), the leader of term \(term)", "§5.2", with: peer)
        case (.follower, .removed): Explanation("steps down: its removal is committed", "thesis §4.2.2", .important)
        case (.follower, .majorityLost):
            Explanation("steps down: no majority answered for an election timeout", "thesis §6.2", .important)
        case (.follower, .electionLost): Explanation("can't win: too many nodes rejected it", "§5.2")
        case (.follower, _): Explanation("stops its election: it votes for \(who)", "§5.2", with: peer)
        }
    }
}

extension VoteCast {
    fileprivate func explanation(on node: NodeID, term: Term) -> Explanation {
        guard !isGranted else {
            let what = isPreVote ? "would vote for" : "votes for"
            if !isPreVote, let votedFor, votedFor != candidate {
                // Another program's node has broken the rule.
                let other = votedFor == node ? "itself" : "\(votedFor)"
                return Explanation(
                    "\(what) \(candidate) in term \(forTerm), although it had voted for \(other)", "§5.2",
                    .important, with: candidate)
            }
            return Explanation(
                "\(what) \(candidate) in term \(forTerm): \(comparison)", isPreVote ? "thesis §9.6" : "§5.2",
                with: candidate)
        }
        let refusal = isPreVote ? "wouldn't vote for" : "doesn't vote for"
        guard let reason else {
            return Explanation(
                "\(refusal) \(candidate) in term \(forTerm): etcd doesn't say why", "§5.2", with: candidate)
        }
        let (why, section) = explanation(of: reason, on: node, term: term)
        return Explanation("\(refusal) \(candidate) in term \(forTerm): \(why)", section, with: candidate)
    }

    /// Compares the candidate's last entry with the voter's. If the election restriction is disabled, the candidate's
    /// log may be older.
    private var comparison: String {
        guard own != last else { return "\(candidate)'s log is equally new, \(last.short)" }
        return "\(candidate)'s log is \(last > own ? "newer" : "older"), \(last.short) against \(own.short)"
    }

    private func explanation(of reason: Rejection, on node: NodeID, term: Term) -> (String, String) {
        switch reason {
        case .alreadyVoted:
            (
                votedFor == node
                    ? "\(node) voted for itself" : "\(node) voted for \(votedFor?.description ?? "another")", "§5.2"
            )
        case .newerLog: (comparison, "§5.4.1")
        case .leaderAlive where leader == node: ("\(node) is the leader", "thesis §4.2.3")
        case .leaderAlive where leader == nil: ("a leader may hold a lease", "thesis §6.4.1")
        case .leaderAlive: ("leader\(leader.map { " \($0)" } ?? "") is alive", "thesis §4.2.3")
        case .earlierTerm: ("\(node) is already in term \(term)", "§5.1")
        case .notAVoter: ("\(node)'s disk was wiped, and its votes with it", "thesis §3.8")
        case .justStarted: ("\(node) just started, and a leader may hold a lease", "thesis §6.4.1")
        case .notAMember: ("\(candidate)'s disk was wiped, so it is not a member", "thesis §3.8")
        }
    }
}

extension VoteCounted {
    fileprivate func explanation(on node: NodeID) -> Explanation {
        let vote = isPreVote ? "pre-vote" : "vote"
        let what = voter == node ? "votes for itself" : "\(isGranted ? "gets" : "doesn't get") \(voter)'s \(vote)"
        return Explanation(
            "\(what): has \(votes), needs \(needed)", isPreVote ? "thesis §9.6" : "§5.2",
            with: voter == node ? nil : voter)
    }
}

// MARK: - Logs

extension Appended {
    fileprivate var explanation: Explanation {
        guard let entry = entries.first, let last = entries.last else {
            return Explanation("appends nothing", nil, .background)
        }
        guard entries.count > 1 else {
            return Explanation("appends entry \(first): \(entry.summary), term \(entry.term)", "§5.3")
        }
        let terms = entry.term == last.term ? "of term \(entry.term)" : "of terms \(entry.term) to \(last.term)"
        return Explanation("appends entries \(first)…\(first.advanced(by: entries.count - 1)) \(terms)", "§5.3")
    }
}

extension Truncated {
    fileprivate var explanation: Explanation {
        let wanted = wanted.map { ": the leader's entry \(first) is of term \($0)" } ?? ""
        let what =
            first == last
            ? "removes entry \(first) of term \(had)" : "removes entries \(first)…\(last) from term \(had) on"
        return Explanation(what + wanted, "§5.3", .important)
    }
}

extension AppendRejected {
    fileprivate func explanation(in term: Term) -> Explanation {
        if isEarlierTerm {
            return Explanation(
                "rejects \(leader)'s entries: they are from a term before \(term)", "§5.1", .important, with: leader)
        }
        let has = own.map { "its entry \(previous.index) is of term \($0)" } ?? "it has no entry \(previous.index)"
        return Explanation(
            "rejects \(leader)'s entries after \(previous.short): \(has)", "§5.3", .important, with: leader)
    }
}

extension Progressed {
    fileprivate var explanation: Explanation {
        if let transfer = installing {
            return Explanation(
                "sends \(peer) its snapshot, because entry \(next) is compacted: \(transfer.received) of \(transfer.size) bytes",
                "§7", with: peer)
        }
        let what = isProbing ? "looks for the last entry that \(peer) shares" : "knows \(peer)'s log"
        return Explanation("\(what): match \(match), next \(next)", "§5.3", .background, with: peer)
    }
}

extension Committed {
    fileprivate var explanation: Explanation {
        guard let stored else { return Explanation("commits up to \(to), like the leader", "§5.3", .background) }
        return Explanation("commits up to \(to), stored on \(stored) of \(voters)", "§5.3")
    }
}

// MARK: - Reads and transfers

extension ReadRoundStep {
    fileprivate var explanation: Explanation {
        let share = "\(confirmedBy.count) of \(voters)"
        let what =
            if isConfirmed {
                "is confirmed as leader by \(share): \(reads.of("read continues", "reads continue"))"
            } else if let peer {
                "is confirmed as leader by \(peer): \(share) so far"
            } else {
                "asks whether it is still the leader, for \(reads.of("read", "reads"))"
            }
        return Explanation("\(what), read round \(round.rawValue)", "thesis §6.4", with: peer)
    }
}

extension DiskHung {
    fileprivate var explanation: Explanation {
        let what = "its disk completed no write for \(Interval.text(of: time, time))"
        guard let target else {
            return Explanation("stays leader though \(what): no other disk is known to be faster", nil, .important)
        }
        return Explanation(
            "transfers leadership to \(target): \(what); it has \(durable) on disk, a majority \(commit)",
            "thesis §3.10", .important, with: target)
    }
}

extension DiskLost {
    fileprivate var explanation: Explanation {
        Explanation(
            "stops counting \(peer), whose disk was replaced (it acknowledged \(acknowledged), its log ends at \(last)): \(Violation.diskAdvice)",
            "thesis §3.8", .alarming, with: peer)
    }
}

extension TransferStep {
    fileprivate var explanation: Explanation {
        let sentence =
            switch stage {
            case .began: "transfers leadership to \(target): it rejects writes until \(target) leads"
            case .timeoutNowSent: "asks \(target), which has the whole log, to start an election now"
            case .cancelled: "stays leader: \(target) didn't win within an election timeout"
            }
        return Explanation(sentence, "thesis §3.10", .important, with: target)
    }
}

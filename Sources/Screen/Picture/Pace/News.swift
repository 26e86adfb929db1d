import KeyValue
import RaftCore
import RaftEvents

/// A phase of a write, a read, an election or a repair, which gets a subtitle. The `String` of a case names an entry.
package enum News: Hashable, Sendable {
    // Writes (paper §5.3).
    case askedToWrite(NodeID, redirectedBy: NodeID?)
    case sends(NodeID, LogPosition, String)
    case stored(NodeID, String, leader: NodeID)
    /// A leader has appended a write that its log already had.
    case retried(NodeID, String)
    /// `stored` is `nil` if the leader's count can't be seen.
    case committed(NodeID, LogPosition, String, stored: Int?, voters: Int)
    /// `during` is a write that was still open when a read began.
    case answered(NodeID?, Request, ClientResult, during: Request?)

    // Reads (thesis §6.4).
    case forwardedRead(NodeID, leader: NodeID)
    case checkedLeadership(NodeID)
    case confirmedLeader(NodeID, by: Int, of: Int)

    // Elections (paper §5.2).
    case askedForPreVotes(NodeID)
    case askedForVotes(NodeID, Term, hasTimedOut: Bool)
    case refusedOlderLog(NodeID, candidate: NodeID)
    case splitVote(Term)
    /// `voters` doesn't include the winner.
    case won(NodeID, Term, voters: NodeSet)
    case steppedDown(NodeID, Picture.StepDownReason)
    case handedOver(NodeID, to: NodeID)

    // Repairs (paper §5.3, §7).
    case restarted(NodeID)
    case healed
    case repaired(NodeID, by: NodeID, RepairStep)
    /// The name is that of the last removed command; `nil` if none was removed.
    case overwritten(Range<LogIndex>, String?, on: NodeID)
    case clientOfOverwritten(String, Fate)
    case caughtUp(NodeID)
    /// The results of followers that were repaired while the steps of another one were reported.
    case alsoRepaired(NodeSet, areOnlyGaps: Bool)
    case alsoRemoved(NodeID, Range<LogIndex>)
    case tookSnapshot(NodeID, LogIndex)
    case sentSnapshot(NodeID, to: NodeID)
    case installedSnapshot(NodeID)

    /// The result for a client whose entry was overwritten.
    package enum Fate: Hashable, Sendable {
        case neverAnswered, stillWaiting, answeredAfterRetry
        /// The entry was acknowledged.
        case answered
    }

    /// The kinds of messages that the clock slows down for after a piece of news.
    enum Subject: Hashable, Sendable {
        case votes, entries, read
    }

    /// If there is no time for all news, the lightest is left out.
    enum Weight: Comparable, Sendable {
        case step, outcome, turningPoint
    }

    var subject: Subject? {
        switch self {
        case .repaired(_, _, .refusedAgain): nil
        case .sends, .retried, .repaired, .overwritten, .sentSnapshot, .installedSnapshot: .entries
        case .forwardedRead, .checkedLeadership, .confirmedLeader: .read
        case .askedForPreVotes, .askedForVotes, .handedOver: .votes
        case .askedToWrite, .stored, .committed, .answered, .refusedOlderLog, .splitVote, .won, .steppedDown,
            .restarted, .healed, .clientOfOverwritten, .caughtUp, .alsoRepaired, .alsoRemoved, .tookSnapshot:
            nil
        }
    }

    var weight: Weight {
        switch self {
        case .overwritten, .clientOfOverwritten: .turningPoint
        case .committed, .retried, .splitVote, .won, .steppedDown, .restarted, .healed, .caughtUp, .tookSnapshot,
            .installedSnapshot, .alsoRepaired, .alsoRemoved:
            .outcome
        // After a commit, the ok is no surprise.
        case .answered(_, _, let result, _): result == .ok ? .step : .outcome
        case .askedToWrite, .sends, .stored, .forwardedRead, .checkedLeadership, .confirmedLeader, .askedForPreVotes,
            .askedForVotes, .refusedOlderLog, .handedOver, .repaired, .sentSnapshot:
            .step
        }
    }

    /// True if the sentence describes marks in the logs, so that the clock must wait until it has been read.
    var holdsClock: Bool { if case .repaired(_, _, let step) = self { !step.isHurried } else { false } }

    var isRefusal: Bool { if case .repaired(_, _, let step) = self { step.isRefusal } else { false } }

    var isHurried: Bool { if case .repaired(_, _, let step) = self { step.isHurried } else { false } }

    /// Whether the text is still true. A text in the past tense always is.
    func isTrue(in state: ClusterState) -> Bool {
        switch self {
        case .sends(let id, let entry, _):
            guard let leader = state[id] else { return false }
            return leader.isAwake && leader.role == .leader && leader.term == entry.term && leader.commit < entry.index
        case .committed(_, let entry, _, let stored?, _):
            let holders = state.nodes.count {
                $0.log.term(at: entry.index) == entry.term || $0.log.base.index >= entry.index
            }
            return holders >= stored
        case .repaired(let node, let leader, let step):
            guard let node = state[node], let leader = state[leader] else { return false }
            return node.isRunning && leader.isRunning && step.isTrue(of: node, leader)
        default: return true
        }
    }

    var text: String {
        switch self {
        case .askedToWrite(let node, nil): "The client asked \(node) to write."
        case .askedToWrite(let node, let origin?): "\(origin) redirected the client to \(node)."
        case .sends(let node, _, let entry): "\(node) sends \(entry)."
        case .retried(let node, let entry):
            "The client sent \(entry) again. \(node) logs the retry, but won't apply it."
        case .stored(let node, let entry, _): "\(node) stored \(entry)."
        case .committed(let node, _, let entry, let stored?, let voters):
            "\(node) learned that \(stored) of \(voters) \(stored == 1 ? "has" : "have") \(entry): committed."
        case .committed(let node, _, let entry, nil, _): "\(node) committed \(entry)."
        case .answered(let node?, _, .notLeader(let leader?), _): "\(node) redirected the client to \(leader)."
        case .answered(let node?, _, .notLeader, _): "\(node) told the client that it knew no leader."
        case .answered(_, let request, .unknown, _): "No answer came for \(request.abridged.line.brief)."
        case .answered(let node?, _, .ok, _): "\(node) answered the client: ok."
        case .answered(let node?, let request, let result, let write) where result.isAnswer:
            "\(node) answered \(request.abridged.line.brief): \(result.words.brief)."
                + (write.map { " The read began before \($0.abridged.line.brief) was done." } ?? "")
        case .answered(_, _, let result, _): "The client got: \(result.words.brief(58))."
        case .forwardedRead(let node, let leader): "To read, \(node) asked the leader \(leader)."
        case .checkedLeadership(let node): "\(node) asked: do I still lead?"
        case .confirmedLeader(let node, let count, let all): "\(node) got yes from \(count) of \(all)."
        case .askedForPreVotes(let node): "\(node) timed out, and asked: could I win?"
        case .askedForVotes(let node, _, hasTimedOut: true): "\(node) timed out, and asked for votes."
        case .askedForVotes(let node, let term, hasTimedOut: false): "\(node) asked for votes in term \(term)."
        case .refusedOlderLog(let node, let candidate): "\(node) refused: \(candidate)'s log was behind."
        case .splitVote(let term): "Split vote: no one got a majority in term \(term)."
        case .won(let node, let term, []): "\(node) won term \(term)."
        case .won(let node, let term, let voters): "\(node) won term \(term) once it got yes from \(voters.inWords)."
        case .steppedDown(let node, let reason): Picture.Claim.steppedDown(node, reason).text
        case .handedOver(let node, let target): "\(node) asked \(target) to take over."
        case .restarted(let node): "\(node) started again."
        case .healed: "The network was healed."
        case .repaired(let node, let leader, let step): step.text(of: node, by: leader)
        case .overwritten(let entries, let name?, let node) where entries.upperBound == entries.lowerBound.next:
            "\(node) removed its \(entries.inWords), \(name), and took the leader's."
        case .overwritten(let entries, let name, let node):
            "\(node) removed its \(entries.inWords)\(name.map { ", including \($0)" } ?? ""), and took the leader's."
        case .alsoRepaired(let nodes, areOnlyGaps: true):
            "Meanwhile, \(nodes.inWords) got the entries that \(nodes.count == 1 ? "it" : "they") lacked."
        case .alsoRepaired(let nodes, areOnlyGaps: false): "Meanwhile, \(nodes.inWords) were repaired in the same way."
        case .alsoRemoved(let node, let entries): "Meanwhile, \(node) removed its \(entries.inWords), too."
        case .clientOfOverwritten(let entry, .neverAnswered): "The client never got ok for the overwritten \(entry)."
        case .clientOfOverwritten(let entry, .stillWaiting): "The client had got no ok for the overwritten \(entry)."
        case .clientOfOverwritten(let entry, .answeredAfterRetry):
            "The client had sent \(entry) again, and got its answer."
        case .clientOfOverwritten(let entry, .answered): "The client had got its answer for \(entry)."
        case .caughtUp(let node): "\(node) caught up."
        case .tookSnapshot(let node, let index): "\(node) took a snapshot up to entry \(index)."
        case .sentSnapshot(let leader, let node): "\(leader) began to send \(node) a snapshot."
        case .installedSnapshot(let node): "\(node) installed the snapshot."
        }
    }
}

extension String {
    /// A user's text in a length that suits a subtitle.
    var brief: String { brief(20) }

    fileprivate func brief(_ length: Int) -> String { count > length ? String(prefix(length - 1)) + "…" : self }
}

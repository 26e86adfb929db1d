import KeyValue
import RaftCore
import RaftEvents

/// A fault, or a phase of a write, a read, an election or a repair, which gets a subtitle. The `String` of a case names an entry.
package enum News: Hashable, Sendable {
    // The user's faults, repairs and steps.
    case fault(FaultNews)
    /// The copies of one message, by its noun, and the number of other messages that were lost with them.
    case lost(String, from: NodeID, to: NodeSet, others: Int)
    /// Messages that still waited for their latency inside a node when it stopped.
    case lostWithSender(NodeSet)
    case step(StepNews)

    // Writes (paper §5.3).
    case askedToWrite(NodeID, redirectedBy: NodeID?)
    case sends(NodeID, LogPosition, String)
    case stored(NodeID, String, leader: NodeID)
    /// A client has sent its write again, to a leader that doesn't have the first entry.
    case askedAgain(NodeID, String)
    /// A leader has appended a write that its log already had.
    case retried(NodeID, String)
    /// `stored` is `nil` if the leader's count can't be seen.
    case committed(NodeID, LogPosition, String, stored: Int?, voters: Int)
    /// An entry of an earlier term was committed with one of the leader's own (paper §5.4.2).
    case committedOlder(NodeID, LogPosition, String)
    case fate(WriteFate)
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
    /// The same, after the user has dropped a vote for the winner.
    case wonAnyway(NodeID, Term, voters: NodeSet, without: NodeID)
    case steppedDown(NodeID, Picture.StepDownReason)
    case handedOver(NodeID, to: NodeID)
    case gaveUpTransfer(NodeID, to: NodeID)
    /// A removed node has started an election (paper, end of §6).
    case disturbed(NodeID)

    // Repairs (paper §5.3, §7).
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
        case neverAnswered, stillWaiting, retrying, answeredAfterRetry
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
        case .askedForPreVotes, .askedForVotes, .handedOver, .disturbed: .votes
        case .askedToWrite, .askedAgain, .fate, .lostWithSender, .stored, .committed, .committedOlder, .answered,
            .refusedOlderLog, .splitVote, .won, .wonAnyway, .steppedDown, .fault, .lost, .step, .gaveUpTransfer,
            .clientOfOverwritten, .caughtUp, .alsoRepaired, .alsoRemoved, .tookSnapshot:
            nil
        }
    }

    var weight: Weight {
        switch self {
        case .overwritten, .clientOfOverwritten: .turningPoint
        case .fate, .askedAgain, .lostWithSender, .committed, .committedOlder, .retried, .splitVote, .won, .wonAnyway,
            .steppedDown, .fault, .lost, .gaveUpTransfer, .caughtUp, .tookSnapshot, .installedSnapshot, .alsoRepaired,
            .alsoRemoved, .disturbed:
            .outcome
        // After a commit, the ok is no surprise.
        case .answered(_, _, let result, _): result == .ok ? .step : .outcome
        case .askedToWrite, .sends, .stored, .forwardedRead, .checkedLeadership, .confirmedLeader, .askedForPreVotes,
            .askedForVotes, .refusedOlderLog, .handedOver, .repaired, .sentSnapshot, .step:
            .step
        }
    }

    /// True if the sentence describes marks in the logs, so that the clock must wait until it has been read.
    var holdsClock: Bool { if case .repaired(_, _, let step) = self { !step.isHurried } else { false } }

    var isFault: Bool { if case .fault = self { true } else { false } }

    var isFate: Bool { if case .fate = self { true } else { false } }

    var isStep: Bool { if case .step = self { true } else { false } }

    var isRefusal: Bool { if case .repaired(_, _, let step) = self { step.isRefusal } else { false } }

    var isHurried: Bool { if case .repaired(_, _, let step) = self { step.isHurried } else { false } }

    var isLoss: Bool {
        switch self {
        case .lost, .lostWithSender: true
        default: false
        }
    }

    /// Whether the text is still true. Most texts in the past tense always are.
    func isTrue(in state: ClusterState) -> Bool {
        switch self {
        case .fault(let fault): return fault.isTrue(in: state)
        case .fate(let fate): return fate.isTrue(in: state)
        case .checkedLeadership(let node), .confirmedLeader(let node, _, _): return state[node]?.role == .leader
        case .answered(let node?, _, .notLeader(nil), _): return state[node]?.leader == nil
        case .refusedOlderLog(_, let candidate): return state[candidate]?.role != .leader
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
        case .fault(let fault): fault.text
        case .lost(let noun, let sender, let receivers, let others):
            "\(sender)'s \(noun) was lost on its way to \(receivers.inWords)"
                + (others == 0 ? "." : ", as \(others == 1 ? "was 1 other" : "were \(others) others").")
        case .lostWithSender(let nodes):
            (nodes.count == 1 ? "\(nodes)'s messages were lost with it." : "Their messages were lost with them.")
                + " On a real network, they might have arrived."
        case .step(let step): step.text
        case .fate(let fate): fate.text
        case .askedAgain(let node, let entry): "The client had got no ok, and retried \(entry) at \(node)."
        case .askedToWrite(let node, nil): "The client asked \(node) to write."
        case .askedToWrite(let node, let origin?): "\(origin) redirected the client to \(node)."
        case .sends(let node, _, let entry): "\(node) sends \(entry)."
        case .retried(let node, let entry):
            "The client sent \(entry) again. \(node) logs the retry, but won't apply it."
        case .stored(let node, let entry, _): "\(node) stored \(entry) in its log."
        case .committed(let node, _, let entry, let stored?, let voters):
            "\(node) learned that \(stored) of \(voters) \(stored == 1 ? "has" : "have") \(entry): committed."
        case .committed(let node, _, let entry, nil, _): "\(node) committed \(entry)."
        case .committedOlder(let node, _, let entry):
            "\(node) committed an entry of its own term, and with it \(entry)."
        case .answered(let node?, _, .notLeader(let leader?), _): "\(node) redirected the client to \(leader)."
        case .answered(let node?, _, .notLeader, _): "\(node) told the client that it knew no leader."
        case .answered(_, let request, .unknown, _): "No answer came for \(request.abridged.line.brief)."
        case .answered(let node?, _, .ok, _): "\(node) answered the client: ok."
        case .answered(let node?, let request, let result, let write) where result.isAnswer:
            "\(node) answered \(request.abridged.line.brief): \(result.words.brief)."
                + (write.map { " The read began while \($0.abridged.line.brief) was open." } ?? "")
        case .answered(_, _, let result, _): "The client got: \(result.words.brief(58))."
        case .forwardedRead(let node, let leader): "To read, \(node) asked \(leader), its last known leader."
        case .checkedLeadership(let node): "\(node) asked: do I still lead?"
        case .confirmedLeader(let node, let count, let all):
            "\(count) of \(all), counting \(node), confirmed that it leads."
        case .askedForPreVotes(let node): "\(node) timed out, and asked: could I win?"
        case .askedForVotes(let node, _, hasTimedOut: true): "\(node) timed out, and asked for votes."
        case .askedForVotes(let node, let term, hasTimedOut: false): "\(node) asked for votes in term \(term)."
        case .refusedOlderLog(let node, let candidate): "\(node) refused: \(candidate)'s log was behind."
        case .splitVote(let term): "Split vote: no one got a majority in term \(term)."
        case .won(let node, let term, []): "\(node) won term \(term)."
        case .won(let node, let term, let voters): "\(node) won term \(term) once it got yes from \(voters.inWords)."
        case .wonAnyway(let node, let term, let voters, let lost):
            "\(node) won term \(term) without \(lost)'s lost vote: it got yes from \(voters.inWords)."
        case .steppedDown(let node, let reason): Picture.Claim.steppedDown(node, reason).text
        case .handedOver(let node, let target): "\(node) asked \(target) to take over."
        case .gaveUpTransfer(let node, let target): "\(node) gave up the transfer: \(target) didn't take over in time."
        case .disturbed(let node): "\(node) was removed, but its own log doesn't say so: it started an election."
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
        case .clientOfOverwritten(let entry, .retrying): "The client had got no ok for \(entry), and had sent it again."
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

    fileprivate func brief(_ length: Int) -> String { count > length ? String(prefix(length - 1)).withEllipsis : self }

    /// The beginning of a longer text, with an ellipsis. The first digits of a number would read as another number.
    package var withEllipsis: String { dropLast(reversed().prefix { $0.isASCII && $0.isNumber }.count) + "…" }
}

import Basics
import Explanations
import KeyValue
import RaftCore
import RaftEvents

extension News {
    /// The news in the past tense, so that it stays true.
    package var text: String {
        switch self {
        case .command(_, let text): "The command \"\(text)\" was given."
        case .fault(let fault): fault.text
        case .lost(let noun, let sender, let receivers, let others, _):
            "\(sender)'s \(noun) was lost on its way to \(receivers.inWords)"
                + (others == 0 ? "." : ", as \(others.word("was 1 other message", "were \(others) other messages")).")
        case .lostWithSender(let nodes):
            (nodes.count == 1
                ? "\(nodes)'s messages died with it." : "The messages of \(nodes.inWords) died with them.")
                + " On a real network, they might have arrived."
        case .duplicated(let noun, let sender, let receiver): "\(sender)'s \(noun) to \(receiver) was duplicated."
        case .skipped(let node, let rule): "\(node) skipped the rule \"\(RuleLine.sentence(ofRule: rule))\"."
        case .load(let rate?): "A load of \(rate.of("write", "writes")) a second began."
        case .load(nil): "The load ended."
        case .outage(let outage): "For \(outage.length.outageText), clients got no answer."
        case .step(let step): step.text
        case .remembered(let call, let node, _): "The client remembered \(node) as the leader, and sent it \(call)."
        case .reached(let call, let node, .direct, _): "\(call) reached the leader \(node)."
        case .reached(let call, let node, .atReplacedLeader, _): "\(call) reached the replaced leader \(node)."
        case .reached(let call, let node, .redirected(let origin), _): "\(origin) redirected \(call) to \(node)."
        case .sent(let node, _, let entry): "\(node) sent \(entry)."
        case .stored(let nodes, let entry, _): "\(nodes.inWords) stored \(entry)."
        case .askedAgain(let node, let entry): "The client sent \(entry) again, to the leader \(node)."
        case .retried(let node, let entry): "\(entry) came again, so \(node) logged it again."
        case .committed(let node, _, let entry, let copies?, _) where copies.yes == [node]:
            "\(node) committed \(entry) with only its own copy."
        case .committed(let node, _, let entry, let copies?, _):
            "\(node) learned that \(copies.yes.inWords) had \(entry): "
                + (copies.isMajority ? "a majority, so committed." : "committed.")
        case .committed(let node, _, let entry, nil, _): "\(node) committed \(entry)."
        case .committedOlder(let node, _, let entry):
            "\(node) committed an entry of its own term, and with it \(entry)."
        case .fate(let fate): fate.text
        case .answered(let answer): answer.text
        case .changedVoters(let node, let voters): "\(node) committed the new list of voters: \(voters)."
        case .forwardedRead(let call, let node, let leader):
            "For \(call), \(node) asked \(leader), its last known leader."
        case .checkedLeadership(let node, let call): "For \(call), \(node) asked: do I still lead?"
        case .confirmedLeader(let node, let tally):
            "\(tally.yes.inWords)\(tally.isMajority ? ", a majority," : "") confirmed \(node) as the leader."
        case .askedForPreVotes(let node): "\(node) timed out, and asked: can I win?"
        case .askedForVotes(let node, let term, let hasTimedOut):
            "\(node) \(hasTimedOut ? "timed out, and " : "")asked for votes in term \(term)."
        case .stalledAsCandidate(let node, let term, let disk):
            "\(node) became a candidate in term \(term), with a \(disk == .stall ? "stalled" : "faulty") disk."
        case .refusedVote(let nodes, let candidate, let term, let reason):
            (term.map { "\(nodes.inWords) refused \(candidate) a vote in term \($0): " }
                ?? "\(nodes.inWords) refused \(candidate)'s \"can I win?\": ") + reason.text(on: candidate, by: nodes)
        case .campaignedInVain(let lost): lost.text
        case .splitVote(let term): "Split vote: no one got a majority in term \(term)."
        case .won(let node, let term, []): "\(node) won term \(term)."
        case .won(let node, let term, let voters): "\(node) won term \(term) once it got yes from \(voters.inWords)."
        case .steppedDown(let node, .laterTerm, let term): "The leader \(node) stepped down: it heard of term \(term)."
        case .steppedDown(let node, .majorityLost, _): "The leader \(node) stepped down: no majority answered in time."
        case .steppedDown(let node, .removed, _): "The leader \(node) stepped down: it was removed."
        case .steppedDown(let node, _, _): "The leader \(node) stepped down."
        case .handedOver(let node, let target): "The leader \(node) asked \(target) to take over."
        case .gaveUpTransfer(let node, let target): "\(node) gave up the transfer to \(target): it took too long."
        case .repaired(let node, let leader, let step): step.text(of: node, by: leader)
        case .overwritten(let entries, let name?, let node) where entries.upperBound == entries.lowerBound.next:
            "\(node) removed its conflicting \(entries.inWords), \(name)."
        case .overwritten(let entries, let name, let node) where entries.count > News.listedEntriesMax:
            "\(node) removed its \(entries.count) conflicting entries, from \(entries.lowerBound) to \(entries.upperBound.previous)"
                + "\(name.map { ", including \($0)" } ?? "")."
        case .overwritten(let entries, let name, let node):
            "\(node) removed its conflicting \(entries.inWords)\(name.map { ", including \($0)" } ?? "")."
        case .caughtUp(let nodes): "\(nodes.inWords) caught up."
        case .tookSnapshot(let nodes, let index, _):
            nodes.doing("took a snapshot up to entry \(index).", "took snapshots.")
        case .sentSnapshot(let leader, let node): "\(leader) began to send \(node) a snapshot."
        case .installedSnapshot(let node): "\(node) installed a snapshot."
        case .calls(let tally): tally.text
        case .elections(let count, let winners, let node, let term):
            "\(winners.inWords) won \(count) elections, last \(node) in term \(term)."
        case .commits(let node, let entries):
            "\(node) committed the entries \(entries.lowerBound) to \(entries.upperBound)."
        }
    }

    /// The parts of the text that come from a user.
    var quotes: [String] {
        switch self {
        case .remembered(let words, _, _), .reached(let words, _, _, _), .sent(_, _, let words),
            .stored(_, let words, _), .retried(_, let words),
            .askedAgain(_, let words), .committed(_, _, let words, _, _), .committedOlder(_, _, let words),
            .overwritten(_, let words?, _), .lost(let words, _, _, _, _), .duplicated(let words, _, _),
            .forwardedRead(let words, _, _), .checkedLeadership(_, let words), .step(.got(_, let words, _)),
            .step(.unread(_, let words, _)):
            [words]
        case .fate(let fate): [fate.name]
        case .answered(let answer):
            [answer.line, answer.overlapped?.brief ?? "", answer.result.isAnswer ? ": " + answer.value : ""]
        default: []
        }
    }
}

extension News.Refusal {
    fileprivate func text(on candidate: NodeID, by voters: NodeSet) -> String {
        switch self {
        case .olderTerm: "\(candidate)'s log ended in an older term."
        case .shorterLog: "\(candidate)'s log was shorter."
        case .hasLeader: "\(voters.count.word("it", "they")) thought that a leader was alive."
        }
    }
}

extension News.Answer {
    /// The request. Its line stays in the history, and so gets more of it than a step does.
    fileprivate var line: String { request.words.brief(36) }
    fileprivate var value: String { result.words(answering: request).brief(result.briefLength) }

    fileprivate var text: String {
        let call = line + (isRetry ? " (a retry)" : "")
        guard let node else {
            if result.isAnswer { return "\(call) was answered: \(value)." }
            return result == .unknown ? "\(call) got no answer." : "\(call) ended: \(result.words.brief(50))."
        }
        switch result {
        case .notLeader(let leader?): return "\(node) refused \(call), and named \(leader) as the leader."
        case .notLeader(nil): return "\(node) refused \(call), and named no leader."
        case .unknown: return "\(call) at \(node) got no answer."
        case .error, .refused: return "\(call) at \(node) ended: \(result.words.brief(50))."
        case _ where isEarlierAnswer: return "\(node) repeated the earlier answer to \(line): \(value)."
        case .ok, .value, .keys, .notFound, .mismatch:
            let remark = overlapped.map { " The read began while \($0.brief) was open." } ?? ""
            return "\(node) answered \(call): \(value).\(remark)"
        }
    }
}

extension ClientResult {
    /// True if a line of the history has the whole result.
    package var fitsIntoHistory: Bool { words.brief(briefLength) == words }

    /// The most letters of the result in a line of the history.
    fileprivate var briefLength: Int {
        if case .mismatch = self { return "mismatch ".count + String.briefLength }
        return isAnswer ? String.briefLength : 50
    }
}

extension Request {
    var brief: String {
        guard case .get(let key, .leader) = abridged else { return abridged.words.brief }
        return "get \(Word.quoted(key).brief) (no check)"
    }

    /// The request within a sentence, where "get x leader at n1" would be hard to read.
    fileprivate var words: String {
        guard case .get(let key, .leader) = self else { return line }
        return "get \(Word.quoted(key)) (no check)"
    }
}

extension String {
    fileprivate static let briefLength = 20

    /// A user's text in a length that suits a sentence.
    var brief: String { brief(String.briefLength) }

    fileprivate func brief(_ length: Int) -> String { count > length ? String(prefix(length - 1)).withEllipsis : self }

    /// The beginning of a longer text, with an ellipsis. The first digits of a number would read as another number.
    /// They stay only if they are many, or all that there is.
    package var withEllipsis: String {
        let digits = reversed().prefix { $0.isASCII && $0.isNumber }.count
        return dropLast(digits > 3 || digits == count ? 0 : digits) + "…"
    }
}

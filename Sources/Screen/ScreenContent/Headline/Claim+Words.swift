import Basics
import RaftCore
import RaftEvents

extension Claim {
    package var text: String { forms[0] }

    /// The claim in several lengths, the longest first.
    var forms: [String] {
        switch self {
        case .violation(let evidence, let brief): return ([evidence, brief].compactMap { $0 }).map { "Broken: \($0)." }
        case .lostCommit(let entry): return ["Entry \(entry.index) of term \(entry.term) was committed, and is lost."]
        case .preview: return ["Preview of a partition: nothing changes until you apply it."]
        case .waitsForUser(nil, let input): return [input.waitingText]
        case .waitsForUser(let defeat?, let input): return [false, true].map { defeat.text(input, isShort: $0) }
        case .majorityWaitsForUser(let node, let input):
            return ["The majority's timers are held. To start an election, \(input.words(for: node))."]
        case .waitsForWrite(let node, let term, let input, let isForRead):
            let need = isForRead ? "For a read, \(node) needs" : "\(node) can't commit without"
            return ["\(need) an entry of its term \(term). To write one, \(input.writing)."]
        case .leaders(let leaders): return Claim.forms(of: leaders)
        case .noLeader: return ["There is no leader.", "No leader."]
        case .leaderUnknown: return ["The leader is unknown."]
        case .asksForVotes(let node, let term, let tally?, _) where tally.isLost:
            let defeat = "\(node) can't win term \(term)"
            return ["\(defeat): \(tally.no.doing("has", "have")) refused.", "\(defeat).", "\(node) can't win."]
        case .asksForVotes(let node, let term, let tally, let isRemoved):
            let request = "\(isRemoved ? "The removed " : "")\(node) asks for votes"
            // A candidate's own vote counts once it is on disk.
            let count = tally.map { $0.yes.isEmpty ? "" : ": it has " + $0.progress(counting: "votes") } ?? ""
            return ["\(request) in term \(term)\(count).", "\(request) in term \(term).", "\(request)."]
        case .askForPreVotes(let nodes):
            let question = nodes.doing("asks whether it", "ask whether they")
            return ["\(question) could win an election.", "\(question) could win."]
        case .compete(let nodes, let term, isSplit: false):
            return ["\(nodes.inWords) ask for votes in term \(term).", "\(nodes.inWords) ask for votes."]
        case .compete(let nodes, let term, isSplit: true) where nodes.count == 1:
            return ["The candidate \(nodes) can't get a majority in term \(term).", "\(nodes) can't win term \(term)."]
        case .compete(let nodes, let term, isSplit: true):
            return [
                "Split vote: \(nodes.inWords) ask in term \(term), and none can get a majority.",
                "Split vote in term \(term): \(nodes.inWords) can't win.", "Split vote in term \(term).",
            ]
        case .absent(let absences, let remainder): return remainder.forms(without: absences)
        case .links(let links, .cut): return ["\(links.are) cut.", "\(links.brief.are) cut."]
        case .links(let links, .held): return [links, links.brief].map { "Messages are held on \($0)." }
        case .links(let links, .lossy): return [links, links.brief].map { "Some messages get lost on \($0)." }
        case .links(let links, .losesAll): return [links, links.brief].map { "All messages get lost on \($0)." }
        case .links(let links, .slow): return ["\(links.are) slow.", "\(links.brief.are) slow."]
        case .slowNodes(let nodes, let latency):
            let subject = nodes.doing("is", "are")
            let time = RateText.plain(Double(latency.nanoseconds) / 1e6)
            return ["\(subject) slow: a message takes up to \(time) ms.", "\(subject) slow."]
        case .tooSlow(let isHeartbeat):
            let subject = isHeartbeat ? "The heartbeat's interval" : "A round trip"
            return [
                "\(subject) is longer than the shortest election timeout (§5.6).",
                "\(subject) is too long for the timeout.",
            ]
        case .waits(let call, let reason): return reason.forms.map { "\(call) waits\($0)." } + ["\(call) waits."]
        case .othersWait(1, let call): return ["\(call) waits, too."]
        case .othersWait(let count, _): return ["\(count) more calls wait."]
        case .holdsBack(let node, let index, let term):
            return [
                "\(node) doesn't commit entry \(index) by counting copies: that entry is from term \(term).",
                "\(node) doesn't count the copies of entry \(index): it is from term \(term).",
                "Entry \(index) isn't committed yet.",
            ]
        case .changesMembers([], _): return ["A change of members is unfinished."]
        case .changesMembers(let learners, let reason):
            let wait = "The change of members waits for"
            let cause = reason.map { ": \($0.forms(of: learners)[1])" } ?? " to catch up"
            let noun = learners.count.word("learner", "learners")
            return ["\(wait) the \(noun) \(learners.inWords)\(cause).", "\(wait) \(learners.inWords)."]
        case .handsOver(let leader, let target): return ["\(leader) hands over to \(target)."]
        case .repairs(let leader, let followers):
            let logs = followers.count.word("log", "logs")
            return ["\(leader) repairs the \(logs) of \(followers.inWords).", "\(leader) repairs \(followers)."]
        case .areBehind(let followers): return [followers.doing("is behind.", "are behind.")]
        case .sendsSnapshot(let leader, let nodes): return ["\(leader) sends \(nodes.inWords) its snapshot."]
        }
    }

    private static func forms(of leaders: [Leader]) -> [String] {
        var forms = (0..<3).map { length in leaders.map { $0.forms[length] }.joined(separator: " ") }
        if leaders.map({ $0.ability }) == [.canCommit, .cannotCommit(.all)] {
            forms[1] = forms[1].dropLast(" commit.".count) + "."
        } else if leaders.allSatisfy({ $0.ability == nil && !$0.isReplaced }) {
            forms[2] = NodeSet(leaders.map { $0.node }).doing("leads.", "lead.")
        }
        return forms
    }

    /// The parts of the text that come from a user. The evidence of a violation can quote any keys and values.
    var quotes: [String] {
        switch self {
        case .violation(let words, _), .waits(let words, _), .othersWait(_, let words): [words]
        default: []
        }
    }
}

extension Claim.Leader {
    /// Three lengths, the longest first.
    fileprivate var forms: [String] {
        let title = isReplaced ? "The replaced leader \(node)" : "The leader \(node)"
        let leads = isReplaced ? "\(title) still leads term \(term)" : "\(node) leads term \(term)"
        switch ability {
        case nil: return ["\(leads).", "\(leads).", isReplaced ? "\(node) was replaced." : "\(node) leads."]
        case .canCommit: return ["\(leads), and can commit.", "\(title) can commit.", "\(node) can commit."]
        case .lacksMajority: return ["\(leads), but", title, "\(node)"].map { "\($0) has no majority." }
        case .cannotCommit(let scope): return ["\(leads), but", title, "\(node)"].map { "\($0) \(scope.denial)." }
        case .outdated(let scope):
            return ["\(leads), but", title].map { "\($0) \(scope.denial): a later term has begun." }
                + ["\(node) \(scope.denial)."]
        }
    }
}

extension Claim.Scope {
    fileprivate var denial: String { self == .all ? "can't commit" : "can't commit anything new" }
}

extension Claim.Remainder {
    fileprivate func forms(without absences: [Absence]) -> [String] {
        let lists = (0..<3).map { length in
            let clauses = absences.map { $0.reason.forms(of: $0.nodes, hasMajority: self != .noMajoritySeen)[length] }
            guard length < 2, let last = clauses.last, clauses.count > 1 else { return clauses.joined(separator: ", ") }
            return clauses.dropLast().joined(separator: ", ") + ", and " + last
        }
        let all = absences.reduce(NodeSet()) { $0.union($1.nodes) }
        let bare = "\(all) can't take part."
        func forms(after verdict: String) -> [String] {
            guard !absences.isEmpty else { return ["\(verdict): no node reaches enough voters.", "\(verdict)."] }
            return lists.map { "\(verdict): \($0)." } + ["\(verdict): \(all) out."]
        }
        let namesMajority = absences.contains { $0.reason == .cutOff(from: .majority) }
        return switch self {
        case .majority(let tally) where !namesMajority:
            ["\(lists[0]), but \(tally.share) are still a majority.", "\(lists[1]).", "\(lists[2]).", bare]
        case .majority, .uncounted: lists.map { "\($0)." } + [bare]
        case .cannotCommit(let scope): forms(after: scope == .all ? "Nothing can commit" : "Nothing new can commit")
        case .noMajority(let tally):
            [forms(after: tally.lackInWords)[0]] + forms(after: "There is no majority").dropFirst()
        case .noMajoritySeen: forms(after: "No majority is in sight")
        }
    }
}

extension Absence.Reason {
    /// Returns a clause in three lengths, the longest first.
    ///
    /// - Parameter hasMajority: False if no change of members can be the remedy.
    fileprivate func forms(of nodes: NodeSet, hasMajority: Bool = true) -> [String] {
        func forms(_ clause: String, _ word: String) -> [String] { [clause, clause, "\(nodes) \(word)"] }
        let are = nodes.doing("is", "are")
        switch self {
        case .down: return forms("\(are) down", "down")
        case .paused: return forms("\(are) paused", "paused")
        case .halted: return forms(nodes.doing("has halted", "have halted"), "halted")
        case .unreachable: return forms("\(nodes.inWords) can't be reached", "unreachable")
        case .disk(let condition):
            let word = condition.word
            let clause = nodes.count.word("\(nodes)'s disk is \(word)", "\(nodes.inWords) have \(word) disks")
            return forms(clause, "disk \(word)")
        case .lostDisk:
            let clause = "\(nodes.inWords) can't vote"
            let cause = nodes.count.word("it lost its disk", "they lost their disks")
            return ["\(clause) since \(cause)", "\(clause) (disk lost)", "\(nodes) disk lost"]
        case .otherDisk:
            let clause = nodes.count.word("\(nodes)'s disk doesn't count", "the disks of \(nodes) don't count")
            let restart = nodes.count.word("restart it on the right disk", "restart them on the right disks")
            let numbers = nodes.map { "\($0.rawValue)" }.joined(separator: " ")
            let lastResort =
                hasMajority ? "type remove \(numbers) and then add \(numbers)" : "see raft-tui salvage --help"
            return [
                "\(clause) (\(restart), or \(lastResort))", "\(clause) (\(restart))",
                nodes.doing("needs its right disk", "need their right disks"),
            ]
        case .emptyDisk: return ["\(are) empty (see raft-tui status)", "\(are) empty", "\(nodes) empty"]
        case .foreignDisk:
            let clause = nodes.doing("has the disk", "have disks") + " of another cluster"
            return ["\(clause) (see raft-tui status)", clause, "\(nodes) of another cluster"]
        case .cutOff(from: .leader(let leader)):
            return [
                "\(are) cut off from the leader \(leader)", "\(are) cut off from \(leader)",
                "\(nodes) cut off from \(leader)",
            ]
        case .partlyCutOff:
            let clause = nodes.doing("lacks", "lack") + " two-way links to a majority"
            return [clause, "\(are) partly cut off", "\(nodes) partly cut off"]
        case .oneWay(let leader, let hearsLeader):
            let lack = hearsLeader ? "can't answer" : "can't hear"
            let clause = "\(nodes.inWords) \(lack)"
            return ["\(clause) the leader \(leader)", "\(clause) \(leader)", "\(nodes) \(lack) \(leader)"]
        case .cutOff(let counterpart):
            let rest = counterpart == .majority ? "the majority" : "the others"
            return ["\(are) cut off from \(rest)", "\(are) cut off", "\(nodes) cut off"]
        }
    }
}

extension Claim.Wait {
    /// The words after "waits", the longest first.
    fileprivate var forms: [String] {
        switch self {
        case .copies(let leader, let tally, let isReplaced):
            let knowledge = "\(leader) knows of \(tally.copiesInWords)"
            let whole =
                isReplaced
                ? "the replaced leader \(knowledge), and can't get \(tally.needInWords)"
                : "\(leader) knows of \(tally.progress(counting: "copies"))"
            return [": \(whole)", ": \(knowledge)"]
        case .confirmation(let leader, let isReplaced):
            let lack = isReplaced ? "confirms the replaced leader \(leader)" : "has confirmed the leader \(leader) yet"
            return [": no majority \(lack)", " at \(leader)"]
        case .node(let node): return [": \(node) doesn't answer", " at \(node)"]
        case .leader: return [" for a leader", " for a leader"]
        case .unknown: return []
        }
    }
}

extension NodeSet {
    /// Returns the nodes with the words for one node, or for several.
    func doing(_ one: String, _ many: String) -> String { "\(inWords) \(count.word(one, many))" }

    /// `n1, n2 and n4`.
    package var inWords: String { map { $0.description }.inWords }
}

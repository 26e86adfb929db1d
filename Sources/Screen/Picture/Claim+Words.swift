import RaftCore
import RaftEvents

extension Picture.Claim {
    private static func share(_ count: Int, of all: Int, _ areOthersDown: Bool) -> String {
        guard count > 0 else { return areOthersDown ? "No voter runs" : "No node can take part" }
        return "Only \(count) of \(all) " + (!areOthersDown ? "can take part" : count == 1 ? "runs" : "run")
    }

    /// The claim in fewer words.
    package var shortText: String {
        switch self {
        case .tooFewWork(let count, let all, let areDown, _): Self.share(count, of: all, areDown) + ": no majority."
        case .violation(_, let brief?): "Broken: \(brief)."
        case .noJointMajority: "The old and the new voters don't both have a majority."
        case .noNodeReachesMajority: "No node has two-way links to a majority."
        case .noSideHasMajority: "No side has a majority."
        case .waitsForUser(let defeat?, let input): defeat.text(input, isShort: true)
        case .asksForVotes(let node, let term, _, _): "\(node) asks for votes in term \(term)."
        case .compete(let nodes, let term, isSplit: true): "Split vote in term \(term): \(nodes.inWords) can't win."
        case .waitsForCopies(let write, let leader, let copies, _, _):
            "\(write) waits: \(leader) knows of \(copies.of("copy", "copies"))."
        case .removed(let nodes, let words): "\(nodes.inWords) removed \(words)."
        case .cutOneWay(let from, let to): "\(to) can't hear \(from)."
        case .news(.overwritten(let entries, _, let node)): "\(node) removed its \(entries.inWords)."
        case .news(.fault(.healedSome(let links, _))): "\(links.were) healed, but a cut remains."
        case .news(.lost(let noun, let sender, _, _)): "\(sender)'s \(noun) was lost on its way."
        case .leadsWithoutMajority(let node, let term, isReplaced: true, isBinding: true):
            "\(node) still leads term \(term), but can't commit."
        case .steppedDown(let node, .laterTerm): "\(node) stepped down."
        default: text
        }
    }

    package var text: String {
        switch self {
        case .news(let news): return news.text
        case .fate(let fate): return fate.text
        case .violation(let evidence, _): return "Broken: \(evidence)."
        case .staleRead(let call): return "Stale read: \(call.words) missed a write that was acknowledged before."
        case .lostCommit(let entry): return "Entry \(entry.index) of term \(entry.term) was committed, and is lost."
        case .halted(let node): return "\(node) has halted: it found a broken invariant."
        case .tooFewWork(_, _, _, let isBinding), .noJointMajority(let isBinding), .noSideHasMajority(let isBinding),
            .noNodeReachesMajority(let isBinding):
            return isBinding ? shortText.dropLast() + ", so nothing can commit." : shortText
        case .leads(let node, let term): return "\(node) leads term \(term)."
        case .leadsWithoutMajority(let node, let term, isReplaced: true, let isBinding):
            return "The replaced leader \(node) still leads term \(term)\(isBinding ? ", but can't commit" : "")."
        case .leadsWithoutMajority(let node, let term, isReplaced: false, _):
            return "\(node) leads term \(term), but reaches no majority."
        case .hearsNoMajority(let node, let term):
            return "\(node) leads term \(term), and its messages arrive, but it hears no majority."
        case .leadsPastTerm(let node, let term):
            return "\(node) still leads term \(term), but hasn't heard that a later term has begun."
        case .leaderPaused(let node, let term, let isReplaced):
            return "\(node), the \(isReplaced ? "replaced " : "")leader of term \(term), is paused."
        case .leaderDown(let node): return "The leader \(node) is down."
        case .preview: return "Preview of a partition: nothing changes until you apply it."
        case .noLeader: return "There is no leader."
        case .waitsForUser(let defeat, let input): return defeat?.text(input, isShort: false) ?? input.waitingText
        case .majorityWaitsForUser(let node, let input):
            return "The majority's timers are held. To start an election, \(input.words(for: node))."
        case .leaderUnknown: return "The leader is unknown."
        // A candidate's own vote counts once it is on disk.
        case .asksForVotes(_, _, 0, _): return shortText
        case .asksForVotes(let node, let term, let votes, let needed):
            return "\(node) asks for votes in term \(term): it has \(votes), and needs \(needed)."
        case .askForPreVotes(let nodes):
            return nodes.doing("asks whether it", "ask whether they") + " could win an election."
        case .compete(let nodes, let term, isSplit: false): return "\(nodes.inWords) ask for votes in term \(term)."
        case .compete(let nodes, let term, isSplit: true):
            return "Split vote: \(nodes.inWords) ask in term \(term), and none can get a majority."
        case .steppedDown(let node, .laterTerm(let term)): return "\(node) stepped down: it heard of term \(term)."
        case .steppedDown(let node, .majorityLost): return "\(node) stepped down: no majority answered it."
        case .steppedDown(let node, .removed): return "\(node) stepped down: it was removed."
        case .waitsForCopies(let write, let leader, let copies, let needed, isReplaced: false):
            return "\(write) waits: \(leader) knows of \(copies.of("copy", "copies")), and needs \(needed)."
        case .waitsForCopies(let write, let leader, let copies, let needed, isReplaced: true):
            return
                "\(write) waits: the replaced leader \(leader) knows of \(copies.of("copy", "copies")), and can't get \(needed)."
        case .waitsForConfirmation(let read, let leader, let isReplaced):
            return "\(read) waits: no majority confirms the \(isReplaced ? "replaced " : "")leader \(leader)."
        case .waitsForNode(let request, let node): return "\(request) waits: \(node) doesn't answer."
        case .waitsForLeader(let request): return "\(request) waits for a leader."
        case .holdsBack(let node, let index, let term):
            return "\(node) doesn't commit entry \(index) by counting copies: that entry is from term \(term)."
        case .waitsForWrite(let node, let term, let input):
            return "\(node) can't commit without an entry of its term \(term). To write one, \(input.writing)."
        case .readWaitsForWrite(let node, let term, let input):
            return "For a read, \(node) needs an entry of its term \(term). To write one, \(input.writing)."
        case .refusedForLeader(let node, let voters, let leader):
            let followers = voters.subtracting([leader])
            guard !followers.isEmpty else { return "\(leader) said no to an election of \(node): it still leads." }
            return followers.doing("still hears", "still hear")
                + " the leader \(leader), and so said no to \(node)."
        case .termClimbs(let nodes):
            return
                "\(nodes.inWords) can't get a majority, so each timeout raises \(nodes.count == 1 ? "its" : "their") term."
        case .disturbs(let node):
            return "The removed \(node) disturbs the others: paper mode omits the guard of §6."
        case .messagesHeld(let links): return "Messages are held on \(links)."
        case .messagesLost(let links, let isTotal): return "\(isTotal ? "All" : "Some") messages get lost on \(links)."
        case .tooSlow(let isHeartbeat):
            return
                "\(isHeartbeat ? "The heartbeat's interval" : "A round trip") is longer than the shortest election timeout (§5.6)."
        case .disksStall(let nodes):
            return nodes.doing("can store nothing: its disk is stalled.", "can store nothing: their disks are stalled.")
        case .repairs(let leader, let followers):
            return "\(leader) repairs the \(followers.count == 1 ? "log" : "logs") of \(followers.inWords)."
        case .removed(let nodes, let words):
            return "\(nodes.inWords) removed \(words), after a conflict with the leader's log."
        case .sendsSnapshot(let leader, let node): return "\(leader) sends \(node) its snapshot."
        case .cutOneWay(let from, let to): return "\(to) can't hear \(from): their link is cut in one direction."
        case .cut(let one, let other): return "The link between \(one) and \(other) is cut."
        case .cutLinks(let count): return "\(count) links are cut."
        case .cutOff(let nodes): return nodes.doing("is", "are") + " cut off from the majority."
        case .absent(let nodes, let working, let all):
            return "Without \(nodes.inWords), \(working) of \(all) are still a majority."
        }
    }
}

extension NodeSet {
    /// Returns the nodes with the words for one node, or for several.
    func doing(_ one: String, _ many: String) -> String { "\(inWords) \(count == 1 ? one : many)" }

    /// `n1, n2 and n4`.
    package var inWords: String {
        let names = map { $0.description }
        guard let last = names.last, names.count > 1 else { return names.joined() }
        return names.dropLast().joined(separator: ", ") + " and " + last
    }
}

import RaftCore
import RaftEvents

// What candidates and leaders say.

extension AnswerAudit {
    /// Checks that a leader has counted the copies of what it declares committed, and notes what the receiver learns.
    mutating func checkLeader(_ sent: MessageSent, _ message: RecordedMessage, _ sequence: UInt64) -> Finding? {
        if message.entries?.isEmpty == false { firstSent = min(firstSent, (message.previous?.index ?? .zero).next) }
        let (leader, term) = (message.from, message.term)
        var finding: Finding?
        // A node that was ended can say more than its successor knows.
        if message.isStray == true {
            finding = nil
        } else if term == .zero {
            // Some programs name a first leader without an election.
            finding = nil
        } else if let warnings = nodes[leader]?.warnings[term], warnings.count >= AnswerAudit.warningsMax {
            finding = Finding(
                .electionSafety,
                "\(leader) goes on leading term \(term), although \(warnings.count) answers to its later messages have named "
                    + "term \(warnings.term)", sequence: sequence, nodes: [leader], rules: [.stepDownOnLaterTerm],
                messages: [warnings.first, sequence])
        } else if term > nodes[leader]?.campaigned ?? .zero {
            finding = Finding(
                .electionSafety, "\(leader) sent a leader's message in term \(term), but hadn't asked for votes in it",
                sequence: sequence, nodes: [leader], rules: [.stepDownOnLaterTerm, .majorityElects],
                messages: [sequence])
        } else if term == nodes[leader]?.campaigned, let voters = nodes[leader]?.voters, voters.count < followersNeeded
        {
            finding = Finding(
                .electionSafety,
                "\(leader) leads term \(term), but only \(voters.count) of the other nodes had voted for it",
                sequence: sequence, nodes: [leader], rules: [.majorityElects], messages: [sequence])
        } else if let commit = message.commit, commit > nodes[leader, default: Knowledge()].commit {
            finding = uncounted(commit, by: leader, in: term, sequence)
            nodes[leader]?.commit = commit
        }
        if message.isStray != true {
            nodes[leader, default: Knowledge()].learn(Shown(position: message.end, sequence: sequence), in: term)
        }
        // Its own entries were never sent to it. Those of a term in which it sent nothing show in its later messages.
        nodes[leader]?.received[term] = LogIndex(UInt64.max)
        if message.isStray != true {
            if let previous = message.previous { note(previous, on: leader) }
            noteEntries(of: message, on: leader)
        }

        if !seesArrivals { learn(from: message) }
        noteUncounted(message)
        requests[sent.number] = Request(message: message, sequence: sequence)
        return finding
    }

    /// Notes what the receiver of a leader's message learns.
    mutating func learn(from message: RecordedMessage) {
        guard message.isFromLeader else { return }
        let term = message.term
        var follower = nodes[message.to] ?? Knowledge()
        if term > follower.led {
            (follower.led, follower.certain, follower.acknowledged) = (term, Shown(), Shown())
            follower.earlier = nil
        }
        follower.commit = max(follower.commit, message.commit ?? .zero, message.last?.index ?? .zero)
        follower.snapshot = max(follower.snapshot, message.last?.index ?? .zero)
        nodes[message.to] = follower
        noteEntries(of: message, on: message.to)
    }

    /// Notes that a node may have the entries of a leader's message.
    mutating func noteEntries(of message: RecordedMessage, on node: NodeID) {
        let (first, entries) = ((message.previous?.index ?? .zero).next, message.entries ?? [])
        // The last entry of each term stands for those before it.
        for offset in entries.indices
        where offset + 1 == entries.count || entries[offset + 1].term != entries[offset].term {
            note(LogPosition(term: entries[offset].term, index: first.advanced(by: offset)), on: node)
        }
    }

    /// Notes that a node may have an entry, and those of the same term before it.
    mutating func note(_ position: LogPosition, on node: NodeID) {
        let known = nodes[node]?.received[position.term] ?? .zero
        nodes[node, default: Knowledge()].received[position.term] = max(known, position.index)
    }

    /// Returns the finding about a commit index that the leader can't know; `nil` if it may know it.
    func uncounted(_ commit: LogIndex, by leader: NodeID, in term: Term, _ sequence: UInt64) -> Finding? {
        guard commit >= firstSent else { return nil }
        let known = nodes[leader] ?? Knowledge()
        let copies = known.leads == term ? known.matches.filter { $0.value.position.index >= commit } : [:]
        let others = known.leads == term ? known.named.filter { $0.value >= commit && copies[$0.key] == nil } : [:]
        if copies.count < followersNeeded, copies.count + others.count >= followersNeeded { return nil }
        // An earlier term's entry that is on every server is committed, too (paper §5.4.2).
        if copies.count >= followers { return nil }
        let messages = copies.values.map { $0.sequence }.sorted() + [sequence]
        if copies.count >= followersNeeded {
            return Finding(
                .leaderCompleteness,
                "\(leader) committed entry \(commit) in term \(term) by its copies, but it is of an earlier term",
                sequence: sequence, nodes: [leader], entry: commit, rules: [.commitOnlyOwnTerm], messages: messages)
        }
        let nodes =
            copies.isEmpty ? "no follower" : "only \(copies.keys.sorted().map { "\($0)" }.joined(separator: " and "))"
        return Finding(
            .leaderCompleteness,
            "\(leader) committed entry \(commit) in term \(term), but \(nodes) had acknowledged it",
            sequence: sequence, nodes: [leader], entry: commit, rules: [.majorityCommits], messages: messages)
    }

    /// Checks that a candidate still has the entries that it had.
    mutating func checkCandidate(_ message: RecordedMessage, _ sequence: UInt64) -> Finding? {
        let node = message.from
        let known = nodes[node] ?? Knowledge()
        if message.term > known.campaigned {
            nodes[node, default: Knowledge()].campaigned = message.term
            nodes[node]?.voters = []
        }
        if let last = message.last { note(last, on: node) }
        guard message.term > known.led, let last = message.last else { return nil }
        guard last < known.certain.position, known.certainIn < message.term else {
            if known.earlier != nil { situations.insert(.lateMessage) }
            if known.started > known.certain.sequence, known.certain.sequence > 0 { situations.insert(.restartedLog) }
            nodes[node, default: Knowledge()].learn(Shown(position: last, sequence: sequence), in: message.term)
            return nil
        }
        return Finding(
            .promise,
            "\(node) had \(known.certain.position.entry)\(known.restart), but asks for votes with a log that \(last.ending)"
                + known.hint,
            sequence: sequence, nodes: [node], entry: known.certain.position.index,
            rules: known.rules(since: known.certain.sequence) + [.electionRestriction],
            messages: [known.certain.sequence] + known.culprit + [sequence])
    }
}

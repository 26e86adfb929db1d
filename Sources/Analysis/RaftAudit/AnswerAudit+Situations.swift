import RaftCore
import RaftEvents

// The situations in which a wrong node would have shown itself.

extension AnswerAudit {
    /// Notes a refused vote. A node that compares logs by their length, or that has forgotten its vote, would have
    /// given it.
    mutating func noteRefusedVote(_ message: RecordedMessage, on request: Request) {
        let (term, known) = (request.message.term, nodes[message.from] ?? Knowledge())
        guard message.term == term, known.campaigned < term else { return }
        if let vote = known.vote, vote.term == term {
            // Only the vote has decided if the voter's log can't be newer than the candidate's.
            let last = request.message.last ?? .zero
            guard vote.candidate != message.to, known.certain.position <= last,
                known.received.allSatisfy({ $0.value == .zero || LogPosition(term: $0.key, index: $0.value) <= last })
            else { return }
            if known.started > vote.sequence { situations.insert(.votedBeforeRestart) }
            if known.led == term { situations.insert(.votedBeforeLeader) }
        } else if let last = request.message.last, last < known.certain.position,
            last.index > known.certain.position.index
        {
            situations.insert(.longerLog)
        }
    }

    /// Notes an answer that has arrived in a later term than its request's, or names one.
    mutating func noteArrival(of answer: Answer, at sequence: UInt64) {
        let (message, asked) = (answer.message, answer.request.message)
        guard let known = nodes[message.to] else { return }
        if message.kind == .voteResponse {
            // With enough old votes, a candidate would have led.
            guard message.isGranted == true, asked.term < known.campaigned else { return }
            nodes[message.to]?.oldVotes += 1
            if known.oldVotes + 1 >= followersNeeded { situations.insert(.oldVotes) }
        } else if message.match != nil {
            // With an old acknowledgement, a leader would have counted too much.
            if asked.term < known.leads { situations.insert(.oldCopies) }
        } else if message.term > asked.term {
            situations.insert(.laterTerm)
            var warnings = known.warnings[asked.term] ?? Warnings(term: message.term, first: answer.sequence)
            let round = warnings.rounds[message.from] ?? (0, 0)
            guard answer.request.sequence > round.arrival else { return }
            warnings.rounds[message.from] = (round.count + 1, sequence)
            nodes[message.to]?.warnings[asked.term] = warnings
            if warnings.count > AnswerAudit.warningsMax / 5 { situations.insert(.ignoredTerm) }
        }
    }

    /// Notes what a leader doesn't declare committed, although a majority has it, or has an earlier entry.
    mutating func noteUncounted(_ message: RecordedMessage) {
        guard let known = nodes[message.from], known.leads == message.term, message.isStray != true else { return }
        let copies = known.matches.values.map { $0.position }.sorted { $0.index > $1.index }
        guard followersNeeded > 0, copies.count >= followersNeeded, let commit = message.commit else { return }
        let counted = copies[followersNeeded - 1]
        if counted.term < message.term, counted.index > commit { situations.insert(.earlierTerm) }
        if counted.index < known.certain.position.index, commit <= counted.index { situations.insert(.partCopied) }
    }
}

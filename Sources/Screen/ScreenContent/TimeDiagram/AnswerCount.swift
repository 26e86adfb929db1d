import RaftCore
import RaftEvents

/// Counts the votes and the copies that have reached each node, for the tallies of the time diagram.
struct AnswerCount: Sendable {
    private struct Election: Hashable, Sendable {
        let candidate: NodeID
        let isPreVote: Bool
    }

    private struct Ballots: Sendable {
        let term: Term
        let askedAt: Instant
        var yes = NodeSet()
        var no = NodeSet()
    }

    private var ballots: [Election: Ballots] = [:]
    /// The last entry that each follower has acknowledged to each leader.
    private var matches: [ClusterState.LinkID: LogPosition] = [:]

    /// Begins a new count for a new question. A pre-vote can be asked for again in the same term.
    mutating func noteSending(of message: RecordedMessage, at time: Instant) {
        guard message.kind == .voteRequest else { return }
        let election = Election(candidate: message.from, isPreVote: message.isPreVote == true)
        if let last = ballots[election], last.term == message.term, !election.isPreVote || last.askedAt == time {
            return
        }
        ballots[election] = Ballots(term: message.term, askedAt: time, yes: [message.from])
    }

    /// Counts an answer that has arrived. Returns `nil` if it doesn't count.
    mutating func count(_ answer: RecordedMessage, in state: ClusterState) -> TimeDiagram.Count? {
        guard let asker = state[answer.to] else { return nil }
        let members = asker.members ?? state.members
        if answer.kind == .voteResponse, let isGranted = answer.isGranted {
            let election = Election(candidate: answer.to, isPreVote: answer.isPreVote == true)
            guard var count = ballots[election], !isGranted || answer.term == count.term else { return nil }
            if isGranted { count.yes.insert(answer.from) } else { count.no.insert(answer.from) }
            ballots[election] = count
            return result(
                of: Tally(members, yes: count.yes, no: count.no), with: answer,
                after: election.isPreVote ? nil : "votes")
        }
        let isForLeader = asker.role == .leader && asker.term == answer.term
        guard isForLeader, !answer.isRejection, let match = answer.match, match > .zero else { return nil }
        let link = ClusterState.LinkID(from: answer.from, to: answer.to)
        let position = LogPosition(term: answer.term, index: match)
        guard position > matches[link] ?? .zero else { return nil }
        matches[link] = position
        let heard = matches.filter { $0.key.to == asker.id && $0.value.term == asker.term && $0.value >= position }
        let known = asker.peers.values.filter { $0.match >= match }.map { $0.peer }
        return result(
            of: Tally(members, yes: NodeSet(heard.map { $0.key.from } + known + [asker.id])), with: answer,
            after: "copies")
    }

    private func result(of tally: Tally, with answer: RecordedMessage, after subject: String?) -> TimeDiagram.Count {
        let marks = tally.lines(isNamed: false).joined(separator: " ")
        let others = tally.yes.without(answer.from)
        return TimeDiagram.Count(
            words: (subject.map { ["\($0) \(marks)"] } ?? []) + [marks],
            hadMajority: tally.groups.allSatisfy { $0.voters.intersection(others).count >= $0.needed })
    }
}

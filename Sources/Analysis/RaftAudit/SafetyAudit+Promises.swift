import RaftCore
import RaftEvents

// Votes and acknowledged entries, which a node must not lose in a restart (paper, Figure 2).

extension SafetyAudit {
    mutating func checkSent(_ message: RecordedMessage) {
        guard Int(message.from.rawValue) < servers.count, message.incarnation == servers[message.from].incarnation
        else { return }
        if message.isPreVote == true { return }
        switch message.kind {
        case .voteRequest: vote(of: message.from, message.incarnation, for: message.from, in: message.term)
        case .voteResponse:
            guard message.isGranted == true else { break }
            vote(of: message.from, message.incarnation, for: message.to, in: message.term)
        case .appendResponse:
            // A response from an earlier term was delayed by the disk. It describes the log at that time, and only a
            // leader of that term uses it.
            if let match = message.match, message.term == servers[message.from].term {
                acknowledge(match, by: message.from)
            }
        case .append, .timeoutNow, .snapshot, .snapshotResponse, .readIndexRequest, .readIndexResponse, .proposal,
            .transferRequest, .other:
            break
        }
        servers[message.from].promisedTerm = max(servers[message.from].promisedTerm, message.term)
    }

    private mutating func acknowledge(_ match: LogIndex, by node: NodeID) {
        servers[node].promisedLog = max(servers[node].promisedLog, match)
        if servers[node].isLogKnown, match.rawValue > servers[node].log.count {
            find(.promise, "\(node) acknowledges entry \(match), but its log ends at \(servers[node].log.count)")
        }
    }

    private mutating func vote(of voter: NodeID, _ incarnation: Incarnation, for candidate: NodeID, in term: Term) {
        let ballot = Ballot(voter: voter, incarnation: incarnation, term: term)
        if let other = votes.updateValue(candidate, forKey: ballot), other != candidate {
            find(
                .promise, FindingSentence.twoVotes(of: voter, for: other, and: candidate, in: term),
                nodes: [voter, other, candidate])
        }
    }
}

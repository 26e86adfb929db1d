import RaftCore
import RaftEvents

// What voters and followers answer.

extension AnswerAudit {
    /// Checks that a vote went to a candidate whose log isn't older than the voter's (paper §5.4.1).
    func checkVote(_ message: RecordedMessage, on request: Request) -> Finding? {
        let node = message.from
        // A repeated request may come after the candidate's first entries.
        guard let last = request.message.last, let known = nodes[node],
            max(known.led, known.certainIn) < request.message.term,
            // No entry has term 0: such a position is the beginning of a log, which each field may count differently.
            known.certain.position.term > .zero, last < known.certain.position
        else { return nil }
        return Finding(
            .promise,
            "\(node) had \(known.certain.position.entry)\(known.restart), but voted for \(message.to), whose log \(last.ending)",
            sequence: request.sequence, nodes: [node, message.to],
            rules: [.electionRestriction] + known.rules(since: known.certain.sequence),
            messages: [known.certain.sequence] + known.culprit)
    }

    /// Checks that a follower that acknowledges entries can have the entry before them (paper §5.3).
    mutating func checkSuccess(
        _ message: RecordedMessage, on request: Request, _ sequence: UInt64
    ) -> Finding? {
        let node = message.from
        let known = nodes[node] ?? Knowledge()
        guard let previous = request.message.previous, previous.term > .zero, previous.index > known.snapshot,
            previous.index >= firstSent,
            previous.index > known.received[previous.term] ?? .zero
        else {
            guard request.message.term == known.led else { return nil }
            // A follower may have taken a part of the entries, if it names an index among them.
            let isPart =
                message.acknowledged.map { $0 <= request.message.end.index } ?? false
                || message.match ?? .zero < request.message.end.index
            let last = isPart ? request.message.previous ?? .zero : request.message.end
            let shown = Shown(position: last, sequence: sequence)
            nodes[node]?.learn(shown, in: known.led, isPromised: true)
            if shown.position.index > known.acknowledged.position.index {
                nodes[node]?.acknowledged = shown
                nodes[node]?.earlier = nil
            } else if request.message.end.index < known.acknowledged.position.index {
                nodes[node]?.earlier = Shown(position: request.message.end, sequence: request.sequence)
            } else {
                // This request has restored whatever a late one has removed.
                nodes[node]?.earlier = nil
            }
            return nil
        }
        return Finding(
            .logMatching, "\(node) answered \"success\" to entries after \(previous.entry), which was never sent to it",
            sequence: request.sequence, nodes: [node, message.to], entry: previous.index, rules: [.logMatching])
    }

    /// Notes that a follower rejects a message whose previous entry was never sent to it. Any other "no" proves
    /// nothing: a busy node says it, too.
    mutating func noteRefusal(_ message: RecordedMessage, on request: Request) {
        guard let previous = request.message.previous, message.term == request.message.term,
            previous.index > nodes[message.from]?.received[previous.term] ?? .zero
        else { return }
        situations.insert(.missingEntry)
    }

    /// Notes what a leader may count after an answer that can belong to several requests, or may be a "yes".
    mutating func noteUnclear(_ message: RecordedMessage) {
        var leader = nodes[message.to] ?? Knowledge()
        guard let end = message.acknowledged ?? message.match, message.term >= leader.leads else { return }
        leader.lead(message.term)
        leader.named[message.from] = max(leader.named[message.from] ?? .zero, end)
        nodes[message.to] = leader
    }

    /// Notes that a follower's log matches the leader's as far as this request went, and what the leader may commit
    /// now.
    ///
    /// - Parameter named: The highest index that the answer names, if that is later. The leader may count entries up to
    /// it:
    ///   the follower can have them from a request whose answer was lost.
    mutating func match(_ request: RecordedMessage, upTo named: LogIndex?, _ sequence: UInt64) {
        var leader = nodes[request.from] ?? Knowledge()
        guard request.term >= leader.leads, request.isStray != true else { return }
        leader.lead(request.term)
        if request.end.index > leader.matches[request.to]?.position.index ?? .zero {
            leader.matches[request.to] = Shown(position: request.end, sequence: sequence)
        }
        if let named { leader.named[request.to] = max(leader.named[request.to] ?? .zero, named) }
        let copies = leader.matches.values.map { $0.position }.sorted { $0.index > $1.index }
        // Only an entry of the leader's own term is committed by counting (paper §5.4.2).
        if copies.count >= followersNeeded, followersNeeded > 0, copies[followersNeeded - 1].term == request.term {
            let commit = copies[followersNeeded - 1].index
            // It has waited for its own entry, and so commits the earlier terms' entries with it.
            if leader.received.contains(where: {
                $0.key < request.term && $0.value > leader.commit && $0.value < commit
            }) {
                situations.insert(.earlierTerm)
            }
            leader.commit = max(leader.commit, commit)
        }
        nodes[request.from] = leader
    }
}

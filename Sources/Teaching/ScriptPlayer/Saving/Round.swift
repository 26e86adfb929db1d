import KeyValue
import RaftCore
import RaftEvents

/// A write or an election: one node sends a request to all others, and counts their answers.
struct Round: Sendable {
    enum Subject: Sendable {
        /// The entry of the command with this event number. `old` is the key's value before.
        case write(Operation, LogIndex, command: UInt64, old: Bytes?)
        case election(isPreVote: Bool)
    }

    /// A message of a round.
    enum Part: Hashable, Sendable {
        case request(to: NodeID)
        case answer(from: NodeID)
        /// The first entry of an election's winner.
        case announcement(to: NodeID)
    }

    let subject: Subject
    let node: NodeID
    /// The term in the requests.
    let term: Term
    /// The number and the time of the round's first event.
    let sequence: UInt64
    let at: Instant
    /// The nodes whose votes the candidate has counted.
    var voters = NodeSet()

    /// Returns `nil` for a message that doesn't belong to the round.
    func part(of message: RecordedMessage, in state: ClusterState) -> Part? {
        let isSent = message.from == node && message.term == term
        switch (subject, message.kind) {
        case (.write(_, let index, _, _), .append) where isSent:
            return message.entryRange.contains(index) ? .request(to: message.to) : nil
        case (.write(_, let index, _, _), .appendResponse) where message.to == node && message.term == term:
            let known = state[node]?.peers[message.from]?.match ?? .zero
            return known < index && index <= message.match ?? .zero ? .answer(from: message.from) : nil
        case (.election(let isPreVote), .voteRequest) where isSent:
            return message.isPreVote == isPreVote ? .request(to: message.to) : nil
        case (.election(let isPreVote), .voteResponse) where message.to == node:
            return message.isPreVote == isPreVote ? .answer(from: message.from) : nil
        case (.election(isPreVote: false), .append) where isSent && isFresh(in: state):
            return message.entries?.map { $0.content } == [.payload(.noop)] ? .announcement(to: message.to) : nil
        default: return nil
        }
    }

    /// Whether the round has begun so recently that its messages may be on their way without any fault.
    func isFresh(in state: ClusterState) -> Bool {
        let latency = state.links.values.map { $0.latencyMax }.max() ?? .zero
        return state.now - at <= latency * 3 + .milliseconds(30)
    }
}

/// The latest write of a command, and the latest election of each node.
struct RecentRounds: Sendable {
    private var write: Round?
    /// The latest last.
    private var elections: [Round] = []
    /// The last command that writes, until a leader has appended its entry.
    private var awaited: (operation: Operation, command: UInt64)?

    mutating func expect(_ request: Request, ofCommand sequence: UInt64) {
        guard case .write(let operation) = request else { return }
        awaited = (operation, sequence)
        write = nil
    }

    mutating func note(_ appended: Appended, by node: NodeID, given state: ClusterState) {
        guard let (operation, command) = awaited, let leader = state[node], leader.role == .leader,
            let offset = appended.entries.firstIndex(where: { $0.command?.operation == operation })
        else { return }
        let index = appended.first.advanced(by: offset)
        let subject = Round.Subject.write(operation, index, command: command, old: leader.store[operation.key])
        write = Round(subject: subject, node: node, term: leader.term, sequence: state.sequence, at: state.now)
        awaited = nil
    }

    mutating func note(_ role: RoleName, of node: NodeID, in term: Term, given state: ClusterState) {
        guard role != .leader else { return }
        elections.removeAll { $0.node == node }
        guard role != .follower else { return }
        let isPreVote = role == .precandidate
        elections.append(
            Round(
                subject: .election(isPreVote: isPreVote), node: node, term: isPreVote ? term.next : term,
                sequence: state.sequence, at: state.now))
    }

    mutating func note(_ vote: VoteCounted, at node: NodeID) {
        guard vote.isGranted, let index = elections.firstIndex(where: { $0.node == node }) else { return }
        elections[index].voters.insert(vote.voter)
    }

    private var all: [Round] { (write.map { [$0] } ?? []) + elections.reversed() }

    func round(of message: RecordedMessage, in state: ClusterState) -> Round? {
        all.first { $0.part(of: message, in: state) != nil }
    }

    /// Returns the round that a fault interrupts, or else the last one of the leader.
    func current(in state: ClusterState) -> Round? {
        let running = all.filter { state[$0.node]?.isRunning ?? false }
        let fresh = running.filter { $0.isFresh(in: state) }
        let leader = state.leader?.id
        return fresh.first { $0.node == leader } ?? fresh.first ?? running.first { $0.node == leader }
    }
}

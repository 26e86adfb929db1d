import RaftCore
import RaftEvents

/// Derives events from the messages of another program's nodes, of which nothing else can be seen: roles, terms, votes,
/// commits, and how far the followers' logs go. Each message reveals its sender's state at that moment.
package protocol MessageObserver {
    var clusterState: ClusterState { get }
    var now: Instant { get }
    /// Observations of each node that ``clusterState`` doesn't include.
    var notes: [NodeID: MessageNotes] { get set }
    /// The members that vote now.
    var configuration: Configuration { get }
    /// Whether each acknowledgement is seen. Then a leader that commits with fewer copies makes a mistake.
    var seesAllAnswers: Bool { get }
    /// Adds an event, and applies it to ``clusterState``.
    mutating func emit(_ kind: Event.Kind)
    /// Handles an increased commit index.
    mutating func noteCommit(on node: NodeID)
}

/// Observations of a node that ``ClusterState`` doesn't include.
package struct MessageNotes: Sendable {
    /// The last message that reached the node: its sender and its term.
    package var lastReceived: (peer: NodeID, term: Term)?
    /// The commit index that the node has received last from its leader.
    package var leaderCommit = LogIndex.zero
    /// The nodes whose votes were counted in the node's current election or pre-vote.
    var voters = NodeSet()
    /// The moment of the last change of the node's term or role.
    package var changedAt = Instant.zero
    /// The end of the node's log, according to its last vote request.
    var campaignLog = LogPosition.zero

    /// - Parameter now: The moment at which the node has started.
    package init(startedAt now: Instant = .zero) { changedAt = now }
}

extension MessageObserver {
    package var seesAllAnswers: Bool { false }

    /// Adds an observation of a member, by default in its current term.
    package mutating func emit(_ observation: Observation, on node: NodeID, in term: Term? = nil) {
        emit(.node(node, term ?? self.term(of: node), .raft(observation)))
    }

    package func term(of node: NodeID) -> Term { clusterState[node]?.term ?? .zero }

    // MARK: - The sender's state

    /// Derives the sender's state from a message that was sent.
    package mutating func learn(from message: RecordedMessage) {
        let (node, term) = (message.from, message.term)
        if message.kind == .voteRequest { notes[node, default: MessageNotes()].campaignLog = message.last ?? .zero }
        switch message.kind {
        case .voteRequest where message.isPreVote == true: startPreVote(node)
        case .voteRequest: campaign(node, in: term, isOrdered: message.ignoresLeader == true)
        case .voteResponse: answer(message)
        case .append, .snapshot:
            guard term >= self.term(of: node) else { return }
            if clusterState[node]?.role != .leader || term > self.term(of: node) {
                enter(term, node, opening: true)
                become(.leader, node, because: .electionWon)
            }
            if let commit = message.commit { self.commit(commit, node) }
        case .appendResponse: acknowledge(message)
        // Requests that are forwarded to the leader have no term.
        case .timeoutNow, .snapshotResponse, .readIndexRequest, .readIndexResponse, .proposal, .transferRequest, .other:
            enter(term, node)
        }
    }

    private mutating func startPreVote(_ node: NodeID) {
        // The request names the term that an election would start.
        guard clusterState[node]?.role != .precandidate else { return }
        become(.precandidate, node, because: .electionTimeout)
        countVote(of: node, for: node, isPreVote: true)
    }

    private mutating func campaign(_ node: NodeID, in term: Term, isOrdered: Bool) {
        guard let known = clusterState[node], term > known.term || term == known.term && known.role != .candidate else {
            return
        }
        let reason: RoleChange.Reason =
            isOrdered ? .requested : known.role == .precandidate ? .preVoteWon : .electionTimeout
        enter(term, node, opening: true)
        become(.candidate, node, because: reason)
        countVote(of: node, for: node, isPreVote: false)
    }

    private mutating func answer(_ message: RecordedMessage) {
        let (node, isGranted, isPreVote) = (message.from, message.isGranted == true, message.isPreVote == true)
        // A granted pre-vote names the term that the candidate would start.
        if !(isPreVote && isGranted) { enter(message.term, node) }
        guard let known = clusterState[node], message.isGranted != nil else { return }
        var cast = VoteCast(
            candidate: message.to, forTerm: message.term, isPreVote: isPreVote, isGranted: isGranted,
            votedFor: known.vote, own: known.log.end, last: notes[message.to]?.campaignLog ?? .zero)
        if !isGranted { cast.reason = rejection(of: cast) }
        emit(.voteCast(cast), on: node)
        if isGranted, !isPreVote, clusterState[node]?.role != .follower {
            become(.follower, node, because: .votedForAnother, peer: message.to)
        }
    }

    /// Returns why a vote was rejected; `nil` if that doesn't follow from what was seen. etcd doesn't send the reason.
    private func rejection(of cast: VoteCast) -> VoteCast.Rejection? {
        if !cast.isPreVote, let votedFor = cast.votedFor, votedFor != cast.candidate { return .alreadyVoted }
        // The candidate's log is unknown if its request wasn't seen.
        return cast.last > .zero && cast.own > cast.last ? .newerLog : nil
    }

    private mutating func acknowledge(_ message: RecordedMessage) {
        let (node, leader) = (message.from, message.to)
        enter(message.term, node)
        guard message.term == term(of: node), let peer = clusterState[leader], peer.role == .leader,
            peer.term == message.term
        else { return }
        if clusterState[node]?.role != .follower || clusterState[node]?.leader != leader {
            become(.follower, node, because: .leaderDiscovered, peer: leader)
        }
        // A follower commits up to the leader's commit index, as far as its log goes (Figure 2).
        let leaderCommit = notes[node]?.leaderCommit ?? .zero
        commit(message.match.map { min($0, leaderCommit) } ?? (message.isRejection ? .zero : leaderCommit), node)
    }

    // MARK: - The receiver's state

    /// Derives the receiver's state from a message that has arrived.
    package mutating func handleDelivery(_ message: RecordedMessage) {
        let node = message.to
        if message.term > .zero { notes[node, default: MessageNotes()].lastReceived = (message.from, message.term) }
        switch message.kind {
        case .append:
            guard let commit = message.commit, message.term >= term(of: node) else { return }
            notes[node, default: MessageNotes()].leaderCommit = commit
        case .voteResponse:
            let isPreVote = message.isPreVote == true
            guard clusterState[node]?.role == (isPreVote ? .precandidate : .candidate) else { return }
            guard isPreVote || message.term == term(of: node), message.isGranted != nil else { return }
            countVote(of: message.from, for: node, isPreVote: isPreVote, isGranted: message.isGranted == true)
        case .appendResponse:
            guard let match = message.match, message.term == term(of: node), clusterState[node]?.role == .leader else {
                return
            }
            let known = clusterState[node]?.peers[message.from]
            guard match > known?.match ?? .zero || known == nil else { return }
            progress(of: message.from, match: match, next: max(known?.next ?? .zero, match.next), on: node)
        default: break
        }
    }

    /// Updates a leader's view of how far a follower's log goes.
    package mutating func progress(
        of peer: NodeID, match: LogIndex, next: LogIndex, isProbing: Bool = false, on leader: NodeID
    ) {
        let progressed = Progressed(
            peer: peer, next: next, match: match, isProbing: isProbing, isCounted: configuration.voters.contains(peer))
        guard progressed != clusterState[leader]?.peers[peer] else { return }
        emit(.progressed(progressed), on: leader)
    }

    private mutating func countVote(of voter: NodeID, for node: NodeID, isPreVote: Bool, isGranted: Bool = true) {
        if isGranted { notes[node, default: MessageNotes()].voters.insert(voter) }
        let votes = notes[node]?.voters.intersection(configuration.voters).count ?? 0
        let counted = VoteCounted(
            voter: voter, isPreVote: isPreVote, isGranted: isGranted, votes: votes, needed: configuration.majority)
        emit(.voteCounted(counted), on: node)
    }

    // MARK: - Roles

    /// Updates a node's term, if `term` is later. The node becomes a follower, unless `opening` says that it
    /// started the term itself.
    package mutating func enter(_ term: Term, _ node: NodeID, opening: Bool = false) {
        guard let known = clusterState[node], term > known.term else { return }
        let sender = notes[node]?.lastReceived.flatMap { $0.term >= term ? $0.peer : nil }
        emit(.termChanged(TermChange(from: known.term, to: term, peer: opening ? nil : sender)), on: node, in: term)
        notes[node, default: MessageNotes()].changedAt = now
        guard !opening, known.role != .follower else { return }
        become(.follower, node, because: sender == nil ? .unseen : .laterTerm, peer: sender)
    }

    /// Changes a node's role.
    package mutating func become(
        _ role: RoleName, _ node: NodeID, because reason: RoleChange.Reason, peer: NodeID? = nil
    ) {
        let votes = reason == .electionWon || reason == .preVoteWon ? clusterState[node]?.votes?.votes : nil
        let change = RoleChange(
            role: role, reason: reason, peer: peer, votes: votes, needed: votes == nil ? nil : configuration.majority)
        emit(.roleChanged(change), on: node)
        notes[node, default: MessageNotes()].changedAt = now
        notes[node]?.voters = []
    }

    /// Updates a node's commit index.
    package mutating func commit(_ index: LogIndex, _ node: NodeID) {
        guard let known = clusterState[node], index > known.commit else { return }
        var stored: Int?
        if known.role == .leader {
            // A leader that was removed doesn't count itself.
            let count =
                (configuration.voters.contains(node) ? 1 : 0)
                + known.peers.values.count { $0.match >= index && configuration.voters.contains($0.peer) }
            // Entries that were committed before the leader was elected were counted by earlier leaders.
            let isOwn = seesAllAnswers && known.log.term(at: index) == known.term
            stored = count >= configuration.majority || isOwn ? count : nil
        }
        let change = Committed(from: known.commit, to: index, stored: stored, voters: configuration.voters.count)
        emit(.committed(change), on: node)
        noteCommit(on: node)
    }
}

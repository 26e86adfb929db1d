import RaftCore
import RaftStorage

// The first members of standalone nodes: an empty node proposes them or adopts a leader's, and any other one keeps
// those on its disk.

extension Replica {
    /// Returns the identity for a run from this disk, and starts the bootstrap of an empty node.
    mutating func prepareBootstrap(from opened: OpenedDisk, at now: Instant) -> Identity {
        var found = opened.identity
        if checksFirstMembers, opened.recovered.hasNoEntries, found.loss == nil, !opened.recovered.clusterID.isBound {
            (found.configuration, found.isAdopted) = (identity.configuration, false)
            memory.bootstrap = Bootstrap(of: identity.configuration.voters.without(id), settings, at: now)
        }
        diskIdentity = found
        memory.isIdentityUnsaved = found != opened.identity
        return found
    }

    /// The initial members, according to the disk.
    var firstMembers: NodeSet { diskIdentity?.configuration.voters ?? NodeSet() }

    /// The first members as this node states them to its peers. A snapshot may hide changes of members, so a node that
    /// has one can't claim that there were none.
    var statedMembers: FirstMembers {
        let known = knownFirstMembers
        return FirstMembers(known.nodes, areInForce: known.areInForce && memory.node?.raft.snapshot == nil)
    }

    /// The first members, and whether they are still the members.
    package var knownFirstMembers: FirstMembers {
        guard checksFirstMembers, let own = diskIdentity, own.incarnation == .first || own.isAdopted else {
            return FirstMembers()
        }
        let isUnchanged =
            memory.node?.raft.configurations.latestIndex == .zero
            && memory.node?.raft.configuration == own.configuration
        return FirstMembers(own.configuration.voters, areInForce: isUnchanged)
    }

    /// Returns true if the first members prove that a message comes from another cluster.
    func hasOtherFirstMembers(_ message: Message) -> Bool {
        guard message.firstMembers.nodes != firstMembers else { return false }
        let own = statedMembers
        guard memory.bootstrap == nil, own.contradicts(message.firstMembers) else { return false }
        // A node of 0.1.0 kept its own guess when it was added. That is harmless after the change that added it.
        if message.clusterID.number == clusterID.number {
            return own.areInForce && message.firstMembers.areInForce && message.isBootstrapped
        }
        return message.isBootstrapped
    }

    /// Notes a message to an empty node. Returns whether Raft may handle it.
    mutating func admitWhileEmpty(_ message: Message, at now: Instant) -> Bool {
        let isOther = statedMembers.contradicts(message.firstMembers)
        let objection: Bootstrap.Objection? =
            message.clusterID.isBound ? .hasCluster : isOther ? .proposes(message.firstMembers.nodes) : nil
        memory.bootstrap?.note(objection, of: message.from, at: now)
        switch message.body {
        case .append, .snapshot:
            if memory.glance?.isLeader == true { return !isOther }
            if message.term >= term { adopt(message.firstMembers.nodes) }
            return true
        // A cluster that exists may need the vote of a first member that comes late.
        case .voteRequest(let request) where !message.isBootstrapProbe && !message.clusterID.isBound:
            return !isOther && (request.last != .zero || memory.bootstrap?.isAllowed(at: now) == true)
        case .voteResponse(let response): return !response.isGranted || memory.bootstrap?.isAllowed(at: now) == true
        default: return true
        }
    }

    private mutating func adopt(_ members: NodeSet) {
        // If this node began the cluster alone, it has lost that disk, and mustn't be a majority while it catches up.
        guard !members.without(id).isEmpty, members != statedMembers.nodes, var own = diskIdentity else { return }
        own.configuration = Configuration(members.map { Configuration.Member(id: $0) })
        own.isAdopted = own.incarnation != .first
        (diskIdentity, memory.isIdentityUnsaved) = (own, true)
        memory.node?.replaceFirstMembers(by: own.configuration)
        emitState()
    }

    /// Sends the questions that are due, and then handles Raft's own deadline if that is due.
    mutating func handleDeadline(at now: Instant) {
        guard var bootstrap = memory.bootstrap else { return handle(.raft(.deadline), at: now) }
        if bootstrap.deadline <= now {
            let incarnation = diskIdentity?.incarnation ?? .first
            let question = Message.Body.voteRequest(VoteRequest(poll: .preVote, last: .zero, ignoresLeader: false))
            let needsNews = incarnation == .first || !witnessesOfLoss.isEmpty
            for peer in bootstrap.peersToAsk(at: now, asksAgain: needsNews) {
                var message = Message(from: id, incarnation: incarnation, to: peer, term: .zero, body: question)
                message.firstMembers = statedMembers
                effects.messages.append(message)
            }
            memory.bootstrap = bootstrap
        }
        guard let deadline = memory.glance?.deadline, deadline <= now else { return }
        if memory.glance?.isLeader == true || bootstrap.isAllowed(at: now) { return handle(.raft(.deadline), at: now) }
        memory.node?.forgetLeader()
        handle(.raft(.timer(now + random.interval(in: settings.timing.electionTimeout))), at: now)
    }
}

extension Message {
    /// False if the sender is empty, so that its first members are only a proposal.
    var isBootstrapped: Bool { clusterID != ClusterID() || body.isFromLeader }
}

import RaftCore

// The part of a node's state that the protocol depends on. The search through all states of a small cluster compares it
// to recognize a state that it has already visited.

/// A node's state without its clock and random numbers. If no decision depends on time, two nodes with the same
/// protocol state respond to every input in the same way (paper Figure 2, "State").
///
/// Without PreVote, CheckQuorum and leases (``Options``), time only determines when deadlines expire. Reads that a
/// follower has forwarded are left out, because the protocol doesn't depend on them.
struct ProtocolState: Hashable, Sendable {
    private(set) var id: NodeID
    /// The latest term that the node has seen.
    let currentTerm: Term
    /// The candidate that received the node's vote in this term.
    private(set) var votedFor: NodeID?
    let log: Log
    private(set) var snapshot: SnapshotMetadata?
    /// The cluster's configurations: the one at the start of the log, and those in its entries.
    private var configurations: ConfigurationHistory
    /// The highest index that the node knows to be committed.
    let commitIndex: LogIndex
    private(set) var role: Role
    /// The broken invariant that halted the node.
    let violation: Violation?
    /// The snapshot that the node is receiving from a leader.
    private var incoming: IncomingSnapshot?
    /// The writes that are not on disk yet, and the messages that wait for them.
    private var durability: Durability

    fileprivate init(_ raft: Raft) {
        id = raft.id
        currentTerm = raft.currentTerm
        votedFor = raft.votedFor
        log = raft.log
        snapshot = raft.snapshot
        configurations = raft.configurations
        commitIndex = raft.commitIndex
        role = raft.role
        if case .leader(var leadership) = role {
            if !raft.settings.options.checkQuorum { leadership.recentlyActive = NodeSet() }
            leadership.heldBack = .zero
            leadership.lease = Lease()
            role = .leader(leadership)
        }
        violation = raft.violation
        incoming = raft.incoming
        durability = raft.durability.relative
    }

    /// The same state in a cluster with renamed nodes.
    func renamed(by renaming: NodePermutation) -> ProtocolState {
        var state = self
        state.id = renaming.name(of: id)
        state.votedFor = votedFor.map { renaming.name(of: $0) }
        state.role = role.renamed(by: renaming)
        state.incoming = incoming.map { incoming in
            var incoming = incoming
            incoming.leader = renaming.name(of: incoming.leader)
            return incoming
        }
        state.durability = durability.replacingMessages { $0.renamed(by: renaming) }
        return state
    }
}

extension Raft {
    var protocolState: ProtocolState { ProtocolState(self) }

    /// The last index up to which this follower's log is proven to match the leader's; zero if this node isn't a
    /// follower.
    public var verifiedIndex: LogIndex { if case .follower(let following) = role { following.verified } else { .zero } }
}

/// A permutation of the nodes of a cluster. Raft treats all nodes alike, so a renamed cluster behaves like the
/// original.
struct NodePermutation: Hashable, Sendable {
    private let names: [NodeID]

    /// All permutations of the nodes 1…`count`. The first one changes nothing.
    static func all(count: Int) -> [NodePermutation] {
        var rows: [[NodeID]] = [[]]
        for _ in 0..<count {
            rows = rows.flatMap { row in
                (1...count).map { NodeID($0) }.filter { !row.contains($0) }.map { row + [$0] }
            }
        }
        return rows.map { NodePermutation(names: $0) }
    }

    func name(of node: NodeID) -> NodeID { names[Int(node.rawValue) - 1] }

    func names(of nodes: NodeSet) -> NodeSet { NodeSet(nodes.lazy.map { name(of: $0) }) }
}

extension Message {
    /// The same message in a cluster with renamed nodes.
    func renamed(by renaming: NodePermutation) -> Message {
        var message = self
        message.from = renaming.name(of: from)
        message.to = renaming.name(of: to)
        return message
    }
}

extension Role {
    fileprivate func renamed(by renaming: NodePermutation) -> Role {
        switch self {
        case .follower(var following):
            following.leader = following.leader.map { renaming.name(of: $0) }
            return .follower(following)
        case .preCandidate(let ballot): return .preCandidate(ballot.renamed(by: renaming))
        case .candidate(let ballot): return .candidate(ballot.renamed(by: renaming))
        case .leader(var leadership):
            leadership.recentlyActive = renaming.names(of: leadership.recentlyActive)
            if let target = leadership.transfer?.target { leadership.transfer?.target = renaming.name(of: target) }
            for index in leadership.peers.indices {
                leadership.peers[index].peer = renaming.name(of: leadership.peers[index].peer)
            }
            leadership.peers.sort { $0.peer < $1.peer }
            return .leader(leadership)
        }
    }
}

extension Ballot {
    fileprivate func renamed(by renaming: NodePermutation) -> Ballot {
        Ballot(granted: renaming.names(of: granted), rejected: renaming.names(of: rejected))
    }
}

import RaftCore

/// An empty node's question to its peers before it helps to bootstrap a cluster, and their answers.
///
/// The question is a request for a pre-vote in term 0. Nodes of every version reject it without any other effect, and
/// their response is stamped with their cluster ID, their first members and their ``KnownLogs``.
///
/// The node starts no cluster if a peer belongs to one already, was started with other members, rejects the connection, or
/// is still reading its disk. It goes ahead without a silent peer after one second or one election timeout, whichever is longer.
package struct Bootstrap: Sendable {
    /// A peer's reason against a new cluster.
    package enum Objection: Hashable, Sendable {
        case hasCluster
        case proposes(NodeSet)
        /// The peer rejects this node's connections, so it may have a cluster.
        case rejectsNode
        /// The peer's disk may have a cluster, and reading a large one takes longer than this node waits for a silent peer.
        case isReading
    }

    private let peers: NodeSet
    private var answered = NodeSet()
    private var objections: [NodeID: (objection: Objection, at: Instant)] = [:]
    private let patience: Interval
    private let patienceEnd: Instant
    private let heartbeat: Interval
    /// The time of the next questions.
    private(set) var deadline: Instant

    init(of peers: NodeSet, _ settings: Settings, at now: Instant) {
        self.peers = peers
        patience = max(.seconds(1), settings.timing.electionTimeout.lowerBound)
        patienceEnd = now + patience
        heartbeat = settings.timing.heartbeat
        deadline = now
    }

    /// The objection of the peer with the lowest number.
    package var objection: (peer: NodeID, objection: Objection)? {
        objections.min { $0.key < $1.key }.map { (peer: $0.key, objection: $0.value.objection) }
    }

    func isAllowed(at now: Instant) -> Bool {
        objections.isEmpty && (now >= patienceEnd || peers.subtracting(answered).isEmpty)
    }

    mutating func note(_ objection: Objection?, of peer: NodeID, at now: Instant) {
        answered.insert(peer)
        objections[peer] = objection.map { (objection: $0, at: now) }
    }

    /// Returns the peers to ask now.
    ///
    /// - Parameter asksAgain: False if one answer of each peer is enough.
    mutating func peersToAsk(at now: Instant, asksAgain: Bool) -> NodeSet {
        // A proposal ends with its process. A cluster is still on its disks, and the other objections may hide one.
        objections = objections.filter {
            if case .proposes = $0.value.objection { now - $0.value.at < patience * 3 } else { true }
        }
        deadline = now + (now < patienceEnd ? heartbeat : patience)
        let silent = peers.subtracting(answered)
        return now < patienceEnd || !asksAgain ? silent : silent.union(NodeSet(objections.keys))
    }
}

extension Message {
    /// True for the question of a ``Bootstrap``.
    package var isBootstrapProbe: Bool { if case .voteRequest = body { term == .zero } else { false } }
}

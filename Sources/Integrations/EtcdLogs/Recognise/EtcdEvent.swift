/// The meaning of a line in etcd's log. Members are named by their IDs.
enum EtcdEvent: Hashable, Sendable {
    // Raft

    /// The writer names the leader of a term, which can be itself, and perhaps the leader before.
    case leader(String, term: Int, after: String? = nil)
    case lostLeader(String, term: Int)
    /// The writer starts an election or a pre-vote, while its term is still this one.
    case campaign(term: Int)
    /// The writer drops a request or fails a health check, because it has no leader. The term is 0 if the line has none.
    case leaderless(term: Int)
    case quorumLost
    case laterTerm(Int, from: String, message: String)
    /// The writer transfers its leadership of this term.
    case transfer(term: Int)
    /// The leader of this term transfers its leadership to the writer.
    case takeover(term: Int)
    /// The writer still hears its leader, and so ignores this candidate.
    case ignored(candidate: String)
    /// The writer's last entry, and the member that asks it or is asked for a vote.
    case position(term: Int, index: Int, peer: String?)

    // The writer's process

    /// A step of a start. The name is that of the member.
    case started(name: String?)
    /// The member has published its name, so it has applied its whole log.
    case ready(name: String?)
    case signalled
    case closed
    /// A fatal error, or systemd's line about an abnormal end.
    case crashed
    /// The writer learns that it was removed.
    case expelled
    case lateHeartbeat(Double?)
    case slowSync(Double?)
    case slowRequest(Double)
    case alarm(String, isRaised: Bool)

    // Other members

    /// A connection has failed. A periodic probe can report that after the peer has answered again.
    case failure(peer: String, Break, isProbe: Bool)
    case reached(peer: String)
    case clockDrift(peer: String, by: Double)
    case voters([String])
    case added(String, isLearner: Bool)
    /// A member that the store already had when the process started.
    case known(String, isLearner: Bool)
    case removed(String)

    /// A line that is quoted, because only its topic is known.
    case notice(Topic)
    /// A line that only shows that its writer runs.
    case routine

    enum Topic: Hashable, Sendable {
        case certificate, membership, identity, names, snapshot, timeouts, buffers, files, lock, lastWords
    }

    /// The way in which a connection has failed. The raw values are those of the JSON field `reason`.
    enum Break: String, Sendable {
        case closed = "connection closed"
        case broken = "connection broken"
        case refused = "connection refused"
        case timeout = "i/o timeout"
        case handshake = "TLS handshake timeout"
        case plainText = "it doesn't speak TLS"
        case otherVersion = "incompatible version of etcd"
        case noRoute = "no route to host"
        case unknownHost = "unknown host"
        case lookup = "name lookup failed"
        case certificate = "certificate refused"
        case otherCluster = "belongs to another cluster"
        case stranger = "it is starting, is stopping, or doesn't know the caller"
        case unknown = "reason unknown"

        private static let words: [(StaticString, Break)] = [
            // The reason after "lookup" is that of the name server, and not of the member.
            ("no such host", .unknownHost), ("lookup ", .lookup), ("server misbehaving", .lookup),
            ("unexpected EOF", .broken), ("reset by peer", .broken), ("failed to find local node", .stranger),
            ("EOF", .closed), ("refused", .refused), ("no route", .noRoute), ("unreachable", .noRoute),
            ("cluster ID mismatch", .otherCluster), ("version incompatible", .otherVersion),
            ("not look like a TLS", .plainText), ("HTTP response to HTTPS", .plainText),
            ("handshake timeout", .handshake), ("x509", .certificate), ("does not match any of", .certificate),
            ("certificate", .certificate), ("private key", .certificate), ("timeout", .timeout), ("i/o t", .timeout),
            ("Timeout", .timeout), ("timed out", .timeout), ("deadline exceeded", .timeout),
        ]

        init(_ error: String) { self = Break.words.first { error.has($0.0) }?.1 ?? .unknown }

        /// True if the other side has ended or rejected the connection.
        var isAnswered: Bool { [.closed, .broken, .refused, .stranger].contains(self) }
    }

    /// The term that the writer is in, or enters.
    var term: Int? {
        switch self {
        case .leader(_, let term, _), .lostLeader(_, let term), .campaign(let term), .laterTerm(let term, _, _): term
        case .leaderless(let term): term > 0 ? term : nil
        default: nil
        }
    }

    /// True if the line says that its writer has no leader.
    var lacksLeader: Bool {
        switch self {
        case .lostLeader, .campaign, .leaderless, .quorumLost: true
        default: false
        }
    }

    var isStart: Bool { if case .started = self { true } else { false } }
    var isLoss: Bool { if case .lostLeader = self { true } else { false } }
    var isEnd: Bool { [.signalled, .closed, .crashed, .expelled].contains(self) }

    /// True for a line after which everything can happen again.
    var beginsPhase: Bool {
        switch self {
        case .leader, .lostLeader, .quorumLost, .transfer, .takeover, .started, .signalled, .crashed: true
        default: false
        }
    }

    /// The length of a delay.
    var seconds: Double? {
        switch self {
        case .slowSync(let time), .lateHeartbeat(let time): time
        case .slowRequest(let time): time
        default: nil
        }
    }

    /// The member at the other end of a connection, which therefore hasn't written the line.
    var peer: String? {
        switch self {
        case .failure(let id, _, _), .reached(let id), .clockDrift(let id, _): id
        default: nil
        }
    }

    /// The members of the writer's cluster that the line names.
    var members: [String] {
        switch self {
        case .leader(let id, _, let before): [id] + (before.map { [$0] } ?? [])
        case .lostLeader(let id, _), .laterTerm(_, let id, _), .ignored(let id), .position(_, _, let id?),
            .reached(let id),
            .clockDrift(let id, _), .added(let id, _), .known(let id, _), .removed(let id):
            [id]
        case .failure(let id, let way, _): way == .otherCluster ? [] : [id]
        case .voters(let ids): ids
        default: []
        }
    }

    /// The event without the numbers in which its repetitions differ.
    var subject: EtcdEvent {
        switch self {
        case .campaign: .campaign(term: 0)
        case .leaderless: .leaderless(term: 0)
        case .laterTerm(_, let from, let message): .laterTerm(0, from: from, message: message)
        case .position(_, _, let peer): .position(term: 0, index: 0, peer: peer)
        case .clockDrift(let peer, _): .clockDrift(peer: peer, by: 0)
        case .lateHeartbeat: .lateHeartbeat(nil)
        case .slowSync: .slowSync(nil)
        case .slowRequest: .slowRequest(0)
        default: self
        }
    }
}

extension String {
    /// Whether it contains a text. Much faster than `contains`, which also finds equivalent characters.
    func has(_ part: StaticString) -> Bool {
        utf8.withContiguousStorageIfAvailable { LineBytes(UnsafeRawBufferPointer($0)).place(of: part) != nil } ?? false
    }

    /// The text after the first place of another one; empty if there is none.
    func part(after text: StaticString) -> Substring {
        let place = utf8.withContiguousStorageIfAvailable { LineBytes(UnsafeRawBufferPointer($0)).place(of: text) }
        return (place ?? nil).map { self[utf8.index(startIndex, offsetBy: $0 + text.utf8CodeUnitCount)...] } ?? ""
    }
}

import Canvas
import ClusterControl
import KeyValue
import RaftEvents

@testable import Dashboard
@testable import DashboardState
@testable import RaftCore

/// A dashboard over three etcd members. Its events are an election, a write, a leader that is killed and comes back,
/// and a cut link.
struct EtcdDashboard {
    private(set) var model: Model
    private(set) var events: [Event] = []
    var now = Instant.zero
    private var lastMessage: UInt64 = 0

    static let nodes = (1...3).map { NodeID($0) }

    init(
        rows: Int = 24, columns: Int = 80, isASCII: Bool = false, limits: [Capability: String] = [:]
    ) {
        let traits = ClusterTraits(limits: limits.merging([.goingBack: "real processes can't go back"]) { $1 })
        model = Model(Setup(size: Size(rows: rows, columns: columns), speed: ClockSpeed(rate: 1)), traits)
        model.setup.isASCII = isASCII
        model.setup.display.showsDetails = true
        var settings = Settings()
        settings.timing.electionTimeout = .milliseconds(5_000) ... .milliseconds(10_000)
        settings.timing.heartbeat = .milliseconds(1_000)
        (settings.options.preVote, settings.options.checkQuorum, settings.options.noop) = (false, true, true)
        var began = ClusterBegan(nodes: 3, seed: 0, settings: settings)
        began.engine = "etcd 3.4.23"
        emit(.began(began))
        emit(.clock(rate: 1))
    }

    var screen: String { model.view().text }

    mutating func emit(_ kind: Event.Kind) {
        let event = Event(at: now, sequence: UInt64(events.count + 1), kind: kind)
        events.append(event)
        _ = model.update(.events([event], now: now))
    }

    mutating func emit(_ observation: Observation, on node: NodeID) {
        emit(.node(node, term(of: node), .raft(observation)))
    }

    mutating func wait(_ milliseconds: Int64) {
        now = now + .milliseconds(milliseconds)
        _ = model.update(.events([], now: now))
    }

    func term(of node: NodeID) -> Term { model.present[node]?.term ?? .zero }

    @discardableResult
    mutating func type(_ text: String) -> [Effect] {
        text.flatMap { model.update(.key($0 == "\n" ? .enter : .character($0))) }
    }

    mutating func press(_ keys: Key...) { for key in keys { _ = model.update(.key(key)) } }

    // MARK: - Messages

    /// Emits a message that passes a proxy. Returns its number.
    @discardableResult
    mutating func send(_ message: RecordedMessage, bytes: [UInt8] = [0x08, 0x03], latency: Int64 = 0) -> UInt64 {
        lastMessage += 1
        let due = now + .milliseconds(latency)
        emit(.sent(MessageSent(number: lastMessage, message: message, bytes: bytes, due: due)))
        return lastMessage
    }

    mutating func deliver(_ number: UInt64) {
        guard let message = model.present.inFlight[number]?.sent.message else { return }
        emit(.delivered(MessageDelivered(number: number, from: message.from, to: message.to)))
    }

    mutating func pass(_ message: RecordedMessage) { deliver(send(message)) }

    func message(
        _ kind: RecordedMessage.Kind, _ name: String, _ from: NodeID, _ to: NodeID,
        _ change: (inout RecordedMessage) -> Void = { _ in }
    ) -> RecordedMessage {
        var message = RecordedMessage(kind, named: name, from: from, to: to, term: term(of: from))
        change(&message)
        return message
    }

    // MARK: - Raft

    private func end(of node: NodeID) -> LogPosition {
        guard let log = model.present[node]?.log else { return .zero }
        return LogPosition(term: log.term(at: log.last) ?? .zero, index: log.last)
    }

    mutating func start(_ node: NodeID) {
        let log = model.present[node]?.log.runs ?? []
        let started = NodeStarted(incarnation: .first, vote: nil, log: log, port: 2_379 + Int(node.rawValue))
        emit(.node(node, max(Term(1), term(of: node)), .started(started)))
    }

    mutating func write(_ entries: [ObservedEntry], from first: LogIndex, on node: NodeID) {
        emit(.appended(Appended(first: first, entries: entries)), on: node)
        let last = first.advanced(by: entries.count - 1)
        emit(.persisted(Persisted(write: WriteNumber(last.rawValue), index: last)), on: node)
    }

    /// Makes a member a candidate, which the `voters` elect.
    mutating func elect(_ node: NodeID, by voters: [NodeID]) {
        let term = (EtcdDashboard.nodes.map(term(of:)).max() ?? .zero).next
        emit(.node(node, term, .raft(.termChanged(TermChange(from: self.term(of: node), to: term, peer: nil)))))
        emit(.roleChanged(RoleChange(role: .candidate, reason: .electionTimeout)), on: node)
        count(node, for: node, 1)
        for (index, voter) in voters.enumerated() {
            pass(
                message(.voteRequest, "MsgVote", node, voter) {
                    $0.last = end(of: node); $0.isPreVote = false
                })
            wait(2)
            let change = TermChange(from: self.term(of: voter), to: term, peer: node)
            emit(.node(voter, term, .raft(.termChanged(change))))
            let cast = VoteCast(
                candidate: node, forTerm: term, isPreVote: false, isGranted: true, own: end(of: voter),
                last: end(of: node))
            emit(.voteCast(cast), on: voter)
            pass(
                message(.voteResponse, "MsgVoteResp", voter, node) {
                    $0.isGranted = true; $0.isPreVote = false
                })
            if index == 0 {
                count(voter, for: node, 2)
                wait(1)
                emit(.roleChanged(RoleChange(role: .leader, reason: .electionWon, votes: 2, needed: 2)), on: node)
            }
        }
        replicate([ObservedEntry(term: term, content: .payload(.noop))], from: node, to: voters)
    }

    private mutating func count(_ voter: NodeID, for node: NodeID, _ votes: Int) {
        emit(
            .voteCounted(VoteCounted(voter: voter, isPreVote: false, isGranted: true, votes: votes, needed: 2)),
            on: node)
    }

    /// A leader replicates entries. The followers store and acknowledge them, and all commit them.
    mutating func replicate(_ entries: [ObservedEntry], from leader: NodeID, to followers: [NodeID]) {
        let before = end(of: leader)
        let last = before.index.advanced(by: entries.count)
        let commit = model.present[leader]?.commit ?? .zero
        for follower in followers {
            pass(
                message(.append, "MsgApp", leader, follower) {
                    ($0.previous, $0.entries, $0.commit) = (before, entries, commit)
                })
        }
        wait(1)
        write(entries, from: before.index.next, on: leader)
        for follower in followers {
            write(entries, from: before.index.next, on: follower)
            if model.present[follower]?.leader != leader {
                emit(.roleChanged(RoleChange(role: .follower, reason: .leaderDiscovered, peer: leader)), on: follower)
            }
            pass(message(.appendResponse, "MsgAppResp", follower, leader) { $0.match = last })
            emit(
                .progressed(
                    Progressed(peer: follower, next: last.next, match: last, isProbing: false, isCounted: true)),
                on: leader)
        }
        emit(.committed(Committed(from: commit, to: last, stored: 1 + followers.count, voters: 3)), on: leader)
        for follower in followers {
            pass(
                message(.append, "MsgApp", leader, follower) {
                    ($0.previous, $0.entries, $0.commit) = (end(of: leader), [], last)
                })
            let commit = model.present[follower]?.commit ?? .zero
            wait(1)
            emit(.committed(Committed(from: commit, to: last, stored: nil, voters: 3)), on: follower)
            pass(message(.appendResponse, "MsgAppResp", follower, leader) { $0.match = last })
        }
    }

    mutating func beat(_ leader: NodeID, to followers: [NodeID]) {
        for follower in followers {
            pass(message(.append, "MsgHeartbeat", leader, follower) { $0.commit = model.present[follower]?.commit })
            pass(message(.appendResponse, "MsgHeartbeatResp", follower, leader))
        }
    }

    mutating func put(_ key: String, _ value: String, call: UInt64, at leader: NodeID, to followers: [NodeID]) {
        let (key, value) = (Bytes(key.utf8), Bytes(value.utf8))
        emit(.called(ClientCall(client: "c1", call: call, request: .write(.set(key: key, value: value)))))
        wait(2)
        let text = "put \(Word.quoted(key)) \(Word.quoted(value))"
        replicate([ObservedEntry(term: term(of: leader), content: .text(text))], from: leader, to: followers)
        apply(key, value, on: [leader] + followers)
        emit(.returned(ClientReturn(client: "c1", call: call, result: .ok)))
    }

    mutating func apply(_ key: Bytes, _ value: Bytes, on nodes: [NodeID]) {
        for node in nodes {
            let index = end(of: node).index
            emit(
                .node(
                    node, term(of: node),
                    .applied(Applied(index: index, key: key, value: value, revision: index.rawValue))))
        }
    }
}

extension EtcdDashboard {
    /// Three members that have elected n3 in term 2, with etcd's first entries and one write.
    static func running(rows: Int = 24, columns: Int = 80, isASCII: Bool = false, limits: [Capability: String] = [:])
        -> EtcdDashboard
    {
        var dashboard = EtcdDashboard(rows: rows, columns: columns, isASCII: isASCII, limits: limits)
        let members = nodes.map { ObservedEntry(term: Term(1), content: .text("add member \($0)")) }
        for node in nodes {
            dashboard.start(node)
            dashboard.write(members, from: LogIndex(1), on: node)
        }
        dashboard.wait(6_300)
        dashboard.elect(nodes[2], by: [nodes[0], nodes[1]])
        for text in ["name n1", "name n2", "name n3", "cluster version 3.4"] {
            dashboard.replicate(
                [ObservedEntry(term: Term(2), content: .text(text))], from: nodes[2], to: [nodes[0], nodes[1]])
        }
        dashboard.put("color", "blue", call: 1, at: nodes[2], to: [nodes[0], nodes[1]])
        return dashboard
    }

    /// The leader was killed, n1 leads term 3, a client has written, and n3 is back behind a link that is cut in one
    /// direction.
    static func scene(rows: Int = 24, columns: Int = 80, isASCII: Bool = false, limits: [Capability: String] = [:])
        -> EtcdDashboard
    {
        var dashboard = running(rows: rows, columns: columns, isASCII: isASCII, limits: limits)
        dashboard.wait(1_000)
        dashboard.beat(nodes[2], to: [nodes[0], nodes[1]])
        dashboard.wait(500)
        dashboard.emit(.command(CommandDone(.nodes(.kill, [.leader]))))
        dashboard.emit(.node(nodes[2], Term(2), .stopped(NodeStopped(how: .kill))))
        dashboard.wait(6_100)
        dashboard.elect(nodes[0], by: [nodes[1]])
        dashboard.put("x", "1", call: 2, at: nodes[0], to: [nodes[1]])
        dashboard.emit(.foreignWrite(ForeignWrite(key: Bytes("x".utf8), revision: 12)))
        dashboard.emit(.command(CommandDone(.nodes(.revive, [.node(NodeID(3))]))))
        dashboard.start(nodes[2])
        let link = LinkReference(from: .node(NodeID(1)), to: .node(NodeID(3)), isBothWays: false)
        dashboard.emit(.command(CommandDone(.links(.cut, [link]))))
        dashboard.emit(.link(1, 3, isCut: true))
        dashboard.wait(1_000)
        dashboard.beat(nodes[0], to: [nodes[1]])
        dashboard.wait(2_100)
        dashboard.beat(nodes[0], to: [nodes[1]])
        return dashboard
    }
}

import KeyValue
import RaftCore
import RaftEvents

/// The events of a correct cluster of three etcd members, observed from outside: messages on the wire, disks that are
/// read some time later, the members' streams of changes, and this program's clients.
struct EtcdRow {
    private(set) var events: [Event.Kind] = []
    private var logs: [NodeID: [ObservedEntry]] = [:]
    /// Entries on disks that weren't read yet.
    private var unread: [(NodeID, Event.Kind)] = []
    private var leader = NodeID(1)
    private var term = Term(1)
    private var commit = LogIndex(3)
    private var number: UInt64 = 0
    private var call: UInt64 = 0
    private(set) var revision: UInt64 = 1
    /// The number of changes that each member's stream has shown, and all changes.
    private var applied: [NodeID: Int] = [:]
    private var changes: [(key: Bytes, value: Bytes)] = []
    private var down: Set<NodeID> = []

    static let all = (1...3).map { NodeID($0) }

    init() {
        var began = ClusterBegan(nodes: 3, seed: 0, settings: Settings())
        began.engine = "etcd 3.4.23"
        events = [.began(began)]
        for node in EtcdRow.all {
            events.append(.node(node, .zero, .started(NodeStarted(incarnation: .first, vote: nil, log: []))))
            store((1...3).map { ObservedEntry(term: Term(1), content: .text("add member \($0)")) }, from: 1, on: node)
        }
    }

    // MARK: - Elections

    mutating func elect(_ candidate: NodeID, by voters: [NodeID]) {
        (leader, term) = (candidate, Term(term.rawValue + 1))
        let last = LogPosition(term: logs[candidate]?.last?.term ?? .zero, index: end(of: candidate))
        for peer in EtcdRow.all where peer != candidate {
            send(.voteRequest, "MsgVote", from: candidate, to: peer) { $0.last = last }
        }
        for voter in voters {
            send(.voteResponse, "MsgVoteResp", from: voter, to: candidate) { $0.isGranted = true }
        }
        append(ObservedEntry(term: term, content: .payload(.noop)), to: voters)
    }

    // MARK: - Entries

    /// The leader appends an entry and sends it. The `followers` store and acknowledge it. Without followers the entry
    /// is lost.
    mutating func append(_ entry: ObservedEntry, to followers: [NodeID]) {
        store([entry], from: end(of: leader).rawValue + 1, on: leader)
        for peer in EtcdRow.all where peer != leader { sendEntries(to: peer, isLost: !followers.contains(peer)) }
        guard !followers.isEmpty else { return }
        commit = end(of: leader)
        for peer in EtcdRow.all where peer != leader {
            let match = followers.contains(peer) ? commit : .zero
            send(.append, "MsgHeartbeat", from: leader, to: peer) { [commit] in $0.commit = min(match, commit) }
        }
    }

    /// Sends a follower the entries from the first difference between the two logs on. The follower acknowledges them
    /// unless the message is lost.
    private mutating func sendEntries(to peer: NodeID, isLost: Bool) {
        let (own, other) = (logs[leader] ?? [], logs[peer] ?? [])
        let same = isLost ? own.count - 1 : zip(own, other).prefix { $0 == $1 }.count
        let previous = LogPosition(term: own[same - 1].term, index: LogIndex(UInt64(same)))
        send(.append, "MsgApp", from: leader, to: peer) { [commit] in
            ($0.previous, $0.entries, $0.commit) = (previous, Array(own[same...]), commit)
        }
        guard !isLost else { return }
        store(Array(own[same...]), from: UInt64(same) + 1, on: peer)
        send(.appendResponse, "MsgAppResp", from: peer, to: leader) { $0.match = LogIndex(UInt64(own.count)) }
    }

    private mutating func store(_ entries: [ObservedEntry], from first: UInt64, on node: NodeID) {
        logs[node] = Array((logs[node] ?? []).prefix(Int(first) - 1)) + entries
        let appended = Appended(first: LogIndex(first), entries: entries)
        unread.append((node, .node(node, term, .raft(.appended(appended)))))
    }

    private func end(of node: NodeID) -> LogIndex { LogIndex(UInt64(logs[node]?.count ?? 0)) }

    // MARK: - Clients

    /// A write that `followers` store. The members' streams show it after ``readStores()``.
    mutating func put(_ key: String, _ value: String, to followers: [NodeID], isForeign: Bool = false) {
        let change = (key: Bytes(key.utf8), value: Bytes(value.utf8))
        if !isForeign { begin(.write(.set(key: change.key, value: change.value))) }
        append(ObservedEntry(term: term, content: .text("put \(key) \(value)")), to: followers)
        changes.append(change)
        revision += 1
        if isForeign {
            events.append(.foreignWrite(ForeignWrite(key: change.key, revision: revision)))
        } else {
            end(.ok, revision)
        }
    }

    /// A read of the store's latest revision, or of an earlier one.
    mutating func get(_ key: String, _ mode: ReadMode = .readindex, at revision: UInt64? = nil) {
        let revision = revision ?? self.revision
        let value = changes.prefix(Int(revision) - 1).last { $0.key == Bytes(key.utf8) }?.value
        begin(.get(key: Bytes(key.utf8), mode))
        end(value.map { .value($0) } ?? .notFound, revision)
    }

    private mutating func begin(_ request: Request) {
        call += 1
        events.append(.called(ClientCall(client: "c1", call: call, request: request)))
    }

    private mutating func end(_ result: ClientResult, _ revision: UInt64) {
        events.append(.returned(ClientReturn(client: "c1", call: call, result: result, revision: revision)))
    }

    // MARK: - Late observations

    /// Reads the changes in the members' streams.
    mutating func readStores() {
        for node in EtcdRow.all where !down.contains(node) {
            for index in applied[node, default: 0]..<changes.count { emit(index, on: node) }
            applied[node] = changes.count
        }
    }

    /// Reads the members' disks.
    mutating func readDisks(of node: NodeID? = nil) {
        events += unread.filter { node == nil || $0.0 == node }.map(\.1)
        unread.removeAll { node == nil || $0.0 == node }
    }

    // MARK: - Nodes

    mutating func kill(_ node: NodeID) {
        readDisks(of: node)
        down.insert(node)
        events.append(.node(node, term, .stopped(NodeStopped(how: .kill))))
    }

    /// Removes the member's data. The next start is that of a new member.
    mutating func wipe(_ node: NodeID) { logs[node] = nil }

    mutating func restart(_ node: NodeID) {
        down.remove(node)
        var log = LogState()
        log.append(logs[node] ?? [], from: LogIndex(1))
        events.append(.node(node, term, .started(NodeStarted(incarnation: .first, vote: nil, log: log.runs))))
        retellStore(of: node)
    }

    /// Restarts a member's stream. It begins with the present values of the keys, without the changes before.
    mutating func retellStore(of node: NodeID) {
        for index in changes.indices where !changes[(index + 1)...].contains(where: { $0.key == changes[index].key }) {
            emit(index, on: node)
        }
        applied[node] = changes.count
    }

    private mutating func emit(_ index: Int, on node: NodeID) {
        let (key, value) = changes[index]
        let change = Applied(index: commit, key: key, value: value, revision: UInt64(index) + 2)
        events.append(.node(node, term, .applied(change)))
    }

    // MARK: - Messages

    private mutating func send(
        _ kind: RecordedMessage.Kind, _ name: String, from: NodeID, to: NodeID, _ fill: (inout RecordedMessage) -> Void
    ) {
        number += 1
        var message = RecordedMessage(kind, named: name, from: from, to: to, term: term)
        fill(&message)
        events.append(.sent(MessageSent(number: number, message: message, bytes: [], due: nil)))
        // Some messages are duplicated by a command.
        guard number % 7 == 0 else { return }
        events.append(.sent(MessageSent(number: number + 1_000, message: message, bytes: [], due: nil, copyOf: number)))
    }
}

extension EtcdRow {
    /// An election, writes, a leader that is cut off with an entry that is lost, a new leader that overwrites it, a crash,
    /// and another client.
    static func eventful() -> EtcdRow {
        let (one, two, three) = (all[0], all[1], all[2])
        var row = EtcdRow()
        row.elect(one, by: [two, three])
        for number in 1...5 { row.put("x", "\(number)", to: [two, three]) }
        row.readStores()
        row.get("x")
        row.get("nothing")
        row.append(ObservedEntry(term: Term(2), content: .text("put x doomed")), to: [])
        row.elect(two, by: [three])
        row.readDisks(of: three)
        row.put("x", "6", to: [three])
        row.get("x", .local, at: 6)
        // The old leader returns, and the entries that it missed replace its own.
        row.put("y", "1", to: [one, three])
        row.readStores()
        row.kill(three)
        row.put("y", "2", to: [one])
        row.put("x", "foreign", to: [one], isForeign: true)
        row.put("y", "2.5", to: [one])
        row.get("x")
        row.restart(three)
        row.put("x", "7", to: [one, three])
        row.readDisks()
        row.readStores()
        row.elect(three, by: [one, two])
        row.put("x", "8", to: [one, two])
        row.get("x")
        row.put("y", "3", to: [one, two])
        row.readDisks()
        row.readStores()
        return row
    }
}

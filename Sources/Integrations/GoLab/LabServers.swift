import RaftCore

/// The servers of a test and the ends over which they call each other, which the whole recording shows.
///
/// The sender of a message follows only from the network. The identifiers in messages can be empty, random or texts.
struct LabServers: Sendable {
    /// A server from one start to the next.
    struct Life: Hashable {
        var server: LabName
        /// How often it was started before.
        var number: Int
    }

    /// The server that got each end when it started.
    private var owners: [LabName: Life] = [:]
    /// The ends that a goroutine has made since it has started a server.
    private var made: [Int: [LabName]] = [:]
    private var starts: [LabName: Int] = [:]
    private var receivers: [LabName: LabName] = [:]
    /// The servers in the order in which ends were connected to them. A program numbers its peers in this order.
    private var order: [LabName] = []
    /// The servers behind the ends by which Raft's methods were called.
    private var peers: [LabName: Set<LabName>] = [:]
    /// The servers in the order in which they were started.
    private var started: [LabName] = []
    /// True once a method of a service named `Raft` was called.
    private(set) var hasRaftService = false

    mutating func add(_ line: LabLine) {
        if let end = line.made, let goroutine = line.by { made[goroutine, default: []].append(end) }
        if let server = line.up {
            let life = Life(server: server, number: starts[server] ?? 0)
            starts[server] = life.number + 1
            if life.number == 0 { started.append(server) }
            for end in line.by.flatMap({ made.removeValue(forKey: $0) }) ?? [] { owners[end] = life }
        }
        guard let end = line.end else { return }
        if let server = line.server {
            receivers[end] = server
            if !order.contains(server) { order.append(server) }
        }
        guard let method = line.method else { return }
        if !hasRaftService, method.hasPrefix("Raft.") { (hasRaftService, peers) = (true, [:]) }
        // A server can send before the test has added it to the network, so its name may not be known yet.
        if isRaft(method), let receiver = receivers[end] { peers[end, default: []].insert(receiver) }
    }

    /// Whether a method is one of Raft's. In labs on sharding, other services send messages that look alike.
    func isRaft(_ method: String) -> Bool { !hasRaftService || method.hasPrefix("Raft.") }

    /// Whether Raft's methods were called.
    var areCalled: Bool { !peers.isEmpty }

    /// The ends over which a server calls the others.
    func ends(of life: Life) -> [LabName] {
        owners.filter { $0.value == life && receivers[$0.key] != life.server }.map(\.key)
    }

    func owner(of end: LabName) -> Life? { owners[end] }

    /// Whether a member of a group has an end to a server.
    private func isKnown(_ server: LabName, in group: Set<LabName>) -> Bool {
        owners.contains { group.contains($0.value.server) && receivers[$0.key] == server }
    }

    /// Whether the ends belong to the servers that ``owners`` says. A test can make them in another order. Then a server
    /// seems to have several ends to another, or to call itself rather than another.
    private var isClear: Bool {
        var called: [Life: [LabName]] = [:]
        var known: [Life: Set<LabName>] = [:]
        for (end, owner) in owners {
            guard let receiver = receivers[end] else { continue }
            known[owner, default: []].insert(receiver)
            if peers[end] != nil { called[owner, default: []].append(receiver) }
        }
        return called.allSatisfy { owner, called in
            let receivers = Set(called)
            return receivers.count == called.count
                && !(receivers.contains(owner.server) && (known[owner] ?? []).subtracting(receivers).count == 1)
        }
    }

    /// The servers of each group that call each other by Raft's methods, numbered in the order in which they know each other.
    func groups() -> [[LabName: NodeID]] {
        guard isClear else { return [] }
        var groups: [Set<LabName>] = []
        for (end, receivers) in peers {
            guard let owner = owners[end]?.server else { continue }
            let members = receivers.union([owner])
            let joined = groups.filter { !$0.isDisjoint(with: members) }
            groups.removeAll { !$0.isDisjoint(with: members) }
            groups.append(joined.reduce(members) { $0.union($1) })
        }
        // A server that was never called has its number, too. A server without ends to the others is no member: it can be
        // the one that stores the shards' places.
        let called = groups.reduce(Set()) { $0.union($1) }
        for (end, owner) in owners where !called.contains(owner.server) {
            guard let group = groups.firstIndex(where: { group in receivers[end].map(group.contains) ?? false }),
                isKnown(owner.server, in: groups[group])
            else { continue }
            groups[group].insert(owner.server)
        }
        // Without an end to itself, a server isn't among those that it knows.
        let knowsItself = owners.contains { receivers[$0.key] == $0.value.server }
        let order = knowsItself ? self.order : started
        return groups.map { group in order.filter(group.contains) }
            .filter { $0.count > 1 && $0.count <= Int(NodeID.range.upperBound) }
            .sorted { order.firstIndex(of: $0[0]) ?? 0 < order.firstIndex(of: $1[0]) ?? 0 }
            .map { Dictionary(uniqueKeysWithValues: $0.enumerated().map { ($1, NodeID($0 + 1)) }) }
    }
}

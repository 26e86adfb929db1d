import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage

/// An operator of standalone nodes who makes ordinary mistakes, and then follows the program's advice. With the cluster that
/// results, the operator mixes up volumes (``mixUpVolumes()``). ``startCarelessly()`` has the mistakes with a new cluster.
///
/// The nodes may form several clusters. Those with one cluster ID accept each other's messages, so they must commit the
/// same entries. A supervisor restarts nodes at any moment. The operator avoids what the manual lists as undetectable,
/// so a backup is salvaged.
struct Operator {
    var world: World
    var random: Generator
    /// The nodes on each node's command line, with itself.
    var lists: [NodeSet]
    /// The nodes that have `--replaces` on their command lines.
    var replacements = NodeSet()
    private var lastIncarnation = Incarnation.first
    /// The nodes that run on an outdated copy of their disks.
    var mayHalt = NodeSet()
    /// A node that can reach at most one peer.
    var confined: (node: NodeID, peer: NodeID?)?
    /// The nodes on one side of a partition.
    var side = NodeSet()
    private var backups: [(index: Int, disk: SimulatedDisk)] = []
    /// The intact disks that aren't mounted.
    var shelf: [Volume] = []
    /// The committed entries of each cluster ID.
    private(set) var histories: [UInt64: [LogIndex: Entry]] = [:]
    /// The operator's actions in words.
    var diary: [String] = []

    typealias Verdict = SimulationRun.Verdict

    let all: NodeSet
    private static let actionCount = 14

    init(of count: Int, after previous: World) {
        all = Configuration(count: count).voters
        random = Generator(seed: previous.seed, stream: 10)
        var profile = FaultProfile(bootstrapping: random.next())
        profile.faults = [:]
        profile.settings.options.noop = true
        world = World(
            seed: random.next(), nodes: count, profile: profile, sabotage: previous.sabotage,
            isControlled: true, after: previous)
        world.isAudited = false
        lists = Array(repeating: all, count: count)
    }

    /// Makes all kinds of mistakes with five nodes.
    mutating func run() -> SimulationRun.Verdict {
        do throws(Verdict) {
            // A first attempt with fewer nodes, of which some may never start.
            let count = [1, 3, 3, 5][pick(4)]
            for index in 0...pick(count) { restart(index, with: NodeSet(all.prefix(count))) }
            try pass()
            backUp(0)
            for index in world.servers.indices { restart(index, with: all) }
            for _ in 0..<Operator.actionCount {
                try pass()
                try act(on: pick(lists.count))
                try supervise(pick(lists.count), chance: 0.2)
            }
            try followAdvice()
            try mixUpVolumes()
            return .passed
        } catch {
            return error
        }
    }

    // MARK: - Mistakes

    private mutating func act(on index: Int) throws(Verdict) {
        switch pick(16) {
        case 0: restart(index, with: someNodes().with(world.servers[index].id))
        case 1: restart(index, with: all)
        case 2: try replaceDisk(of: index)
        case 3: backUp(index)
        case 4: salvage(index, from: nil)
        case 5:
            let backup = backups[pick(backups.count)]
            salvage(backup.index, from: backup.disk)
        case 6, 7:
            let (nodes, adds) = (someNodes(), random.chance(0.7))
            for leader in leaders { change(adding: adds ? nodes : [], removing: adds ? [] : nodes, at: leader) }
        case 8, 9: try loseDisk()
        case 10: try rejoinEmpty()
        case 11: emptyDisk(of: index)
        default: cutOffOrHeal(NodeSet((leaders.prefix(1) + [index]).map { world.servers[$0].id }))
        }
    }

    /// Heals the partition if there is one, and otherwise cuts these nodes off.
    mutating func cutOffOrHeal(_ nodes: NodeSet) {
        side = side.isEmpty ? nodes : []
        diary.append(side.isEmpty ? "heal" : "cut off \(side)")
        connect()
    }

    mutating func pick(_ count: Int) -> Int { Int(random.below(UInt64(count))) }

    mutating func someNodes() -> NodeSet { NodeSet(all.filter { _ in random.chance(0.5) }) }

    // MARK: - The remedy

    /// Keeps one cluster, or salvages one, and replaces every node that doesn't vote in it.
    private mutating func followAdvice() throws(Verdict) {
        side = []
        diary.append("heal")
        for index in world.servers.indices { restart(index, with: all) }
        for _ in 0..<30 {
            try pass(.seconds(2))
            for _ in 0..<10 where servingLeader == nil { try pass(.seconds(1)) }
            guard let leader = servingLeader, let raft = world.servers[leader].replica.memory.node?.raft else {
                try recoverMajority()
                continue
            }
            let clusterID = world.servers[leader].replica.clusterID
            let missing = world.servers.indices.filter { index in
                let replica = world.servers[index].replica
                return replica.clusterID != clusterID || replica.memory.standing != .voter
                    || !raft.configuration.voters.contains(replica.id)
                    || raft.configuration.incarnation(of: replica.id) != replica.memory.node?.raft.incarnation
            }
            if missing.isEmpty { return }
            for index in missing {
                let replica = world.servers[index].replica
                let isForeign = ![0, clusterID.number].contains(replica.clusterID.number)
                if isForeign || replica.memory.standing == .halted { try replaceDisk(of: index) }
            }
            guard raft.configuration.isSettled else { continue }
            let nodes = NodeSet(missing.map { world.servers[$0].id })
            let stale = nodes.intersection(raft.configuration.voters)
            change(adding: stale.isEmpty ? nodes : [], removing: stale, at: leader)
        }
        throw failure("the advice led to no cluster of all nodes: \(world.whyStuck)")
    }

    /// Salvages the longest log. If all disks are lost, sets the cluster up again.
    private mutating func recoverMajority() throws(Verdict) {
        let ends = world.servers.map { $0.replica.memory.node?.raft.log.last ?? .zero }
        for index in world.servers.indices { order(.stop(.kill), on: index) }
        guard let survivor = ends.firstIndex(where: { $0 == ends.max() && $0 != .zero }) else {
            diary.append("set the cluster up again")
            replacements = []
            for index in world.servers.indices { order(.stop(.wipe), on: index) }
            for index in world.servers.indices { restart(index, with: all) }
            return
        }
        salvage(survivor, from: nil)
        for index in world.servers.indices where index != survivor { try replaceDisk(of: index) }
    }

    var leaders: [Int] {
        world.servers.indices.filter { world.servers[$0].replica.memory.node?.raft.role.name == .leader }
    }

    /// A leader that accepts clients, and has committed an entry of its term.
    var servingLeader: Int? {
        leaders.first { index in
            let replica = world.servers[index].replica
            return replica.exclusion == nil
                && replica.memory.node.flatMap { $0.raft.log.term(at: $0.raft.commitIndex) } == replica.term
        }
    }

    // MARK: - Steps

    mutating func order(_ intervention: Intervention, on index: Int) {
        world.carryOut(intervention, on: index)
        while !world.servers[index].replica.isSettled { world.step() }
    }

    mutating func restart(_ index: Int, with list: NodeSet) {
        prepareRestart(index, with: list)
        order(.start, on: index)
    }

    /// Stops a node, and sets the command line for its next start.
    mutating func prepareRestart(_ index: Int, with list: NodeSet) {
        order(.stop(.power), on: index)
        var identity = world.servers[index].replica.identity
        identity.configuration = Configuration(list.map { Configuration.Member(id: $0) })
        lastIncarnation = lastIncarnation.next
        identity.incarnation = replacements.contains(identity.node) ? lastIncarnation : .first
        world.servers[index].replica.begin(anew: identity)
        world.servers[index].replica.spareIncarnation = lastIncarnation
        if list != lists[index] { diary.append("start \(identity.node) as one of \(list)") }
        lists[index] = list
        connect()
    }

    /// Cuts the links of the partition, and those between nodes that don't list each other.
    mutating func connect() {
        for (from, own) in zip(all, lists) {
            for (to, other) in zip(all, lists) where to != from {
                let isConfined =
                    from == confined?.node && to != confined?.peer || to == confined?.node && from != confined?.peer
                world.cuts[ClusterState.LinkID(from: from, to: to)] =
                    side.contains(from) != side.contains(to) || !own.contains(to) || !other.contains(from) || isConfined
            }
        }
    }

    /// With this chance, restarts a node with its present command line, and lets it run for a while.
    private mutating func supervise(_ index: Int, chance: Double) throws(Verdict) {
        guard random.chance(chance) else { return }
        diary.append("the supervisor restarts \(world.servers[index].id)")
        restart(index, with: lists[index])
        try pass(random.interval(in: .zero ... .milliseconds(400)))
    }

    /// Follows ``Violation/diskAdvice``.
    private mutating func replaceDisk(of index: Int) throws(Verdict) {
        diary.append("replace the disk of \(world.servers[index].id)")
        // The repair must work with and without this option.
        if random.chance(0.3) { replacements.insert(world.servers[index].id) }
        order(.stop(.wipe), on: index)
        try supervise(index, chance: 0.3)
        restart(index, with: lists[index])
    }

    private mutating func backUp(_ index: Int) {
        diary.append("back up \(world.servers[index].id)")
        order(.stop(.kill), on: index)
        backups.append((index, world.servers[index].disk))
        order(.start, on: index)
    }

    mutating func salvage(_ index: Int, from backup: SimulatedDisk?) {
        order(.stop(.kill), on: index)
        let disk = backup ?? world.servers[index].disk
        if let found = try? Salvage(reading: disk), found.recovered.log.lastIndex > .zero {
            diary.append("salvage \(backup == nil ? "" : "a backup of ")\(world.servers[index].id)")
            world.servers[index].disk = disk
            order(.salvage, on: index)
        }
        order(.start, on: index)
    }

    mutating func change(adding added: NodeSet, removing removed: NodeSet, at leader: Int) {
        diary.append("\(removed.isEmpty ? "add \(added)" : "remove \(removed)") at \(world.servers[leader].id)")
        world.carryOut(.changeMembers(adding: added.intersection(lists[leader]), removing: removed), on: leader)
    }

    /// Lets every leader append a write of its own, and then waits for `time`, or for a random time.
    mutating func pass(_ time: Interval? = nil) throws(Verdict) {
        let end = world.now + (time ?? random.interval(in: .milliseconds(20) ... .seconds(2)))
        for leader in leaders {
            let write = Request.write(.set(key: Bytes("x".utf8), value: Bytes("\(random.next())".utf8)))
            _ = world.carryOut(.call(ClientCommand(write, client: "c\(leader + 1)"), via: world.servers[leader].id))
        }
        try wait(end - world.now)
    }

    /// Lets time pass, and compares what the nodes have committed.
    mutating func wait(_ time: Interval) throws(Verdict) {
        let end = world.now + time
        while let next = world.next, next <= end { world.step() }
        world.now = max(world.now, end)
        if let reason = world.startFailure { throw .unreadable(reason) }
        for server in world.servers {
            guard let raft = server.replica.memory.node?.raft else { continue }
            if case .diskLost = raft.violation, mayHalt.contains(server.id) { continue }
            if let violation = raft.violation { throw failure("\(server.id) has halted: \(violation)") }
            var index = raft.log.firstIndex
            while index <= raft.commitIndex {
                let known = histories[server.replica.clusterID.number, default: [:]].updateValue(
                    raft.log[index], forKey: index)
                if let known, known != raft.log[index] {
                    throw failure("nodes of one cluster committed different entries \(index)")
                }
                index = index.next
            }
        }
    }

    func failure(_ reason: String) -> Verdict { .stuck("\(reason), after: \(diary.joined(separator: "; "))") }
}

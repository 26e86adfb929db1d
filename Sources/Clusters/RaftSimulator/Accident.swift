import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage

/// A mishap outside Raft's assumptions, and what an operator does about it. It happens to a new cluster of standalone
/// nodes, after that was founded under crashes and partitions.
struct Accident {
    private(set) var world: World
    private let seed: UInt64
    private let count: Int
    private var random: Generator

    private typealias Verdict = SimulationRun.Verdict

    private enum Kind: CaseIterable {
        /// The cluster is set up again, but one node keeps its disk.
        case staleDisk
        /// One node has run alone before.
        case ranAlone
        /// A bit flips in the last frame of a log, whose value is all zeros.
        case flippedBit
        /// A node is removed while it is down.
        case missedRemoval
        /// A majority loses its disks.
        case lostMajority
    }

    /// Prepares the accident of the seed of `world`, which must have at least three nodes.
    init(after world: World) {
        self.world = world
        seed = world.seed
        count = world.firstCount
        random = Generator(seed: seed, stream: 9)
    }

    mutating func run() -> SimulationRun.Verdict {
        let kind = Kind.allCases[Int(seed % UInt64(Kind.allCases.count))]
        do throws(Verdict) {
            try found(nodes: kind == .ranAlone ? 1 : count)
            switch kind {
            case .staleDisk: try bringDisk(of: Int(random.below(UInt64(count))), expecting: .foreign)
            case .ranAlone: try bringDisk(of: 0, expecting: .alone)
            case .flippedBit: try flipBit()
            case .missedRemoval: try missRemoval()
            case .lostMajority: try loseMajority()
            }
            world.readEverything()
            try wait(for: "the last reads") { $0.areClientsIdle }
        } catch {
            return error
        }
        world.finishAudit()
        return world.audit.firstFinding.map { .broken($0) } ?? .passed
    }

    // MARK: - Accidents

    /// Founds a cluster while its first leaders fail. All its nodes must end up with the same cluster ID.
    private mutating func found(nodes: Int) throws(Verdict) {
        startCluster(nodes: nodes)
        let end = world.now + world.settings.timing.electionTimeout.upperBound * 10
        try wait(for: "the end of the faults") { $0.now >= end }
        world.endFaults()
        // A restart that is still scheduled would start a node that the accident has stopped.
        try wait(for: "the last restart") { $0.now > end + World.restartDelays.upperBound }
        try settle()
        guard Set(world.servers.map { $0.replica.clusterID }).count == 1 else {
            throw .stuck("the nodes of one cluster have different cluster IDs")
        }
        if let server = world.servers.first(where: { $0.replica.memory.hasMetStrangers }) {
            throw .stuck("\(server.id) took a node of its own cluster for a stranger")
        }
    }

    private mutating func bringDisk(of index: Int, expecting exclusion: Exclusion) throws(Verdict) {
        // Until the disk records that entry 1 is committed, another cluster may replace that entry.
        try wait(for: "the last sync") { $0.servers[index].replica.isAtRest }
        try stop(index, .kill)
        let disk = world.servers[index].disk
        startCluster(nodes: count)
        world.endFaults()
        try settle()
        try stop(index, .kill)
        let stranger = world.servers[index].id
        world.stranger = stranger
        try settle()
        world.servers[index].disk = disk
        world.carryOut(.start, on: index)
        try wait(for: "\(stranger), which has the disk of another cluster, to be kept out") {
            $0.servers[index].replica.exclusion == exclusion
        }
        try settle()
    }

    private mutating func flipBit() throws(Verdict) {
        let index = follower()
        let copy = world.servers[index].files?.log.disk
        try settle(writing: Bytes(repeating: 0, count: 2_048))
        try wait(for: "the last sync") { $0.servers[index].replica.isAtRest }
        try stop(index, .kill)
        guard let segment = (try? Segment.all(on: world.servers[index].disk))?.last, let frame = segment.frames.last
        else { throw .unreadable("\(world.servers[index].id) has no log") }
        let offset = frame.offset + Int(random.below(UInt64(frame.size)))
        world.servers[index].disk.flip(bit: Int(random.below(8)), at: offset, of: segment.name)
        world.carryOut(.start, on: index)
        while !world.servers[index].replica.isSettled { world.step() }
        guard world.startFailure != nil else { throw .stuck("\(world.servers[index].id) started from a damaged log") }
        world.startFailure = nil
        if world.sabotage.contains(.restoredCopy), let copy {
            world.servers[index].disk = copy
            world.carryOut(.start, on: index)
            return try settle()
        }
        // Follow the advice of the error.
        try stop(index, .wipe)
        world.carryOut(.start, on: index)
        try settle()
        try change(removing: [world.servers[index].id])
        try change(adding: [world.servers[index].id])
    }

    private mutating func missRemoval() throws(Verdict) {
        let index = follower()
        let node = world.servers[index].id
        try stop(index, .kill)
        try change(removing: [node])
        world.carryOut(.start, on: index)
        try wait(for: "\(node) to learn of its removal") { $0.servers[index].replica.exclusion == .removed }
        try change(adding: [node])
        try wait(for: "\(node) to learn that it was added") { $0.servers[index].replica.exclusion == nil }
    }

    private mutating func loseMajority() throws(Verdict) {
        let lost = world.servers.indices.suffix(count / 2 + 1)
        for index in world.servers.indices { try stop(index, lost.contains(index) ? .wipe : .kill) }
        world.carryOut(.salvage, on: 0)
        for index in world.servers.indices { world.carryOut(.start, on: index) }
        try settle()
        try change(adding: NodeSet(lost.map { world.servers[$0].id }))
    }

    // MARK: - Steps

    private mutating func startCluster(nodes: Int) {
        let profile = FaultProfile(bootstrapping: random.next())
        world = World(
            seed: random.next(), nodes: nodes, profile: profile, sabotage: world.sabotage,
            keepsEvents: world.keepsEvents, after: world)
    }

    private func follower() -> Int { ((world.leader ?? 0) + 1) % count }

    private mutating func stop(_ index: Int, _ how: CrashKind) throws(Verdict) {
        world.carryOut(.stop(how), on: index)
        try wait(for: "a node to stop") { $0.servers[index].replica.isSettled }
    }

    /// Asks each leader for a membership change, until it is complete.
    private mutating func change(adding added: NodeSet = [], removing removed: NodeSet = []) throws(Verdict) {
        for _ in 0..<Accident.changesMax {
            guard let leader = world.leader, let members = world.servers[leader].replica.memory.node?.raft.configuration
            else { break }
            if members.voters == members.target(adding: added, removing: removed) { return }
            world.carryOut(.changeMembers(adding: added, removing: removed), on: leader)
            try settle(besides: removed)
        }
        throw .stuck("the members didn't change: \(world.whyStuck)")
    }

    private static let changesMax = 10

    /// Writes a value, and waits until all members have committed everything.
    private mutating func settle(writing value: Bytes = Bytes("end".utf8), besides absent: NodeSet = []) throws(Verdict)
    {
        let absent = world.stranger.map { absent.with($0) } ?? absent
        let end = world.now + SimulationRun.recoveryMax
        repeat {
            // A client may give up before there is a leader.
            world.askFirst(.write(.set(key: Bytes("end".utf8), value: value)))
            let next = min(end, world.now + .seconds(10))
            try wait(for: "a write") { $0.hasRecovered(besides: absent) || $0.now >= next }
            if world.hasRecovered(besides: absent) { return }
        } while world.now < end
        throw .stuck(world.whyStuck)
    }

    private mutating func wait(for goal: String, _ isReached: (World) -> Bool) throws(Verdict) {
        let end = world.now + SimulationRun.recoveryMax
        while !isReached(world) {
            guard world.now < end, world.next != nil else { throw .stuck("waited in vain for \(goal)") }
            world.step()
            if let finding = world.audit.firstFinding { throw .broken(finding) }
            if let failure = world.startFailure { throw .unreadable(failure) }
        }
    }
}

extension FaultProfile {
    /// Draws a profile in which leaders fail about as often as they are elected.
    init(bootstrapping seed: UInt64) {
        self.init()
        var random = Generator(seed: seed, stream: 1)
        settings.options.preVote = random.chance(0.5)
        settings.options.noop = random.chance(0.7)
        settings.limits.entriesPerAppendMax = random.chance(0.5) ? 1 : 4_096
        settings.compaction.every = random.chance(0.3) ? 4 : nil
        let timeout = settings.timing.electionTimeout.lowerBound.nanoseconds
        latency = Interval(nanoseconds: timeout / 50)...Interval(nanoseconds: timeout / 4)
        sync = .microseconds(100)...Interval(nanoseconds: timeout / 8)
        reorders = random.chance(0.5)
        clients = 2
        faultPause = Interval(nanoseconds: timeout / 20)...Interval(nanoseconds: timeout / 2)
        faults = [.isolateLeader: 6, .heal: 3, .killLeader: 1, .campaign: 1]
    }
}

import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import RaftReplica

/// The test of one seed. Clients work while faults happen; then the faults end, and the cluster must recover. After
/// that, the disks of the leader and of a minority hang, and another node must become the leader. Finally every key is
/// read. An ``Accident`` and an ``Operator`` may follow.
package struct SimulationRun: Sendable {
    package private(set) var world: World
    /// How long faults happen.
    package let duration: Interval
    private var phase = Phase.chaos
    private var calmUntil = Instant.zero
    private var nextWrite = Instant.zero
    private var areDisksTried = false
    private let endsWithAccident: Bool
    /// Whether the check of linearizability has given up on some calls.
    package private(set) var isUndecided = false

    private enum Phase {
        case chaos
        case recovery
        case hangingDisks
        case reading
        case over
    }

    /// The result of a run.
    package enum Verdict: Error, Hashable, Sendable {
        /// All properties held.
        case passed
        /// A property was broken.
        case broken(Finding)
        /// The cluster did not recover, for this reason.
        case stuck(String)
        /// A node could not read its own disk.
        case unreadable(String)
    }

    /// The longest time that the cluster may take to recover.
    package static let recoveryMax = Interval.seconds(60)

    package init(
        seed: UInt64, nodes: Int, duration: Interval, without rules: [Rule] = [], sabotage: Set<World.Sabotage> = [],
        keepsEvents: Bool = false, withAccident: Bool = false
    ) {
        endsWithAccident = withAccident && rules.isEmpty && nodes >= 3
        self.duration = duration
        var profile = FaultProfile(seed: seed)
        for rule in rules { profile.settings.rules[rule] = false }
        world = World(seed: seed, nodes: nodes, profile: profile, sabotage: sabotage, keepsEvents: keepsEvents)
    }

    /// Runs to the end.
    package mutating func run() -> Verdict {
        while true { if let verdict = step() { return verdict } }
    }

    /// Simulates the next step. Returns the verdict at the end.
    package mutating func step() -> Verdict? {
        world.step()
        if let finding = world.audit.firstFinding { return .broken(finding) }
        if let failure = world.startFailure { return .unreadable(failure) }
        switch phase {
        case .chaos:
            guard world.now >= .zero + duration else { return nil }
            world.endFaults()
            calmUntil = world.now + SimulationRun.recoveryMax
            phase = .recovery
            writeOnce()
        case .recovery:
            if world.hasRecovered() {
                hangDisksOnce()
            } else if world.now >= calmUntil {
                return .stuck(world.whyStuck)
            } else if world.now >= nextWrite, !world.settings.options.noop {
                // Without the empty entry of its term, a new leader commits nothing until a client writes (paper §8).
                writeOnce()
            }
        case .hangingDisks:
            if world.isLedByWorkingDisk, world.areClientsIdle {
                world.repairDisks()
                calmUntil = world.now + SimulationRun.recoveryMax
                phase = .recovery
                writeOnce()
            } else if world.now >= calmUntil {
                return .stuck("the leader's disk hangs: \(world.whyStuck)")
            } else if world.now >= nextWrite {
                writeOnce()
            }
        case .reading:
            if world.areClientsIdle {
                phase = .over
                world.finishAudit()
                isUndecided = world.audit.isUndecided
                return world.audit.firstFinding.map { .broken($0) } ?? finish()
            }
            if world.now >= calmUntil + SimulationRun.recoveryMax { return .stuck(world.whyStuck) }
        case .over: return .passed
        }
        return nil
    }

    private mutating func finish() -> Verdict {
        guard endsWithAccident else { return .passed }
        var accident = Accident(after: world)
        defer { world = accident.world }
        let verdict = accident.run()
        guard verdict == .passed else { return verdict }
        var beginner = Operator(of: accident.world.firstCount < 5 ? 3 : 5, after: accident.world)
        let start = beginner.startCarelessly()
        guard start == .passed else { return start }
        var careless = Operator(of: 5, after: accident.world)
        return careless.run()
    }

    /// Makes disks hang, if that was not tried yet. Otherwise makes the first client read every key, as the last phase.
    private mutating func hangDisksOnce() {
        if !areDisksTried, world.hangDisks() {
            calmUntil = world.now + SimulationRun.recoveryMax
            phase = .hangingDisks
            writeOnce()
        } else {
            phase = .reading
            world.readEverything()
        }
        areDisksTried = true
    }

    /// Makes the first client write, so that there is an entry to commit.
    private mutating func writeOnce() {
        nextWrite = world.now + .seconds(10)
        world.askFirst(.write(.set(key: Bytes("end".utf8), value: Bytes("end".utf8))))
    }

    /// Returns the events since the last call, if they are kept.
    package mutating func takeEvents() -> [Event] { world.takeEvents() }
}

extension World {
    mutating func takeEvents() -> [Event] {
        defer { events = [] }
        return events
    }

    mutating func finishAudit() { audit.finish() }

    /// Adds a request to the first client's plan.
    mutating func askFirst(_ request: Request) {
        clients[0].plan.append(request)
        schedule(.client(0), after: .zero)
    }

    /// Makes the first client read every key.
    mutating func readEverything() {
        for key in ["end", "n"] + (0..<profile.keys).map({ "k\($0)" }) {
            askFirst(.get(key: Bytes(key.utf8), .readindex))
        }
    }

    var areClientsIdle: Bool { clients.allSatisfy { !$0.isBusy && $0.plan.isEmpty } }

    /// Whether all nodes run, the clients are idle, and all members have the leader's log and have committed it. The
    /// nodes in `absent` don't count.
    func hasRecovered(besides absent: NodeSet = []) -> Bool {
        guard areClientsIdle, servers.allSatisfy({ $0.replica.isRunning || absent.contains($0.id) }),
            let leader = leader.map({ servers[$0].replica.memory.node?.raft }),
            let leader, leader.configuration.isSettled
        else { return false }
        for server in servers where leader.configuration.contains(server.id) && !absent.contains(server.id) {
            guard let raft = server.replica.memory.node?.raft, raft.log.last == leader.log.last,
                raft.commitIndex == raft.log.lastIndex
            else { return false }
        }
        return true
    }

    var whyStuck: String {
        let servers = servers.map { server in
            guard let raft = server.replica.memory.node?.raft else { return "\(server.id) is down" }
            return
                "\(server.id) is \(raft.role.name) in term \(raft.currentTerm), log \(raft.log.last), commit \(raft.commitIndex), members \(raft.configuration)"
        }
        let busy = clients.filter { $0.isBusy }.map { $0.client.name }
        return
            "the cluster didn't recover: \(servers.joined(separator: "; ")); waiting: \(busy.joined(separator: " "))"
    }
}

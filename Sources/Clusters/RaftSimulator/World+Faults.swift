import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage

// Random faults in a simulated world.

extension World {
    /// Causes one of the profile's faults and schedules the next.
    mutating func causeRandomFault() {
        guard !areFaultsOver else { return }
        let faults = FaultProfile.Fault.allCases.filter { profile.faults[$0] != nil }
        var ticket = random.below(UInt64(faults.reduce(0) { $0 + (profile.faults[$1] ?? 0) }))
        for fault in faults {
            let share = UInt64(profile.faults[fault] ?? 0)
            if ticket < share {
                cause(fault)
                break
            }
            ticket -= share
        }
        schedule(.fault, after: random.interval(in: profile.faultPause))
    }

    private mutating func cause(_ fault: FaultProfile.Fault) {
        let index = Int(random.below(UInt64(servers.count)))
        switch fault {
        case .kill: crash(index, .kill)
        case .power: crash(index, .power)
        case .blackout: for index in servers.indices { crash(index, .power) }
        case .wipe: wipe(index)
        case .pause:
            carryOut(.pause, on: index)
            let length = random.interval(in: .milliseconds(50) ... .seconds(2))
            schedule(.repair(server: index, run: servers[index].replica.runCount), after: length)
        case .cut: cutOneWay(from: index)
        case .partition: partition()
        case .isolateLeader: if let leader { isolate(leader) }
        case .killLeader: if let leader { crash(leader, random.chance(0.5) ? .kill : .power) }
        case .heal: healAll()
        case .slowDisk:
            servers[index].extraSyncTime = random.interval(in: .milliseconds(10) ... .seconds(1))
            schedule(.repair(server: index, run: servers[index].replica.runCount), after: .seconds(2))
        case .hang:
            carryOut(.disk(.stall), on: index)
            schedule(
                .repair(server: index, run: servers[index].replica.runCount),
                after: random.interval(in: .seconds(1) ... .seconds(5)))
        case .diskError: breakDisk(of: index)
        case .clock: changeClock(of: index)
        case .campaign: carryOut(.campaign, on: index)
        case .switchLeases: switchLeases(on: index)
        case .overthrow: overthrow(by: index)
        case .members: changeMembers()
        case .transfer: if let leader { carryOut(.transfer(to: servers[index].id), on: leader) }
        }
    }

    /// Switches leases on or off on one node only. A restart restores the common settings.
    private mutating func switchLeases(on index: Int) {
        var other = settings
        other.options.lease = random.chance(0.5)
        handle(.settings(other), on: index)
    }

    /// The leader of the highest term.
    var leader: Int? {
        servers.indices.filter {
            servers[$0].replica.memory.node?.raft.role.name == .leader && servers[$0].id != stranger
        }
        .max { servers[$0].replica.term < servers[$1].replica.term }
    }

    /// Asks a random leader for several membership changes. The leader may be deposed without knowing it.
    private mutating func changeMembers() {
        let leaders = servers.indices.filter { servers[$0].replica.memory.node?.raft.role.name == .leader }
        guard !leaders.isEmpty else { return }
        let leader = leaders[Int(random.below(UInt64(leaders.count)))]
        // Only the first change can succeed: the leader must reject the others.
        for _ in 0...random.below(6) { changeMembers(through: leader) }
    }

    /// Makes a leader remove a member, or add a node that isn't one, and may isolate the leader at once.
    mutating func changeOneMember(through leader: Int) {
        guard !areFaultsOver, let present = servers[leader].replica.memory.node?.raft.configuration else { return }
        let outsiders = servers.map { $0.id }.filter { !present.target.contains($0) }
        let members = Array(present.target)
        let isAdding = !outsiders.isEmpty && (members.count < 4 || random.chance(0.3))
        let chosen = isAdding ? outsiders : members
        let node = chosen[Int(random.below(UInt64(chosen.count)))]
        carryOut(.changeMembers(adding: isAdding ? [node] : [], removing: isAdding ? [] : [node]), on: leader)
        // Perhaps the leader is cut off before it can send the change, or reaches only one other node.
        switch random.below(3) {
        case 0: isolate(leader)
        case 1:
            isolate(leader)
            let friend = servers[(leader + 1 + Int(random.below(UInt64(servers.count - 1)))) % servers.count].id
            cuts[ClusterState.LinkID(from: servers[leader].id, to: friend)] = false
            cuts[ClusterState.LinkID(from: friend, to: servers[leader].id)] = false
        default: break
        }
    }

    private mutating func changeMembers(through leader: Int) {
        guard let present = servers[leader].replica.memory.node?.raft.configuration else { return }
        var (added, removed) = (NodeSet(), NodeSet())
        for _ in 0...random.below(2) {
            let node = servers[Int(random.below(UInt64(servers.count)))].id
            if present.target.contains(node) { removed.insert(node) } else { added.insert(node) }
        }
        carryOut(.changeMembers(adding: added, removing: removed), on: leader)
    }

    private mutating func crash(_ index: Int, _ how: CrashKind) {
        // A node that is still starting stops as soon as it has started.
        guard servers[index].replica.isRunning || !servers[index].replica.isSettled else { return }
        carryOut(.stop(how), on: index)
        restartLater(index)
    }

    static let restartDelays = Interval.milliseconds(1)...Interval.seconds(2)

    /// Restarts a stopped node after a while.
    mutating func restartLater(_ index: Int) {
        schedule(.restart(server: index), after: random.interval(in: World.restartDelays))
    }

    /// Wipes a node's disk, unless a majority would have lost its votes and acknowledgements.
    private mutating func wipe(_ index: Int) {
        guard servers[index].replica.isRunning, wiped.union([index]).count * 2 < servers.count else { return }
        wiped.insert(index)
        crash(index, .wipe)
    }

    private mutating func cutOneWay(from index: Int) {
        let other = (index + 1 + Int(random.below(UInt64(servers.count - 1)))) % servers.count
        guard other != index else { return }
        cuts[ClusterState.LinkID(from: servers[index].id, to: servers[other].id)] = true
    }

    private mutating func healAll() { cuts = LinkTable(nodes: World.nodesMax, false) }

    private mutating func partition() {
        let sides = servers.map { _ in random.chance(0.5) }
        healAll()
        for (one, from) in servers.enumerated() {
            for (other, to) in servers.enumerated() where sides[one] != sides[other] {
                cuts[ClusterState.LinkID(from: from.id, to: to.id)] = true
            }
        }
    }

    private mutating func isolate(_ index: Int) {
        for other in servers.indices where other != index {
            cuts[ClusterState.LinkID(from: servers[index].id, to: servers[other].id)] = true
            cuts[ClusterState.LinkID(from: servers[other].id, to: servers[index].id)] = true
        }
    }

    private mutating func overthrow(by index: Int) {
        guard let leader, leader != index else { return }
        isolate(leader)
        carryOut(.campaign, on: index)
    }

    private mutating func breakDisk(of index: Int) {
        let condition: DiskCondition = random.chance(0.5) ? .fail : .full
        servers[index].files?.log.disk.condition = condition
    }

    /// Changes the rate of a node's clock, within the profile's drift.
    mutating func changeClock(of index: Int) {
        let off = profile.drift * (2 * Double(random.below(1_001)) / 1_000 - 1)
        servers[index].clock.change(rate: 1 + off, at: now)
        rescheduleWake(index)
    }

    /// Resumes a node and repairs its disk.
    mutating func repair(_ index: Int, run: UInt64) {
        repairDisk(of: index)
        if servers[index].replica.runCount == run { carryOut(.resume, on: index) }
    }

    private mutating func repairDisk(of index: Int) {
        servers[index].extraSyncTime = .zero
        if servers[index].replica.disk == .stall { carryOut(.disk(.ok), on: index) }
    }

    /// Ends all faults and repairs their effects.
    mutating func endFaults() {
        areFaultsOver = true
        healAll()
        // The only node that a client knows may no longer be a member.
        for index in clients.indices { clients[index].server = nil }
        // With the profile's limits, a node that is far behind might need a round trip for each entry.
        settings.limits = Limits()
        for index in servers.indices {
            repairDisk(of: index)
            servers[index].clock.change(rate: 1, at: now)
            handle(.settings(settings), on: index)
            carryOut(.resume, on: index)
            carryOut(.start, on: index)
            rescheduleWake(index)
        }
    }
}

// MARK: - Hanging disks without other faults

extension World {
    /// Makes the leader's disk hang, and the disks of as many other voters as the cluster can do without.
    ///
    /// - Returns: Whether disks hang now, so another node must become the leader. False without CheckQuorum,
    ///   because the leader then keeps its leadership, and without a majority of other voters.
    mutating func hangDisks() -> Bool {
        guard settings.options.checkQuorum, let leader,
            let configuration = servers[leader].replica.memory.node?.raft.configuration
        else { return false }
        let voters = servers.indices.filter {
            let server = servers[$0]
            return $0 != leader && configuration.voters.contains(server.id)
                && configuration.incarnation(of: server.id) == server.replica.identity.incarnation
        }
        let spare = voters.count - configuration.majority
        guard spare >= 0 else { return false }
        for index in [leader] + voters.prefix(spare) { carryOut(.disk(.stall), on: index) }
        return true
    }

    var isLedByWorkingDisk: Bool { leader.map { servers[$0].replica.disk == .ok } ?? false }

    /// Repairs every disk.
    mutating func repairDisks() { for index in servers.indices { repairDisk(of: index) } }
}

import RaftCore
import RaftEvents
import RaftReplica

// Mistakes with the volumes of a working cluster. No disk that counts is lost: it lies on the operator's shelf while another
// one is mounted. So the cluster must not only stay safe. Every voter must work again as soon as it has its disk back.

extension Operator {
    /// An intact disk that isn't mounted, and the state of its node when that stopped.
    struct Volume {
        let index: Int
        let disk: SimulatedDisk
        let raft: Raft
    }

    mutating func mixUpVolumes() throws(Verdict) {
        if random.chance(0.7) { replacements = [] }
        try pass(.milliseconds(500))
        for _ in 1...2 {
            guard let leader = servingLeader else { return }
            let followers = world.servers.indices.filter { $0 != leader }
            let follower = followers[pick(followers.count)]
            switch pick(8) {
            case 0: try restoreBackup(of: follower, ledBy: leader)
            case 1: try swapDuringElection(of: follower)
            case 2: try loseLearner(among: followers, ledBy: leader)
            case 3: try addOldDiskAgain(among: followers, ledBy: leader)
            default: try swapAtRandom(of: [follower, pick(lists.count)])
            }
            try checkWrongDisks()
            try repairVolumes()
        }
    }

    // MARK: - Mistakes

    /// Starts these nodes with an empty disk and with earlier ones, among writes, elections and changes of members.
    private mutating func swapAtRandom(of indices: [Int]) throws(Verdict) {
        world.stragglers = random.chance(0.5) ? 0.05 : 0
        mountEmptyDisk(on: indices[0])
        for _ in 0...pick(8) {
            let time = random.interval(in: .zero ... .milliseconds(600))
            if random.chance(0.5) { try pass(time) } else { try wait(time) }
            let index = indices[random.chance(0.8) ? 0 : 1]
            switch pick(8) {
            case 0: mountEmptyDisk(on: index)
            case 1, 2: try removeAndAdd(index)
            case 3: causeElection()
            case 4: cutOffOrHeal([NodeID(pick(lists.count) + 1)])
            default: mountEarlierDisk(on: index)
            }
        }
        if random.chance(0.7) { mountEarlierDisk(on: indices[0]) }
        world.stragglers = 0
        if !side.isEmpty { cutOffOrHeal([]) }
        try wait(World.stragglerDelays.upperBound)
    }

    /// Starts a follower from an outdated copy of its disk, perhaps after an empty disk. The leader must make it halt.
    private mutating func restoreBackup(of index: Int, ledBy leader: Int) throws(Verdict) {
        let (node, term) = (world.servers[index].id, world.servers[leader].replica.term)
        diary.append("back up \(node)")
        order(.stop(.kill), on: index)
        let backup = world.servers[index].disk
        order(.start, on: index)
        try pass(.seconds(1))
        guard leads(leader, in: term), isWorking(index, under: leader) else { return }
        if random.chance(0.7) {
            mountEmptyDisk(on: index)
            try pass(.seconds(1))
        }
        diary.append("restore the backup of \(node)")
        confined = (node, nil)
        mount(backup, on: index)
        meet(leader, in: term, index)
        if leads(leader, in: term) { try checkHalt(of: index, ledBy: leader) }
        // The copy is thrown away.
        order(.stop(.wipe), on: index)
        confined = nil
        restart(index, with: lists[index])
    }

    /// Lets a node ask for votes, and restarts it from its replaced disk before the slow voters have answered.
    private mutating func swapDuringElection(of index: Int) throws(Verdict) {
        mountEmptyDisk(on: index)
        let replaced = shelf.count - 1
        try pass(.milliseconds(500))
        try removeAndAdd(index)
        let others = world.servers.indices.filter { $0 != index }
        diary.append("\(world.servers[index].id) campaigns from both disks while the others stall")
        for other in others { order(.disk(.stall), on: other) }
        order(.campaign, on: index)
        try wait(.milliseconds(100))
        mountVolume(at: replaced)
        order(.campaign, on: index)
        try wait(.milliseconds(50))
        for other in others { order(.disk(.ok), on: other) }
        try pass(.milliseconds(500))
    }

    /// Replaces a disk, and adds the old one again while a voter is down. Then only that disk can be elected, with this voter.
    private mutating func addOldDiskAgain(among followers: [Int], ledBy leader: Int) throws(Verdict) {
        let index = followers[0]
        let absent = followers[1]
        let behind = followers[2]
        let other = followers[3]
        let (node, term) = (world.servers[index].id, world.servers[leader].replica.term)
        mountEmptyDisk(on: index)
        let replaced = shelf.count - 1
        try pass(.milliseconds(500))
        try removeAndAdd(index)
        guard isWorking(index, under: leader) else { return }
        mountVolume(at: replaced)
        try pass(.seconds(1))
        try checkNoCampaign(of: index)
        diary.append("kill \(world.servers[absent].id)")
        order(.stop(.kill), on: absent)
        try pass(.milliseconds(500))
        try removeAndAdd(index)
        diary.append("kill \(world.servers[behind].id)")
        order(.stop(.kill), on: behind)
        try pass(.milliseconds(500))
        let isAdded = leads(leader, in: term) && isWorking(index, under: leader)
        diary.append("kill all but \(node), and start the two that were down")
        for stopped in [leader, other] { order(.stop(.kill), on: stopped) }
        for started in [absent, behind] { restart(started, with: lists[started]) }
        for _ in 1...20 where isAdded && servingLeader == nil { try wait(.milliseconds(500)) }
        if isAdded, servingLeader == nil { throw failure("three voters have their right disks, but elect no leader") }
        for stopped in [leader, other] { restart(stopped, with: lists[stopped]) }
    }

    /// Adds a node to three voters, of which one is down and one is slow. The node dies before the slow one has answered.
    private mutating func loseLearner(among followers: [Int], ledBy leader: Int) throws(Verdict) {
        let learner = followers[0]
        let slow = followers[2]
        let down = followers[3]
        let term = world.servers[leader].replica.term
        change(adding: [], removing: NodeSet(followers.prefix(2).map { world.servers[$0].id }), at: leader)
        try pass(.seconds(1))
        diary.append("kill \(world.servers[down].id), and stall the disk of \(world.servers[slow].id)")
        order(.stop(.kill), on: down)
        order(.disk(.stall), on: slow)
        let isLed = leads(leader, in: term)
        change(adding: [world.servers[learner].id], removing: [], at: leader)
        try wait(.milliseconds(300))
        diary.append("kill \(world.servers[learner].id), and repair the disk")
        order(.stop(.kill), on: learner)
        order(.disk(.ok), on: slow)
        for _ in 1...4 where isLed { try pass(.milliseconds(500)) }
        if isLed, servingLeader == nil { throw failure("two of three voters work, but the cluster has stopped") }
        for index in [learner, down] { restart(index, with: lists[index]) }
    }

    private mutating func causeElection() {
        guard let leader = servingLeader else { return }
        diary.append("restart the leader \(world.servers[leader].id)")
        restart(leader, with: lists[leader])
    }

    mutating func removeAndAdd(_ index: Int) throws(Verdict) {
        let node: NodeSet = [world.servers[index].id]
        for isAdded in [false, true] {
            guard let leader = servingLeader else { return }
            change(adding: isAdded ? node : [], removing: isAdded ? [] : node, at: leader)
            try wait(.milliseconds(500))
        }
    }

    // MARK: - The shelf

    private mutating func mountEmptyDisk(on index: Int) {
        diary.append("start \(world.servers[index].id) without its volume")
        mount(world.newDisk(of: world.servers[index].id), on: index)
    }

    private mutating func mountEarlierDisk(on index: Int) {
        let places = shelf.indices.filter { shelf[$0].index == index }
        if !places.isEmpty { mountVolume(at: places[pick(places.count)]) }
    }

    mutating func mountVolume(at place: Int) {
        let volume = shelf.remove(at: place)
        diary.append("start \(volume.raft.id) with the volume of incarnation \(volume.raft.incarnation)")
        mount(volume.disk, on: volume.index)
    }

    private mutating func mount(_ disk: SimulatedDisk, on index: Int) {
        unmount(index)
        world.servers[index].disk = disk
        restart(index, with: lists[index])
    }

    /// Stops a node, and puts its disk on the shelf. That leaves it an empty one.
    private mutating func unmount(_ index: Int) {
        let raft = world.servers[index].replica.memory.node?.raft
        order(.stop(random.chance(0.5) ? .kill : .power), on: index)
        if let raft, raft.log.last != .zero {
            shelf.append(Volume(index: index, disk: world.servers[index].disk, raft: raft))
        }
        world.servers[index].disk = world.newDisk(of: world.servers[index].id)
    }
}

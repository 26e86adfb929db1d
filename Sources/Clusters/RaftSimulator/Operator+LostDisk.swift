import RaftCore
import RaftEvents
import RaftReplica

extension Operator {
    /// Empties a follower's disk at the worst moment: the last write needed it for its majority. The supervisor starts it
    /// again. Later it meets only the nodes that lack the write, so its vote would lose that write.
    mutating func loseDisk() throws(Verdict) {
        guard let leader = servingLeader, let raft = world.servers[leader].replica.memory.node?.raft else { return }
        let followers = raft.configuration.voters.without(raft.id)
        guard followers.count >= 2, let victim = followers.first(where: { !replacements.contains($0) }) else { return }
        side = NodeSet(followers.without(victim).prefix(followers.count / 2))
        diary.append("cut off \(side)")
        connect()
        try pass(.seconds(1))
        guard leads(leader, in: raft.currentTerm),
            world.servers[leader].replica.answeringVoters(at: world.time(on: leader))?.contains(victim) == true
        else { return }

        let index = world.index(of: victim)
        ignoreLoss(ofDisk: index)
        order(.stop(.power), on: index)
        confined = nil
        side.insert(victim)
        diary.append("restart \(victim), and cut off \(side)")
        restart(index, with: lists[index])
        try pass(.seconds(2))
    }

    /// The operator does nothing about the loss. The node may begin to catch up, and its peers may restart.
    private mutating func ignoreLoss(ofDisk index: Int) {
        let victim = world.servers[index].id
        confined = (victim, nil)
        emptyDisk(of: index)
        for peer in side.map(world.index(of:)) where random.chance(0.7) { restart(peer, with: lists[peer]) }
        guard random.chance(0.6) else { return }
        confined = nil
        beginCatchingUp([index])
    }

    /// Makes the leader the only member, and adds the others again with empty disks. The leader
    /// is cut off while their logs have only the old entries in which they were voters.
    mutating func rejoinEmpty() throws(Verdict) {
        guard let leader = servingLeader else { return }
        let others = world.servers.indices.filter { $0 != leader }
        let nodes = NodeSet(others.map { world.servers[$0].id })
        if random.chance(0.5) { salvage(leader, from: nil) } else { change(adding: [], removing: nodes, at: leader) }
        try pass(.seconds(1))
        side = []
        for index in others { order(.stop(.kill), on: index) }
        for index in others { emptyDisk(of: index) }
        change(adding: nodes, removing: [], at: leader)
        beginCatchingUp(others)
        side = nodes
        diary.append("cut off \(side)")
        connect()
        try pass(.seconds(2))
    }

    /// Lets time pass until each of these nodes has an entry on disk, for at most two seconds.
    private mutating func beginCatchingUp(_ indices: [Int]) {
        diary.append("begin the catch-up")
        connect()
        let end = world.now + .seconds(2)
        for index in indices {
            while world.servers[index].replica.memory.node?.raft.durableIndex == .zero, world.now < end { world.step() }
        }
    }

    /// Empties a node's disk. The supervisor starts it as before.
    mutating func emptyDisk(of index: Int) {
        diary.append("empty the disk of \(world.servers[index].id)")
        order(.stop(.wipe), on: index)
        restart(index, with: lists[index])
    }

    /// Connects a confined node to the only leader that can notice the loss, until the node halts or that term ends.
    mutating func meet(_ leader: Int, in term: Term, _ index: Int) {
        let end = world.now + .seconds(1)
        confined?.peer = world.servers[leader].id
        connect()
        while leads(leader, in: term), world.servers[index].replica.memory.standing != .halted, world.now < end {
            world.step()
        }
        confined?.peer = nil
        connect()
    }

    func leads(_ index: Int, in term: Term) -> Bool {
        world.servers[index].replica.term == term && world.servers[index].replica.memory.node?.raft.role.name == .leader
    }
}

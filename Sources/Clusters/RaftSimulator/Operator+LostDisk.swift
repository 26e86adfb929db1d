import RaftCore
import RaftEvents
import RaftReplica

extension Operator {
    /// Empties a follower's disk at the worst moment: the last write needed it for its majority. The supervisor starts it
    /// without `--replaces`. Later it meets only the nodes that lack the write, so its vote would lose that write.
    mutating func loseDisk() throws(Verdict) {
        guard let leader = servingLeader, let raft = world.servers[leader].replica.node?.raft else { return }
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
        diary.append("empty the disk of \(victim)")
        order(.stop(.wipe), on: index)
        emptied.insert(victim)
        confined = (victim, nil)
        restart(index, with: lists[index])
        if random.chance(0.5) { meet(leader, in: raft.currentTerm, index) }
        try pass(.milliseconds(500))
        if world.servers[index].replica.standing != .halted {
            diary.append("add --replaces to \(victim)")
            replacements.insert(victim)
        }

        order(.stop(.power), on: index)
        confined = nil
        side.insert(victim)
        diary.append("restart \(victim), and cut off \(side)")
        restart(index, with: lists[index])
        try pass(.seconds(2))
    }

    /// Connects the emptied node to the only leader that can notice the loss, until the node halts or that term ends.
    private mutating func meet(_ leader: Int, in term: Term, _ index: Int) {
        let end = world.now + .seconds(1)
        confined?.peer = world.servers[leader].id
        connect()
        while leads(leader, in: term), world.servers[index].replica.standing != .halted, world.now < end {
            world.step()
        }
        confined?.peer = nil
        connect()
    }

    private func leads(_ index: Int, in term: Term) -> Bool {
        world.servers[index].replica.term == term && world.servers[index].replica.node?.raft.role.name == .leader
    }
}

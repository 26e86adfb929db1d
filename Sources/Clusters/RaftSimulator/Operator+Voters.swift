import RaftCore
import RaftEvents
import RaftReplica

// The operator checks the nodes after it has mixed up their volumes. It then mounts the right disks, and every voter must work.

extension Operator {
    private typealias Member = Configuration.Member

    /// Checks that each voter on another disk than the counted one says so, and that no leader takes it for working.
    mutating func checkWrongDisks() throws(Verdict) {
        try wait(.milliseconds(500))
        for leader in leaders {
            guard let raft = world.servers[leader].replica.memory.node?.raft else { continue }
            if raft.configuration.contains(raft.id), !raft.isVoter, raft.configuration.isSettled {
                throw failure("\(raft.id) leads from a disk that doesn't count")
            }
        }
        guard let leader = servingLeader else { return }
        let answering = world.servers[leader].replica.answeringVoters(at: world.time(on: leader)) ?? []
        for voter in votersOnWrongDisks {
            let replica = world.servers[world.index(of: voter.id)].replica
            guard replica.memory.node?.raft.leader == world.servers[leader].id else { continue }
            if replica.memory.standing == .voter || answering.contains(voter.id) {
                throw failure("\(voter.id) passes for a voter, although its disk doesn't count")
            }
        }
    }

    /// Checks that a node on an outdated copy of its disk has halted, and that its leader stops counting on it.
    mutating func checkHalt(of index: Int, ledBy leader: Int) throws(Verdict) {
        let node = world.servers[index].id
        guard world.servers[index].replica.memory.standing == .halted else {
            throw failure("\(node) runs on an outdated copy of its disk")
        }
        // Its report is still on the way to the leader.
        confined = nil
        connect()
        mayHalt.insert(node)
        try wait(.milliseconds(100))
        mayHalt.remove(node)
        if world.servers[leader].replica.answeringVoters(at: world.time(on: leader))?.contains(node) == true {
            throw failure("the leader takes the halted \(node) for a working voter")
        }
        restart(index, with: lists[index])
        if world.servers[index].replica.memory.standing != .halted { throw failure("\(node) has forgotten its halt") }
    }

    /// Checks that a node whose own log names another of its disks starts no election, even after it has forgotten its
    /// commit index in a restart.
    mutating func checkNoCampaign(of index: Int) throws(Verdict) {
        restart(index, with: lists[index])
        order(.campaign, on: index)
        guard let raft = world.servers[index].replica.memory.node?.raft, raft.role.name != .follower else { return }
        if raft.configuration.voters.contains(raft.id), !raft.isVoter {
            throw failure("\(raft.id) campaigns from a disk that doesn't count")
        }
    }

    /// Mounts the disks that count. Every voter must then work without a command. Finally adds all other nodes again.
    mutating func repairVolumes() throws(Verdict) {
        for _ in 1...20 {
            try mountCountedDisks()
            try wait(.milliseconds(500))
            guard let leader = servingLeader, let members = latestMembers, members.isSettled else { continue }
            guard members.voters.allSatisfy({ isWorking(world.index(of: $0), under: leader) }) else { continue }
            let others = NodeSet(world.servers.map { $0.id }).subtracting(members.voters)
            if others.isEmpty { return }
            change(adding: others, removing: [], at: leader)
        }
        throw failure("a voter doesn't work on its right disk: \(world.whyStuck)")
    }

    private mutating func mountCountedDisks() throws(Verdict) {
        for voter in votersOnWrongDisks {
            let place = shelf.firstIndex { Member(id: $0.raft.id, incarnation: $0.raft.incarnation) == voter }
            guard let place else { throw failure("the members name a disk of \(voter.id) that has never had a log") }
            mountVolume(at: place)
        }
    }

    /// Whether a node has the leader's log, takes itself for a voter, and counts for the leader.
    func isWorking(_ index: Int, under leader: Int) -> Bool {
        let (replica, head) = (world.servers[index].replica, world.servers[leader].replica)
        let isCounted = head.answeringVoters(at: world.time(on: leader))?.contains(replica.id) == true
        return isCounted && replica.memory.standing == .voter
            && replica.memory.node?.raft.commitIndex == head.memory.node?.raft.log.lastIndex
    }

    /// The members according to the most up-to-date log, mounted or not.
    private var latestMembers: Configuration? {
        let logs = world.servers.compactMap { $0.replica.memory.node?.raft } + shelf.map { $0.raft }
        return logs.max { $0.log.last < $1.log.last }?.configuration
    }

    private var votersOnWrongDisks: [Member] {
        guard let members = latestMembers else { return [] }
        return members.members.filter { member in
            let raft = world.servers[world.index(of: member.id)].replica.memory.node?.raft
            // An empty node has the first incarnation until it hears from a leader.
            let isRight = raft?.incarnation == member.incarnation && raft?.log.last != .zero
            return members.electorate.contains(member.id) && !isRight
        }
    }
}

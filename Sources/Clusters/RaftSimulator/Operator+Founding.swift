import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage

// Mistakes with a new cluster. Its nodes start late and in any order, without their volumes, and in wrong directories. In the
// end, a minority of the disks is lost. Only one cluster may ever commit, and the manual's repair must keep all its entries.

extension Operator {
    /// The disks that each node has had, apart from the mounted one.
    private typealias Directories = [[SimulatedDisk]]

    private static let mistakeCount = 25

    mutating func startCarelessly() -> Verdict {
        var directories: Directories = lists.map { _ in [] }
        do throws(Verdict) {
            if random.chance(0.4) { try startLate() }
            world.stragglers = random.chance(0.5) ? 0.05 : 0
            for _ in 1...Operator.mistakeCount { try makeMistake(with: &directories) }
            world.stragglers = 0
            side = []
            for index in world.servers.indices { restart(index, with: all) }
            try pass(.seconds(3))
            try requireOneCluster()
            try repair(with: directories)
            return .passed
        } catch {
            return error
        }
    }

    /// Starts the nodes one by one, and lets some crash. All must become voters without a command.
    private mutating func startLate() throws(Verdict) {
        while let index = stoppedNode() {
            diary.append("start \(world.servers[index].id)")
            restart(index, with: all)
            try pass(shortOrLongTime())
            guard random.chance(0.3) else { continue }
            let victim = pick(lists.count)
            diary.append("crash \(world.servers[victim].id)")
            order(.stop(.power), on: victim)
        }
        try awaitAllVoters(or: "a first member hasn't become a voter")
    }

    private mutating func stoppedNode() -> Int? {
        let stopped = world.servers.indices.filter { !world.servers[$0].replica.isRunning }
        return stopped.isEmpty ? nil : stopped[pick(stopped.count)]
    }

    /// The rounds of a founding take less time than the first election, so most mistakes come quickly.
    private mutating func shortOrLongTime() -> Interval {
        random.interval(in: .zero...(random.chance(0.7) ? .milliseconds(300) : .seconds(2)))
    }

    private mutating func makeMistake(with directories: inout Directories) throws(Verdict) {
        let index = pick(lists.count)
        let node = world.servers[index].id
        switch pick(10) {
        case 0:
            diary.append("crash \(node)")
            order(.stop(.power), on: index)
        case 1: cutOffOrHeal(someNodes())
        case 2...5 where isClusterKnown(without: index):
            order(.stop(.power), on: index)
            let place = pick(directories[index].count + 1)
            let isNew = place == directories[index].count
            if isNew { directories[index].append(world.newDisk(of: node)) }
            swap(&directories[index][place], &world.servers[index].disk)
            diary.append("start \(node) in \(isNew ? "an empty" : "an earlier") directory")
            restart(index, with: all)
        default:
            while let stopped = stoppedNode() { restart(stopped, with: all) }
            diary.append("start the stopped nodes")
        }
        try pass(shortOrLongTime())
        try requireOneCluster()
    }

    /// False if a cluster has begun, and no other node has a log of it. If all first members start without a log, none of them
    /// can notice the mistake.
    private func isClusterKnown(without index: Int) -> Bool {
        if world.servers.allSatisfy({ $0.replica.term == .zero }) { return true }
        return world.servers.indices.contains { $0 != index && hasDurableLog(world.servers[$0]) }
    }

    private func hasDurableLog(_ server: SimulatedServer) -> Bool {
        if let raft = server.replica.memory.node?.raft { return raft.durableIndex > .zero }
        return (try? Salvage(reading: server.disk))?.recovered.hasNoEntries == false
    }

    private func requireOneCluster() throws(Verdict) {
        if histories.count > 1 { throw failure("two clusters have committed different entries") }
    }

    /// Follows the manual: mounts the founders' disks, of which a minority is lost, and replaces the lost ones.
    private mutating func repair(with directories: Directories) throws(Verdict) {
        let committed = histories.values.first?.keys.max() ?? .zero
        let mark = histories.keys.first
        let first = pick(lists.count)
        let lost = (0..<lists.count / 2).map { (first + $0) % lists.count }
        for index in world.servers.indices { order(.stop(.power), on: index) }
        for index in world.servers.indices {
            let disks = [world.servers[index].disk] + directories[index]
            let counted = lost.contains(index) ? nil : disks.first { isFounder($0, of: mark) }
            world.servers[index].disk = counted ?? world.newDisk(of: world.servers[index].id)
        }
        diary.append(mark == nil ? "begin again" : "lose the disks of \(NodeSet(lost.map { world.servers[$0].id }))")
        for index in world.servers.indices { restart(index, with: all) }
        for index in lost where mark != nil { try replaceVoter(index) }
        try awaitAllVoters(or: "the repair has failed")
        try requireOneCluster()
        let commit = servingLeader.flatMap { world.servers[$0].replica.memory.node?.raft.commitIndex } ?? .zero
        if commit < committed { throw failure("the committed entry \(committed) is lost") }
    }

    private func isFounder(_ disk: SimulatedDisk, of cluster: UInt64?) -> Bool {
        guard let contents = try? Salvage(reading: disk) else { return false }
        return contents.identity.incarnation == .first && contents.recovered.clusterID.number == cluster
    }

    private mutating func replaceVoter(_ index: Int) throws(Verdict) {
        for _ in 1...10 {
            try pass(.seconds(1))
            if let leader = servingLeader, isWorking(index, under: leader) { return }
            try removeAndAdd(index)
        }
    }

    private mutating func awaitAllVoters(or reason: String) throws(Verdict) {
        for _ in 1...40 {
            try wait(.milliseconds(500))
            guard let leader = servingLeader else { continue }
            if world.servers.indices.allSatisfy({ isWorking($0, under: leader) }) { return }
        }
        throw failure("\(reason): \(world.whyStuck)")
    }
}

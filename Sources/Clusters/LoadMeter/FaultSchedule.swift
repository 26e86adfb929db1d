import ClusterControl
import KeyValue
import LiveCluster
import RaftAudit
import RaftCore
import RaftEvents

/// Random faults and client calls on a cluster, and the recovery after them.
package struct FaultSchedule {
    package struct Verdict {
        package var isGood: Bool
        package var lines: [String]
    }

    package private(set) var next: Instant
    private var auditedState = AuditedState()
    package var audit: Audit { auditedState.audit }
    private var clusterState: ClusterState { auditedState.clusterState }
    private var random: Generator
    /// The random numbers for faults. Clients have another generator, so that a seed's faults don't depend on the
    /// clients' speed.
    private var faultRandom: Generator
    private let half: Instant
    private let end: Instant
    private var calmUntil: Instant?
    private var faults = 0
    private var wipes = 0
    private var changes = 0
    private var installed = 0
    /// Whether leaders answer reads from their leases. True for every other seed.
    private let hasLeases: Bool
    /// The nodes whose disks this run has wiped.
    private var wiped = NodeSet()
    private var calls = 0
    /// The number of the client that made each open call, by the number of the call.
    private var open: [UInt64: Int] = [:]
    private var idle: [Int]
    private var remainingReads: [Bytes] = (0..<4).map { Bytes("k\($0)".utf8) } + [Bytes("n".utf8)]

    private static let recoveryMax = Interval.seconds(30)

    package init(seed: UInt64, clients: Int, length: Interval) {
        random = Generator(seed: seed, stream: 3)
        faultRandom = Generator(seed: seed, stream: 4)
        half = .zero + Interval(nanoseconds: length.nanoseconds / 2)
        end = .zero + length
        next = .zero
        hasLeases = seed % 2 == 0
        idle = Array(0..<clients)
    }

    package mutating func apply(_ event: Event) {
        auditedState.apply(event)
        if case .node(_, _, .raft(.snapshotInstalled)) = event.kind { installed += 1 }
        guard case .returned(let answer) = event.kind, let client = open.removeValue(forKey: answer.call) else {
            return
        }
        idle.append(client)
    }

    /// Makes nodes take snapshots often, and turns leases on for every other seed.
    package func prepare(_ cluster: LiveCluster) {
        let options: [OptionChange] = [.snapshotEvery(200), .snapshotTrailing(20)] + (hasLeases ? [.lease(true)] : [])
        for option in options { _ = try? cluster.perform(.option(option), given: clusterState) }
    }

    /// Why the new cluster can't be used; `nil` if it can.
    package var reasonNotToBegin: String? {
        if let failure = clusterState.nodes.compactMap(\.failure).first { return failure }
        guard forgetful.count * 2 >= clusterState.nodes.count else { return nil }
        return "no leader can be elected, because the disks of \(forgetful) were wiped in an earlier run: "
            + "choose another --data-dir"
    }

    /// The nodes that can't vote, because their disks were wiped and they were not removed and added again since.
    private var forgetful: NodeSet { NodeSet(clusterState.nodes.filter(\.hasForgottenVotes).map(\.id)) }

    package mutating func advance(on cluster: LiveCluster) -> Verdict? {
        if let finding = audit.firstFinding { return Verdict(isGood: false, lines: ["\(finding)"]) }
        if let calmUntil { return recover(on: cluster, until: calmUntil) }
        if cluster.now >= end {
            mend(cluster)
            calmUntil = cluster.now + FaultSchedule.recoveryMax
            return nil
        }
        while let client = idle.popLast() { call(request(), by: client, on: cluster) }
        guard cluster.now >= next else { return nil }
        next = cluster.now + faultRandom.interval(in: .milliseconds(20) ... .milliseconds(600))
        let fault = fault(on: cluster)
        do throws(CommandError) {
            try cluster.perform(fault, given: clusterState)
            faults += 1
            if case .nodes(.wipe, _) = fault { wipes += 1 }
            if case .members = fault { changes += 1 }
        } catch {
            // The fault isn't possible now, for example because the node is already down.
        }
        return nil
    }

    private mutating func recover(on cluster: LiveCluster, until end: Instant) -> Verdict? {
        next = end
        if cluster.now >= end {
            let lines = ["the cluster didn't recover:"] + clusterState.nodes.compactMap(\.failure) + clusterState.table
            return Verdict(isGood: false, lines: lines)
        }
        guard cluster.isSettled, open.isEmpty, clusterState.leader != nil else { return nil }
        if let key = remainingReads.popLast() {
            call(.get(key: key, .readindex), by: 0, on: cluster)
            return nil
        }
        guard clusterState.isConverged, clusterState.nodes.allSatisfy({ $0.isRunning }) else { return nil }
        auditedState.finish()
        if let finding = audit.firstFinding { return Verdict(isGood: false, lines: ["\(finding)"]) }
        let unchecked = audit.safety.unchecked + audit.clients.unchecked
        return Verdict(
            isGood: true,
            lines: [
                "passed: \(faults) faults (\(wipes) wiped disks, \(changes) membership changes), "
                    + "\(installed) snapshots sent, \(calls) calls, "
                    + "\(audit.clients.checked) results checked" + (unchecked > 0 ? ", \(unchecked) not checked" : "")
            ])
    }

    private mutating func call(_ request: Request, by client: Int, on cluster: LiveCluster) {
        let command = Command.client(ClientCommand(request, client: "c\(client + 1)", isBackground: true))
        guard let call = try? cluster.perform(command, given: clusterState) else { return }
        calls += 1
        open[call] = client
    }

    private mutating func request() -> Request {
        let key = Bytes("k\(random.below(4))".utf8)
        let value = Bytes("v\(calls)".utf8)
        switch random.below(8) {
        case 0, 1: return .get(key: key, .readindex)
        case 2: return .get(key: key, hasLeases ? .lease : .readindex)
        case 3, 4: return .write(.set(key: key, value: value))
        case 5: return .write(.increment(key: Bytes("n".utf8), by: 1))
        case 6: return .write(.compareAndSet(key: key, old: clusterState.leader?.store[key] ?? [], new: value))
        default: return .write(.delete(key: key))
        }
    }

    private mutating func fault(on cluster: LiveCluster) -> Command {
        let nodes = cluster.members
        let id = nodes[Int(faultRandom.below(UInt64(nodes.count)))]
        let node = NodeReference.node(id)
        let other = NodeReference.node(nodes[Int(faultRandom.below(UInt64(nodes.count)))])
        let kind = faultRandom.below(21)
        // Wipe at least one disk in every run that is long enough.
        if wipes == 0, mayWipe(id, at: cluster.now) { return .nodes(.wipe, [node]) }
        switch kind {
        case 0: return .nodes(.kill, [node])
        case 1: return .nodes(.power, [node])
        case 2, 3, 4: return .nodes(.revive, [node])
        case 5: return .nodes(.pause, [node])
        case 6: return .nodes(.resume, [node])
        case 7 where node != other:
            return .links(.cut, [LinkReference(from: node, to: other, isBothWays: faultRandom.chance(0.5))])
        case 8: return .isolate(node)
        case 9: return .links(.loss(faultRandom.chance(0.5) ? 0 : 0.1), [])
        case 10: return .links(.latency(.zero ... .milliseconds(Int64(faultRandom.below(30)))), [])
        case 11 where mayWipe(id, at: cluster.now): return .nodes(.wipe, [node])
        case 12, 13: return .transfer(node)
        case 14, 15: return .nodes(.snapshot, [node])
        case 16, 17, 18: if cluster.now < half, let change = changeOfMembers(on: cluster, id) { return change }
        default: break
        }
        return .links(.heal, [])
    }

    /// Returns a membership change: the first adds a new node, and later ones remove `node` or add removed members
    /// again. Members change only in the first half of the run, because disks are wiped in the second, and then all
    /// other members are needed.
    private func changeOfMembers(on cluster: LiveCluster, _ node: NodeID) -> Command? {
        guard let members = clusterState.leader?.members else { return nil }
        let next = cluster.members.count + 1
        if next <= min(firstCount + 1, CommandPlanner.nodesMax) {
            return .members(adding: [NodeID(next)], removing: [])
        }
        let outsiders = cluster.members.filter { !members.contains($0) }
        if !outsiders.isEmpty { return .members(adding: outsiders, removing: []) }
        return .members(adding: [], removing: [.node(node)])
    }

    /// The latest configuration that any node has.
    private var latestMembers: Configuration? {
        clusterState.nodes.max { $0.membersIndex < $1.membersIndex }?.members
    }

    /// The initial number of nodes.
    private var firstCount: Int { clusterState.began?.nodes ?? 0 }

    /// Whether the node's disk may be wiped. If so, counts it as wiped. Never allows it for a majority of the voters,
    /// because votes and acknowledged entries would be lost. Allows it only in the second half of the run, because all
    /// other nodes are needed for a majority afterwards.
    private mutating func mayWipe(_ node: NodeID, at now: Instant) -> Bool {
        let gone = wiped.union(forgetful).with(node)
        guard now >= half, let voters = latestMembers?.electorate,
            gone.intersection(voters).count * 2 < voters.count
        else { return false }
        wiped = gone
        return true
    }

    private func mend(_ cluster: LiveCluster) {
        let nodes = cluster.members.map { NodeReference.node($0) }
        let commands: [Command] =
            [.links(.heal, []), .links(.loss(0), []), .links(.latency(.zero ... .zero), [])]
            + nodes.flatMap { [.nodes(.resume, [$0]), .nodes(.revive, [$0])] }
        // A command is rejected if there is nothing to repair.
        for command in commands { _ = try? cluster.perform(command, given: clusterState) }
    }
}

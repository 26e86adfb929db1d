import Effort
import TestSupport
import KeyValue
import RaftCore
import RaftEvents
import RaftReplica
import Testing

/// The dashboard knows the nodes only by their events, so the state that `ClusterState` derives from these must be
/// correct.
struct ClusterStateTests {
    @Test(
        "the state derived from events always equals the nodes' own state", .long, arguments: Effort.sample(of: 0..<10))
    func truth(seed: UInt64) {
        var random = Generator(seed: seed)
        var bench = NodeBench(seed % 2 == 0 ? 3 : 5)
        let nodes = Array(bench.configuration.voters)
        var sawStore = false
        for round in 0..<400 as Range<UInt64> {
            let node = nodes[Int(random.below(UInt64(nodes.count)))]
            switch random.below(20) {
            case 0: if random.chance(0.3) { bench.crash(node) }
            case 1 where random.chance(0.2): bench.step(.campaign, on: node)
            case 2..<6: bench.reachDeadline(of: node)
            case 6..<10:
                if let leader = bench.leader {
                    let key = "k\(random.below(5))".bytes
                    let operation: Operation =
                        random.chance(0.2)
                        ? .delete(key: key) : .set(key: key, value: "\(round)".bytes)
                    _ = bench.ask(
                        .write(
                            SessionCommand(client: "c", sequence: round + 1, firstIncomplete: 1, operation: operation)),
                        on: leader)
                }
            default:
                let isLossy = random.chance(0.1)
                bench.deliver { _ in !isLossy || round % 3 == 0 }
            }
            for node in nodes { check(node, bench) }
            sawStore = sawStore || bench.clusterState.nodes.contains { !$0.store.isEmpty }
            if bench.nodes[node] == nil { bench.start(node) }
        }
        #expect(sawStore)
    }

    private func check(_ id: NodeID, _ bench: NodeBench) {
        guard let clusterState = bench.clusterState[id] else {
            Issue.record("\(id) is missing")
            return
        }
        guard let node = bench.nodes[id] else {
            #expect(!clusterState.isRunning)
            return
        }
        let raft = node.raft
        #expect(clusterState.isRunning)
        #expect(clusterState.term == raft.currentTerm)
        #expect(clusterState.role == raft.role.name)
        #expect(clusterState.vote == raft.votedFor)
        #expect(clusterState.leader == raft.leader)
        #expect(clusterState.commit == raft.commitIndex)
        #expect(clusterState.applied == node.applied)
        #expect(clusterState.durable == raft.durableIndex)
        #expect(clusterState.log.last == raft.log.lastIndex)
        #expect(clusterState.log.runs == TermRun.runs(of: raft.log))
        #expect(clusterState.timer == nil || clusterState.timer == raft.electionTimer)
        if raft.log.lastIndex > .zero {
            for raw in 1...raft.log.lastIndex.rawValue {
                let known = clusterState.log.entry(at: LogIndex(raw))
                #expect(known == nil || known == ObservedEntry(raft.log[LogIndex(raw)]))
            }
        }
        if case .leader(let leadership) = raft.role {
            for progress in leadership.peers {
                guard let told = clusterState.peers[progress.peer] else { continue }
                #expect(told.match == progress.match)
                #expect(told.next == progress.next)
                #expect(told.isProbing == progress.isProbing)
            }
        }
        for key in node.machine.store.keys() ?? [] { #expect(clusterState.store[key] == node.machine.store[key]) }
        #expect(clusterState.store.count == node.machine.store.count)
    }

    @Test("a reader that starts with a state snapshot sees the same as one that read all events")
    func keyframe() {
        var bench = NodeBench(3, leader: n1)
        for number in 1...20 as ClosedRange<UInt64> {
            _ = bench.perform(.set(key: "k\(number % 7)".bytes, value: "\(number)".bytes), sequence: number)
        }
        var late = ClusterState()
        for node in [n1, n2, n3] {
            let server = bench[node]
            late.apply(
                Event(at: bench.now, sequence: 0, kind: .node(node, server.raft.currentTerm, .state(server.state))))
            let (one, other) = (late[node], bench.clusterState[node])
            #expect(one?.role == other?.role)
            #expect(one?.log.runs == other?.log.runs)
            #expect(one?.commit == other?.commit)
            #expect(one?.store == other?.store)
            #expect(one?.peers == other?.peers)
            #expect(one?.leader == other?.leader)
            #expect(one?.vote == other?.vote)
        }
    }
}

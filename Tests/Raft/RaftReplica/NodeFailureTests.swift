import TestSupport
import KeyValue
import RaftCore
import RaftEvents
import RaftReplica
import Testing

struct NodeFailureTests {
    @Test("a node whose disk fails stops and reports the reason to its clients")
    func diskFailure() {
        var bench = NodeBench(3, leader: n1)
        let waiting = bench.ask(.write(SessionCommand(.set(key: "x".bytes, value: []))), on: n1)
        bench.step(.diskFailed("no disk"), on: n1)
        #expect(bench.replies[waiting]?.result == .unknown)
        #expect(bench[n1].deadline == nil)
        let late = bench.ask(.write(SessionCommand(.set(key: "x".bytes, value: []))), on: n1)
        #expect(bench.replies[late]?.result == .error(.diskFailed(n1, "no disk")))
        #expect(bench.clusterState[n1]?.failure == "no disk")
    }

    @Test("a leader whose disk failed sends no messages, writes nothing and accepts nothing")
    func silentAfterFailure() {
        var bench = NodeBench(3, leader: n1)
        bench.step(.diskFailed("no disk"), on: n1)
        var node = bench[n1]
        func message(_ body: Message.Body, _ term: UInt64) -> NodeInput {
            .raft(.message(Message(from: n2, incarnation: .first, to: n1, term: Term(term), body: body)))
        }
        let request = ClientRequest(id: 7, kind: .write(SessionCommand(.set(key: "x".bytes, value: []))))
        let inputs: [NodeInput] = [
            .raft(.deadline), .raft(.campaign), .raft(.durable(99)), .requests([request]),
            message(.voteRequest(VoteRequest(poll: .vote, last: bench[n1].raft.log.last, ignoresLeader: true)), 9),
            message(.append(AppendEntries(previous: .zero, entries: [], commit: .zero, round: .zero)), 9),
            message(.appendResponse(AppendResponse(outcome: .accepted(match: LogIndex(1)), round: .zero)), 1),
        ]
        for input in inputs {
            var effects = Effects()
            node.handle(input, at: bench.now + .seconds(1), into: &effects)
            #expect(effects.messages.isEmpty)
            #expect(effects.write == nil)
            #expect(effects.replies.allSatisfy { !$0.result.isOK })
        }
        #expect(node.raft.currentTerm == Term(1))
    }

    @Test("a halted node rejects requests and names the broken invariant")
    func halted() {
        var bench = NodeBench(3, leader: n1)
        let heartbeat = AppendEntries(previous: .zero, entries: [], commit: .zero, round: .zero)
        bench.step(
            .message(Message(from: n2, incarnation: .first, to: n1, term: Term(1), body: .append(heartbeat))), on: n1)
        let write = bench.ask(.write(SessionCommand(.set(key: "x".bytes, value: []))), on: n1)
        let violation = Violation.twoLeaders(term: Term(1), one: n1, other: n2)
        #expect(bench[n1].raft.violation == violation)
        #expect(bench.replies[write]?.result == .error(.halted(n1, violation)))
        #expect(bench.clusterState[n1]?.standing == .halted)
    }

    @Test("a node that halts answers all waiting clients, and their results are unknown")
    func haltsWithClients() {
        var bench = NodeBench(3, leader: n1)
        let write = bench.ask(.write(SessionCommand(.set(key: "x".bytes, value: []))), on: n1)
        let read = bench.ask(.read(.get(key: "x".bytes, .readindex)), on: n1)
        let heartbeat = AppendEntries(previous: .zero, entries: [], commit: .zero, round: .zero)
        bench.step(
            .message(Message(from: n2, incarnation: .first, to: n1, term: Term(1), body: .append(heartbeat))), on: n1)
        #expect(bench.replies[write]?.result == .unknown)
        #expect(bench.replies[read]?.result == .unknown)
    }

    @Test(
        "a committed command that can't be decoded halts the node, and no client gets a success for it",
        arguments: [[9, 1, 0], [1, 99], []] as [Bytes])
    func unreadableCommand(bytes: Bytes) throws {
        let log = Log([Entry(term: Term(1), payload: .command(bytes))])
        let raft = Raft(
            id: n1, configuration: Configuration(count: 1), settings: Settings(), hardState: HardState(term: Term(1)),
            log: log, seed: 1, now: .zero)
        var node = Node(raft: raft)
        var effects = Effects(isObserved: false)
        node.handle(.raft(.campaign), at: .zero, into: &effects)
        let vote = try #require(effects.write)
        effects.clear()
        node.handle(.raft(.durable(vote.number)), at: .zero, into: &effects)
        effects.clear()
        let write = ClientRequest(id: 7, kind: .write(SessionCommand(.set(key: "x".bytes, value: []))))
        node.handle(.requests([write]), at: .zero, into: &effects)
        #expect(node.raft.violation == nil && effects.replies.isEmpty)
        let last = try #require(effects.write)
        effects.clear()
        node.handle(.raft(.durable(last.number)), at: .zero, into: &effects)
        #expect(effects.replies == [Reply(id: 7, result: .unknown)])
        let violation = try #require(node.raft.violation)
        #expect(effects.events == [.raft(.halted(violation))])
        #expect(violation.description.contains("entry 1 of term 1"))
        #expect(violation.description.contains("unknown format 9") == (bytes.first == 9))
        #expect(node.applied == .zero)
    }
}

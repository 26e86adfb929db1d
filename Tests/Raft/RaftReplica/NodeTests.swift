import TestSupport
import KeyValue
import RaftCore
import RaftEvents
import RaftReplica
import Testing

let n1 = NodeID(1)
let n2 = NodeID(2)
let n3 = NodeID(3)

struct NodeTests {
    @Test("a write is answered with its result once it is committed")
    func results() {
        var bench = NodeBench(3, leader: n1)
        #expect(bench.perform(.set(key: "x".bytes, value: "1".bytes), sequence: 1) == .ok)
        #expect(bench.perform(.increment(key: "x".bytes, by: 4), sequence: 2) == .value("5".bytes))
        #expect(
            bench.perform(.compareAndSet(key: "x".bytes, old: "1".bytes, new: "2".bytes), sequence: 3)
                == .mismatch("5".bytes))
        #expect(bench.perform(.delete(key: "y".bytes), sequence: 4) == .notFound)
        let read = bench.ask(.read(.get(key: "x".bytes, .readindex)), on: n1)
        #expect(bench.replies[read] == nil, "a majority is asked first")
        bench.deliver()
        #expect(bench.replies[read]?.result == .value("5".bytes))
        let keys = bench.ask(.read(.keys(prefix: [], .readindex)), on: n1)
        bench.deliver()
        #expect(bench.replies[keys]?.result == .keys(["x".bytes]))
    }

    @Test("followers that apply entries later reach the same state, and answer reads correctly")
    func appliesLater() {
        var benches = [NodeBench(3), NodeBench(3)]
        benches[1].appliesLater = true
        for place in benches.indices {
            benches[place].elect(n1)
            for number in 1...20 as ClosedRange<UInt64> {
                _ = benches[place].perform(.increment(key: "n".bytes, by: Int64(number)), sequence: number)
                let read = benches[place].ask(.read(.get(key: "n".bytes, .readindex)), on: n2)
                benches[place].deliver()
                let sum = number * (number + 1) / 2
                #expect(benches[place].replies[read]?.result == .value("\(sum)".bytes))
                if number == 10 {
                    benches[place].step(.takeSnapshot, on: n3)
                    benches[place].elect(n2)
                }
            }
            benches[place].reachDeadline(of: n2)
            benches[place].deliver()
        }
        for node in [n1, n2, n3] {
            #expect(benches[0][node].machine == benches[1][node].machine)
            #expect(benches[0][node].applied == benches[1][node].applied)
            #expect(!benches[1][node].hasUnapplied)
        }
    }

    @Test("a follower that applies entries later first issues its write and messages")
    func appliesAfterwards() throws {
        var bench = NodeBench(3, leader: n1)
        _ = bench.ask(.write(SessionCommand(.set(key: "x".bytes, value: "1".bytes))), on: n1)
        bench.deliver()
        bench.reachDeadline(of: n1)
        let heartbeat = try #require(bench.wire.first { $0.to == n2 })
        var node = bench[n2]
        let before = node.applied
        var effects = Effects(isObserved: false)
        node.appliesLater = true
        node.handle(.raft(.message(heartbeat)), at: bench.now, into: &effects)
        #expect(node.raft.commitIndex > before)
        #expect(node.applied == before)
        #expect(effects.messages.count == 1)
        #expect(node.hasUnapplied)
        effects.clear()
        node.apply(at: bench.now, into: &effects)
        #expect(node.applied == node.raft.commitIndex)
        #expect(!node.hasUnapplied)
    }

    @Test("a write that is too large is rejected, and other writes still succeed")
    func tooLarge() {
        var bench = NodeBench(3, leader: n1)
        let value = Bytes(repeating: 1, count: Operation.bytesMax)
        let large = SessionCommand(
            client: "a", sequence: 1, firstIncomplete: 1, operation: .set(key: "x".bytes, value: value))
        let request = bench.ask(.write(large), on: n1)
        #expect(bench.replies[request]?.result.name == "error")
        #expect(bench.perform(.set(key: "x".bytes, value: "1".bytes), sequence: 1) == .ok)
    }

    @Test("writes and reads that arrive together are all written and answered")
    func together() {
        var bench = NodeBench(3, leader: n1)
        let requests = (1...3 as ClosedRange<UInt64>).flatMap { number in
            [
                ClientRequest(
                    id: 100 + number, kind: .write(SessionCommand(.increment(key: "n".bytes, by: 1)))),
                ClientRequest(id: 200 + number, kind: .read(.get(key: "n".bytes, .readindex))),
            ]
        }
        var node = bench[n1]
        var effects = Effects()
        node.handle(.requests(requests), at: bench.now, into: &effects)
        #expect(effects.write?.entries.count == 3)
        bench.step(.requests(requests), on: n1)
        bench.deliver()
        #expect(bench.replies[103]?.result == .value("3".bytes))
        #expect((201...203).allSatisfy { bench.replies[$0]?.result == .value("3".bytes) })
    }

    @Test("a node that doesn't lead names the leader and appends nothing")
    func notLeader() {
        var bench = NodeBench(3, leader: n1)
        let write = bench.ask(.write(SessionCommand(.set(key: "x".bytes, value: []))), on: n2)
        #expect(bench.replies[write]?.result == .notLeader(n1))
        #expect(bench[n2].raft.log.lastIndex == LogIndex(1))
    }

    @Test("a follower answers a read once it has applied all entries up to the index from its leader")
    func followerReads() {
        var bench = NodeBench(3, leader: n1)
        _ = bench.perform(.set(key: "x".bytes, value: "1".bytes), sequence: 1)
        let write = bench.ask(
            .write(
                SessionCommand(
                    client: "c1", sequence: 2, firstIncomplete: 2,
                    operation: .set(key: "x".bytes, value: "2".bytes))), on: n1)
        bench.deliver { $0.from != n3 && $0.to != n3 }
        #expect(bench.replies[write]?.result == .ok)
        let read = bench.ask(.read(.get(key: "x".bytes, .readindex)), on: n3)
        let keys = bench.ask(.read(.keys(prefix: [], .lease)), on: n3)
        bench.deliver { if case .append = $0.body { $0.to != n3 } else { true } }
        #expect(bench.replies[read] == nil, "n3 has yet to apply what the leader has committed")
        for _ in 1...3 { bench.passDeadline(of: n1) }
        #expect(bench.replies[read]?.result == .value("2".bytes))
        #expect(bench.replies[keys]?.result == .keys(["x".bytes]))
        #expect(bench[n3].raft.role.name == .follower)
    }

    @Test("a leader answers a lease read at once, or like any other read if leases are off")
    func leaseRead() {
        for isOn in [true, false] {
            var bench = NodeBench(3, settings: Settings { $0.options.lease = isOn })
            bench.passDeadline(of: n1)
            _ = bench.perform(.set(key: "x".bytes, value: "1".bytes), sequence: 1)
            bench.passDeadline(of: n1)
            let read = bench.ask(.read(.get(key: "x".bytes, .lease)), on: n1)
            #expect(bench.replies[read]?.result == (isOn ? .value("1".bytes) : nil))
            bench.deliver()
            #expect(bench.replies[read]?.result == .value("1".bytes))
        }
    }

    @Test("followers apply the same commands and have the same store")
    func followersApply() {
        var bench = NodeBench(3, leader: n1)
        for number in 1...10 as ClosedRange<UInt64> {
            _ = bench.perform(.set(key: "k\(number)".bytes, value: "v".bytes), sequence: number)
        }
        bench.passDeadline(of: n1)
        #expect(bench[n1].machine == bench[n2].machine)
        #expect(bench[n1].machine == bench[n3].machine)
        #expect(bench[n2].machine.store.count == 10)
    }

    @Test("a write that is retried at a new leader is applied once, and answered from its session")
    func onceAcrossLeaders() {
        var bench = NodeBench(3, leader: n1)
        let command = SessionCommand(
            client: "c1", sequence: 1, firstIncomplete: 1, operation: .increment(key: "n".bytes, by: 1))
        _ = bench.ask(.write(command), on: n1)
        bench.deliver { $0.to != n1 }
        bench.crash(n1)
        bench.elect(n2)
        let again = bench.ask(.write(command), on: n2)
        bench.deliver()
        #expect(bench.replies[again]?.result == .value("1".bytes))
        #expect(bench[n2].machine.store["n".bytes] == "1".bytes)
    }

    @Test("leaders log ticks at least ten seconds apart, and clients give up before their sessions expire")
    func ticks() throws {
        var bench = NodeBench(3)
        var marks: [Instant] = []
        for round in 0..<40 as Range<UInt64> {
            if round % 10 == 0 { bench.elect([n1, n2, n3, n1][Int(round / 10)]) }
            let leader = try #require(bench.leader)
            #expect(bench.perform(.increment(key: "n".bytes, by: 1), sequence: round + 1)?.isOK == true)
            guard case .command(let bytes) = bench[leader].raft.log[bench[leader].raft.log.lastIndex].payload else {
                Issue.record("no command")
                return
            }
            if try SessionCommand(decoding: bytes).isTick { marks.append(bench.now) }
            bench.now = bench.now + .seconds(3)
        }
        #expect(marks.count > 4)
        #expect(zip(marks, marks.dropFirst()).allSatisfy { $1 - $0 >= .seconds(10) })
        #expect(Client.callTimeout < StateMachine.shortestSessionLifetime)
    }

    @Test("without the rule of exactly-once writes, a repeated write is applied twice")
    func twice() {
        var bench = NodeBench(3, leader: n1, settings: Settings { $0.rules = .all(without: .exactlyOnce) })
        #expect(bench.perform(.increment(key: "n".bytes, by: 1), sequence: 1) == .value("1".bytes))
        #expect(bench.perform(.increment(key: "n".bytes, by: 1), sequence: 1) == .value("2".bytes))
    }

    @Test("a leader that steps down answers all waiting clients, and the result of their writes is unknown")
    func stepsDown() {
        var bench = NodeBench(3, leader: n1)
        let write = bench.ask(.write(SessionCommand(.set(key: "x".bytes, value: []))), on: n1)
        let read = bench.ask(.read(.get(key: "x".bytes, .readindex)), on: n1)
        bench.dropWire()
        bench.step(.campaign, on: n2)
        bench.deliver { $0.to == n1 || $0.from == n1 }
        #expect(bench.replies[write]?.result == .unknown)
        #expect(bench.replies[read]?.result == .notLeader(nil))
    }

    @Test("a client isn't answered with the result of an entry that replaced its own")
    func ownEntry() {
        for isKept in [true, false] {
            var settings = Settings()
            settings.rules[.answerByIndexAndTerm] = isKept
            var bench = NodeBench(3, leader: n1, settings: settings)
            let lost = bench.ask(.write(SessionCommand(.set(key: "x".bytes, value: "lost".bytes))), on: n1)
            bench.dropWire()
            bench.elect(n2)
            #expect(bench[n2].raft.role.name == .leader)
            bench.passDeadline(of: n2)
            #expect(bench[n1].applied == LogIndex(2), "n2's empty entry took the place of the write")
            #expect(bench.replies[lost]?.result == (isKept ? .unknown : .ok))
        }
    }

    @Test("a read after a restart waits until the log is applied again")
    func noEmptyStore() {
        var bench = NodeBench(3, leader: n1)
        _ = bench.perform(.set(key: "x".bytes, value: "1".bytes), sequence: 1)
        for node in [n1, n2, n3] { bench.crash(node) }
        for node in [n1, n2, n3] { bench.start(node) }
        #expect(bench[n1].machine.store.count == 0)
        bench.step(.campaign, on: n1)
        bench.deliver { $0.append == nil }
        let read = bench.ask(.read(.get(key: "x".bytes, .readindex)), on: n1)
        #expect(bench.replies[read] == nil)
        bench.passDeadline(of: n1)
        #expect(bench.replies[read]?.result == .value("1".bytes))
    }
}

extension Settings {
    init(_ change: (inout Settings) -> Void) {
        self.init()
        change(&self)
    }
}

extension Message {
    var append: AppendEntries? { if case .append(let append) = body { append } else { nil } }
}

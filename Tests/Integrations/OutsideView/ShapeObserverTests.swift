import Effort
import Essentials
import OutsideView
import RaftAudit
import RaftCore
import RaftEvents
import Testing

/// What follows from the messages of three nodes.
struct ShapeObserverTests {
    /// Nodes whose messages arrive at once.
    private struct World {
        var observer = ShapeObserver(nodes: 3, engine: "test")
        var reader = MessageReader()
        var number: UInt64 = 0

        init() {
            for node in 1...3 { observer.start(NodeID(node), forgets: true) }
        }

        /// Sends a request, and its answer if there is one.
        mutating func ask(_ from: Int, _ to: Int, _ name: String, _ request: String, answer: String? = nil) {
            number += 2
            let (from, to) = (NodeID(from), NodeID(to))
            guard let message = reader.request(World.json(request), named: name, from: "\(from)") else {
                Issue.record("\(reader.gaps)")
                return
            }
            observer.send(message, named: name, number, from: from, to: to)
            observer.deliver(number, from: from, to: to)
            guard let answer, let reply = reader.answer(World.json(answer), named: "answer", to: message.kind) else {
                return
            }
            observer.send(reply, named: "answer", number + 1, to: number)
            observer.deliver(number + 1, from: to, to: from)
        }

        static func json(_ text: String) -> JSONValue { JSONValue(Array(text.utf8)) ?? .null }

        /// The candidate asks all others for votes, and all agree.
        mutating func elect(_ candidate: Int, term: Int, extra: String = "", last: (index: Int, term: Int) = (0, 0)) {
            for voter in 1...3 where voter != candidate {
                ask(
                    candidate, voter, "request_vote",
                    #"{"term":\#(term),"last_log_index":\#(last.index),"last_log_term":\#(last.term)\#(extra)}"#,
                    answer: #"{"term":\#(term),"vote_granted":true}"#)
            }
        }

        /// The leader sends its first entry to a node, which accepts it.
        mutating func append(_ leader: Int, _ follower: Int, term: Int, command: String, commit: Int = 0) {
            ask(
                leader, follower, "append",
                #"{"term":\#(term),"prev_log_index":0,"prev_log_term":0,"leader_commit":\#(commit),"#
                    + #""entries":[{"term":\#(term),"op":"\#(command)"}]}"#,
                answer: #"{"term":\#(term),"success":true}"#)
        }

        mutating func findings() -> [String] {
            var audit = Audit()
            for event in observer.takeEvents() { audit.check(event.kind, sequence: event.sequence) }
            return audit.safety.findings.map(\.sentence)
        }
    }

    @Test("a pre-vote that only a field shows is no vote")
    func preVotes() {
        for field in [#","pre_vote":true"#, ""] {
            var world = World()
            world.elect(1, term: 1, extra: field)
            world.elect(2, term: 1)
            #expect(world.findings().isEmpty == !field.isEmpty)
        }
    }

    @Test("a node that has lost its data is a new one, and one that has it must keep its vote")
    func forgetting() {
        for forgets in [true, false] {
            var world = World()
            world.ask(1, 2, "vote", #"{"term":1,"candidate_id":"n1"}"#, answer: #"{"term":1,"vote_granted":true}"#)
            world.observer.stop(NodeID(2))
            world.observer.start(NodeID(2), forgets: forgets)
            world.ask(3, 2, "vote", #"{"term":1,"candidate_id":"n3"}"#, answer: #"{"term":1,"vote_granted":true}"#)
            let findings = world.findings()
            #expect(findings.isEmpty == forgets, "\(findings)")
        }
    }

    @Test("once a majority has lost its data, terms and entries begin again")
    func majorityForgets() {
        for count in [2, 0] {
            var world = World()
            world.elect(1, term: 1)
            world.append(1, 2, term: 1, command: "a")
            for node in 1...3 {
                world.observer.stop(NodeID(node))
                world.observer.start(NodeID(node), forgets: node <= count)
            }
            world.elect(2, term: 1)
            world.append(2, 1, term: 1, command: "b")
            #expect(world.findings().isEmpty == (count == 2))
        }
    }

    @Test("a node that has ended by itself keeps its log if it has its data")
    func ownEnd() {
        var world = World()
        world.elect(1, term: 1)
        world.append(1, 2, term: 1, command: "a")
        world.observer.fail(NodeID(2), "ended with status 1")
        world.observer.start(NodeID(2))
        #expect(world.observer.clusterState[NodeID(2)]?.log.last == LogIndex(1))
        world.observer.fail(NodeID(2), "ended with status 1")
        world.observer.start(NodeID(2), forgets: true)
        #expect(world.observer.clusterState[NodeID(2)]?.log.last == .zero)
    }

    @Test("a heartbeat without entries shows the leader, if it names its sender")
    func sparseHeartbeats() {
        var world = World()
        world.elect(1, term: 1)
        world.ask(1, 2, "append", #"{"term":1,"leader_id":"n1"}"#)
        #expect(world.observer.clusterState.leader?.id == NodeID(1))
        let other = World.json(#"{"term":1,"leader":"n1"}"#)
        #expect(world.reader.request(other, named: "state", from: "n2") == nil, "a follower names its leader")
    }

    @Test("an entry is the same, however its fields are ordered, and with notes of the node itself")
    func sameEntries() {
        func entry(_ text: String) -> ObservedEntry.Content? {
            let text = #"{"term":1,"prev_log_index":0,"prev_log_term":0,"entries":[\#(text)]}"#
            var reader = MessageReader()
            return reader.request(World.json(text), named: "append")?.entries?.first?.content
        }
        #expect(entry(#"{"term":1,"value":{"k":"x","op":"set","w":7}}"#) == .text("set x 7"))
        #expect(entry(#"{"term":1,"value":{"w":7.0,"op":"set","k":"x"},"applied":true}"#) == .text("set x 7"))
    }

    @Test("a log that begins with 0 is recognised, also if some messages have no index or count from 1")
    func indices() {
        var world = World()
        world.elect(1, term: 1, last: (-1, 0))
        world.ask(1, 2, "append", #"{"term":1,"leader_id":"n1"}"#, answer: #"{"term":1,"success":true}"#)
        world.ask(
            1, 2, "append", #"{"term":1,"prev_log_index":-1,"prev_log_term":0,"entries":[{"term":1,"op":"a"}]}"#,
            answer: #"{"term":1,"success":true}"#)
        #expect(world.observer.clusterState[NodeID(2)]?.log.last == LogIndex(1))
        world.ask(
            1, 3, "append", #"{"term":1,"prev_log_index":0,"prev_log_term":1,"entries":[{"term":1,"op":"b"}]}"#)
        #expect(world.observer.clusterState[NodeID(1)]?.log.last == LogIndex(2))
        #expect(world.findings().isEmpty)
    }

    @Test("messages with any fields and numbers are handled", .long)
    func anyNumbers() {
        let names = [
            "term", "candidate_id", "last_log_index", "last_log_term", "prev_log_index", "prev_log_term",
            "leader_commit",
            "entries", "success", "vote_granted", "last_included_index", "snapshot_term", "leader_id", "args",
            "pre_vote",
        ]
        let values = [
            "-1", "0", "1", "7", "9223372036854775807", "-9223372036854775808", "1e300", "1099511627776", "null",
            "true",
            "[]", #"[{"term":3}]"#, #"[{"term":-9223372036854775808}]"#, #""n1""#, #"{"term":2}"#, "0.5",
        ]
        var random = Generator(seed: 1)
        var world = World()
        for number in 1...20_000 {
            let fields = (0..<1 + random.below(7)).map { _ in
                "\"\(names[Int(random.below(UInt64(names.count)))])\":\(values[Int(random.below(UInt64(values.count)))])"
            }
            let message = World.json("{\(fields.joined(separator: ","))}")
            let (from, to) = (NodeID(1 + number % 3), NodeID(1 + (number + 1) % 3))
            let request = random.below(UInt64(number))
            if random.below(2) == 0 {
                let name = ["vote", "append", "m"][Int(random.below(3))]
                guard let message = world.reader.request(message, named: name, from: "n1") else { continue }
                world.observer.send(message, named: name, UInt64(number), from: from, to: to)
                world.observer.deliver(UInt64(number), from: from, to: to)
            } else if let kind = world.observer.kind(of: request),
                let message = world.reader.answer(message, named: "m", to: kind)
            {
                world.observer.send(message, named: "m", UInt64(number), to: request)
            }
        }
        #expect(!world.findings().isEmpty, "such nodes break every rule")
    }

    @Test("old requests without an answer are removed in batches, so that a held link doesn't slow each message", .long)
    func unanswered() throws {
        var (observer, reader) = (ShapeObserver(nodes: 2, engine: "test"), MessageReader())
        let read = reader.request(JSONValue(Array(#"{"term":1}"#.utf8)) ?? .null, named: "heartbeat")
        let request = try #require(read)
        for number: UInt64 in 1...40_010 {
            observer.send(request, named: "heartbeat", number, from: NodeID(1), to: NodeID(2))
            _ = observer.takeEvents()
            if number == 20_010 { try #require(observer[1] != nil) }
        }
        #expect(observer[1] == nil && observer[30_000] != nil)
    }
}

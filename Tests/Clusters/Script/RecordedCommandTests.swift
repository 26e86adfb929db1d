import Foundation
import KeyValue
import RaftCore
import RaftEvents
import Script
import Testing

/// Commands in events: their way through a trace, and their meaning.
struct RecordedCommandTests {
    private func replayed(_ done: CommandDone) throws -> Event.Kind {
        let line = try JSONEncoder().encode(Event(at: .zero, sequence: 1, kind: .command(done)))
        return try JSONDecoder().decode(Event.self, from: line).parsingCommand.kind
    }

    private func meaning(_ line: String) throws -> Command.Meaning { try Command.reading(line, nodes: 5).meaning }

    @Test("a command's event comes back from a trace as it was", arguments: CommandName.allCases)
    func roundTrip(name: CommandName) throws {
        var random = Generator(seed: 7)
        for _ in 0..<20 {
            let done = CommandDone(random.command(name).withClient(timeout: .seconds(3)), takesBack: "kill 1")
            #expect(try replayed(done) == .command(done))
        }
    }

    @Test(
        "text that isn't a command in its standard spelling stays text",
        arguments: [
            "remove 3, add 3: to etcd, a member without its data is a new one", "transfer 2: done", "compact: done",
            "x=1", "crash 2", "kill 2 and more", "teleport 2", "set x \"1", "",
        ])
    func remark(text: String) throws {
        #expect(try replayed(CommandDone(remark: text)) == .command(CommandDone(remark: text)))
    }

    @Test("a value counts in the weight of its command's event")
    func weight() throws {
        let command = try Command.reading("set x " + String(repeating: "v", count: 1_000), nodes: nil)
        #expect(Event.Kind.command(CommandDone(command)).weight > Event.weightMin + 1_000)
    }

    private static let kinds: [(Command.Kind, [String])] = [
        (
            .fault,
            ["kill 2", "pause leader", "disk 1 full", "loss 1-2 20%", "hold 1>2", "isolate 3", "partition 1 | 2"]
        ),
        (.repair, ["revive 2", "resume 2", "disk 1 ok", "loss 0%", "loss 1-2 0%", "heal", "release", "undo"]),
        (.setting, ["latency 50ms", "latency 1>2 0", "option prevote off", "hold-timer 1", "load 10/s"]),
        (.action, ["set kill ok", "set loss 0%", "timeout 2", "drop 1>2", "add 6", "reset"]),
    ]

    @Test("a command's kind depends on its arguments", arguments: kinds)
    func kind(expected: Command.Kind, lines: [String]) throws {
        for line in lines { #expect(try meaning(line).kind == expected, "\(line)") }
    }

    @Test("a command names its nodes and links, and a count or a value isn't a node")
    func names() throws {
        let (one, two) = (NodeReference.node(NodeID(1)), NodeReference.node(NodeID(2)))
        #expect(try meaning("noop 1 3").nodes == [one])
        #expect(try Command.reading("noop 1 3", nodes: 5).text { "n\($0)" } == "noop n1 3")
        #expect(try meaning("set leader 1 via 2").nodes == [two])
        #expect(try meaning("partition 1 | leader,2").nodes == [one, .leader, two])
        #expect(try meaning("add 6 remove 1").nodes == [.node(NodeID(6)), one])
        #expect(try meaning("drop 1>2 3").links == [LinkReference(from: one, to: two, isBothWays: false)])
        #expect(try meaning("cut 1-leader").namesLeader)
        #expect(try !meaning("get leader").namesLeader)
    }
}

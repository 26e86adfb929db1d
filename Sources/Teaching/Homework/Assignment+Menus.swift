import KeyValue
import RaftCore
import RaftEvents
import Script

// The lines that a browser offers under "Add a line".

extension Assignment {
    /// Commands with short names, below a heading.
    package typealias Menu = (title: String, items: [(name: String, command: Command)])

    /// Returns the commands that solve most tasks without typing, with this task's keys and values.
    package func menus(for state: ClusterState) -> [Menu] {
        let (running, down) = (state.nodes.filter { $0.isRunning }, state.nodes.filter { !$0.isRunning })
        func menu(_ title: String, _ nodes: [NodeState], _ command: (NodeReference) -> Command) -> Menu {
            (title, nodes.map { ($0.id.description, command(.node($0.id))) })
        }
        func call(_ title: String, _ request: Request) -> Menu {
            menu(title, running) { .client(ClientCommand(request, via: $0, isBackground: true)) }
        }
        var writes = guide.writes.isEmpty ? [(key: Bytes("x".utf8), value: Bytes("1".utf8))] : guide.writes
        if writes.count == 1 { writes.append((writes[0].key, Bytes("0".utf8))) }
        var menus = [menu("Start an election at", running) { .nodes(.timeout, [$0]) }]
        menus += writes.map { key, value in
            call("Write \(Word.quoted(key)) = \(Word.quoted(value)) at", .write(.set(key: key, value: value)))
        }
        menus += [
            call(
                "Read \(Word.quoted(writes[0].key)), skipping Raft's check, at", .get(key: writes[0].key, .leader)
            ),
            menu("Kill", running) { .nodes(.kill, [$0]) }, menu("Revive", down) { .nodes(.revive, [$0]) },
            ("Cut off from the others", partitions), ("Links", [("heal all", .links(.heal, []))]),
            ("Options", Assignment.switches(in: state)),
        ]
        return menus.map { ($0.title, $0.items.filter { allows(.command($0.command)) }) }.filter { !$0.1.isEmpty }
    }

    /// Each node alone, and each pair that is a minority.
    private var partitions: [(name: String, command: Command)] {
        let pairs = size < 5 ? [] : nodes.flatMap { one in nodes.filter { $0 > one }.map { [one, $0] } }
        return (size < 2 ? [] : nodes.map { [$0] } + pairs).map { group in
            let groups = [group, nodes.filter { !group.contains($0) }].map { $0.map { NodeReference.node($0) } }
            return (group.map { $0.description }.joined(separator: " "), .partition(groups))
        }
    }

    private static func switches(in state: ClusterState) -> [(name: String, command: Command)] {
        guard let options = state.settings?.options else { return [] }
        let changes: [OptionChange] = [
            .checkQuorum(!options.contains("checkquorum")), .preVote(!options.contains("prevote")),
            .noop(!options.contains("noop")),
        ]
        return changes.map {
            (String(Command.option($0).description.dropFirst("option ".count)), .option($0))
        }
    }
}

import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import Script
import ScriptPlayer

/// A student's script for a task while it is written by touch: each command becomes a line.
///
/// The screen shows the cluster at the script's end, so the file that is handed in does what the student has seen.
package struct Draft: Sendable {
    /// The size of the largest script, in bytes. It must fit into a link.
    package static let sizeMax: Int = 16_384

    package let task: Script
    package var text: String

    /// The pause after each command: two heartbeats, and less than any election timeout.
    private static let pause = Statement.Kind.sleep(.milliseconds(100))

    /// The beginning of the comment that names a file's variant.
    package static let variantMark = "# Variant: "

    /// Begins with held timers and without CheckQuorum, so that the pauses neither elect nor depose a leader.
    package init(for task: Script) {
        (self.task, text) = (task, "")
        let commands: [Command] = [.nodes(.holdTimer, nodes.map { .node($0) }), .option(.checkQuorum(false))]
        add(([.cluster(size)] + commands.map { .command($0) }).filter(isAllowed))
    }

    private var size: Int { task.nodes ?? Script.defaultNodes }
    private var nodes: [NodeID] { (1...size).map { NodeID($0) } }

    private func isAllowed(_ kind: Statement.Kind) -> Bool { !task.forbidden.contains { $0.matches(kind) } }

    private mutating func add(_ kinds: [Statement.Kind]) {
        if text.last?.isNewline == false { text += "\n" }
        text += kinds.map { "\($0)\n" }.joined()
    }

    /// Adds a command. `thaw` lets a second pass, `undo` removes the last command, and `reset` all.
    package mutating func add(_ command: Command) throws(CommandError) {
        if command == .undo { return try removeLast() }
        if command == .reset { return self = Draft(for: task) }
        guard command == .thaw || ![.clock, .steps].contains(command.capability) else {
            throw CommandError("the clock stands at the end of your script: Space lets a second pass")
        }
        let kind = command == .thaw ? Statement.Kind.sleep(.seconds(1)) : .command(command)
        if let rule = task.forbidden.first(where: { $0.matches(kind) }) {
            throw CommandError("this task forbids \(rule.form): reach its goals without that")
        }
        add([kind] + (command != .thaw && isAllowed(Draft.pause) ? [Draft.pause] : []))
    }

    private mutating func removeLast() throws(CommandError) {
        guard !text.isEmpty, text != Draft(for: task).text else { throw CommandError("there is nothing to undo") }
        var lines = text.split(omittingEmptySubsequences: false) { $0.isNewline }
        while lines.last?.isEmpty == true { lines.removeLast() }
        let count = lines.last.map { String($0) } == Draft.pause.description ? 2 : 1
        text = lines.dropLast(count).map { $0 + "\n" }.joined()
    }

    /// Returns the script, parsed.
    package func script() throws(CommandError) -> Script {
        guard text.utf8.count <= Draft.sizeMax else {
            throw CommandError("the script is too large: shorten it to \(Draft.sizeMax) bytes")
        }
        do { return try Script(parsing: text, nodes: size) } catch { throw CommandError("\(error)") }
    }

    /// Plays the script as its grading does, and passes on each event.
    ///
    /// - Parameter cluster: Returns a simulated cluster of a size, with a seed.
    /// - Returns: Why the script stopped early, or why its last command was refused; `nil` if neither happened.
    package func play(
        on cluster: (Int, UInt64) -> some Cluster, _ handle: (Event) -> Void
    ) throws(CommandError) -> (problem: String, isRefusal: Bool)? {
        let script = try script()
        var rehearsal = Rehearsal(script)
        let simulated = cluster(script.nodes ?? size, Assessment.seeds.lowerBound)
        switch rehearsal.play(on: simulated, { event, _ in handle(event) }) {
        case .failed(let line, let reason): return ("the script stops at line \(line): \(reason)", false)
        case .unstartable(let reason): return (reason, false)
        case .passed:
            let last = script.statements.last { $0.kind != Draft.pause }?.line ?? 0
            return rehearsal.player.hints.last { $0.hasPrefix("line \(last): ") }.map { ($0, true) }
        }
    }

    // MARK: - Lines to choose from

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
        var writes = task.writes.isEmpty ? [(key: Bytes("x".utf8), value: Bytes("1".utf8))] : task.writes
        if writes.count == 1 { writes.append((writes[0].key, Bytes("0".utf8))) }
        var menus = [menu("Start an election at", running) { .nodes(.timeout, [$0]) }]
        menus += writes.map { key, value in
            call("Write \(Word.quoted(key)) = \(Word.quoted(value)) at", .write(.set(key: key, value: value)))
        }
        menus += [
            call(
                "Read \(Word.quoted(writes[0].key)) at a node that believes it leads", .get(key: writes[0].key, .leader)
            ),
            menu("Kill", running) { .nodes(.kill, [$0]) }, menu("Revive", down) { .nodes(.revive, [$0]) },
            ("Cut off from the others", partitions), ("Links", [("heal all", .links(.heal, []))]),
            ("Options", Draft.switches(in: state)),
        ]
        return menus.map { ($0.title, $0.items.filter { isAllowed(.command($0.command)) }) }.filter { !$0.1.isEmpty }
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

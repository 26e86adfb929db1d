import ClusterControl
import KeyValue
import Moment
import Picture
import RaftCore
import RaftEvents

// The actions on nodes, links and the store.

extension Action {
    static let nodes: [Action] = digits("select", does: "Select a node.", while: { !$0.isAsking }) + faults

    private static let faults: [Action] = [
        onNode("kill", key: "x", does: "Kill the node, or revive it.") { $0.killOrRevive }
            .label(.bar) { $0.isLive ? $0.killOrReviveLabel : nil }
            .label(.task) { $0.killOrReviveLabel }
            .label(.help) { "\($0.killOrRevive.rawValue.asTitle) \($0.selected)" }
            .label(.nodeBar) { $0.killOrRevive.rawValue }
            .button(.nodeMenu) { $0.menuItem($0.killOrRevive.rawValue) },
        Action("kill-leader", keys: "X", needs: .faults, does: "Kill the leader.") {
            $0.order(.nodes(.kill, [.leader]))
        }
        .label(.help, text: "Kill the leader")
        .button(.browser) { Button("kill the leader", isEnabled: $0.clusterState.leader != nil) },
        command("revive-all", on: .browser) { moment in
            let down = moment.clusterState.nodes.filter { $0.standing == .down && !$0.hasLeft }.map {
                " \($0.id.rawValue)"
            }
            return Button("revive", line: "revive" + down.joined(), isEnabled: !down.isEmpty)
        },
        onNode(
            "power", key: "P", needs: .powerCuts, does: "Cut the node's power. Writes that were not synced are lost."
        ) { _ in .power },
        onNode("wipe", key: "w", does: "Wipe the node's disk. Until the node starts again, u brings it back.") { _ in
            .wipe
        },
        onNode("pause", key: "z", does: "Pause the node, or resume it.") { $0.pauseOrResume }
            .label(.nodeBar) { $0.selectedNode?.isRunning == true ? $0.pauseOrResume.rawValue : nil }
            .button(.nodeMenu) { $0.selectedNode?.isRunning == true ? $0.menuItem($0.pauseOrResume.rawValue) : nil },
        onNode("elect", key: "t", does: "Start an election at the node now.") { _ in .timeout }
            .button(.task) { Button("elect \($0.selected)", isEnabled: $0.canCampaign) }
            .label(.bar) { $0.isLive && $0.canCampaign ? "elect \($0.selected)" : nil }
            .label(.help) { "Start an election at \($0.selected)" }
            .label(.nodeBar) { $0.canCampaign ? "election" : nil }
            .button(.nodeMenu) { $0.canCampaign ? $0.menuItem("timeout", as: "start an election") : nil },
        Action("resize", keys: "#", shownAs: "# 1-9", does: "Start a new cluster of this many nodes.") {
            $0.resize(to: nil)
        }
        .label(.bar) { $0.isLive && $0.resizeRefusal == nil && !$0.clusterState.hasFaults ? "3 or 5 nodes" : nil }
        .label(.help) { $0.resizeRefusal == nil ? "Start a new cluster of 3 or 5 nodes" : nil },
    ]

    static let links: [Action] = [
        Action(
            "partition", keys: "|", shownAs: "| |", needs: .faults,
            does: """
                Partition the cluster, with the leader in the minority. The first press shows a preview, in which \
                digits move nodes across the wall.
                """
        ) { PartitionPreview.open(in: &$0) }
        .label(.bar) {
            $0.isLive && $0.clusterState.nodes.count > 1 && $0.clusterState.groups.count < 2 ? "partition" : nil
        }
        .label(.help, text: "Partition: cut the leader off from the majority")
        .button(.browser) { Button("partition", isEnabled: $0.clusterState.nodes.count > 1) },
        Action(
            "cut", keys: "c", shownAs: "c 1-9", needs: .faults,
            does: """
                Cut the node's link to another. The same digit again: cut in one direction, in the other, restored. \
                Esc ends.
                """
        ) { $0.moment.isPast ? $0.reject(Run.pastNotice) : $0.overlays.show(LinkChoice()) }
        .label(.nodeBar, text: "cut a link"),
        Action("isolate", keys: "i", needs: .faults, does: "Isolate the node: cut all its links.") {
            $0.order(.isolate(.node($0.moment.selected)))
        }
        .label(.nodeBar) { $0.clusterState.groups.contains([$0.selected]) ? nil : "isolate" }
        .button(.nodeMenu) { $0.menuItem("isolate", as: "cut all its links") },
        Action("heal", keys: "H", needs: .faults, does: "Heal all links.") { $0.order(.links(.heal, [])) }
            .label(.bar) { $0.isLive && $0.hasCutLink ? "heal" : nil }
            .label(.help, text: "Heal the network")
            .label(.wallMenu, text: "heal")
            .button(.browser) { Button("heal", isEnabled: $0.hasCutLink) },
    ]

    static let writes: [Action] = [
        Action("write", keys: "=", needs: .calls, does: "Write the next value at the leader: x←1, x←2, and so on.") {
            writeNext(at: $0.run.clusterState.leader?.id, in: &$0)
        }
        .label(.bar) { $0.isLive ? "write \($0.nextWriteText)" : nil }
        .label(.help, text: "Write the next value of x at the leader")
        .button(.browser) { Button("write \($0.nextWriteText)", isPrimary: true) },
        Action("write-here", keys: "@", needs: .calls, does: "Write the next value at the selected node.") {
            writeNext(at: $0.moment.selected, in: &$0)
        }
        .label(.help) { "Write the next value of x at \($0.selected)" }
        .label(.nodeBar) { $0.isNodeAwake ? "write here" : nil }
        .label(.nodeMenu) { $0.isNodeAwake ? "write \($0.nextWriteText) here" : nil },
        command("read", on: .browser) { _ in Button("read x", line: "get x &") },
    ]

    /// Returns an action for each digit. It selects the node, and marks the choice if a question is open.
    static func digits(_ id: String, does sentence: String, while exists: @escaping Reading<Bool>) -> [Action] {
        (1...9).map { number in
            Action("\(id) \(number)", keys: "\(number)", shownAs: "1-9", does: sentence, while: exists) {
                $0.select(NodeID(number))
                $0.run.presentation?.guess(number)
            }
        }
    }

    private static func onNode(
        _ id: String, key: String, needs capability: Capability = .faults, does sentence: String,
        _ action: @escaping Reading<NodeAction>
    ) -> Action {
        Action(id, keys: key, needs: capability, does: sentence) {
            $0.order(.nodes(action($0.moment), [.node($0.moment.selected)]))
        }
    }

    /// Returns an action without a key, whose button has the command.
    private static func command(_ id: String, on surface: Surface, _ button: @escaping Reading<Button?>) -> Action {
        Action(id) { _ in }.button(surface, button)
    }

    /// Sends the next write to this node, or else to any.
    private static func writeNext(at node: NodeID?, in model: inout Model) {
        let (key, value) = model.moment.nextWrite
        model.run.lastWritten = model.moment.nextValue
        let request = Request.write(.set(key: key, value: value))
        model.order(.client(ClientCommand(request, via: node.map { .node($0) }, isBackground: true)))
    }
}

extension Moment {
    var killOrRevive: NodeAction { selectedNode?.isRunning == false ? .revive : .kill }
    fileprivate var pauseOrResume: NodeAction { selectedNode?.isPaused == true ? .resume : .pause }
    fileprivate var isNodeAwake: Bool { selectedNode.map { $0.isRunning && !$0.isPaused } ?? false }
    fileprivate var canCampaign: Bool {
        isNodeAwake && selectedNode?.role != .leader && selectedNode?.members?.electorate.contains(selected) != false
    }

    /// `kill n2` or `revive n2`; `nil` if the task forbids the revival.
    fileprivate var killOrReviveLabel: String? {
        killOrRevive == .revive && activity.task?.allowsRevival == false ? nil : "\(killOrRevive.rawValue) \(selected)"
    }

    /// Returns the button of a command for the selected node.
    fileprivate func menuItem(_ command: String, as label: String? = nil) -> Button {
        Button(label ?? command, line: "\(command) \(selected.rawValue)")
    }

    /// Returns a browser's menu for the link between two nodes.
    package func buttons(forLinkOf one: NodeID, and other: NodeID) -> [Button] {
        let ways = [(one, other), (other, one)].filter { !clusterState.link(from: $0, to: $1).isCut }
        let both = "\(one.rawValue)-\(other.rawValue)"
        guard ways.count == 2 else {
            return [Button("heal", line: "heal \(both)")]
                + ways.map { _ in Button("cut both ways", line: "cut \(both)") }
        }
        return [Button("cut", line: "cut \(both)")]
            + ways.map { Button("cut only \($0) → \($1)", line: "cut \($0.rawValue)>\($1.rawValue)") }
    }

    /// Returns a browser's menu for a message, which may cover its link.
    package func buttons(forMessage number: UInt64, from: NodeID, to: NodeID) -> [Button] {
        let link = buttons(forLinkOf: min(from, to), and: max(from, to)).prefix(1).map {
            Button("\($0.effect) its link", line: $0.line)
        }
        // A lesson repeats an earlier step with other numbers.
        guard clusterState.inFlight[number] != nil, !activity.isScript || !isPast else { return link }
        return ["drop", "deliver", "duplicate"].map { Button("\($0) it", line: "\($0) #\(number)") } + link
    }

    fileprivate static let writtenKey = Bytes("x".utf8)

    /// The next number for the key `x`. In a task: the first of its writes that no leader has accepted.
    fileprivate var nextWrite: (key: Bytes, value: Bytes) {
        let accepted = run.shownCalls.operations.filter {
            $0.answer.map { $0.result.isOK || $0.result == .unknown } ?? true
        }
        let wanted = activity.task?.writes ?? []
        let open = wanted.first { write in
            !accepted.contains { $0.call.request == .write(.set(key: write.key, value: write.value)) }
        }
        return open ?? wanted.last ?? (Self.writtenKey, Bytes("\(nextValue)".utf8))
    }

    fileprivate var nextWriteText: String { Word.quoted(nextWrite.key) + "←" + Word.quoted(nextWrite.value) }

    /// The number after the highest one that was written to the key `x`.
    fileprivate var nextValue: Int64 {
        let key = Self.writtenKey
        let sent = run.shownCalls.operations.suffix(20).compactMap { operation -> Bytes? in
            if case .write(.set(key, let value)) = operation.call.request { value } else { nil }
        }
        let values = sent + clusterState.nodes.compactMap { $0.store[key] }
        let numbers = values.compactMap { Int32(String(decoding: $0, as: UTF8.self)) }.map { Int64($0) }
        // The events of the last press may not have arrived yet.
        return max(run.lastWritten, numbers.max() ?? 0) + 1
    }
}

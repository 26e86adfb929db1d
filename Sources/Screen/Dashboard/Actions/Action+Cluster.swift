import Canvas
import ClusterControl
import DashboardState
import Drawing
import KeyValue
import RaftCore
import RaftEvents
import ScreenContent
import Script
import TextColumns

// The actions on nodes, links and the store.

extension Action {
    static let nodes: [Action] = selections + faults

    /// At a test's answer, a digit is a late attempt to change that answer.
    private static let selections: [Action] = digits(.select, does: "Select a node.", while: { !$0.isAsking }) {
        if $0.run.activeLesson?.isAtTestQuestion != true { $0.select(NodeID($1)) }
    }

    private static let faults: [Action] = [
        onNode(
            .kill, does: "Kill the node, or revive it.", warning: { $0.warningOfEmptyStart },
            hint: { $0.hintOnSecondKill }
        ) {
            $0.killOrRevive
        }
        .label(.bar) { $0.isLive ? $0.killOrReviveLabel : $0.whatIfOfNode }
        .label(.task) { $0.killOrReviveLabel }
        .label(.help) { "\($0.killOrRevive.rawValue.asTitle) \($0.selected)" }
        .label(.nodeBar) { $0.killOrRevive.rawValue }
        .button(.nodeMenu) { $0.menuItem($0.killOrRevive) },
        Action(.killLeader, needs: .faults, does: "Kill the leader.") {
            $0.order(.nodes(.kill, [.leader]))
        }
        .giving { _ in .nodes(.kill, [.leader]) }
        .button(.bar) {
            if $0.hasKeySlots { return Button("kill leader", isEnabled: $0.clusterState.leader != nil) }
            guard $0.isOpenPast, $0.clusterState.leader != nil else { return nil }
            return Button($0.sizeClass == .narrow ? "kill leader" : "what if the leader dies")
        }
        .label(.help) { $0.isPast ? "What if the leader died here?" : "Kill the leader" }
        .button(.browser) { Button("kill the leader", isEnabled: $0.clusterState.leader != nil) },
        Action(.revive, needs: .faults) { model in
            guard let node = model.moment.nodeToRevive else { return }
            model.run.viewport.select(node)
            model.order(.nodes(.revive, [.node(node)]))
        }
        .giving { .nodes(.revive, [.node($0.nodeToRevive ?? $0.selected)]) }
        .button(.bar) { moment in
            guard let node = moment.nodeToRevive, moment.offersRevival(of: node) else { return nil }
            return Button("revive \(node)", name: moment.recipe(for: .revival).words)
        },
        command(.reviveAll, on: .browser) { moment in
            let down = moment.clusterState.nodes.filter { $0.standing == .down && !$0.hasLeft }
            return Button("revive", command: .nodes(.revive, down.map { .node($0.id) }), isEnabled: !down.isEmpty)
        },
        onNode(
            .power, needs: .powerCuts, does: "Cut the node's power. Writes that were not synced are lost.",
            warning: { $0.warningOfPowerCut }
        ) { _ in .power },
        onNode(
            .wipe,
            does:
                "Wipe the node's disk; outside a task, at the second press. Until the node starts again, u undoes it.",
            warning: { $0.activity.isTask ? nil : $0.warningOfWipe },
            hint: { $0.activity.isTask || $0.isPast ? nil : $0.hintOnWipe }
        ) { _ in .wipe }
        .label(.bar) { $0.isAdvised(.wipe) && $0.selectedNode?.isWiped == false ? "wipe \($0.selected)" : nil }
        .button(.nodeMenu) { $0.isAdvised(.wipe) ? $0.menuItem(.wipe, as: "wipe its disk") : nil },
        onNode(.pause, does: "Pause the node, or resume it.") { $0.pauseOrResume }
            .label(.nodeBar) { $0.selectedNode?.isRunning == true ? $0.pauseOrResume.rawValue : nil }
            .button(.nodeMenu) { $0.selectedNode?.isRunning == true ? $0.menuItem($0.pauseOrResume) : nil },
        Action(.elect, needs: .faults, does: "Start an election at the node now.") {
            if let advice = $0.moment.adviceOnDeadCandidate { return $0.reject(advice) }
            $0.order(.nodes(.timeout, [.node($0.moment.selected)]))
        }
        .giving { .nodes(.timeout, [.node($0.selected)]) }
        .button(.task) { Button("elect \($0.selected)", isEnabled: $0.canCampaign) }
        .label(.bar) { $0.isLive && $0.canCampaign ? "elect \($0.selected)" : nil }
        .label(.help) { "Start an election at \($0.selected)" }
        .label(.nodeBar) { $0.canCampaign ? "election" : nil }
        .button(.nodeMenu) { $0.canCampaign ? $0.menuItem(.timeout, as: "start an election") : nil },
        Action(.resize, shownAs: "# 1-9", does: "Start a new cluster of this many nodes.") {
            $0.resize(to: nil)
        }
        .label(.bar) { $0.isLive && $0.resizeRefusal == nil ? "3 or 5 nodes" : nil }
        .label(.help) { $0.resizeRefusal == nil ? "Start again with 3 or 5 nodes" : nil },
    ]

    static let links: [Action] = [
        Action(
            .partition, shownAs: "| |", needs: .faults,
            does: """
                Partition the cluster, with the leader in the minority. The first press shows a preview, in which \
                digits move nodes across the wall.
                """
        ) { PartitionPreview.open(in: &$0) }
        .giving { $0.clusterState.partition(cuttingOff: [$0.selected]) }
        .label(.task, text: "partition")
        .label(.bar) { $0.isLive && $0.clusterState.nodes.count > 1 ? "partition" : nil }
        .label(.help, text: "Partition the network")
        .button(.browser) { Button("partition", isEnabled: $0.clusterState.nodes.count > 1) },
        Action(
            .cut, shownAs: "c 1-9", needs: .faults,
            does: """
                Cut the link to the node with this number. Repeat the digit within five seconds to cut only one \
                direction, then only the other, and then to heal the link.
                """
        ) { if $0.moment.pastRefusal != nil { $0.rejectPast() } else { $0.overlays.show(LinkChoice()) } }
        .label(.bar) {
            guard $0.isLive, $0.clusterState.nodes.count > 1 else { return nil }
            return $0.sizeClass < .wide ? "cut" : "cut a link"
        }
        .giving { _ in .links(.cut, []) }
        .label(.help) { $0.clusterState.nodes.count > 1 ? "Cut one link of \($0.selected)" : nil }
        .label(.nodeBar, text: "cut a link"),
        Action(.isolate, needs: .faults, does: "Isolate the node: cut all its links.") {
            $0.order(.isolate(.node($0.moment.selected)))
        }
        .giving { .isolate(.node($0.selected)) }
        .label(.bar) { $0.isLive && !$0.clusterState.groups.contains([$0.selected]) ? "isolate \($0.selected)" : nil }
        .label(.help) { $0.clusterState.nodes.count > 1 ? "Cut all links of \($0.selected)" : nil }
        .label(.nodeBar) { $0.clusterState.groups.contains([$0.selected]) ? nil : "isolate" }
        .button(.nodeMenu) { Button("cut all its links", command: .isolate(.node($0.selected))) },
        Action(.heal, needs: .faults, does: "Heal all cut links.") { $0.order(.links(.heal, [])) }
            .giving { _ in .links(.heal, []) }
            .button(.task) { Button("heal", isEnabled: $0.hasCutLink) }
            .label(.bar) { $0.isLive && $0.hasCutLink ? "heal" : nil }
            .label(.help, text: "Heal all cut links")
            .label(.wallMenu, text: "heal")
            .button(.browser) { Button("heal", isEnabled: $0.hasCutLink) },
        Action(
            .message,
            does: """
                Freeze the clock, and point at the next message on its way. Then Enter shows its fields, x drops it, \
                d delivers it, D duplicates it, and c cuts its link.
                """
        ) { MessageChoice.open(in: &$0) }
        .label(.bar) {
            let isOffered = $0.isPast ? $0.isOpenPast : $0.isFrozen && !$0.isStaged
            guard isOffered, $0.run.limits[.messages] == nil else { return nil }
            return $0.isLive || $0.sizeClass < .wide ? "message" : "pick a message"
        }
        .label(.help) {
            $0.run.limits[.messages] == nil ? "Open or drop a message" : nil
        },
    ]

    static let writes: [Action] = [
        Action(
            .write, needs: .calls, does: "Write the next value at the leader: x←1, x←2, and so on.",
            warning: { $0.warningOfInventedValue(by: ActionID.write.key) }
        ) {
            writeNext(at: $0.run.clusterState.leader?.id, in: &$0)
        }
        .giving { $0.write(at: nil) }
        .label(.task) { "write \($0.nextWriteText)" }
        .label(.bar) {
            guard $0.isLive else { return nil }
            // The slot is as wide as the keys that revive a node.
            let hasRoom = $0.hasKeySlots && $0.sizeClass < .wide && $0.nextWriteText.width <= "x←999".width
            return $0.activity.isTask || hasRoom ? "write \($0.nextWriteText)" : "write"
        }
        .label(.help, text: "Write the next value of x")
        .button(.browser) { Button("write \($0.nextWriteText)", isPrimary: true) },
        Action(
            .writeHere, needs: .calls, does: "Write the next value at the selected node.",
            warning: { $0.warningOfInventedValue(by: ActionID.writeHere.key) }
        ) {
            writeNext(at: $0.moment.selected, in: &$0)
        }
        .giving { $0.write(at: $0.selected) }
        .label(.bar) { $0.isLive && $0.clusterState.leaders.count > 1 ? "write at \($0.selected)" : nil }
        .label(.help) { "Write the next value at \($0.selected)" }
        .label(.nodeBar) { $0.isNodeAwake ? "write here" : nil }
        .label(.nodeMenu) { $0.isNodeAwake ? "write \($0.nextWriteText) here" : nil },
        Action(
            .readHere, needs: .calls,
            does:
                "Read the selected node's own copy of the last written key, skipping Raft's check. A task has its own read."
        ) {
            let text = $0.moment.offeredReadText
            $0.order($0.moment.call($0.moment.offeredRead, at: $0.moment.selected))
            if !$0.run.activity.isTask, !$0.run.notice.isTrouble { $0.say(text) }
        }
        .giving { $0.call($0.offeredRead, at: $0.selected) }
        .label(.bar) { $0.isAdvised(.get) ? $0.offeredReadText : nil }
        .label(.help) {
            $0.activity.isTask ? $0.offeredReadText.asTitle : "Read the own copy of \($0.selected)"
        }
        .label(.task) { $0.offeredReadText }
        .label(.nodeBar) { $0.isNodeAwake ? "read its copy" : nil }
        .label(.nodeMenu) { $0.isNodeAwake ? $0.offeredReadText : nil },
        command(.read, on: .browser) {
            Button("read x", command: $0.call(.get(key: Bytes("x".utf8), .readindex), at: nil))
        },
    ]

    /// Returns an action for each digit.
    static func digits(
        _ id: ActionID, does sentence: String, while exists: @escaping Reading<Bool>,
        body: @escaping @Sendable (inout Model, Int) -> Void
    ) -> [Action] {
        (1...9).map { number in
            Action(id, "\(number)", keys: ["\(number)"], shownAs: "1-9", does: sentence, while: exists) {
                body(&$0, number)
            }
        }
    }

    private static func onNode(
        _ id: ActionID, needs capability: Capability = .faults, does sentence: String,
        warning: @escaping Reading<Advice?> = { _ in nil }, hint: @escaping Reading<Advice?> = { _ in nil },
        _ action: @escaping Reading<NodeAction>
    ) -> Action {
        Action(id, needs: capability, does: sentence, warning: warning) {
            let command = Command.nodes(action($0.moment), [.node($0.moment.selected)])
            if $0.order(command) == .accepted, let hint = hint($0.moment) { $0.advise(hint) }
        }
        .giving { .nodes(action($0), [.node($0.selected)]) }
    }

    /// Returns an action without a key, whose button has the command.
    private static func command(_ id: ActionID, on surface: Surface, _ button: @escaping Reading<Button?>) -> Action {
        Action(id) { _ in }.button(surface, button)
    }

    /// Sends the next write to this node, or else to any.
    private static func writeNext(at node: NodeID?, in model: inout Model) {
        let write = model.moment.write(at: node)
        if !model.moment.isPast { model.run.lastWritten = model.moment.nextValue }
        model.order(write)
    }
}

extension Moment {
    var killOrRevive: NodeAction { selectedNode?.isRunning == false ? .revive : .kill }

    fileprivate var pauseOrResume: NodeAction { selectedNode?.isPaused == true ? .resume : .pause }
    fileprivate var isNodeAwake: Bool { selectedNode.map { $0.isRunning && !$0.isPaused } ?? false }
    fileprivate var canCampaign: Bool {
        isNodeAwake && selectedNode?.role != .leader && selectedNode?.members?.electorate.contains(selected) != false
    }

    /// Points to a node that can start an election, if the selected one is down. Reviving it might undo a task's goal.
    fileprivate var adviceOnDeadCandidate: String? {
        guard activity.isTask, selectedNode?.standing == .down,
            let other = clusterState.nodes.first(where: { $0.isRunning && !$0.isPaused && $0.role != .leader })?.id
        else { return nil }
        return "\(selected) is down: select another node first, such as \(other) with the key \(other.rawValue)"
    }

    /// A lesson revives the nodes that it has killed, and in a task, the label of `x` covers the selected node.
    fileprivate func offersRevival(of node: NodeID) -> Bool {
        if activity.isTask { return isLive && node != selected }
        guard let activeLesson else { return hasKeySlots }
        return activeLesson.interference > .none && !isPast
    }

    /// `kill n2` or `revive n2`.
    fileprivate var killOrReviveLabel: String { "\(killOrRevive.rawValue) \(selected)" }

    /// The what-if that the key bar offers in the past while there is no leader to kill.
    fileprivate var whatIfOfNode: String? {
        guard isOpenPast, clusterState.leader == nil, !clusterState.nodes.contains(where: { $0.isStarting }) else {
            return nil
        }
        return "what if \(selected) \(killOrRevive == .kill ? "dies" : "returns")"
    }

    /// Whether a hint of the task on the screen advises a command of this name.
    func isAdvised(_ name: CommandName) -> Bool { !isPast && activity.task?.guide.advises(name) == true }

    fileprivate func call(_ request: Request, at node: NodeID?) -> Command {
        .client(ClientCommand(request, via: node.map { .node($0) }, isBackground: true))
    }

    fileprivate func write(at node: NodeID?) -> Command {
        let (key, value) = nextWrite
        return call(.write(.set(key: key, value: value)), at: node)
    }

    /// Returns the buttons whose commands aren't forbidden.
    private func allowed(_ buttons: [Button]) -> [Button] {
        buttons.filter { $0.command.map { allows($0) } ?? true }
    }

    /// Returns the button of an action on the selected node.
    fileprivate func menuItem(_ action: NodeAction, as label: String? = nil) -> Button {
        Button(label ?? action.rawValue, command: .nodes(action, [.node(selected)]))
    }

    /// Returns a browser's menu for the link between two nodes.
    package func buttons(forLinkOf one: NodeID, and other: NodeID) -> [Button] {
        let ways = [(one, other), (other, one)].filter { !clusterState.link(from: $0, to: $1).isCut }
        let both = [LinkReference(from: .node(one), to: .node(other))]
        guard ways.count == 2 else {
            return allowed(
                [Button("heal", command: .links(.heal, both))]
                    + ways.map { _ in Button("cut both ways", command: .links(.cut, both)) })
        }
        let oneWayCuts = ways.map { from, to in
            let link = LinkReference(from: .node(from), to: .node(to), isBothWays: false)
            return Button("cut only \(from) → \(to)", command: .links(.cut, [link]))
        }
        return allowed([Button("cut", command: .links(.cut, both))] + oneWayCuts)
    }

    /// Returns a browser's menu for a message, which may cover its link.
    package func buttons(forMessage number: UInt64, from: NodeID, to: NodeID) -> [Button] {
        let link = buttons(forLinkOf: min(from, to), and: max(from, to)).prefix(1).map {
            Button("\($0.effect) its link", command: $0.command)
        }
        // A lesson repeats an earlier step with other numbers.
        guard clusterState.inFlight[number] != nil, !repeatsStepInPast || !isPast else { return link }
        // A click finishes a task's move first, and the message is gone by then.
        guard activity.task?.progress.phase != .moving else { return link }
        let actions: [MessageAction] = [.drop, .deliver, .duplicate]
        return allowed(actions.map { Button("\($0.rawValue) it", command: .messages($0, .numbered(number))) }) + link
    }
}

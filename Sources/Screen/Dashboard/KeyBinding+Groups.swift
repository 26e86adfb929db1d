import Picture
import Canvas
import ClusterControl
import RaftAudit
import RaftCore
import RaftEvents
import Script

// All keys that work over the panes, in the order of the help.

extension KeyBinding {
    static let groups: [(title: String, bindings: [KeyBinding])] = [
        ("Nodes", nodes), ("Links", links), ("Writes", writes), ("Time", time), ("Why", lenses), ("Pages", pages),
        ("Lessons", lessons),
        ("Screen", screen),
        ("Session", session),
    ]

    private static let nodes = [
        KeyBinding("1-9", does: "Select a node.", while: { !$0.isAsking }) { $0.select($0.pressedNumber) },
        KeyBinding(
            "x", needs: .faults, does: "Kill the node, or revive it.",
            hint: {
                $0.isLive ? "\($0.shownNode?.isRunning == false ? "revive" : "kill") \($0.viewport.selected)" : nil
            }
        ) { $0.order(.nodes($0.shownNode?.isRunning == false ? .revive : .kill, [.node($0.viewport.selected)])) },
        KeyBinding("X", needs: .faults, does: "Kill the leader.") { $0.order(.nodes(.kill, [.leader])) },
        KeyBinding("P", needs: .powerCuts, does: "Cut the node's power. Writes that were not synced are lost.") {
            $0.order(.nodes(.power, [.node($0.viewport.selected)]))
        },
        KeyBinding(
            "w", needs: .faults, does: "Wipe the node's disk. Until the node starts again, u brings it back."
        ) { $0.order(.nodes(.wipe, [.node($0.viewport.selected)])) },
        KeyBinding("z", needs: .faults, does: "Pause the node, or resume it.") {
            $0.order(.nodes($0.shownNode?.isPaused == true ? .resume : .pause, [.node($0.viewport.selected)]))
        },
        KeyBinding("t", needs: .faults, does: "Start an election at the node now.") {
            $0.order(.nodes(.timeout, [.node($0.viewport.selected)]))
        },
        KeyBinding(
            "# 1-9", does: "Start a new cluster of this many nodes.",
            hint: { $0.isLive && $0.resizeRefusal == nil && !$0.present.hasFaults ? "3 or 5 nodes" : nil }
        ) { $0.resize(to: nil) },
    ]

    private static let writes = [
        KeyBinding(
            "=", needs: .calls, does: "Write the next value at the leader: x←1, x←2, and so on.",
            hint: { $0.isLive ? "write x←\($0.nextValue)" : nil }
        ) { $0.writeNext(at: $0.clusterState.leader?.id) },
        KeyBinding("@", needs: .calls, does: "Write the next value at the selected node.") {
            $0.writeNext(at: $0.viewport.selected)
        },
    ]

    private static let links = [
        KeyBinding(
            "| |", needs: .faults,
            does: """
                Partition the cluster, with the leader in the minority. The first press shows a preview, in which \
                digits move nodes across the wall.
                """,
            hint: { $0.isLive && $0.present.groups.count < 2 ? "partition" : nil }
        ) { $0.planPartition() },
        KeyBinding(
            "c 1-9", needs: .faults,
            does: """
                Cut the node's link to another. The same digit again: cut in one direction, in the other, restored. \
                Esc ends.
                """
        ) { if $0.past == nil { $0.mode = .link } else { $0.reject(Model.pastNotice) } },
        KeyBinding("i", needs: .faults, does: "Isolate the node: cut all its links.") {
            $0.order(.isolate(.node($0.viewport.selected)))
        },
        KeyBinding(
            "H", needs: .faults, does: "Heal all links.",
            hint: { $0.isLive && $0.present.links.values.contains { $0.isCut } ? "heal" : nil }
        ) { $0.order(.links(.heal, [])) },
    ]

    private static let time = [
        KeyBinding(
            "Space", ".", needs: .clock, in: .pages(areClosed: false), does: "Freeze the clock, or start it again.",
            hint: {
                $0.past != nil ? nil : $0.display.isWriting ? "wait" : $0.present.rate == 0 ? "continue" : "freeze"
            }
        ) { $0.order($0.present.rate == 0 || $0.display.isWriting ? .thaw : .freeze) },
        KeyBinding(
            "[", needs: .clock, in: .pages(areClosed: true), does: "Slow the clock down.",
            hint: { $0.past == nil && !$0.display.isWriting ? "slower" : nil }
        ) { $0.changeSpeed(.slower) },
        KeyBinding(
            "]", needs: .clock, in: .pages(areClosed: true), does: "Speed the clock up.",
            hint: { $0.past == nil && !$0.display.isWriting ? "faster" : nil }
        ) { $0.changeSpeed(.faster) },
        KeyBinding(
            "Left", does: "Go back in time by one event. The cluster itself continues.",
            hint: { $0.past != nil || $0.lens != nil ? "back" : $0.lecture == nil ? "back in time" : nil }
        ) { $0.goLeft() },
        KeyBinding(
            "Right", does: "Go forward by one event. In the present, with the clock frozen: run the next step.",
            hint: { $0.past != nil ? "forward" : $0.isReplay ? "next event" : nil }
        ) { $0.goRight() },
        KeyBinding("Home", does: "Go to the first event that is kept.", hint: { $0.past == nil ? nil : "first" }) {
            $0.viewport.focus == .logs ? $0.scrollLogs(by: Int($0.longestLog)) : $0.goToBeginning()
        },
        KeyBinding(
            "End", does: "Return to the present. In a replay, go to its end.",
            hint: { $0.past != nil ? "now" : $0.isReplay ? "to the end" : nil }
        ) { $0.goToEnd() },
    ]

    private static let lenses = [
        KeyBinding(
            "D", in: .pages(areClosed: true),
            does: "Show the time diagram of messages, terms, commits and clients' calls, or close it.",
            hint: { $0.lens == .time ? nil : "diagram" }
        ) { $0.toggle(.time) },
        KeyBinding(
            "V", in: .pages(areClosed: true), does: "Show only what the selected node knows, or everything again.",
            hint: { $0.lens?.hidesCluster == true ? nil : "\($0.viewport.selected)'s view" }
        ) { $0.toggle(.view($0.viewport.selected)) },
        KeyBinding(
            "C", in: .pages(areClosed: true),
            does: """
                Show the checks behind the last decision, or close them. Left and Right go from one decision to the \
                next, and a digit selects one node's decisions.
                """,
            hint: { $0.lens?.isChecks == true ? nil : "checks" }
        ) { $0.toggle(.checks(nil)) },
    ]

    private static let pages = [
        KeyBinding("e", in: .pages(areClosed: true), does: "Why did this happen? Show what led to the last event.") {
            $0.explain()
        },
        KeyBinding(
            "Enter",
            does: """
                Open what the pane shows: the node, messages in Cluster, entries in Logs, the causes of an event in \
                Events.
                """
        ) { $0.inspect() },
        KeyBinding(
            "a", in: .pages(areClosed: true),
            does: "Show the clients' calls and answers, and how long the cluster was unavailable."
        ) { $0.open(.operations) },
        KeyBinding(
            "!", in: .pages(areClosed: true),
            does: "Show the safety rules, and when each last mattered. x breaks or keeps one."
        ) { $0.open(.rules) },
        KeyBinding(
            "o", in: .pages(areClosed: true), does: "Show the options of the protocol. Enter changes one."
        ) { $0.open(.options) },
        KeyBinding(
            "M", needs: .options,
            does: "Switch to the paper's Raft, or back: no PreVote, no CheckQuorum, and refused candidates stay.",
            hint: { $0.isLive ? $0.modeHint : nil }
        ) { $0.switchMode() },
    ]

    private static let lessons = [
        KeyBinding(
            "s", in: .pages(areClosed: true), does: "List the lessons.",
            hint: { $0.isLive && $0.limits[.clock] == nil ? "lessons" : nil }
        ) { $0.isReplay || $0.limits[.clock] != nil ? $0.reject("there are no lessons here") : $0.listLessons() },
        KeyBinding(
            "F", in: .pages(areClosed: true),
            does: "List the questions that learners keep asking. After an answer, a lesson continues at its step."
        ) { $0.listQuestions() },
        KeyBinding(
            "Page Down", "n",
            does: "Go to the next step, show the answer, or begin the next lesson. Hurry a step that is playing.",
            hint: {
                $0.lecture != nil
                    ? $0.lecture?.isWorking == true ? "hurry" : "next"
                    : $0.isReplay && $0.past == nil ? "1,000 events on" : nil
            },
            question: { $0.continuationQuestion }
        ) { $0.pageForward() },
        KeyBinding(
            "Page Up", "p", does: "Go back one step, and restore the cluster as it was then.",
            hint: { $0.lecture == nil ? nil : "back" }
        ) { $0.lecture == nil && $0.plan.origin == nil ? $0.scrollEvents(by: 10) : $0.turnBack() },
        KeyBinding(
            "1-9", does: "Mark the audience's guess while a question is open, and select that node.",
            while: { $0.isAsking }
        ) {
            // The next key may act on the selected node, so it must be the one with this number.
            let number = $0.pressedNumber
            $0.select(number)
            $0.lecture?.guess(number)
        },
        KeyBinding(
            "A", does: "Open a page for phones in the room, to follow and to vote, and check that they reach it."
        ) { $0.openAudience() },
        KeyBinding(
            "N N", does: "Let five phones be the nodes. Once they are: free the node's seat for another phone.",
            question: { $0.phonesQuestion }
        ) { $0.pressPhones() },
        KeyBinding(
            "v", does: "End the vote in 20 seconds, or start a second vote. At a spoken question, open a vote."
        ) { $0.pressVote() },
        KeyBinding(
            "r r", does: "Replay the current step on a fresh cluster.", while: { $0.lecture != nil },
            question: { _ in "press r again to take this step again, on a fresh cluster" }
        ) { $0.repeatStep() },
        KeyBinding(
            "q q", does: "End the lesson, and use the cluster freely. n returns to it.",
            while: { $0.lecture != nil }, hint: { _ in "end the lesson" },
            question: { model in
                model.plan.origin == nil
                    ? "press q again to end the lesson; the cluster keeps running"
                    : "press q again to leave this detour; n then returns to the lecture"
            }
        ) { $0.endLecture() },
    ]

    private static let screen = [
        KeyBinding("Tab", isForPanes: true, does: "Go to the next pane.") { $0.viewport.changeFocus(by: 1) },
        KeyBinding("Shift-Tab", isForPanes: true, does: "Go to the previous pane.") { $0.viewport.changeFocus(by: -1) },
        KeyBinding("+", isForPanes: true, does: "Give the pane the whole screen, or shrink it again.") {
            $0.viewport.isZoomed.toggle()
        },
        KeyBinding("Up", "Down", does: "Choose a node, or an event in Events.") {
            let step = $0.pressed == .up ? -1 : 1
            $0.viewport.focus == .events
                ? $0.scrollEvents(by: -step) : $0.viewport.selectNext(step, among: $0.clusterState.nodes)
            $0.showsNodeActions = $0.viewport.focus != .events
        },
        KeyBinding(
            "/", isForPanes: true, does: "Filter the events. !prints hides what nodes print; Esc shows all again.",
            hint: { $0.past == nil ? nil : "filter" }
        ) { $0.mode = .filter(LineEditor($0.viewport.filter)) },
        KeyBinding("Esc", does: "Return to the present; then to the picture, or to all panes and all events.") {
            $0.returnToPanes()
        },
        KeyBinding(
            "b", in: .everywhere, does: "Switch between the picture and the details, which have five panes.",
            hint: { $0.display.showsDetails || $0.lens != nil ? "picture" : "details" }
        ) { $0.toggleDetails() },
        KeyBinding("S", does: "Hide the picture's sentence, or show it again.") { $0.toggleSentence() },
        KeyBinding(
            "T", in: .everywhere, does: "Change the colours: dark, light, contrast for weak projectors, mono."
        ) { model in
            let theme = model.display.theme.next
            model.display.chosenTheme = theme
            model.notice = Notice("colours: \(theme.rawValue) (T: \(theme.next.rawValue))")
        },
        KeyBinding("y", in: .everywhere, does: "Copy the chosen line, or the last event.") { $0.copy() },
        KeyBinding("Y", in: .everywhere, does: "Copy the whole page.") { $0.copyPage() },
        KeyBinding("m", in: .everywhere, does: "Switch the mouse between selecting text and clicking.") {
            $0.toggleMouse()
        },
        KeyBinding("Ctrl-L", in: .everywhere, does: "Redraw the screen.") { $0.effects.append(.screen(.redraw)) },
    ]

    private static let session = [
        KeyBinding(
            ":", in: .pages(areClosed: false),
            does: """
                Type a command. Typed quickly, it needs no colon. Tab completes it; Up and Down recall earlier ones. \
                Pasted lines wait there, and Enter runs one after the other.
                """,
            hint: { $0.isLive ? "command" : nil }
        ) { $0.openPrompt() },
        KeyBinding(
            "u", needs: .faults, in: .pages(areClosed: true), does: "Undo the last fault.",
            hint: { $0.isLive && ($0.present.hasFaults || $0.display.isWriting) ? "undo" : nil }
        ) { $0.order(.undo) },
        KeyBinding(
            "r r", needs: .reset, does: "Reset: start the same cluster again, with empty disks.",
            hint: { $0.isReplay && $0.past == nil ? "to the beginning" : nil }, question: { $0.resetQuestion }
        ) { if $0.past == nil { $0.effects.append(.perform(.reset)) } else { $0.reject(Model.pastNotice) } },
        KeyBinding(
            "?", in: .pages(areClosed: true), does: "Show what you can do now. Tab then shows the whole help.",
            hint: { _ in "help" }
        ) {
            $0.mode = .actions(nil)
        },
        KeyBinding("q", does: "Quit.", hint: { _ in "quit" }, question: { $0.quitQuestion }) {
            $0.effects.append(.quit)
        },
    ]
}

extension Model {
    /// Whether the screen shows the present of a cluster that can be changed, without a lesson.
    fileprivate var isLive: Bool { past == nil && !isReplay && lecture == nil }

    /// Whether the lesson's question on the screen is open.
    var isAsking: Bool {
        if case .question(_, isAnswered: false)? = lecture?.slide { true } else { false }
    }

    /// The key bar's label for `M`; `nil` hides the key.
    fileprivate var modeHint: String? {
        if canKeepTwoLeaders { return present.groups.count > 1 ? "two leaders" : nil }
        return present.settings?.mode == .paper ? "turn CheckQuorum on" : nil
    }

    /// The digit that is being carried out.
    fileprivate var pressedNumber: Int { pressed.digit ?? 0 }

    /// The selected node at the moment on the screen.
    fileprivate var shownNode: NodeState? { clusterState[viewport.selected] }

    /// The warning before the cluster restarts without its data, or a replay returns to its start.
    fileprivate var resetQuestion: String? {
        if past != nil { return nil }
        if isReplay { return "press r again to return to the start of the trace" }
        let advice = shownNode?.isRunning == false ? "; x revives \(viewport.selected)" : ""
        return "press r again to delete all data and restart the cluster" + advice
    }

    /// Nodes in separate processes keep running after this program ends, and keep their faults.
    fileprivate var quitQuestion: String? {
        guard audit.isMidway, !isReplay, present.hasFaults else { return nil }
        return "the nodes keep their faults: press q again to quit, or undo them with raft-tui heal"
    }
}

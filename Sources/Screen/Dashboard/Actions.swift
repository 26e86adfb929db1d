import Script
import ClusterControl
import Canvas
import RaftCore
import RaftEvents

// The first page of the help: what can be done here and now.

extension Model {
    /// The number of actions that the list has at most.
    private static let actionsMax = 17

    /// The most useful keys that work now, each with its effect on this cluster.
    var actions: [Button] {
        let all = lessonActions + timeActions + (isReplay || past != nil ? [] : clusterActions) + screenActions
        let possible = all.filter { action in
            action.keys.first.flatMap { Key(named: $0) }.flatMap { binding(of: $0) }
                .map { limit(on: $0.help.capability) == nil } ?? false
        }
        return possible.dropLast().prefix(Model.actionsMax - 1) + possible.suffix(1)
    }

    private var lessonActions: [Button] {
        guard let lecture else { return [] }
        return [
            Button("n", lecture.isWorking ? "Hurry to the end of this step" : "Go to the next step"),
            Button("p", "Go back by a step"), Button("r r", "Take this step again"),
        ]
    }

    private var timeActions: [Button] {
        if past != nil {
            return [
                Button("End", "Return to the present"), Button("Left", "Go back by one event"),
                Button("Right", "Go forward by one event"), Button("Home", "Go to the first event"),
            ]
        }
        guard isReplay else { return [] }
        return [
            clockAction, Button("Right", "Go to the next event"), Button("Left", "Go back by one event"),
            Button("End", "Go to the end of the trace"), Button("r r", "Go to its beginning"),
        ]
    }

    private var clockAction: Button { Button("Space", present.rate == 0 ? "Let the clock run" : "Freeze the clock") }

    private var clusterActions: [Button] {
        let node = viewport.selected
        var actions = [
            Button("=", "Write the next value of x at the leader"), Button("@", "Write it at \(node)"),
            Button(":", "Type a command: set x 1, get x, del x"),
            Button("1-\(present.nodes.count)", "Select a node other than \(node)", keys: ["Down"]),
            Button("x", present[node]?.isRunning == false ? "Revive \(node)" : "Kill \(node)"),
            Button("|", "Partition: cut the leader off from the majority"),
        ]
        if present.links.values.contains(where: { $0.isCut }) { actions.append(Button("H", "Heal the network")) }
        guard lecture == nil else { return actions }
        actions.append(
            Button(
                "M", canKeepTwoLeaders ? "Keep two leaders in a partition: CheckQuorum off" : "Switch CheckQuorum on"))
        if resizeRefusal == nil { actions.append(Button("#", "Start a new cluster of 3 or 5 nodes")) }
        return actions + [
            clockAction, Button("[", "Slow the clock down; ] speeds it up"), Button("Left", "Go back in time"),
        ]
    }

    private var screenActions: [Button] {
        let hasLessons = lecture == nil && !isReplay && limits[.clock] == nil
        return (hasLessons ? [Button("s", "Take a lesson")] : []) + [
            Button("D", "Show the time diagram"), Button("V", "Show only what \(viewport.selected) knows"),
            Button("C", "Show the checks behind the last decision"), Button("e", "Explain the last event"),
            Button("b", display.showsDetails || lens != nil ? "Show the picture" : "Show the details"),
            lecture == nil ? Button("q", "Quit") : Button("q q", "End the lesson"),
        ]
    }

    // MARK: - Keys

    /// Handles a key while the list is open. Letters search the whole help, but the letter of an action first chooses
    /// that action.
    mutating func chooseAction(_ key: Key, _ chosen: Int?) {
        let actions = actions
        let typed = typedInActions
        typedInActions = ""
        switch key {
        case .down: mode = .actions(chosen.map { ($0 + 1) % actions.count } ?? 0)
        case .up: mode = .actions(((chosen ?? 0) + actions.count - 1) % actions.count)
        case .tab, .pageDown: mode = .help(LineEditor(), top: 0)
        case .enter:
            mode = .watching
            if let chosen, chosen < actions.count { push(actions[chosen]) }
        case .escape: mode = .watching
        case .backspace: mode = .actions(nil)
        case .character("?") where typed.isEmpty, .character("q") where typed.isEmpty: mode = .watching
        case .character(let letter) where typed.isEmpty && !letter.isLetter && binding(of: key) != nil:
            mode = .watching
            press(key)
        case .character(let letter):
            guard typed.isEmpty, let index = actions.firstIndex(where: { $0.keys == [String(letter)] }) else {
                mode = .help(LineEditor(typed + String(letter)), top: 0)
                return
            }
            mode = .actions(index)
            typedInActions = String(letter)
        case .left, .right:
            mode = .watching
            press(key)
        default: break
        }
    }

    /// Presses the keys of a button.
    mutating func push(_ button: Button) {
        for key in button.keys.compactMap({ Key(named: $0) }) { handle(key) }
    }

    // MARK: - Drawing

    /// Returns the indices of the visible actions.
    func visibleActions(chosen: Int?) -> Range<Int> {
        let top = Model.top(chosen: chosen ?? 0, rows: body.rows - 2, count: actions.count)
        return top..<min(actions.count, top + body.rows - 2)
    }

    func actionsPane(_ pane: Size, chosen: Int?) -> Canvas {
        let actions = actions
        let visible = visibleActions(chosen: chosen)
        let note =
            visible.count < actions.count
            ? "\(visible.lowerBound + 1) to \(visible.upperBound) of \(actions.count)" : ""
        var canvas = framed(nil, pane, title: "Help: what you can do now", note: note)
        for (offset, index) in visible.enumerated() {
            let style: Style = index == chosen ? .plain.reversed : .plain
            canvas.fill(row: 1 + offset, columns: 1..<pane.columns - 1, style: style)
            canvas.write(actions[index].name, row: 1 + offset, column: 2, style: style.bold)
            canvas.write(
                actions[index].effect, row: 1 + offset, column: 9, style: style, limit: pane.columns - 10,
                cutMark: symbols.ellipsis)
        }
        return canvas
    }
}

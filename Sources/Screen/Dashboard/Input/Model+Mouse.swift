import Canvas
import DashboardState
import Drawing
import Futures
import RaftCore
import RaftEvents
import ScreenContent
import Script

// The mouse: a click triggers a button's action, cuts or heals a link, or selects an item. A click on a selected item
// opens it.

extension Mouse {
    /// The number of lines that a step of the wheel scrolls.
    static let wheelLines: Int = 3
}

extension Model {
    mutating func handle(_ mouse: Mouse) {
        let target = screen.target(row: mouse.row, column: mouse.column)
        guard mouse.action == .press else {
            return turnWheel(by: mouse.action == .wheelUp ? -1 : 1, over: target)
        }
        if overlays.top?.traits.pick?.click == mouse {
            MessageChoice.inspect(in: &self)
        } else if case .message(let number) = target, overlays.top == nil || overlays.top?.traits.pick != nil {
            point(at: number, by: mouse)
        } else if overlays.top == nil, let choice = LessonText(moment).choice(row: mouse.row, column: mouse.column) {
            guess(choice)
        } else if let button = screen.button(row: mouse.row, column: mouse.column) {
            if let action = button.action { trigger(action, button.argument) }
        } else {
            click(target)
        }
    }

    mutating func handle(_ input: SceneInput) {
        keyboard.unconfirmed = nil
        switch input {
        case .node(let node):
            // After an edit of the logs, the nodes may not have started yet.
            if moment.lens == .futures { return run.viewport.select(node) }
            guard run.clusterState[node] != nil else { return }
            // While a partition or a link is chosen, the node belongs to that choice.
            overlays.top != nil ? click(.node(node, .cluster)) : select(node)
        case .entry(let node, let offset):
            let row = (try? FuturesPicture(moment))?.rows.first { $0.node == node }
            run.viewport.entry = row?.boxes.dropFirst(offset).first?.entry
        case .logs(let text):
            do { open(try Board(parsing: text)) } catch { reject(error.description) }
        case .command(let command): order(command)
        case .choice(let number):
            guard LessonStep(moment)?.takesGuess == true else { return }
            if run.activeLesson?.guess != number { guess(number) }
            turnForward()
        case .lesson(let name):
            // An answer is a detour, which returns to the lesson on the screen.
            let isAnswer = screen.listedQuestions != nil
            overlays.closeAll()
            if !isAnswer { classroom.plan.route = [] }
            isAnswer ? visit(name) : open(itemNamed: name)
        case .moment(let place): click(TimelineBar(moment).index(atColumn: place, of: Ruler.places).map { .moment($0) })
        case .event(let index): click(.historyLine(index))
        }
    }

    private mutating func click(_ target: MouseTarget?) {
        // The console stays open in the past.
        if case .historyLine(let index) = target, overlays.hasConsole { return showLine(at: index) }
        if case .time(let time) = target, overlays.hasConsole { return showMoment(at: time) }
        // A click doesn't interrupt typing, or a choice.
        if let top = overlays.top, screen.footer.isAsking { return top.click(target, in: &self) }
        say("")
        keyboard.unconfirmed = nil
        switch target {
        case .node(let node, _):
            let opens = run.showsNodeActions || setup.display.showsDetails || setup.display.hasButtons
            if node == run.viewport.selected, opens { overlays.open(.node(node)) } else { select(node) }
        case .event(let index):
            run.viewport.focus = .history
            run.showMoment(after: index)
        case .historyLine(let index): showLine(at: index)
        case .time(let time): showMoment(at: time)
        case .call(run.viewport.chosenCall): explainChosenCall()
        case .call(let position): run.viewport.chosenCall = position
        case .storeKey(let key):
            run.viewport.keyList.chosen = key
            openChosenKey()
        case .headline: run.viewport.enlarge(.history)
        case .action(let id): if overlays.top == nil { trigger(id) }
        case .title(run.viewport.focus): run.viewport.isZoomed.toggle()
        case .moment(run.derived.timeline.endIndex - 1): run.returnToPresent()
        case .moment(let index): run.showMoment(after: index)
        case .future(let node, let entry):
            select(node)
            run.viewport.entry = entry
        case .pane(let pane), .title(let pane): run.viewport.focus = pane
        case .link(let one, let other):
            order(.links(moment.isCut(one, other) ? .heal : .cut, [LinkReference(from: .node(one), to: .node(other))]))
        case .wall: order(.links(.heal, []))
        case .line, .message, nil: overlays.top?.click(target, in: &self)
        }
    }

    private mutating func point(at message: UInt64, by click: Mouse) {
        dismissNotices()
        guard message != moment.chosenMessage else { return MessageChoice.inspect(in: &self) }
        overlays.show(MessageChoice(MessagePick(number: message, click: click)))
    }

    private mutating func turnWheel(by step: Int, over target: MouseTarget?) {
        switch target {
        case .event, .historyLine, .pane(.history), .title(.history): scrollHistory(by: step * Mouse.wheelLines)
        case .pane(.logs), .title(.logs), .node(_, .logs): run.scrollLogs(by: step * Mouse.wheelLines)
        case .pane(.store), .title(.store), .node(_, .store), .storeKey: scrollStore(by: step * Mouse.wheelLines)
        case .moment: step < 0 ? goBack(by: 1) : run.goForward(moment.stride)
        case .time, .pane(.clients), .title(.clients): zoomChart(by: step)
        case .call: scrollCalls(by: step)
        case .line: overlays.top?.scroll(by: step, in: &self)
        case .node, .future, .pane, .link, .message, .wall, .headline, .action, .title, nil: break
        }
    }

    /// Selects a node, if the cluster has it.
    mutating func select(_ node: NodeID) {
        guard run.clusterState[node] != nil else {
            return reject("there is no \(node): \(moment.digitRange) select a node")
        }
        run.viewport.select(node)
        if !run.viewport.isZoomed { run.viewport.focus = .cluster }
        run.showsNodeActions = !moment.isAsking
    }
}

extension Moment {
    /// Returns whether a link is cut in either direction.
    fileprivate func isCut(_ one: NodeID, _ other: NodeID) -> Bool {
        clusterState.link(from: one, to: other).isCut || clusterState.link(from: other, to: one).isCut
    }
}

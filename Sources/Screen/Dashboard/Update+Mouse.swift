import Canvas
import RaftCore

// The mouse: a click selects an item, and a click on a selected item opens it.

extension Model {
    mutating func handle(_ mouse: Mouse) {
        let target = target(row: mouse.row, column: mouse.column)
        switch mouse.action {
        case .press: press(target)
        case .tap: tap(row: mouse.row, column: mouse.column)
        case .wheelUp: turnWheel(.up, over: target)
        case .wheelDown: turnWheel(.down, over: target)
        }
    }

    mutating func press(_ target: MouseTarget?) {
        switch mode {
        // A click doesn't interrupt typing.
        case .prompt, .filter, .help: return
        case .link:
            // The keys for links are single digits.
            guard case .node(let node, _) = target, node.rawValue < 10 else { return }
            return handle(.character(Character("\(node.rawValue)")))
        case .watching, .page, .lessons: break
        }
        (notice, unconfirmed) = (Notice(""), nil)
        switch target {
        case .node(let node, let pane):
            if let pane { viewport.focus = pane }
            if node == viewport.selected { open(.node(node)) } else { viewport.selected = node }
        case .event(let index):
            if display.showsDetails { viewport.focus = .events }
            showMoment(after: index)
        case .moment(let index):
            if index == chronicle.timeline.endIndex - 1 { returnToPresent() } else { showMoment(after: index) }
        case .pane(let pane): viewport.focus = pane
        case .line(let number):
            guard case .page(var page) = mode else { break }
            if page.chosen == number { return handle(.enter) }
            page.chosen = number
            mode = .page(page)
        case .lesson(let number):
            guard case .lessons(let chosen) = mode else { break }
            if chosen == number { return handle(.enter) }
            mode = .lessons(number)
        case .help, .link, .wall, nil: break
        }
    }

    private static let wheelLines = 3

    private mutating func turnWheel(_ key: Key, over target: MouseTarget?) {
        let isUp = key == .up
        let lines = isUp ? Model.wheelLines : -Model.wheelLines
        switch target {
        case .event, .pane(.events): if display.showsDetails { scrollEvents(by: lines) }
        case .pane(.logs): scrollLogs(by: lines)
        case .moment: isUp ? goBack(by: 1) : goForward(by: 1)
        case .line, .help: for _ in 0..<Model.wheelLines { handle(key) }
        case .lesson(_):
            // Unlike the arrow keys, the wheel stops at the ends.
            guard case .lessons(let chosen) = mode else { break }
            mode = .lessons(min(max(0, chosen + (isUp ? -1 : 1)), plan.parts.count - 1))
        case .node, .pane, .link, .wall, nil: break
        }
    }

    /// Switches between clicks for the dashboard and text selection by the terminal.
    mutating func toggleMouse() {
        switch display.mouse {
        case .none: notice = Notice("this terminal has no mouse support", isTrouble: true)
        case .off:
            display.mouse = .on
            notice = Notice("mouse: click selects, second click opens (m: select text)")
        case .on:
            display.mouse = .off
            notice = Notice("mouse: the terminal selects text (m: select nodes and lines)")
        }
    }
}

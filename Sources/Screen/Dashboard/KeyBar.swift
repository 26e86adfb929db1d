import Script
import Canvas
import RaftCore
import RaftEvents

// The rows of keys at the bottom of the screen. Each key is a button, too.

extension Model {
    /// A button with the columns that it takes.
    typealias PlacedButton = (button: Button, columns: Range<Int>)

    /// The order of the keys in the last row.
    private static let barKeys = [
        "Page Down", "Page Up", ":", "=", "x", "H", "|", "M", "#", "s", "Space", "Left", "Right", "Home", "End", "b",
        "D", "[", "]", "r", "/", "u", "V", "C",
    ].compactMap { Key(named: $0) }
    /// The same while a view takes the picture's place. None of these hints reveals a fault.
    private static let lensKeys = [
        "Page Down", "b", "Left", "Right", "End", "D", "V", "C", "Space", "=", ":", "[", "]",
    ]
    .compactMap { Key(named: $0) }

    private var barKeys: [Key] { lens == nil ? Model.barKeys : Model.lensKeys }
    /// The keys that act on the selected node.
    private static let nodeKeys = ["x", "z", "i", "t", "@", "c", "Enter"]

    /// Returns the keys among these that work now and are worth knowing.
    private func hints(for keys: [Key]) -> [Button] {
        keys.compactMap { key in
            guard let binding = binding(of: key),
                limit(on: binding.help.capability) == nil, let effect = binding.hint(self)
            else { return nil }
            return Button(binding.shortForm, effect)
        }
    }

    /// The keys of the last row. Those on the right are always shown, and of the others as many as fit.
    private var bar: (left: [Button], right: [Button]) {
        let close = Button("Esc", "close")
        switch mode {
        case .watching:
            return (
                notice.lines(in: size).count > 1 ? [] : hints(for: barKeys),
                hints(for: [.character("?"), .character("q")])
            )
        case .prompt: return ([], [])
        case .filter: return ([Button("Enter", "keep the filter")], [Button("Esc", "show all events")])
        case .actions(let chosen):
            let choice = chosen == nil ? Button("Down", "choose one") : Button("Enter", "do it")
            return ([choice, Button("Tab", "all keys and commands"), Button("a-z", "search", keys: ["Tab"])], [close])
        case .help:
            return (
                [Button("Down", "scroll"), Button("Page Down", "next page"), Button("a-z", "search", keys: [])], [close]
            )
        case .link:
            return (
                [Button("1-9", "cut both ways, then one way, the other way, heal", keys: [])], [Button("Esc", "done")]
            )
        case .partition:
            let keep = canKeepTwoLeaders ? [Button("M", "keep two leaders")] : []
            let move = Button("1-\(clusterState.nodes.count)", "move a node", keys: [])
            return ([Button("|", "apply"), move] + keep, [Button("Esc", "cancel")])
        case .size: return (Array(buttons.dropFirst()), Array(buttons.prefix(1)))
        case .lessons: return ([Button("Down", "choose"), Button("Enter", "start the lesson")], [close])
        case .questions: return ([Button("Down", "choose"), Button("Enter", "play the answer")], [close])
        case .page(let page): return bar(of: page)
        }
    }

    /// The keys of the last row, with their places.
    var placedBar: [PlacedButton] {
        let bar = bar
        let edge = size.columns - bar.right.reduce(0) { $0 + $1.width + 2 } + 2
        let right = min(max(0, edge), size.columns)..<size.columns
        return Model.place(bar.left, in: 0..<max(0, edge - 2)) + Model.place(bar.right, in: right)
    }

    /// The keys above the last row, while no notice needs that row: the actions of a node that was just selected, or
    /// else the keys that the last row has no room for.
    var placedUpperBar: [PlacedButton] {
        guard case .watching = mode, notice.text.isEmpty, !display.hasButtons else { return [] }
        if showsNodeActions, past == nil, !isReplay {
            let actions = Model.nodeKeys.compactMap { name in
                Key(named: name).flatMap { nodeAction(of: $0) }.map { Button(name, $0) }
            }
            return Model.place([Button("\(viewport.selected):", "", keys: [])] + actions, in: 0..<size.columns)
        }
        guard hasTimelineBar, lecture == nil else { return [] }
        let shown = placedBar.map { $0.button }
        let choice = Button("1-\(clusterState.nodes.count)", "select a node", keys: ["Down"])
        let rest = hints(for: barKeys).filter { !shown.contains($0) }
        return Model.place((clusterState.nodes.count > 1 ? [choice] : []) + rest, in: 0..<size.columns)
    }

    /// Returns what a key would do to the selected node, in a word or two; `nil` if it would be refused.
    private func nodeAction(of key: Key) -> String? {
        guard let node = present[viewport.selected], limit(on: binding(of: key)?.help.capability) == nil else {
            return nil
        }
        let isAwake = node.isRunning && !node.isPaused
        return switch key {
        case .character("x"): node.isRunning ? "kill" : "revive"
        case .character("z"): node.isRunning ? node.isPaused ? "resume" : "pause" : nil
        case .character("i"): "isolate"
        case .character("t"): isAwake && node.role != .leader ? "election" : nil
        case .character("@"): isAwake ? "write here" : nil
        case .character("c"): "cut a link"
        default: "details"
        }
    }

    private static func place(_ buttons: [Button], in columns: Range<Int>) -> [PlacedButton] {
        var placed: [PlacedButton] = []
        var start = columns.lowerBound
        for button in buttons where start + button.width <= columns.upperBound {
            placed.append((button: button, columns: start..<start + button.width))
            start += button.width + 2
        }
        return placed
    }

    func draw(_ buttons: [PlacedButton], row: Int, on canvas: inout Canvas) {
        for placed in buttons {
            let end = canvas.write(placed.button.name, row: row, column: placed.columns.lowerBound, style: .plain.bold)
            canvas.write(placed.button.effect, row: row, column: end + 1, style: .faint)
        }
    }

    /// Returns the button at a cell of the screen.
    func button(row: Int, column: Int) -> Button? {
        if row == 0 { return column >= size.columns - Glyph.width(of: clockStatus.text) ? paceButton : nil }
        guard !display.hasButtons else { return nil }
        let buttons = row == size.rows - 1 ? placedBar : row == size.rows - 2 ? placedUpperBar : []
        return buttons.first { $0.columns.contains(column) }?.button
    }

    /// The key that the end of the first line names.
    private var paceButton: Button? {
        guard case .watching = mode else { return nil }
        if past != nil { return Button("End", "now") }
        guard clusterState.rate == 0 else { return nil }
        return lecture?.isPresenting == true ? Button("n", "next") : Button("Space", "continue")
    }
}

extension Button {
    fileprivate var width: Int { Glyph.width(of: name) + (effect.isEmpty ? 0 : 1 + Glyph.width(of: effect)) }
}

import Canvas
import Moment
import Painter
import Script
import Views

/// The rows of keys at the bottom of the terminal. Each key is a button, too.
struct KeyBar {
    /// A button with the columns that it takes.
    typealias PlacedButton = (button: Button, columns: Range<Int>)

    /// The last row. The keys on its right are always shown, and of the others as many as fit.
    private(set) var lower: [PlacedButton] = []
    /// The row above, while no notice needs it: the actions of a node that was just selected, or else the keys that the
    /// last row has no room for.
    private(set) var upper: [PlacedButton] = []
    private let lastRow: Int

    init(_ moment: Moment, _ overlay: (any Overlay)?) {
        let (columns, notice) = (moment.size.columns, moment.run.notice)
        lastRow = moment.size.rows - 1
        guard !moment.display.hasButtons else { return }
        let own = overlay?.actions(at: moment)
        func buttons(on surface: Surface) -> [Button] {
            own?.compactMap { $0.button(on: surface, at: moment) } ?? surface.buttons(at: moment)
        }
        let left = overlay == nil && notice.lines(in: moment.size).count > 1 ? [] : buttons(on: .bar)
        let right = buttons(on: .barEnd)
        let edge = columns - right.reduce(0) { $0 + $1.width + 2 } + 2
        let (placed, rest) = KeyBar.place(left, from: 0, to: edge - 2)
        lower = placed + KeyBar.place(right, from: max(0, edge), to: columns).placed
        guard overlay == nil, notice.text.isEmpty || moment.hasNoticeAboveKeys || moment.hasHintOnTimeline else {
            return
        }
        if moment.run.showsNodeActions, moment.pastRefusal == nil, !moment.activity.isTrace, !moment.activity.isTask {
            let heading = Button("", name: "\(moment.selected):")
            upper = KeyBar.place([heading] + buttons(on: .nodeBar), from: 0, to: columns).placed
        } else if moment.lens == .futures || moment.activity.isTask || moment.hasSpareRow {
            upper = KeyBar.place(buttons(on: .upperBar) + rest, from: 0, to: columns).placed
        }
    }

    /// Returns the buttons that fit between two columns, and the others.
    private static func place(_ buttons: [Button], from first: Int, to end: Int) -> (placed: [PlacedButton], [Button]) {
        var (placed, rest): ([PlacedButton], [Button]) = ([], [])
        var start = first
        for button in buttons {
            let columns = start..<start + button.width
            guard columns.upperBound + button.spareWidth <= end else {
                rest.append(button)
                continue
            }
            placed.append((button: button, columns: columns))
            start = columns.upperBound + 2 + button.spareWidth
        }
        return (placed, rest)
    }

    func draw(on canvas: inout Canvas) {
        for (row, buttons) in [(lastRow - 1, upper), (lastRow, lower)] {
            for (button, columns) in buttons {
                let style: Style = button.isEnabled ? .plain.bold : .faint
                let end = canvas.write(button.name, row: row, column: columns.lowerBound, style: style)
                canvas.write(button.effect, row: row, column: end + 1, style: .faint)
            }
        }
    }

    func button(row: Int, column: Int) -> Button? {
        (row == lastRow ? lower : row == lastRow - 1 ? upper : []).first { $0.columns.contains(column) }?.button
    }
}

extension Button {
    /// The room for the longer label of a toggle, which must not shift the keys after it.
    fileprivate var spareWidth: Int {
        let longest =
            switch action {
            case "kill" where effect.hasPrefix("kill "): effect.count + 2
            case "traffic": "traffic".count
            case "chaos": "end chaos".count
            case "freeze" where effect == "freeze": "continue".count
            default: effect.count
            }
        return longest - effect.count
    }

    fileprivate var width: Int { Glyph.width(of: name) + (effect.isEmpty ? 0 : 1 + Glyph.width(of: effect)) }
}

extension Moment {
    /// True if the row above the keys isn't needed by a lesson, or for the history's second line.
    fileprivate var hasSpareRow: Bool {
        hasTimelineBar && !activity.isScript && !(lens == nil && BodyView(self).picture.layout.historyRows == 1)
    }
}

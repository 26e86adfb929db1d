import Canvas
import DashboardState
import Drawing
import ScreenContent
import TextColumns

/// The rows of keys at the bottom of the terminal. Each key is a button, too.
struct KeyBar {
    /// A button with the columns that it takes.
    typealias PlacedButton = (button: Button, columns: Range<Int>)

    /// The last row. The keys on its right are always shown, and of the others as many as fit.
    private(set) var lower: [PlacedButton] = []
    /// The row above: the actions of a node that was just selected, or else the further keys of a task.
    private(set) var upper: [PlacedButton] = []
    private let lastRow: Int

    private static let gap = 2

    /// - Parameter noticeRows: The rows that a notice covers.
    init(_ moment: Moment, _ overlay: (any Overlay)?, leaving noticeRows: Range<Int>) {
        lastRow = moment.size.rows - 1
        let hasSlots = overlay == nil && moment.hasKeySlots
        // In 80 columns, the slots need the right margin, too.
        let columns = 1..<moment.size.columns - (hasSlots && moment.sizeClass < .wide ? 0 : 1)
        guard !moment.display.hasButtons else { return }
        let own = overlay?.actions(at: moment)
        func buttons(on surface: Surface) -> [Button] {
            own?.compactMap { $0.button(on: surface, at: moment) } ?? surface.buttons(at: moment)
        }
        let right = buttons(on: .barEnd)
        let rightWidth = max(0, right.reduce(0) { $0 + $1.width + KeyBar.gap } - KeyBar.gap)
        // A hint needs the whole row if it is long.
        let isHint = noticeRows.lowerBound == lastRow
        if isHint, moment.run.notice.text.width + KeyBar.gap + rightWidth > columns.count { return }
        let left = noticeRows.contains(lastRow) ? [] : buttons(on: .bar)
        // The narrowest bar has room for the keys that revive a node only with a smaller gap.
        let room = columns.dropLast(rightWidth + (hasSlots && moment.sizeClass == .narrow ? 1 : KeyBar.gap))
        let (placed, rest) = KeyBar.place(left, in: room, at: moment, hasSlots: hasSlots)
        lower = placed + KeyBar.place(right, in: columns.suffix(rightWidth), at: moment).placed
        guard overlay == nil, !noticeRows.contains(lastRow - 1) else { return }
        if moment.showsNodeBar {
            let heading = Button("", name: moment.run.name(of: moment.selected) + ":")
            upper = KeyBar.place([heading] + buttons(on: .nodeBar), in: columns, at: moment).placed
        } else if moment.hasSecondKeyRow {
            upper = KeyBar.place(buttons(on: .upperBar) + rest, in: columns, at: moment).placed
        }
    }

    /// Returns the buttons that fit into some columns, and the others.
    ///
    /// - Parameter hasSlots: True if no later button may take the place of one that doesn't fit.
    private static func place(
        _ buttons: [Button], in room: Range<Int>, at moment: Moment, hasSlots: Bool = false
    ) -> (placed: [PlacedButton], rest: [Button]) {
        var placed: [PlacedButton] = []
        var rest: [Button] = []
        var start = room.lowerBound
        for button in buttons {
            let slot = max(button.width, slotWidth(of: button, at: moment))
            let fits = start + (hasSlots ? slot : button.width) <= room.upperBound
            guard fits, rest.isEmpty || !hasSlots else {
                rest.append(button)
                continue
            }
            placed.append((button: button, columns: start..<start + button.width))
            start += slot + gap
        }
        return (placed, rest)
    }

    /// Returns the width of the longest label that can take a button's place, so that the keys after it never move.
    private static func slotWidth(of button: Button, at moment: Moment) -> Int {
        let hasSlots = moment.hasKeySlots
        let isWide = moment.sizeClass >= .wide
        func slot(_ id: ActionID, _ effect: String) -> String { "\(id.key) \(effect)" }
        let longest =
            switch button.action {
            case .write where hasSlots && !isWide, .kill where hasSlots, .revive: "1 " + slot(.kill, "revive n1")
            case .kill where moment.isLive: slot(.kill, moment.run.spokenNames.put(into: "revive \(moment.selected)"))
            case .partition where hasSlots, .heal where hasSlots: slot(.partition, "partition")
            case .traffic where hasSlots, .message where hasSlots: slot(.traffic, "clients")
            case .freeze where moment.isInLesson && !moment.isPast: slot(.freeze, "run clock")
            case .freeze where !moment.activity.isTask && !moment.isPast: slot(.freeze, "continue")
            default: ""
            }
        return longest.width
    }

    func draw(on canvas: inout Canvas) {
        for (row, buttons) in [(lastRow - 1, upper), (lastRow, lower)] where !buttons.isEmpty {
            canvas.fill(row: row, columns: 0..<canvas.size.columns, style: Style(on: .bar))
            for (button, columns) in buttons {
                let style: Style = button.isEnabled ? .plain.bold : .faint
                let end = canvas.write(button.name, row: row, column: columns.lowerBound, style: style.on(.bar))
                canvas.write(button.effect, row: row, column: end + 1, style: Style(.grey, on: .bar))
            }
        }
    }

    func button(row: Int, column: Int) -> Button? {
        guard row >= lastRow - 1 else { return nil }
        return (row == lastRow ? lower : upper).first { $0.columns.contains(column) }?.button
    }
}

extension Button {
    fileprivate var width: Int { name.width + (effect.isEmpty ? 0 : 1 + effect.width) }
}

extension Moment {
    /// True in the present of free use, where each key of the bar has a fixed place.
    var hasKeySlots: Bool { activity.isFreeUse && !isPast && lens == nil }

    fileprivate var showsNodeBar: Bool {
        let hasOwnKeys = activity.isTrace || activity.isTask
        let isInCluster = KeyScope.at(self) === KeyScope.cluster
        let nodeKeysWork = pastRefusal == nil && !hasOwnKeys
        return run.showsNodeActions && isInCluster && nodeKeysWork
    }
}

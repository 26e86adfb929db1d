import Canvas
import Moment
import Painter
import RaftEvents
import Views

/// The whole help, which typing filters: keys and commands on the left, explanations on the right. A narrow terminal
/// shows them below each other.
final class HelpOverlay: Overlay {
    private let filter: LineEditor
    /// The index of the first visible row.
    private let top: Int

    /// The columns for keys and commands, and those around and between them and their sentences.
    private static let formWidth = 27
    private static let margins = 6

    init(_ filter: LineEditor = LineEditor(), top: Int = 0) { (self.filter, self.top) = (filter, top) }

    /// Returns the help, scrolled to the commands.
    static func commands(at moment: Moment) -> HelpOverlay {
        HelpOverlay(
            top: HelpOverlay().rows(at: moment).firstIndex { $0.isHeading && $0.left.hasPrefix("Commands") } ?? 0)
    }

    var traits: OverlayTraits { OverlayTraits(covers: .body, field: ("help: ", "a word in the help", filter)) }

    func actions(at moment: Moment) -> [Action] {
        let page = moment.body.rows - 2
        return [
            Action("close", keys: "Esc", "Enter") { $0.overlays.pop() }.closing(),
            Action("up", keys: "Up") { self.move(by: -1, in: &$0) },
            Action("down", keys: "Down") { self.move(by: 1, in: &$0) }.label(.bar, text: "scroll"),
            Action("page-up", keys: "Page Up") { self.move(by: -page, in: &$0) }.label(.browser, text: "up"),
            Action("page-down", keys: "Page Down") { self.move(by: page, in: &$0) }
                .label(.bar, text: "next page").label(.browser, text: "down"),
            .legend("a-z", "search"),
        ]
    }

    func handle(_ key: Key, in model: inout Model) -> Bool {
        if filter.text.isEmpty, key == .character("?") || key == .character("q") {
            model.overlays.pop()
        } else if let filter = filter.edited(by: key) {
            model.overlays.replaceTop(by: HelpOverlay(filter))
        }
        return true
    }

    func line(row: Int, column: Int, at moment: Moment) -> Int? { row >= 1 && row <= moment.body.rows ? row : nil }
    func scroll(by step: Int, in model: inout Model) { move(by: step * Mouse.wheelLines, in: &model) }

    private func move(by step: Int, in model: inout Model) {
        let cursor = firstRow(of: rows(at: model.moment), at: model.moment)
        model.overlays.replaceTop(by: HelpOverlay(filter, top: cursor.moved(by: step)))
    }

    /// Returns the first visible row, which goes no further than to show the last one.
    private func firstRow(of rows: [HelpRow], at moment: Moment) -> ListCursor {
        ListCursor(top, of: rows.count - (moment.body.rows - 2) + 1)
    }

    func rows(at moment: Moment) -> [HelpRow] {
        let (columns, present) = (moment.size.columns, moment.run.present)
        // On a narrow screen, a key has no column of its own.
        let formWidth = moment.sizeClass == .narrow ? 0 : HelpOverlay.formWidth
        let sentenceWidth = columns - formWidth - HelpOverlay.margins
        return Help.groups(matching: filter.line, moment.symbols, isEtcd: present.kind.isEtcd)
            .flatMap { $0.rows(left: formWidth, right: sentenceWidth, limits: moment.run.limits) }
    }

    func draw(_ moment: Moment, on canvas: inout Canvas) {
        let rows = rows(at: moment)
        let visible = rows.dropFirst(firstRow(of: rows, at: moment).index).prefix(moment.body.rows - 2)
        let part = visible.count < rows.count ? "\(visible.startIndex + 1) to \(visible.endIndex) of \(rows.count)" : ""
        let title = filter.text.isEmpty ? "Help" : "Help on '\(filter.line)'"
        canvas.draw(moment.framed(moment.body, title: title, note: part), row: 1, column: 0)
        for (offset, row) in visible.enumerated() {
            draw(row, at: 2 + offset, cutMark: moment.symbols.ellipsis, on: &canvas)
        }
        if rows.isEmpty { canvas.write("nothing has this name", row: 2, column: 2, style: .faint) }
    }

    private func draw(_ row: HelpRow, at number: Int, cutMark mark: String, on canvas: inout Canvas) {
        let edge = canvas.size.columns - 1
        if row.isHeading {
            canvas.write(row.left, row: number, column: 2, style: .plain.bold, limit: edge - 2)
            return
        }
        let isNarrow = SizeClass(canvas.size) == .narrow
        let room = edge - (isNarrow ? 3 : 4)
        canvas.write(
            row.left, row: number, column: isNarrow ? 3 : 4, style: row.isImpossible ? .faint : .plain.bold,
            limit: room, cutMark: mark)
        let column = isNarrow ? 5 : 32
        canvas.write(
            row.right, row: number, column: column, style: row.isImpossible ? .faint : .plain, limit: edge - column,
            cutMark: mark)
    }
}

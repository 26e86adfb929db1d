import Canvas
import Moment
import Painter
import Script
import Views

/// The first page of the help: the most useful keys that work now, each with its effect on this cluster.
final class ActionList: Overlay {
    let traits: OverlayTraits = OverlayTraits(covers: .body)
    private let chosen: Int?

    init(chosen: Int? = nil) { self.chosen = chosen }

    func buttons(at moment: Moment) -> [Button] { sheet(at: moment).buttons }

    func actions(at moment: Moment) -> [Action] {
        [
            Action("close", keys: "Esc") { $0.overlays.pop() }.closing(),
            Action("up", keys: "Up") { self.scroll(by: -1, in: &$0) }.label(.browser, text: "up"),
            Action("down", keys: "Down") { self.scroll(by: 1, in: &$0) }
                .label(.bar, text: chosen == nil ? "choose one" : nil).label(.browser, text: "down"),
            Action("accept", keys: "Enter") { self.trigger(self.chosen, in: &$0) }
                .label(.bar, text: chosen == nil ? nil : "do it").label(.browser, text: "do it"),
            Action("all-help", keys: "Tab", "Page Down") { $0.overlays.show(HelpOverlay()) }
                .label(.bar, text: "all keys and commands").label(.browser, text: "all help"),
            Action("search", shownAs: "a-z") { $0.overlays.show(HelpOverlay()) }.label(.bar, text: "search"),
        ]
    }

    /// Letters and `/` search the whole help, and never act. Digits and symbols close the help, and act.
    func handle(_ key: Key, in model: inout Model) -> Bool {
        model.overlays.pop()
        let isBound = Action.bound(to: key, at: model.moment) != nil
        switch key {
        case .character("?"), .character("q"): break
        case .character("/"): model.overlays.push(HelpOverlay())
        case .left, .right: model.press(key)
        case .paste: return HelpOverlay().handle(key, in: &model)
        case .character(let letter) where !letter.isLetter && isBound: model.press(key)
        case .character(let letter): model.overlays.push(HelpOverlay(LineEditor(String(letter))))
        default: model.overlays.push(ActionList(chosen: key == .backspace ? nil : chosen))
        }
        return true
    }

    func click(_ target: MouseTarget?, in model: inout Model) {
        if case .line(let index) = target { trigger(index, in: &model) }
    }

    func scroll(by step: Int, in model: inout Model) {
        let index =
            chosen == nil && step > 0
            ? 0 : ListCursor(chosen ?? 0, of: buttons(at: model.moment).count).moved(by: step, wraps: true)
        model.overlays.replaceTop(by: ActionList(chosen: index))
    }

    private func trigger(_ index: Int?, in model: inout Model) {
        model.overlays.pop()
        if let index, let action = buttons(at: model.moment).dropFirst(index).first?.action { model.trigger(action) }
    }

    private func sheet(at moment: Moment) -> HelpSheet { HelpSheet(moment, height: moment.body.rows - 2) }

    /// Returns the rows in sight. With the last key, the signs after it come into sight.
    private func visibleRows(of sheet: HelpSheet, at moment: Moment) -> Range<Int> {
        let row = chosen.flatMap(sheet.row(ofKey:)) ?? 0
        let height = moment.body.rows - 2
        let first = chosen == sheet.buttons.count - 1 ? row : row - height / 2
        return sheet.rows.indices.dropFirst(max(0, min(first, sheet.rows.count - height))).prefix(height)
    }

    func draw(_ moment: Moment, on canvas: inout Canvas) {
        let sheet = sheet(at: moment)
        let visible = visibleRows(of: sheet, at: moment)
        let note = visible.upperBound < sheet.rows.count ? "more below" : ""
        canvas.draw(moment.framed(moment.body, title: "Help: what you can do now", note: note), row: 1, column: 0)
        let width = (moment.size.columns - 2) / sheet.columnCount
        for (row, lines) in zip(2..., sheet.rows[visible]) {
            for (place, line) in lines.enumerated() {
                let room = (lines.count == 1 ? moment.size.columns - 2 : width) - 2
                let text = text(of: line, in: sheet, columns: room)
                canvas.write(
                    text, row: row, column: 2 + place * width, limit: room + 1, cutMark: moment.symbols.ellipsis)
            }
        }
    }

    private func text(of line: HelpSheet.Line, in sheet: HelpSheet, columns: Int) -> StyledText {
        switch line {
        case .empty: return []
        case .text(let text): return text
        case .heading(let title):
            let rule = String(repeating: "─", count: max(0, columns - title.count - 1))
            return [(title + " ", .faint), (rule, Style(.shade))]
        case .key(let index):
            let button = sheet.buttons[index]
            let name = (button.name + " ").padded(to: "Space  ".count)
            let style = Style.plain.filled(if: index == chosen)
            return [(name, style.bold), (button.effect, style)]
        }
    }

    func line(row: Int, column: Int, at moment: Moment) -> Int? {
        let sheet = sheet(at: moment)
        guard row >= 2, let lines = sheet.rows[visibleRows(of: sheet, at: moment)].dropFirst(row - 2).first else {
            return nil
        }
        let place = min(lines.count - 1, column * sheet.columnCount / moment.size.columns)
        return if case .key(let index) = lines[place] { index } else { nil }
    }
    func chosenLine(at moment: Moment) -> String? { chosen.flatMap { buttons(at: moment).dropFirst($0).first?.effect } }
}

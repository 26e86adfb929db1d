import Canvas
import DashboardState
import Drawing
import Script
import TextColumns

/// The first page of the help: the most useful keys that work now, each with its effect on this cluster.
final class ActionList: Overlay {
    let traits: OverlayTraits = OverlayTraits(covers: .body)
    private let chosen: Int?

    init(chosen: Int? = nil) { self.chosen = chosen }

    func buttons(at moment: Moment) -> [Button] { sheet(at: moment).buttons }

    func actions(at moment: Moment) -> [Action] {
        [
            Action(.close) { $0.overlays.pop() }.closing(),
            Action(.up) { self.scroll(by: -1, in: &$0) }.label(.browser, text: "up"),
            Action(.down) { self.scroll(by: 1, in: &$0) }
                .label(.bar, text: chosen == nil ? "choose one" : nil).label(.browser, text: "down"),
            Action(.accept) { self.trigger(self.chosen, in: &$0) }
                .label(.bar, text: chosen == nil ? nil : "do it").label(.browser, text: "do it"),
            Action(.nextSection, also: ["Page Down"]) { $0.overlays.show(HelpOverlay()) }
                .label(.bar, text: "all keys and commands").label(.browser, text: "all help"),
            Action(.search, keys: [], shownAs: "a-z") { $0.overlays.show(HelpOverlay()) }.label(.bar, text: "search"),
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
        guard let index, let button = buttons(at: model.moment).dropFirst(index).first, let action = button.action
        else { return }
        model.trigger(action, button.argument)
    }

    private static let title = "Help: what you can do now"

    private func sheet(at moment: Moment) -> HelpSheet { HelpSheet(moment, height: ViewFrame.height(at: moment)) }

    /// Returns the frame, whose lines are the sheet's rows. With the last key, the signs after it come into sight.
    private func frame(of sheet: HelpSheet, at moment: Moment) -> ViewFrame {
        var frame = ViewFrame(moment, title: ActionList.title)
        let width = moment.size.columns / sheet.columnCount
        frame.lines = sheet.rows.map { lines in
            let room = lines.count == 1 ? frame.width : width - 2
            return ViewFrame.Line(
                lines.enumerated().flatMap { place, line -> StyledText in
                    let text = text(of: line, in: sheet, columns: room)
                    return place == lines.count - 1 ? text : text + [("".padded(to: width - text.width), .plain)]
                })
        }
        let row = chosen.flatMap(sheet.row(ofKey:)) ?? 0
        frame.scrolling = .from(line: chosen == sheet.buttons.count - 1 ? row : row - frame.height / 2)
        return frame
    }

    func draw(_ moment: Moment, on canvas: inout Canvas) {
        let sheet = sheet(at: moment)
        let frame = frame(of: sheet, at: moment)
        frame.draw(on: &canvas)
        let width = moment.size.columns / sheet.columnCount
        for (row, lines) in zip(frame.inside.rows, sheet.rows[frame.visible]) {
            for (place, line) in lines.enumerated() {
                guard case .key(let index) = line, index == chosen else { continue }
                ViewFrame.select(row: row, columns: place * width..<(place + 1) * width, on: &canvas)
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
            return [(name, .plain.bold), (button.effect.cut(to: columns + 1 - name.width), .plain)]
        }
    }

    func line(row: Int, column: Int, at moment: Moment) -> Int? {
        let sheet = sheet(at: moment)
        guard let lines = frame(of: sheet, at: moment).line(atRow: row).map({ sheet.rows[$0] }) else { return nil }
        let place = min(lines.count - 1, column * sheet.columnCount / moment.size.columns)
        return if case .key(let index) = lines[place] { index } else { nil }
    }
    func chosenLine(at moment: Moment) -> String? { chosen.flatMap { buttons(at: moment).dropFirst($0).first?.effect } }
}

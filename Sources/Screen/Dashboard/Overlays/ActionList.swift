import Canvas
import Moment
import Script
import Views

/// The first page of the help: the most useful keys that work now, each with its effect on this cluster.
final class ActionList: Overlay {
    let traits: OverlayTraits = OverlayTraits(covers: .body)
    private let chosen: Int?

    /// The list fills the window. In a window with less room than this, it scrolls.
    private static let leastCount = 18

    init(chosen: Int? = nil) { self.chosen = chosen }

    func buttons(at moment: Moment) -> [Button] {
        let all = Surface.help.buttons(at: moment)
        return all.dropLast().prefix(max(ActionList.leastCount, moment.body.rows - 2) - 1) + all.suffix(1)
    }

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
        let index = chosen == nil && step > 0 ? 0 : box(at: model.moment).cursor.moved(by: step, wraps: true)
        model.overlays.replaceTop(by: ActionList(chosen: index))
    }

    private func trigger(_ index: Int?, in model: inout Model) {
        model.overlays.pop()
        if let index, let action = buttons(at: model.moment).dropFirst(index).first?.action { model.trigger(action) }
    }

    private func box(at moment: Moment) -> ListBox {
        let items = buttons(at: moment).map { (name: $0.name, text: $0.effect) }
        let nameWidth = items.reduce(5) { max($0, $1.name.count) }
        return ListBox(moment: moment, items: items, chosen: chosen, columns: (2, nameWidth + 4), margin: 1)
    }

    func draw(_ moment: Moment, on canvas: inout Canvas) {
        let box = box(at: moment)
        let part = "\(box.visible.lowerBound + 1) to \(box.visible.upperBound) of \(box.items.count)"
        let mentionsPanes = moment.size.columns >= 80 && moment.lens == nil && !moment.display.hasButtons
        let panes = mentionsPanes ? "after Esc: Tab next pane, + enlarge it" : ""
        box.draw(
            title: "Help: what you can do now", note: box.visible.count < box.items.count ? part : panes, on: &canvas)
    }

    func line(row: Int, column: Int, at moment: Moment) -> Int? { box(at: moment).item(row: row) }
    func chosenLine(at moment: Moment) -> String? { chosen.flatMap { buttons(at: moment).dropFirst($0).first?.effect } }
}

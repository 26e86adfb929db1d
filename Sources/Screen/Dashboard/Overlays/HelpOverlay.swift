import Canvas
import DashboardState
import Drawing
import RaftEvents
import Script
import TextColumns

/// The whole help, which typing filters: keys and commands on the left, explanations on the right. A narrow terminal
/// shows them below each other.
final class HelpOverlay: Overlay {
    private let filter: LineEditor
    /// The index of the first visible row.
    private let top: Int

    /// The most columns for keys and commands, and the columns between them and their sentences.
    private static let formWidthMax = 27
    private static let gap = 2

    init(_ filter: LineEditor = LineEditor(), top: Int = 0) { (self.filter, self.top) = (filter, top) }

    /// Returns the help, scrolled to the commands.
    static func commands(at moment: Moment) -> HelpOverlay {
        HelpOverlay(
            top: HelpOverlay().topics(at: moment).prefix { $0.name != "commands" }.reduce(0) { $0 + $1.lines.count })
    }

    var traits: OverlayTraits { OverlayTraits(covers: .body, field: ("help: ", "a word in the help", filter)) }

    func actions(at moment: Moment) -> [Action] {
        let page = ViewFrame.height(at: moment)
        return [
            Action(.close, also: ["Enter"]) { $0.overlays.pop() }.closing(),
            Action(.up) { self.move(by: -1, in: &$0) },
            Action(.down) { self.move(by: 1, in: &$0) }.label(.bar, text: "scroll"),
            Action(.pageUp) { self.move(by: -page, in: &$0) }.label(.browser, text: "up"),
            Action(.pageDown) { self.move(by: page, in: &$0) }
                .label(.bar, text: "next page").label(.browser, text: "down"),
            Action(.nextSection, body: goToNextTopic).label(.bar, text: "next topic"),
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
        model.overlays.replaceTop(by: HelpOverlay(filter, top: frame(at: model.moment).visible.lowerBound + step))
    }

    private func goToNextTopic(in model: inout Model) {
        let frame = frame(at: model.moment)
        let starts = topics(at: model.moment).reduce(into: [0]) { $0.append($0[$0.count - 1] + $1.lines.count) }
        let isAtEnd = frame.visible.upperBound == frame.lines.count
        let next = isAtEnd ? nil : starts.first { $0 > frame.visible.lowerBound }
        model.overlays.replaceTop(by: HelpOverlay(filter, top: next ?? 0))
    }

    /// Returns the lines of each topic that has what the user searches for.
    private func topics(at moment: Moment) -> [(name: String, lines: [ViewFrame.Line])] {
        let isEtcd = moment.run.present.kind.isEtcd
        return Help.topics(matching: filter.line, moment.symbols, isEtcd: isEtcd, course: moment.plan.parts).map {
            topic in
            (topic.name, topic.groups.flatMap { lines(of: $0, at: moment) })
        }
    }

    /// Returns a group's lines. Its first column is as wide as its own forms need. On a narrow screen, a form has a row
    /// of its own.
    private func lines(of group: HelpGroup, at moment: Moment) -> [ViewFrame.Line] {
        let widths = group.entries.map { $0.form.width }.filter { $0 <= HelpOverlay.formWidthMax }
        let formWidth = moment.sizeClass == .narrow ? 0 : widths.max() ?? 0
        let start = formWidth + HelpOverlay.gap
        return group.rows(left: formWidth, right: moment.size.columns - 2 - start, limits: moment.run.limits).map {
            row in
            guard !row.isHeading else { return ViewFrame.Line([(row.left, .faint)], isHeading: true) }
            let style: Style = row.isImpossible ? .faint : .plain
            return ViewFrame.Line([
                (row.left.padded(to: start), row.isImpossible ? style : style.bold), (row.right, style),
            ])
        }
    }

    func frame(at moment: Moment) -> ViewFrame {
        var frame = ViewFrame(moment, title: filter.text.isEmpty ? "Help" : "Help on '\(filter.line)'")
        frame.lines = topics(at: moment).flatMap { $0.lines }
        frame.scrolling = .from(line: top)
        frame.lack = "Nothing has this name."
        return frame
    }

    func draw(_ moment: Moment, on canvas: inout Canvas) { frame(at: moment).draw(on: &canvas) }
}

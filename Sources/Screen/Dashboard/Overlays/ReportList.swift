import Canvas
import Moment
import Views

/// The result of a test or of the course. Enter starts the selected suggestion.
final class ReportList: Overlay {
    private let report: CourseReport
    private let chosen: Int

    /// A line of the list, with the index of the suggestion that it belongs to.
    private typealias Line = (text: String, style: Style, suggestion: Int?)

    init(_ report: CourseReport, chosen: Int? = nil) {
        self.report = report
        self.chosen = chosen ?? report.advised
    }

    var traits: OverlayTraits {
        .init(covers: .body, passes: .globalKeys, browserForm: .report(report, chosen: chosen))
    }

    func actions(at moment: Moment) -> [Action] {
        [
            Action("close", keys: "Esc", "q", "p", "Page Up") { $0.overlays.pop() }.closing(),
            Action("up", keys: "Up") { self.scroll(by: -1, in: &$0) },
            Action("down", keys: "Down") { self.scroll(by: 1, in: &$0) }.label(.bar, text: "choose"),
            Action("top", keys: "Home") { self.scroll(by: -self.chosen, in: &$0) },
            Action("bottom", keys: "End") { self.scroll(by: self.report.suggestions.count, in: &$0) },
            Action("accept", keys: "Enter", "Page Down", "n") { self.follow(self.chosen, in: &$0) }
                .label(.bar, .browser, text: "open", isPrimary: true),
            Action("course", keys: "s") { $0.overlays.show(LessonList(at: $0.moment)) }.label(.bar, text: "course"),
            // Otherwise the Enter after a typed command would start a lesson.
            Action("command", keys: ":") { $0.openPrompt() },
        ] + report.suggestions.indices.map { index in Action("suggestion \(index)") { self.follow(index, in: &$0) } }
    }

    private func follow(_ index: Int, in model: inout Model) {
        let route = report.suggestions[index].route
        guard let first = route.first else {
            return model.overlays.show(ReportList(CourseReport(ofCourseIn: model.classroom.plan)))
        }
        model.overlays.closeAll()
        model.classroom.plan.route = route
        model.replaceCluster(by: .lesson(first.name, step: 1))
    }

    func click(_ target: MouseTarget?, in model: inout Model) {
        guard case .line(let index) = target else { return }
        index == chosen ? follow(index, in: &model) : scroll(by: index - chosen, in: &model)
    }

    func scroll(by step: Int, in model: inout Model) {
        let cursor = ListCursor(chosen, of: report.suggestions.count)
        model.overlays.replaceTop(by: ReportList(report, chosen: cursor.moved(by: step)))
    }

    /// Returns the lines that fit. The list scrolls as late as possible, so that the summary stays in sight.
    private func visibleLines(at moment: Moment) -> ArraySlice<Line> {
        func wrapped(_ text: String, indent: String = "", _ style: Style, of suggestion: Int?) -> [Line] {
            Glyph.wrapped(text, columns: moment.size.columns - 4 - indent.count).map {
                (indent + $0, style, suggestion)
            }
        }
        var lines = wrapped(report.summary, .plain.bold, of: nil) + [("", .plain, nil)]
        for (index, suggestion) in report.suggestions.enumerated() {
            lines += wrapped(suggestion.text, index == chosen ? .plain.bold.filled : .plain.bold, of: index)
            lines += suggestion.reasons.flatMap { wrapped($0, indent: "  ", .plain, of: index) }
        }
        let room = max(1, moment.body.rows - 2)
        let own = lines.indices.filter { lines[$0].suggestion == chosen }.prefix(room)
        return lines[ListCursor(own.last ?? 0, of: lines.count).visible(in: room, isCentred: false)]
    }

    func draw(_ moment: Moment, on canvas: inout Canvas) {
        let lines = visibleLines(at: moment)
        let hasMore = lines.last?.suggestion != report.suggestions.count - 1
        let frame = moment.framed(moment.body, title: report.title, note: hasMore ? "more below" : "")
        canvas.draw(frame, row: 1, column: 0)
        for (row, line) in zip(2..., lines) { canvas.write(line.text, row: row, column: 2, style: line.style) }
    }

    func line(row: Int, column: Int, at moment: Moment) -> Int? {
        row < 2 ? nil : visibleLines(at: moment).dropFirst(row - 2).first?.suggestion
    }

    func chosenLine(at moment: Moment) -> String? {
        let suggestion = report.suggestions[chosen]
        let summary = chosen == report.advised ? [report.summary] : []
        return (summary + [suggestion.text] + suggestion.reasons).joined(separator: "\n")
    }
}

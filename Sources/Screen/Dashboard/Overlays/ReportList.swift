import Canvas
import DashboardState
import Drawing
import TextColumns

/// The result of a test or of the course. Enter starts the selected suggestion.
final class ReportList: Overlay {
    private let report: CourseReport
    private let chosen: Int

    init(_ report: CourseReport, chosen: Int? = nil) {
        self.report = report
        self.chosen = chosen ?? report.advised
    }

    var traits: OverlayTraits {
        .init(covers: .body, passes: .globalKeys, browserForm: .report(report, chosen: chosen))
    }

    func actions(at moment: Moment) -> [Action] {
        [
            Action(.close, also: ["q", "p", "Page Up"]) { $0.overlays.pop() }.closing(),
            Action(.up) { self.scroll(by: -1, in: &$0) },
            Action(.down) { self.scroll(by: 1, in: &$0) }.label(.bar, text: "choose"),
            Action(.top) { self.scroll(by: -self.chosen, in: &$0) },
            Action(.bottom) { self.scroll(by: self.report.suggestions.count, in: &$0) },
            Action(.accept, also: ["Page Down", "n"]) { self.follow(self.chosen, in: &$0) }
                .label(.bar, .browser, text: "open", isPrimary: true),
            Action(.lessons) { $0.overlays.show(LessonList(at: $0.moment)) }.label(.bar, text: "course"),
            // Otherwise the Enter after a typed command would start a lesson.
            Action(.command) { $0.openPrompt() },
        ] + report.suggestions.indices.map { index in Action(.suggestion, "\(index)") { self.follow(index, in: &$0) } }
    }

    private func follow(_ index: Int, in model: inout Model) {
        let route = report.suggestions[index].route
        guard let first = route.first else {
            return model.overlays.show(ReportList(CourseReport(ofCourseIn: model.classroom.plan)))
        }
        model.overlays.closeAll()
        model.classroom.plan.route = route
        model.open(first)
    }

    func click(_ target: MouseTarget?, in model: inout Model) {
        guard case .line(let index) = target else { return }
        index == chosen ? follow(index, in: &model) : scroll(by: index - chosen, in: &model)
    }

    func scroll(by step: Int, in model: inout Model) {
        let cursor = ListCursor(chosen, of: report.suggestions.count)
        model.overlays.replaceTop(by: ReportList(report, chosen: cursor.moved(by: step)))
    }

    private func frame(at moment: Moment) -> ViewFrame {
        var frame = ViewFrame(moment, title: report.title)
        func wrapped(_ text: String, indent: String = "", _ style: Style, of suggestion: Int?) -> [ViewFrame.Line] {
            Glyph.wrapped(text, columns: frame.width - indent.count).map {
                ViewFrame.Line([(indent + $0, style)], item: suggestion)
            }
        }
        var lines = wrapped(report.summary, .plain.bold, of: nil) + [ViewFrame.Line([])]
        for (index, suggestion) in report.suggestions.enumerated() {
            lines += wrapped(suggestion.text, .plain.bold, of: index)
            lines += suggestion.reasons.flatMap { wrapped($0, indent: "  ", .plain, of: index) }
        }
        frame.lines = lines
        frame.chosen = chosen
        // The summary stays in sight as long as possible.
        frame.scrolling = .late
        return frame
    }

    func draw(_ moment: Moment, on canvas: inout Canvas) { frame(at: moment).draw(on: &canvas) }

    func line(row: Int, column: Int, at moment: Moment) -> Int? { frame(at: moment).item(atRow: row) }

    func chosenLine(at moment: Moment) -> String? {
        let suggestion = report.suggestions[chosen]
        let summary = chosen == report.advised ? [report.summary] : []
        return (summary + [suggestion.text] + suggestion.reasons).joined(separator: "\n")
    }
}

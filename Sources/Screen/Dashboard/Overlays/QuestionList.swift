import Canvas
import DashboardState
import Drawing
import Lessons
import TextColumns

/// The list of frequent questions, which typing filters. Enter plays the chosen answer.
final class QuestionList: Overlay {
    private let filter: LineEditor
    private let questions: [FrequentQuestion]
    private let chosen: Int

    init(_ filter: LineEditor, chosen: Int = 0) {
        (self.filter, self.chosen) = (filter, chosen)
        questions = FrequentQuestion.matching(filter.line)
    }

    var traits: OverlayTraits {
        let field = ("faq: ", "words of your question", filter)
        return OverlayTraits(covers: .body, field: field, browserForm: .questions(questions, chosen: chosen))
    }

    func actions(at moment: Moment) -> [Action] {
        let page = ViewFrame.height(at: moment) - 1
        return [
            Action(.close) { $0.overlays.pop() }.closing(),
            Action(.up) { self.scroll(by: -1, in: &$0) },
            Action(.down) { self.scroll(by: 1, in: &$0) }.label(.bar, text: "choose"),
            Action(.pageUp) { self.scroll(by: -page, in: &$0) },
            Action(.pageDown) { self.scroll(by: page, in: &$0) },
            Action(.accept) { self.click(.line(self.chosen), in: &$0) }
                .label(.bar, .browser, text: "play the answer", isPrimary: true),
        ]
    }

    func handle(_ key: Key, in model: inout Model) -> Bool {
        if let filter = filter.edited(by: key) { model.overlays.replaceTop(by: QuestionList(filter)) }
        return true
    }

    func click(_ target: MouseTarget?, in model: inout Model) {
        guard case .line(let index) = target, index < questions.count else { return }
        model.overlays.pop()
        model.visit(questions[index].answer.name)
    }

    func scroll(by step: Int, in model: inout Model) {
        model.overlays.replaceTop(
            by: QuestionList(filter, chosen: ListCursor(chosen, of: questions.count).moved(by: step)))
    }

    private func frame(at moment: Moment) -> ViewFrame {
        var frame = ViewFrame(moment, title: "Questions: type a word")
        let indent = 4
        frame.lines = questions.enumerated().flatMap { index, question in
            Glyph.wrapped(question.text, columns: frame.width - indent).enumerated().map { row, text in
                let number = (row == 0 ? "\(question.number)" : "").padded(to: indent)
                return ViewFrame.Line([(number, .faint), (text, .plain)], item: index)
            }
        }
        frame.chosen = chosen
        frame.note = moment.fateOfCluster ?? ""
        frame.lack = "No question has these words."
        return frame
    }

    func draw(_ moment: Moment, on canvas: inout Canvas) { frame(at: moment).draw(on: &canvas) }

    func line(row: Int, column: Int, at moment: Moment) -> Int? { frame(at: moment).item(atRow: row) }
    func chosenLine(at moment: Moment) -> String? { questions.dropFirst(chosen).first?.text }
}

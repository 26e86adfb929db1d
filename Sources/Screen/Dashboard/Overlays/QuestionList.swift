import Canvas
import Lessons
import Moment
import Painter
import Views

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
        [
            Action("close", keys: "Esc") { $0.overlays.pop() }.closing(),
            Action("up", keys: "Up") { self.scroll(by: -1, in: &$0) },
            Action("down", keys: "Down") { self.scroll(by: 1, in: &$0) }.label(.bar, text: "choose"),
            Action("accept", keys: "Enter", "Page Down") { self.click(.line(self.chosen), in: &$0) }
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
        model.overlays.replaceTop(by: QuestionList(filter, chosen: box(at: model.moment).cursor.moved(by: step)))
    }

    private func box(at moment: Moment) -> ListBox {
        let items = questions.map { (name: "\($0.number)", text: $0.text) }
        return ListBox(
            moment: moment, items: items, chosen: chosen, columns: (2, 6), itemRows: moment.size.isUpright ? 2 : 1)
    }

    func draw(_ moment: Moment, on canvas: inout Canvas) {
        let box = box(at: moment)
        let note = box.visible.count < questions.count ? "\(box.visible.count) of \(questions.count)" : ""
        box.draw(title: "Questions: type a word", note: moment.fateOfCluster ?? note, on: &canvas)
        if questions.isEmpty { canvas.write("No question has these words.", row: 2, column: 2, style: .faint) }
    }

    func line(row: Int, column: Int, at moment: Moment) -> Int? { box(at: moment).item(row: row) }
    func chosenLine(at moment: Moment) -> String? { questions.dropFirst(chosen).first?.text }
}

import Canvas
import Moment
import Views

/// The list of lessons. Enter starts the chosen one.
final class LessonList: Overlay {
    private let chosen: Int

    private init(chosen: Int) { self.chosen = chosen }

    /// Selects the next lesson.
    init(at moment: Moment) {
        let plan = moment.plan
        let next =
            moment.presentation.flatMap { plan.part(after: $0.name) } ?? plan.parts.first { !plan.isFinished($0) }
        chosen = plan.parts.firstIndex { $0 == next } ?? 0
    }

    var traits: OverlayTraits { .init(covers: .body, passes: .globalKeys, browserForm: .lessons(chosen: chosen)) }

    func actions(at moment: Moment) -> [Action] {
        let cursor = box(at: moment).cursor
        func choice(_ id: String, key: String, _ index: Int) -> Action {
            Action(id, keys: key) { $0.overlays.replaceTop(by: LessonList(chosen: index)) }
        }
        return [
            Action("close", keys: "Esc", "s", "q") { $0.overlays.pop() }.closing(),
            choice("up", key: "Up", cursor.moved(by: -1, wraps: true)),
            choice("down", key: "Down", cursor.moved(by: 1, wraps: true)).label(.bar, text: "choose"),
            choice("top", key: "Home", 0),
            choice("bottom", key: "End", cursor.count - 1),
            Action("accept", keys: "Enter", "Page Down", body: start)
                .label(.bar, text: "start the lesson").label(.browser, text: "start", isPrimary: true),
            // Otherwise the Enter after a typed command would start a lesson.
            Action("command", keys: ":") { $0.openPrompt() },
        ]
    }

    private func start(in model: inout Model) {
        let name = model.classroom.plan.parts[chosen].name
        model.overlays.pop()
        model.classroom.plan.chosen.isEmpty ? model.effects.append(.lesson(name, step: 1)) : model.visit(name)
    }

    func click(_ target: MouseTarget?, in model: inout Model) {
        guard case .line(let index) = target else { return }
        index == chosen ? start(in: &model) : model.overlays.replaceTop(by: LessonList(chosen: index))
    }

    func scroll(by step: Int, in model: inout Model) {
        model.overlays.replaceTop(by: LessonList(chosen: box(at: model.moment).cursor.moved(by: step)))
    }

    private func box(at moment: Moment) -> ListBox {
        let isNarrow = moment.isNarrow
        return ListBox(
            moment: moment, items: moment.plan.parts.enumerated().map { (isNarrow ? "\($0 + 1)" : $1.name, $1.title) },
            chosen: chosen, columns: (3, isNarrow ? 6 : 25), itemRows: isNarrow ? 2 : 1, isCentred: false)
    }

    func draw(_ moment: Moment, on canvas: inout Canvas) {
        let parts = moment.plan.parts
        box(at: moment).draw(title: "Lessons", note: moment.fateOfCluster ?? "", on: &canvas) {
            moment.plan.isFinished(parts[$0])
        }
    }

    func line(row: Int, column: Int, at moment: Moment) -> Int? { box(at: moment).item(row: row) }

    func chosenLine(at moment: Moment) -> String? {
        "\(moment.plan.parts[chosen].name): \(moment.plan.parts[chosen].title)"
    }
}

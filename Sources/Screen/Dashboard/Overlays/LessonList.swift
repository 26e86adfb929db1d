import Canvas
import Lessons
import Moment
import Painter
import Views

/// The course, or the parts of a lecture. Enter starts the chosen one.
final class LessonList: Overlay {
    private let chosen: Int

    private init(chosen: Int) { self.chosen = chosen }

    /// Selects the first unfinished item from the one on the screen on, or the next part of a lecture.
    init(at moment: Moment) {
        let plan = moment.plan
        let onward = plan.parts.drop { $0.name != moment.courseItem }.first { !plan.isFinished($0) }
        let next = (plan.chosen.isEmpty ? onward : moment.nextItem) ?? plan.parts.first { !plan.isFinished($0) }
        chosen = plan.parts.firstIndex { $0 == next } ?? 0
    }

    var traits: OverlayTraits { .init(covers: .body, passes: .globalKeys, browserForm: .lessons(chosen: chosen)) }

    func actions(at moment: Moment) -> [Action] {
        let parts = moment.plan.parts
        let cursor = ListCursor(chosen, of: parts.count)
        let nextChapter = parts[chosen...].firstIndex { $0.chapter != parts[chosen].chapter }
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
                .label(.bar, text: "start the \(parts[chosen].kind.rawValue)").label(
                    .browser, text: "start", isPrimary: true),
            choice("chapter", key: "Tab", nextChapter ?? 0).label(
                .bar, text: parts.last?.chapter == "" ? nil : "next chapter"),
            // Otherwise the Enter after a typed command would start a lesson.
            Action("command", keys: ":") { $0.openPrompt() },
        ]
    }

    private func start(in model: inout Model) {
        let part = model.classroom.plan.parts[chosen]
        model.overlays.pop()
        model.classroom.plan.route = []
        let isDetour = !model.classroom.plan.chosen.isEmpty && part.kind == .lesson
        isDetour ? model.visit(part.name) : model.effects.append(.lesson(part.name, step: 1))
    }

    func click(_ target: MouseTarget?, in model: inout Model) {
        guard case .line(let index) = target else { return }
        index == chosen ? start(in: &model) : model.overlays.replaceTop(by: LessonList(chosen: index))
    }

    func scroll(by step: Int, in model: inout Model) {
        let cursor = ListCursor(chosen, of: model.classroom.plan.parts.count)
        model.overlays.replaceTop(by: LessonList(chosen: cursor.moved(by: step)))
    }

    /// Returns the box, and for each of its items the index of the part; `nil` for a heading.
    private func box(at moment: Moment) -> (box: ListBox, places: [Int?]) {
        let plan = moment.plan
        let isNarrow = moment.size.isUpright
        let parts = plan.parts
        let remarks = plan.remarks
        var (items, places): ([(name: String, text: String)], [Int?]) = ([], [])
        for (index, part) in parts.enumerated() {
            if !part.chapter.isEmpty, index == 0 || parts[index - 1].chapter != part.chapter {
                let own = parts.filter { $0.chapter == part.chapter }
                items.append((part.chapter, "\(own.count(where: plan.isFinished)) of \(own.count) finished"))
                places.append(nil)
            }
            var title = isNarrow && part.kind != .lesson ? "\(part.kind.rawValue): \(part.title)" : part.title
            if let remark = remarks[part.name] { title = "(\(remark)) \(title)" }
            items.append((isNarrow ? "\(index + 1)" : part.kind == .story ? part.kind.rawValue : part.name, title))
            places.append(index)
        }
        let box = ListBox(
            moment: moment, items: items, chosen: places.firstIndex(of: chosen), columns: (3, isNarrow ? 6 : 25),
            itemRows: isNarrow ? 2 : 1, headings: Set(places.indices.filter { places[$0] == nil }))
        return (box, places)
    }

    func draw(_ moment: Moment, on canvas: inout Canvas) {
        let ((box, places), parts) = (box(at: moment), moment.plan.parts)
        // The names of stories are too long for their column.
        let note =
            parts[chosen].kind == .story && !moment.size.isUpright ? parts[chosen].name : moment.fateOfCluster ?? ""
        box.draw(title: moment.plan.hasAnswers ? "The course" : "Lessons", note: note, on: &canvas) { item in
            places[item].map { moment.plan.isFinished(parts[$0]) } ?? false
        }
    }

    func line(row: Int, column: Int, at moment: Moment) -> Int? {
        let (box, places) = box(at: moment)
        return box.item(row: row).flatMap { places[$0] }
    }

    func chosenLine(at moment: Moment) -> String? {
        "\(moment.plan.parts[chosen].name): \(moment.plan.parts[chosen].title)"
    }
}

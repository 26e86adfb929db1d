import Canvas
import Lessons
import Moment
import Painter
import Script
import Views

/// The course, or the parts of a lecture. Typing searches them, and Enter starts the chosen one.
final class LessonList: Overlay {
    /// The index of the chosen part among the listed ones.
    private let chosen: Int
    /// `nil` while all parts are listed, and letters are keys.
    private let search: LineEditor?

    /// True if the `s` that has opened the list may be the first letter of a slowly typed command, such as `set`.
    private let mayContinueCommand: Bool

    private init(chosen: Int, search: LineEditor?, mayContinueCommand: Bool = false) {
        self.mayContinueCommand = mayContinueCommand
        self.chosen = chosen
        self.search = search
    }

    /// Selects the first unfinished item from the one on the screen on, or the next part of a lecture.
    convenience init(at moment: Moment, mayContinueCommand: Bool = false) {
        let plan = moment.plan
        let onward = plan.parts.drop { $0.name != moment.courseItem }.first { !plan.isFinished($0) }
        let next = (plan.chosen.isEmpty ? onward : moment.nextItem) ?? plan.parts.first { !plan.isFinished($0) }
        self.init(
            chosen: plan.parts.firstIndex { $0 == next } ?? 0, search: nil, mayContinueCommand: mayContinueCommand)
    }

    convenience init(searching search: LineEditor) { self.init(chosen: 0, search: search) }

    var traits: OverlayTraits {
        guard let search else {
            return .init(covers: .body, passes: .globalKeys, browserForm: .lessons(chosen: chosen))
        }
        return OverlayTraits(covers: .body, field: ("/", "a word of a lesson", search), browserForm: .cells)
    }

    /// Returns the listed parts. In a search, the one whose name begins with the word comes first.
    private func parts(at moment: Moment) -> [LecturePlan.Part] {
        guard let text = search?.line.lowercased(), !text.isEmpty else { return moment.plan.parts }
        let found = moment.plan.parts.filter { $0.matches(text) }
        func isNamed(_ part: LecturePlan.Part) -> Bool {
            part.name.split(separator: " ").contains { $0.hasPrefix(text) }
        }
        return found.filter(isNamed) + found.filter { !isNamed($0) }
    }

    private func chosenPart(at moment: Moment) -> LecturePlan.Part? { parts(at: moment).dropFirst(chosen).first }

    private func choice(_ id: String, key: String, _ index: Int) -> Action {
        Action(id, keys: key) { $0.overlays.replaceTop(by: LessonList(chosen: index, search: self.search)) }
    }

    func actions(at moment: Moment) -> [Action] {
        let parts = parts(at: moment)
        let cursor = ListCursor(chosen, of: parts.count)
        let part = chosenPart(at: moment)
        let common = [
            choice("up", key: "Up", cursor.moved(by: -1, wraps: true)),
            choice("down", key: "Down", cursor.moved(by: 1, wraps: true)).label(.bar, text: "choose"),
            Action("accept", keys: "Enter", "Page Down", body: start)
                .label(.bar, text: part.map { "start the \($0.kind.rawValue)" })
                .label(.browser, text: "start", isPrimary: true),
        ]
        guard search == nil else {
            let all = LessonList(chosen: moment.plan.parts.firstIndex { $0 == part } ?? 0, search: nil)
            return [Action("close", keys: "Esc") { $0.overlays.replaceTop(by: all) }.closing(as: "show all")] + common
        }
        let nextChapter = parts[chosen...].firstIndex { $0.chapter != part?.chapter }
        return [Action("close", keys: "Esc", "s", "q") { $0.overlays.pop() }.closing()] + common + [
            choice("top", key: "Home", 0),
            choice("bottom", key: "End", cursor.count - 1),
            choice("chapter", key: "Tab", nextChapter ?? 0)
                .label(.bar, text: parts.last?.chapter == "" ? nil : "next chapter"),
            Action("search", keys: "/") { $0.overlays.replaceTop(by: LessonList(searching: LineEditor())) }
                .label(.bar, text: "search"),
            // Otherwise the Enter after a typed command would start a lesson.
            Action("command", keys: ":") { $0.openPrompt() },
        ]
    }

    func handle(_ key: Key, in model: inout Model) -> Bool {
        let isLetter = if case .character(let letter) = key { letter.isLetter } else { false }
        guard search != nil || isLetter, let line = (search ?? LineEditor()).edited(by: key) else { return false }
        let command = "s" + String(line.text)
        let isCommand = mayContinueCommand && Vocabulary.beginsCommand(command.lowercased())
        let isWhole = Catalogue.entry(for: command) != nil
        if isCommand, isWhole || !model.classroom.plan.hasWord(beginningWith: String(line.text)) {
            model.openPrompt(command)
        } else {
            model.overlays.replaceTop(by: LessonList(chosen: 0, search: line, mayContinueCommand: isCommand))
        }
        return true
    }

    private func start(in model: inout Model) {
        guard let part = chosenPart(at: model.moment) else { return }
        model.overlays.pop()
        model.classroom.plan.route = []
        let isDetour = !model.classroom.plan.chosen.isEmpty && part.kind == .lesson
        isDetour ? model.visit(part.name) : model.replaceCluster(by: .lesson(part.name, step: 1))
    }

    func click(_ target: MouseTarget?, in model: inout Model) {
        guard case .line(let index) = target else { return }
        index == chosen ? start(in: &model) : model.overlays.replaceTop(by: LessonList(chosen: index, search: search))
    }

    func scroll(by step: Int, in model: inout Model) {
        let cursor = ListCursor(chosen, of: parts(at: model.moment).count)
        model.overlays.replaceTop(by: LessonList(chosen: cursor.moved(by: step), search: search))
    }

    /// Returns the box, and for each of its items the index of the part; `nil` for a heading.
    private func box(at moment: Moment) -> (box: ListBox, places: [Int?]) {
        let plan = moment.plan
        let isNarrow = moment.size.isUpright
        let parts = parts(at: moment)
        let remarks = plan.remarks
        var (items, places): ([(name: String, text: String)], [Int?]) = ([], [])
        for (index, part) in parts.enumerated() {
            let beginsChapter = !part.chapter.isEmpty && (index == 0 || parts[index - 1].chapter != part.chapter)
            if beginsChapter, search == nil {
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
        let ((box, places), parts) = (box(at: moment), parts(at: moment))
        // The names of stories are too long for their column.
        let story = chosenPart(at: moment).flatMap { $0.kind == .story && !moment.size.isUpright ? $0.name : nil }
        let title = moment.plan.hasAnswers ? "The course" : "Lessons"
        box.draw(title: title, note: story ?? moment.fateOfCluster ?? "", on: &canvas) { item in
            places[item].map { moment.plan.isFinished(parts[$0]) } ?? false
        }
        if parts.isEmpty { canvas.write("Nothing in the list has these words.", row: 2, column: 2, style: .faint) }
        guard let omission = moment.plan.omission else { return }
        // The frame's lower edge is in sight wherever the list is scrolled to.
        canvas.write(
            " \(omission) ", row: moment.body.rows, column: 2, style: .plain.bold, limit: moment.size.columns - 4,
            cutMark: moment.symbols.ellipsis)
    }

    func line(row: Int, column: Int, at moment: Moment) -> Int? {
        let (box, places) = box(at: moment)
        return box.item(row: row).flatMap { places[$0] }
    }

    func chosenLine(at moment: Moment) -> String? { chosenPart(at: moment).map { "\($0.name): \($0.title)" } }
}

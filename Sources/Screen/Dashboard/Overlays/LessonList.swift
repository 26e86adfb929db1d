import Canvas
import DashboardState
import Drawing
import Lessons
import Script
import TextColumns

/// The course, or the parts of a lecture. Typing searches them, and Enter starts the chosen one.
final class LessonList: Overlay {
    /// The index of the chosen part among the listed ones.
    private let chosen: Int
    /// `nil` while all parts are listed, and letters are keys.
    private let search: LineEditor?

    /// True if the `s` that has opened the list may be the first letter of a slowly typed command, such as `set`.
    private let mayContinueCommand: Bool

    /// True if the list has opened by itself, so that a presenter's clicker must be able to pass it.
    private let isOffered: Bool

    private init(chosen: Int, search: LineEditor?, mayContinueCommand: Bool = false, isOffered: Bool = false) {
        self.isOffered = isOffered
        self.mayContinueCommand = mayContinueCommand
        self.chosen = chosen
        self.search = search
    }

    /// Selects the next part of a lecture. For a student, it selects the first unfinished item from the one on the screen
    /// on, or else the lesson that was left.
    convenience init(at moment: Moment, mayContinueCommand: Bool = false, isOffered: Bool = false) {
        let plan = moment.plan
        let onward = plan.parts.drop { $0.name != moment.courseItem }.first { !plan.isFinished($0) }
        let next =
            (plan.chosen.isEmpty ? onward ?? plan.leftPart : moment.nextItem)
            ?? plan.parts.first { !plan.isFinished($0) }
        self.init(
            chosen: plan.parts.firstIndex { $0 == next } ?? 0, search: nil, mayContinueCommand: mayContinueCommand,
            isOffered: isOffered)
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

    private func choice(_ id: ActionID, _ index: Int) -> Action {
        Action(id) {
            $0.overlays.replaceTop(by: LessonList(chosen: index, search: self.search, isOffered: self.isOffered))
        }
    }

    func actions(at moment: Moment) -> [Action] {
        let parts = parts(at: moment)
        let cursor = ListCursor(chosen, of: parts.count)
        let part = chosenPart(at: moment)
        let page = ViewFrame.height(at: moment) - 1
        let common = [
            choice(.up, cursor.moved(by: -1, wraps: true)),
            choice(.down, cursor.moved(by: 1, wraps: true)).label(.bar, text: "choose"),
            choice(.pageUp, cursor.moved(by: -page)),
            isOffered ? Action(.pageDown, body: start) : choice(.pageDown, cursor.moved(by: page)),
            Action(.accept, body: start)
                .label(.bar, text: part.map { "start the \($0.noun)" })
                .label(.browser, text: "start", isPrimary: true),
        ]
        guard search == nil else {
            let all = LessonList(chosen: moment.plan.parts.firstIndex { $0 == part } ?? 0, search: nil)
            return [Action(.close) { $0.overlays.replaceTop(by: all) }.closing(as: "show all")] + common
        }
        let nextChapter = parts[chosen...].firstIndex { $0.chapter != part?.chapter }
        return [Action(.close, also: ["s", "q"]) { $0.overlays.pop() }.closing()] + common + [
            choice(.top, 0),
            choice(.bottom, cursor.count - 1),
            choice(.nextSection, nextChapter ?? 0)
                .label(.bar, text: parts.last?.chapter == "" ? nil : "next chapter"),
            Action(.search) { $0.overlays.replaceTop(by: LessonList(searching: LineEditor())) }
                .label(.bar, text: "search"),
            // Otherwise the Enter after a typed command would start a lesson.
            Action(.command) { $0.openPrompt() },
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
        isDetour ? model.visit(part.name) : model.open(part)
    }

    func click(_ target: MouseTarget?, in model: inout Model) {
        guard case .line(let index) = target else { return }
        index == chosen ? start(in: &model) : model.overlays.replaceTop(by: LessonList(chosen: index, search: search))
    }

    func scroll(by step: Int, in model: inout Model) {
        let cursor = ListCursor(chosen, of: parts(at: model.moment).count)
        model.overlays.replaceTop(by: LessonList(chosen: cursor.moved(by: step), search: search))
    }

    private func frame(at moment: Moment) -> ViewFrame {
        let (plan, parts) = (moment.plan, parts(at: moment))
        var frame = ViewFrame(moment, title: plan.hasAnswers ? "The course" : "Lessons")
        let remarks = plan.remarks
        for (index, part) in parts.enumerated() {
            let beginsChapter = !part.chapter.isEmpty && (index == 0 || parts[index - 1].chapter != part.chapter)
            if beginsChapter, search == nil {
                let own = parts.filter { $0.chapter == part.chapter }
                let minutes = own.compactMap { $0.minutes }.reduce(0, +)
                let progress =
                    "  \(own.count(where: plan.isFinished)) of \(own.count) finished, \(minutes) minutes in all"
                frame.lines.append(ViewFrame.Line([(part.chapter, .plain.bold), (progress, .faint)], isHeading: true))
            }
            let rows = rows(of: part, remark: remarks[part.name], columns: frame.width, at: moment)
            frame.lines += rows.map { ViewFrame.Line($0, item: index) }
        }
        frame.chosen = chosen
        frame.note = moment.fateOfCluster ?? chosenPart(at: moment)?.name ?? ""
        frame.lack = "Nothing in the list has these words."
        frame.footnote = plan.omission.map { Glyph.wrapped($0, columns: frame.width).map { [($0, .plain.bold)] } } ?? []
        return frame
    }

    /// Returns a part's tick and title, and after them its kind and its minutes.
    private func rows(of part: LecturePlan.Part, remark: String?, columns: Int, at moment: Moment) -> [StyledText] {
        let tick = (moment.plan.isFinished(part) ? moment.symbols.tick : "").padded(to: moment.symbols.tick.width + 1)
        let time = part.minutes.map { ($0 < 10 ? "  " : " ") + "\($0) min" } ?? ""
        // A narrow window has room only for the minutes.
        let kind = moment.sizeClass == .narrow && !time.isEmpty ? "" : part.noun.padded(to: "exercise".width)
        let room = min(columns, LessonList.widthMax) - tick.width - kind.width - time.width
        let titles = Glyph.wrapped(part.title + (remark.map { " (\($0))" } ?? ""), columns: room - 1)
        // A finger needs two rows.
        let gap = moment.size.isUpright && titles.count == 1 ? [""] : []
        return (titles + gap).enumerated().map { row, title in
            guard row == 0 else { return [("".padded(to: tick.width) + title, .plain)] }
            return [(tick + title.padded(to: room), .plain), (kind + time, .faint)]
        }
    }

    /// The width beyond which a part's kind would be too far from its title.
    private static let widthMax = 86

    func draw(_ moment: Moment, on canvas: inout Canvas) { frame(at: moment).draw(on: &canvas) }

    func line(row: Int, column: Int, at moment: Moment) -> Int? { frame(at: moment).item(atRow: row) }

    func chosenLine(at moment: Moment) -> String? { chosenPart(at: moment).map { "\($0.name): \($0.title)" } }
}

import Canvas
import ClusterControl
import DashboardState
import Drawing
import KeyValue
import Lessons
import RaftEvents
import Script

/// The prompt that stays open, below its commands and their answers.
final class ConsoleOverlay: Overlay {
    private let prompt: Prompt
    private let extent: ConsoleView.Extent

    private static let overview = """
        Keys:   set x 1, get x, del x, incr x -5, cas x OLD NEW, setnx lock me, keys
        Where:  set x 1 via 2 asks only n2; get x local via 2 reads n2's own store
        Faults: kill 2, revive 2, partition, partition 1,2 | 3,4,5, heal, undo
        More:   status, log, store, faq, clear; help WORD explains a command
        """

    init(_ prompt: Prompt, _ extent: ConsoleView.Extent = .ownRows) { (self.prompt, self.extent) = (prompt, extent) }

    var traits: OverlayTraits {
        OverlayTraits(field: ("> ", "a command, such as set x 1", prompt.line), prompt: prompt, isConsole: true)
    }

    func actions(at moment: Moment) -> [Action] {
        [
            Action(.close, also: ["Ctrl-G"]) { $0.overlays.pop() }.label(.browser, text: "close"),
            Action(.accept, body: submit).label(.browser, text: "run", isPrimary: true),
        ] + prompt.actions(at: moment) { ConsoleOverlay($0) }
    }

    func handle(_ key: Key, in model: inout Model) -> Bool {
        let isEmpty = prompt.line.text.isEmpty
        switch key {
        // A presenter's remote has no other keys: it must not stay stuck here.
        case .pageDown where (extent == .ownRows || extent == .lastAnswer) && model.run.activity.isScript:
            if !isEmpty { model.setup.history.append(prompt.line.line) }
            model.overlays.pop()
            model.press(key)
        case .pageUp, .pageDown, .control("v"):
            scroll(by: (key == .pageUp ? -1 : 1) * ConsoleView(model.moment).pageHeight, in: &model)
        case .control("d") where isEmpty: model.overlays.pop()
        case .end where model.moment.isPast: model.run.returnToPresent()
        // These are typed out of habit.
        case .character(":") where isEmpty, .character(">") where isEmpty: break
        default: model.overlays.replaceTop(by: ConsoleOverlay(prompt.edited(by: key, in: model.present)))
        }
        return true
    }

    func draw(_ moment: Moment, on canvas: inout Canvas) {
        // After the first typed command, the keys matter more than the examples.
        let hasTyped = !moment.run.console.entries.isEmpty && !moment.setup.history.isEmpty
        let isKnown = hasTyped && prompt.line.text.isEmpty && prompt.waiting.isEmpty
        let hint = moment.layout.hasHintRow || isKnown ? [] : prompt.hint(at: moment)
        ConsoleView(moment, extent).draw(hint: hint, on: &canvas)
    }

    func line(row: Int, column: Int, at moment: Moment) -> Int? {
        row >= ConsoleView(moment, extent).titleRow ? 0 : nil
    }

    func scroll(by step: Int, in model: inout Model) {
        model.overlays.replaceTop(by: ConsoleOverlay(prompt, ConsoleView(model.moment, extent).scrolled(by: step)))
    }

    /// The same console without the rows that it has borrowed.
    var afterGlobalKey: any Overlay { ConsoleOverlay(prompt) }

    /// Runs the line. A list or a question that it opens lies over the console.
    private func submit(in model: inout Model) {
        let text = prompt.line.line
        if !text.allSatisfy({ $0 == " " }) { model.remember(text) }
        let next = ConsoleOverlay(prompt.next(after: model.setup.history), .lastAnswer)
        model.overlays.show(next)
        do {
            guard let line = try model.promptLine(text) else { return }
            guard line != .clear else { return model.run.console = ConsoleLog() }
            guard line != .quit else {
                model.overlays.pop()
                return model.say("the console is closed: > opens it again")
            }
            model.run.console.begin(text, hint: line.hint(forText: text))
            answer(line, in: &model)
            if !model.overlays.hasConsole { model.overlays.insertAtBottom(next) }
        } catch {
            model.run.console.begin(text, hint: text.hasSuffix(";") ? "a command needs no semicolon" : nil)
            model.reject(error.message + error.form(of: text))
        }
    }

    /// Carries out a line. The help and pages become its answer, because letters are keys on a page.
    private func answer(_ line: PromptLine, in model: inout Model) {
        if case .help(let word) = line {
            let entry = Catalogue.entry(for: word) ?? Catalogue.suffixes.entries.first { $0.names.first == word }
            return model.say(entry.map { "\($0.form)\n\($0.sentence)" } ?? ConsoleOverlay.overview)
        }
        if line.returnsToPresent(from: model.moment) { model.run.returnToPresent() }
        guard let page = model.carryOut(line) else { return }
        var lines = page.lines(at: model.moment, columns: model.setup.size.columns - 2).map { $0.text }
        if page == .entries, lines.count > 1 {
            // The console shows the end of an answer, so the newest entries and their heading belong there.
            let (heading, room) = (lines.removeFirst(), ConsoleView(model.moment).pageHeight - 1)
            lines.reverse()
            lines.insert(heading, at: max(0, lines.count - room))
        }
        model.say(lines.joined(separator: "\n"))
    }
}

extension PromptLine {
    /// The next line of a demo follows a look back. It runs in the present, unless it asks for a branch.
    fileprivate func returnsToPresent(from moment: Moment) -> Bool {
        guard moment.activity.takesOwnCommands else { return false }
        switch self {
        case .command(.reset): return !moment.canBranch || moment.run.isWhatIf
        case .command(.client(let client)) where client.request.isRead: return !moment.canBranch
        case .command(let command) where command.isOfClock: return !moment.canBranch
        case .command, .shorthand: return !moment.hasCopyableNodes
        default: return false
        }
    }
}

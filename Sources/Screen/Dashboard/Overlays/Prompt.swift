import Canvas
import ClusterControl
import DashboardState
import Drawing
import RaftEvents
import Script

/// The line that is typed at the prompt, with the lines typed before (Up, Down) and its completion (Tab).
struct Prompt: Sendable {
    var line: LineEditor
    /// The lines that were typed before, the latest last.
    private var history: [String]
    /// The index of the shown line in ``history``; `history.count` for the line being typed.
    private var index: Int
    /// The line being typed, while the history is shown.
    private var draft = ""
    /// The completions that Tab cycles through, and the index of the one in the line.
    private var candidates: [String] = []
    private var candidate: Int?
    /// Whether the line was rejected, and no key was pressed since.
    var isRejected = false
    /// Pasted lines that follow this one.
    var waiting: [String]
    /// The faults from before the first letters, which have acted as keys. They return when the line is run.
    var faultsToRestore: Faults?
    /// True if the user has typed in this line. A pasted line can wait for minutes.
    private(set) var isEdited = false

    init(_ text: String = "", after history: [String], waiting: [String] = []) {
        line = LineEditor(text)
        (self.history, self.waiting, index) = (history, waiting, history.count)
    }

    /// Returns the prompt for the next line, which is empty unless it was pasted.
    func next(after history: [String]) -> Prompt {
        Prompt(waiting.first ?? "", after: history, waiting: Array(waiting.dropFirst()))
    }

    /// Returns the actions that the prompt and the console share.
    ///
    /// - Parameter overlay: Returns the overlay for a changed prompt.
    func actions(at moment: Moment, overlay: @escaping @Sendable (Prompt) -> any Overlay) -> [Action] {
        let completion = Completion(of: line.head, in: moment.run.present)
        let words = completion.candidates.map { word in
            Action(.complete, word) {
                var prompt = self
                prompt.line.complete(replacing: completion.typed.count, with: word)
                $0.overlays.replaceTop(by: overlay(prompt.edited(by: .character(" "), in: $0.present)))
            }
            .label(.browser, text: word)
        }
        return words + [
            Action(.up) { $0.overlays.replaceTop(by: overlay(edited(by: .up, in: $0.present))) }
                .label(.browser, text: "earlier"),
            Action(.discardLine) {
                $0.say("")
                $0.overlays.pop()
                if !line.text.isEmpty { $0.overlays.push(overlay(Prompt(after: history))) }
            },
        ]
    }

    /// Returns the prompt after a key that edits the line.
    func edited(by key: Key, in clusterState: ClusterState) -> Prompt {
        var prompt = self
        prompt.handle(key, in: clusterState)
        return prompt
    }

    private mutating func handle(_ key: Key, in clusterState: ClusterState) {
        if key != .tab { (candidates, candidate) = ([], nil) }
        isRejected = false
        isEdited = if case .paste = key { false } else { true }
        switch key {
        case .up, .control("p"): recall(index - 1)
        case .down, .control("n"): recall(index + 1)
        case .tab: complete(in: clusterState)
        case .paste(let text):
            // The first line is inserted, and the others wait.
            let lines = text.split(separator: "\n").map { String($0) }
            line.insert(lines[0])
            waiting = lines.dropFirst() + waiting
        default: line = line.edited(by: key) ?? line
        }
    }

    private mutating func recall(_ new: Int) {
        guard (0...history.count).contains(new) else { return }
        if index == history.count { draft = line.line }
        index = new
        line = LineEditor(new == history.count ? draft : history[new])
    }

    /// Completes the common prefix of all candidates. If Tab is pressed again, cycles through them.
    private mutating func complete(in clusterState: ClusterState) {
        if let candidate, !candidates.isEmpty {
            let next = (candidate + 1) % candidates.count
            line.complete(replacing: candidates[candidate].count, with: candidates[next])
            self.candidate = next
            return
        }
        let completion = Completion(of: line.head, in: clusterState)
        guard let first = completion.candidates.first else { return }
        let isOnly = completion.candidates.count == 1
        let isLonger = !isOnly && completion.common.count > completion.typed.count
        line.complete(
            replacing: completion.typed.count, with: isOnly ? first + " " : isLonger ? completion.common : first)
        if !isOnly, !isLonger { (candidates, candidate) = (completion.candidates, 0) }
    }

    /// Returns examples for an empty prompt; later the command's form with its next argument, and the completions.
    func hint(at moment: Moment) -> StyledText {
        let clusterState = moment.clusterState
        if let next = waiting.first {
            let count = waiting.count
            return [("Enter: run, then \(count) more: \(next)\(count > 1 ? " …" : ""), Esc: cancel all", .faint)]
        }
        if line.line.isEmpty {
            if !moment.layout.hasHintRow {
                return [("Try: set x 1, get x, kill 2, revive 2, split, help", .faint)]
            }
            let end = moment.hasConsole ? "incr x 5, keys, help" : "nodes 3. Esc: cancel"
            return [("Try: set x 1, get x, del x, kill 2, revive 2, split, heal, \(end)", .faint)]
        }
        let head = line.head
        let completion = Completion(of: head, in: clusterState)
        let candidates = self.candidates.isEmpty ? completion.candidates : self.candidates
        let entry = head.contains(" ") || candidates.isEmpty ? Catalogue.entry(for: head) : nil
        let typed = head.split(separator: " ").count - (completion.typed.isEmpty ? 0 : 1)
        var text: StyledText = []
        for (index, word) in (entry?.forms[0].split(separator: " ") ?? []).enumerated() {
            text.append((String(word), index == max(1, typed) ? .plain.bold.underlined : .plain))
            text.append((" ", .plain))
        }
        // The words after a call are for later, when its arguments are known.
        let isEarly = entry?.capability?.isCall == true && self.candidates.isEmpty && candidates.contains("via")
        guard !candidates.isEmpty, !isEarly else {
            return text + [(entry.map { " " + $0.sentence } ?? "Enter: run, Esc: cancel", .faint)]
        }
        // In a lesson, a letter that opens the prompt is usually a slip.
        if entry == nil, moment.isInLesson, !moment.hasConsole { text.append(("Esc returns to the lesson. ", .plain)) }
        text.append((entry == nil ? "Tab completes:" : " Tab:", .faint))
        for (index, candidate) in candidates.enumerated() {
            text.append((" ", .plain))
            text.append((candidate, index == self.candidate ? .plain.filled : .plain))
        }
        return text
    }
}

extension ScriptError {
    /// Returns the command's form after a colon if the line ends too early; otherwise an empty text.
    func form(of line: String) -> String {
        (column > line.unicodeScalars.count ? Catalogue.entry(for: line) : nil).map { ": \($0.form)" } ?? ""
    }
}

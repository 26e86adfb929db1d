import Lessons

/// The prompt for one command. A page may stay open below it.
final class PromptOverlay: Overlay {
    private let prompt: Prompt

    init(_ prompt: Prompt) { self.prompt = prompt }

    var traits: OverlayTraits { OverlayTraits(field: (":", "a command, such as set x 1", prompt.line), prompt: prompt) }

    func actions(at moment: Moment) -> [Action] {
        let completion = Completion(of: prompt.line.head, in: moment.run.present)
        let words = completion.candidates.map { word in
            Action("complete \(word)") { self.edit(by: .paste(word.dropFirst(completion.typed.count) + " "), in: &$0) }
                .label(.browser, text: word)
        }
        return [
            Action("close", keys: "Esc", "Ctrl-G") { $0.overlays.pop() }.label(.browser, text: "cancel"),
            Action("accept", keys: "Enter", body: submit).label(.browser, text: "run", isPrimary: true),
        ] + words + [Action("up", keys: "Up") { self.edit(by: .up, in: &$0) }.label(.browser, text: "earlier")]
    }

    func handle(_ key: Key, in model: inout Model) -> Bool {
        let isRemote = (key == .pageDown || key == .pageUp) && model.run.lecture != nil && prompt.waiting.isEmpty
        if isRemote {
            // A presenter's remote has no other keys: it must not stay stuck at the prompt.
            if !prompt.line.text.isEmpty { model.setup.history.append(prompt.line.line) }
            let pages = close(in: &model)
            model.press(key)
            if model.overlays.top == nil { model.overlays = pages }
        } else if key == .backspace, prompt.line.text.isEmpty {
            model.overlays.pop()
        } else if key == .character(":"), prompt.isRejected {
            // A new line begins, as without a prompt. Up returns to the rejected one.
            model.setup.history.append(prompt.line.line)
            model.say("")
            model.overlays.replaceTop(by: PromptOverlay(Prompt(after: model.setup.history, waiting: prompt.waiting)))
        } else {
            edit(by: key, in: &model)
        }
        return true
    }

    private func edit(by key: Key, in model: inout Model) {
        var prompt = prompt
        prompt.handle(key, in: model.present)
        model.overlays.replaceTop(by: PromptOverlay(prompt))
    }

    /// Closes all overlays. Returns the pages that were below the prompt.
    private func close(in model: inout Model) -> OverlayStack {
        model.overlays.pop()
        defer { model.overlays.closeAll() }
        return model.overlays
    }

    /// Runs the line. Then the next pasted line takes its place, or the pages return unless it has opened something.
    private func submit(in model: inout Model) {
        let text = prompt.line.line
        let line: PromptLine?
        do { line = try PromptLine(parsing: text, nodes: model.present.nodes.count) } catch {
            return reject(text, for: error, in: &model)
        }
        var pages = close(in: &model)
        if case .display = line { pages.closeAll() }
        if line != nil, model.setup.history.last != text {
            model.setup.history.append(text)
            model.effects.append(.screen(.remember(text)))
        }
        if let line { model.carryOut(line) }
        if model.overlays.top == nil { model.overlays = pages }
        guard let waiting = prompt.waiting.first, model.screen.footer.question == nil, !model.effects.contains(.quit)
        else { return }
        var next = Prompt(waiting, after: model.setup.history, waiting: Array(prompt.waiting.dropFirst()))
        next.isPasted = true
        model.overlays = pages
        model.overlays.push(PromptOverlay(next))
    }

    /// Keeps the line, with the cursor at the error, so that only the mistake has to be typed again.
    private func reject(_ text: String, for error: ScriptError, in model: inout Model) {
        let head = String(String.UnicodeScalarView(text.unicodeScalars.prefix(error.column - 1)))
        var prompt = Prompt(text, after: model.setup.history, waiting: prompt.waiting)
        while prompt.line.cursor > head.count { _ = prompt.line.handle(.left) }
        prompt.isRejected = true
        model.overlays.replaceTop(by: PromptOverlay(prompt))
        let isIncomplete = error.column > text.unicodeScalars.count
        let form = isIncomplete ? Catalogue.entry(for: text).map { ": \($0.form)" } : nil
        model.reject(error.description + (form ?? ""))
    }
}

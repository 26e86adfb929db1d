import Canvas
import DashboardState
import Lessons
import RaftEvents
import Script

/// The prompt for one command. A page may stay open below it.
final class PromptOverlay: Overlay {
    private let prompt: Prompt

    init(_ prompt: Prompt) { self.prompt = prompt }

    var traits: OverlayTraits { OverlayTraits(field: (":", "a command, such as set x 1", prompt.line), prompt: prompt) }

    func actions(at moment: Moment) -> [Action] {
        [
            Action(.close, also: ["Ctrl-G"]) { $0.overlays.pop() }.label(.browser, text: "cancel"),
            Action(.accept, body: submit).label(.browser, text: "run", isPrimary: true),
        ] + prompt.actions(at: moment) { PromptOverlay($0) }
    }

    func handle(_ key: Key, in model: inout Model) -> Bool {
        let isRemote = (key == .pageDown || key == .pageUp) && model.run.activity.isScript && prompt.waiting.isEmpty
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
            model.overlays.replaceTop(by: PromptOverlay(prompt.edited(by: key, in: model.present)))
        }
        return true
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
        do {
            line = try model.promptLine(text)
        } catch {
            return reject(text, for: error, in: &model)
        }
        var pages = close(in: &model)
        if case .display = line { pages.closeAll() }
        if let line {
            model.remember(text)
            if let hint = line.hint(forText: text) { model.run.console.begin(text, hint: hint) }
            if let faults = prompt.faultsToRestore { model.effects.append(.revert(faults, onlyRepairs: false)) }
            if let page = model.carryOut(line) { model.overlays.open(page) }
            // A call's hint comes with its answer.
            if case .command(.links) = line, let hint = line.hint(forText: text) { model.say(hint) }
        }
        if model.overlays.top == nil { model.overlays = pages }
        guard !prompt.waiting.isEmpty, model.screen.footer.question == nil, line != .quit else { return }
        model.overlays = pages
        model.overlays.push(PromptOverlay(prompt.next(after: model.setup.history)))
    }

    /// Keeps the line, so that only the mistake has to be typed again.
    private func reject(_ text: String, for error: ScriptError, in model: inout Model) {
        var prompt = Prompt(text, after: model.setup.history, waiting: prompt.waiting)
        prompt.isRejected = true
        prompt.faultsToRestore = self.prompt.faultsToRestore
        model.overlays.replaceTop(by: PromptOverlay(prompt))
        model.reject(error.description + error.form(of: text))
    }
}

import Canvas
import ClusterControl
import Explanations
import RaftEvents
import Script

// Lines from the prompt, and pasted text.

extension Model {
    mutating func openPrompt(_ text: String = "") {
        if case .page(let page) = mode { pageBehind = page }
        mode = .prompt(Prompt(text, after: history))
    }

    mutating func type(_ key: Key, at prompt: Prompt) {
        var prompt = prompt
        // A presenter's remote has no other keys: it must not stay stuck at the prompt.
        if key == .pageDown || key == .pageUp, lecture != nil, prompt.waiting.isEmpty {
            if !prompt.line.line.isEmpty { history.append(prompt.line.line) }
            (mode, notice) = (.watching, Notice(""))
            return press(key)
        }
        switch prompt.handle(key, in: present) {
        case .typing: mode = .prompt(prompt)
        case .cancelled: mode = .watching
        case .entered: submit(prompt.line.line, before: prompt.waiting)
        case .restarted:
            history.append(prompt.line.line)
            notice = Notice("")
            mode = .prompt(Prompt(after: history, waiting: prompt.waiting))
        }
    }

    /// Handles pasted text: it is typed where text can be typed, and never acts as keys. Several lines wait in the prompt,
    /// and each Enter runs the next.
    mutating func paste(_ text: String) {
        let pasted = text.split(whereSeparator: { $0.isNewline })
        if let long = pasted.first(where: { $0.count > LineEditor.lengthMax }) {
            return reject("a pasted line has \(long.count) letters: the limit is \(LineEditor.lengthMax)")
        }
        let lines = pasted.map { line in
            var editor = LineEditor()
            editor.insert(line)
            return editor.line
        }.filter { !$0.isEmpty && !$0.hasPrefix("#") }
        guard !lines.isEmpty else { return }
        switch mode {
        case .prompt(var prompt):
            prompt.paste(lines)
            mode = .prompt(prompt)
        case .filter(var line):
            line.insert(lines.joined(separator: " "))
            (viewport.filter, viewport.eventsBack, mode) = (line.line, 0, .filter(line))
        case .help(var line, _):
            line.insert(lines.joined(separator: " "))
            mode = .help(line, top: 0)
        case .questions(var line, _):
            line.insert(lines.joined(separator: " "))
            mode = .questions(line, chosen: 0)
        case .actions: mode = .help(LineEditor(lines.joined(separator: " ")), top: 0)
        case .watching, .link, .partition, .size, .page, .lessons:
            reject("pasted text does nothing here: press : first, then paste it")
        }
    }

    /// Runs a line. Then the next of the `waiting` lines takes its place in the prompt.
    private mutating func submit(_ text: String, before waiting: [String]) {
        mode = .watching
        var isRejected = false
        defer {
            // Whatever the line has opened, the pasted lines after it go on.
            if !isRejected, question == nil, let next = waiting.first, !effects.contains(.quit) {
                var prompt = Prompt(next, after: history, waiting: Array(waiting.dropFirst()))
                prompt.isPasted = true
                mode = .prompt(prompt)
            }
        }
        do throws(ScriptError) {
            guard let line = try PromptLine(parsing: text, nodes: present.nodes.count) else { return }
            if history.last != text {
                history.append(text)
                effects.append(.screen(.remember(text)))
            }
            carryOut(line)
        } catch {
            isRejected = true
            // Keep the line, with the cursor at the error, so that only the mistake has to be typed again.
            let head = String(String.UnicodeScalarView(text.unicodeScalars.prefix(error.column - 1)))
            var prompt = Prompt(text, after: history, waiting: waiting)
            while prompt.line.cursor > head.count { _ = prompt.line.handle(.left) }
            prompt.isRejected = true
            mode = .prompt(prompt)
            let isIncomplete = error.column > text.unicodeScalars.count
            let form = isIncomplete ? Catalogue.entry(for: text).map { ": \($0.form)" } : nil
            reject(error.description + (form ?? ""))
        }
    }

    private mutating func carryOut(_ line: PromptLine) {
        notice = Notice("")
        switch line {
        case .command(let command):
            if case .speed = command, !isInLesson { hasAutomaticPace = false }
            order(command)
        case .shorthand(let shorthand): order(shorthand)
        case .status(nil): notice = Notice(clusterState.summary)
        case .status(let node?):
            viewport.selected = node
            open(.node(node))
        case .log: open(.entries)
        case .nodes(let count): resize(to: count)
        case .expect(let condition):
            notice = Notice(condition.answer(for: auditedState), isTrouble: !condition.holds(for: auditedState))
        case .say(let sentence):
            chronicle.log.add("» \(sentence)", at: presentNow, weight: .important)
            if !display.showsDetails { notice = Notice("» \(sentence)") }
        case .display(let lens):
            pageBehind = nil
            if lens == nil { display.showsDetails = false }
            show(lens)
        case .lesson(let name):
            if let name { visit(name) } else { listLessons() }
        case .faq(let words): listQuestions(matching: words)
        case .next: turnForward()
        case .previous: turnBack()
        case .back(let count): goBack(by: count)
        case .why: explain()
        case .summary(let path?): effects.append(.screen(.summary(path)))
        case .summary(nil): open(.summary)
        case .hands(let hands): count(hands: hands)
        case .presenter(let code):
            guard audience != nil else {
                return reject("the audience's page is closed: press A, and open it on your phone")
            }
            effects.append(.screen(.audience(.presenter(code))))
        case .live: returnToPresent()
        case .screenshot(let path): effects.append(.screen(.screenshot(path)))
        case .save(let path): effects.append(.save(path))
        case .record(let path): effects.append(.screen(.record(path)))
        case .help(""):
            let rows = helpRows(matching: "", columns: body.columns)
            mode = .help(LineEditor(), top: rows.firstIndex { $0.isHeading && $0.left.hasPrefix("Commands") } ?? 0)
        case .help(let filter): mode = .help(LineEditor(filter), top: 0)
        case .quit: effects.append(.quit)
        }
    }
}

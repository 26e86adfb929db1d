import Explanations

// The lines that are entered at the prompt.

extension Model {
    /// Opens the prompt. A page stays open below it.
    mutating func openPrompt(_ text: String = "") {
        if overlays.top?.traits.page == nil { overlays.closeAll() }
        overlays.push(PromptOverlay(Prompt(text, after: setup.history)))
    }

    /// Adds a line to the history.
    mutating func remember(_ text: String) {
        guard setup.history.last != text else { return }
        setup.history.append(text)
        effects.append(.screen(.remember(text)))
    }

    /// Shows that a command of the user has started a call.
    mutating func noteCall(_ call: UInt64, line: String) {
        // The prompt runs every command in the background, so the notice omits the `&`.
        let line = line.hasSuffix(" &") ? String(line.dropLast(2)) : line
        run.openCall = (call, line, run.console.add(call: call, line: line))
        if !overlays.hasConsole { say("\(line) …") }
    }

    mutating func carryOut(_ line: PromptLine) {
        say("")
        switch line {
        case .command(let command):
            if case .speed = command, !moment.isInLesson { setup.hasAutomaticPace = false }
            order(command)
        case .shorthand(let shorthand): order(shorthand)
        case .status(nil): say(run.clusterState.summary)
        case .status(let node?):
            run.viewport.selected = node
            overlays.open(.node(node))
        case .log: overlays.open(.entries)
        case .futures(let board): open(board)
        case .nodes(let count): resize(to: count)
        case .expect(let condition):
            run.notice = Notice(condition.answer(for: auditedState), isTrouble: !condition.holds(for: auditedState))
        case .say(let sentence):
            run.chronicle.log.add("» \(sentence)", at: run.presentNow, weight: .important)
            if !setup.display.showsDetails { say("» \(sentence)") }
        case .display(let lens):
            if lens == nil { setup.display.showsDetails = false }
            run.show(lens)
        case .lesson(let name):
            if let name { visit(name) } else { overlays.show(LessonList(at: moment)) }
        case .faq(let words): listQuestions(matching: words)
        case .next: turnForward()
        case .previous: turnBack()
        case .back(let count): run.goBack(by: count)
        case .why: explain()
        case .summary(let path?): effects.append(.screen(.summary(path)))
        case .summary(nil): overlays.open(.summary)
        case .hands(let hands): count(hands: hands)
        case .presenter(let code):
            guard classroom.audience != nil else {
                return reject("the audience's page is closed: press A, and open it on your phone")
            }
            effects.append(.screen(.audience(.presenter(code))))
        case .live: run.returnToPresent()
        case .screenshot(let path): effects.append(.screen(.screenshot(path)))
        case .save(let path): effects.append(.session(.save(path)))
        case .record(let path): effects.append(.screen(.record(path)))
        case .help(""): overlays.show(HelpOverlay.commands(at: moment))
        case .help(let filter): overlays.show(HelpOverlay(LineEditor(filter)))
        case .quit: effects.append(.quit)
        }
    }

    /// Opens the causes of the last event in the events pane.
    mutating func explain() {
        let page = WhyPage(moment)
        guard let index = page.lastEvent else { return say("no events yet") }
        overlays.open(.why(page.causes(of: index)))
    }
}

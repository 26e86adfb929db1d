import ClusterControl
import DashboardState
import Drawing
import Explanations
import Lessons
import RaftAudit
import RaftEvents
import ScreenContent
import Script

// The lines that are entered at the prompt.

extension Model {
    /// Opens the prompt. A page stays open below it.
    mutating func openPrompt(_ text: String = "", faultsToRestore: Faults? = nil) {
        if overlays.top?.traits.page == nil { overlays.closeAll() }
        var prompt = Prompt(text, after: setup.history)
        prompt.faultsToRestore = faultsToRestore
        overlays.push(PromptOverlay(prompt))
    }

    /// Parses a line of the prompt or the console; `nil` if it is empty or a comment.
    func promptLine(_ text: String) throws(ScriptError) -> PromptLine? {
        try PromptLine(parsing: text, nodes: present.highestNodeNumber, names: run.names)?.resolvingPattern
    }

    /// Adds a line to the history.
    mutating func remember(_ text: String) {
        guard setup.history.last != text else { return }
        setup.history.append(text)
        effects.append(.screen(.remember(text)))
    }

    /// Shows that a command of the user has started a call.
    mutating func noteCall(_ call: UInt64, by command: Command) {
        guard case .client(var client) = command else { return }
        // The prompt runs every command in the background, so the notice omits the `&`.
        client.isBackground = false
        let line = client.description
        run.openCall = (call, line, run.console.add(call: call, line: line))
        if !overlays.hasConsole, !showsHistory { say("\(line) …") }
    }

    /// Carries out a line. Returns the page that answers it, if there is one.
    mutating func carryOut(_ line: PromptLine) -> Page? {
        say("")
        switch line {
        case .command(let command):
            order(command)
            if case .speed = command, takesSpeed { speed.isAutomatic = false }
        case .shorthand(let shorthand): order(shorthand)
        case .status(nil): say(run.spokenNames.put(into: run.clusterState.summary(after: run.shownRecent)))
        case .status(let node?):
            run.viewport.selected = node
            return .node(node)
        case .log: return .entries
        case .store:
            let lines = run.clusterState.storeLines(isForScript: false) { run.spokenNames.put(into: "\($0)") }
            say(lines.joined(separator: overlays.hasConsole ? "\n" : "; "))
        case .futures(let board): open(board)
        case .nodes(let count): resize(to: count)
        case .expect(let condition):
            let whole = auditedState.including(run.derived.earlierVerdict)
            show(Notice(condition.answer(for: whole), isTrouble: !condition.holds(for: whole)))
        case .say(let sentence):
            run.derived.log.add("» \(sentence)", at: run.presentNow, weight: .important)
            if !setup.display.showsDetails { say("» \(sentence)") }
        case .display(let lens):
            if lens == nil { setup.display.showsDetails = false }
            run.show(lens)
        case .lesson(let name):
            if let name { visit(name) } else { overlays.show(LessonList(at: moment)) }
        case .hint: showHint()
        case .faq(let words): listQuestions(matching: words)
        case .next: turnForward()
        case .previous: turnBack()
        case .back(let count): goBack(by: count)
        case .why: return explanation()
        case .summary(let path?): effects.append(.screen(.summary(path)))
        case .summary(nil): return .summary
        case .hands(let hands): count(hands: hands)
        case .presenter(let code):
            guard classroom.audience != nil else {
                let keys = moment.recipe(for: .audience)
                reject(with: "the audience's page is closed: press \(keys), and open it on your phone")
                break
            }
            effects.append(.screen(.audience(.presenter(code))))
        case .live: moment.isPast ? run.returnToPresent() : say(Run.presentNotice)
        case .screenshot(let path): effects.append(.screen(.screenshot(path)))
        case .save(let path): effects.append(.session(.save(path)))
        case .record(let path): effects.append(.screen(.record(path)))
        case .help(""): overlays.show(HelpOverlay.commands(at: moment))
        case .help(let filter): overlays.show(HelpOverlay(LineEditor(filter)))
        case .clear:
            run.console = ConsoleLog()
            say("the console is empty")
        case .quit: effects.append(.quit)
        }
        return nil
    }

    /// Opens the causes of the history's bold or chosen line; in the details, those of the last event.
    mutating func explain() { if let page = explanation() { overlays.open(page) } }

    private mutating func explanation() -> Page? {
        let page = WhyPage(moment)
        if moment.showsPicture, let line = moment.chosenHistoryLine ?? moment.history.lines.last {
            guard run.derived.timeline.indices.contains(line.index) else {
                say("the causes of that line are no longer kept")
                return nil
            }
            return .reasons(line, page.causes(of: line))
        }
        if page.lastEvent == nil { say("no events yet") }
        return page.lastEvent.map { .why(page.causes(of: $0)) }
    }
}

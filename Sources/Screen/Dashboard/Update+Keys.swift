import Canvas
import ClusterControl
import RaftAudit
import RaftCore
import RaftEvents
import Script

// How keys reach what is open, and what the keys of the panes do (``KeyBinding``).

extension Model {
    mutating func handle(_ key: Key) {
        if case .mouse(let mouse) = key { return handle(mouse) }
        if case .paste(let text) = key { return paste(text) }
        if key == .pasteTooLong { return reject("the pasted text is too long: the limit is 1 MiB") }
        if case .alt = key, !isTyping { return }
        let isText = if case .character = key { isTyping } else { false }
        if !isText, let binding = binding(of: key), binding.reach == .everywhere {
            return binding.action(&self)
        }
        switch mode {
        case .watching: press(key)
        case .prompt(let prompt):
            type(key, at: prompt)
            reopenPage()
        case .filter(let line): filter(key, line)
        case .help(let line, let top): help(key, line, top)
        case .actions(let chosen): chooseAction(key, chosen)
        case .link: chooseLink(key)
        case .partition(let side): choosePartition(key, side)
        case .size(let count): chooseSize(key, count)
        case .lessons(let index): chooseLesson(key, index)
        case .questions(let line, let chosen): chooseQuestion(key, line, chosen)
        case .page(let page): handle(key, on: page)
        }
    }

    /// Whether letters are text rather than commands.
    var isTyping: Bool {
        switch mode {
        case .actions, .size: true
        default: typedLine != nil
        }
    }

    /// Opens the prompt with a lowercase letter that is no key. Returns false for any other key.
    mutating func beginsCommand(_ key: Key) -> Bool {
        guard case .character(let letter) = key, letter.isLowercase, binding(of: key) == nil else { return false }
        notice = Notice("")
        openPrompt(String(letter))
        return true
    }

    /// Shows why a key or a command has no effect.
    mutating func reject(_ reason: String) { notice = Notice(reason, isTrouble: true) }

    /// Carries out a line whose command depends on the cluster's state.
    mutating func order(_ shorthand: Shorthand) {
        if shorthand == .automaticPace { return resumeAutomaticPace() }
        do { order(try shorthand.command(in: clusterState, speed: speed)) } catch { reject(error.description) }
    }

    /// Shows a command with its effect, and carries it out.
    mutating func order(_ command: Command) {
        if case .speed(let rate) = command {
            speed = rate
            slowsTo = nil
        }
        notice = Notice(command.answer(in: clusterState, arrow: symbols.arrow))
        perform(command)
    }

    /// Goes to the next speed. The first line shows it, so that only a refusal needs a notice.
    mutating func changeSpeed(_ shorthand: Shorthand) {
        order(shorthand)
        notice = Notice(notice.isTrouble ? notice.text : "")
    }

    /// Goes back by one event, or to the decision before.
    mutating func goLeft() {
        if lens?.isChecks == true { return goToEarlierDecision() }
        viewport.focus == .logs ? scrollLogs(by: 1) : goBack(by: 1)
    }

    /// Goes forward by one event. In the present, with the clock frozen, runs the next step.
    mutating func goRight() {
        if viewport.focus == .logs { return scrollLogs(by: -1) }
        if past == nil, present.rate == 0 { return effects.append(.perform(.step(1))) }
        if lens?.isChecks == true { return goToLaterDecision() }
        goForward(by: 1)
    }

    /// Returns to the present. Goes to the end of a replay that is there already.
    mutating func goToEnd() {
        if isReplay, past == nil { return effects.append(.perform(.step(.max))) }
        viewport.entriesBack = 0
        returnToPresent()
    }

    /// Goes to the next step of a lesson. A replay goes on by many events.
    mutating func pageForward() {
        if isReplay, viewport.eventsBack == 0, past == nil { return effects.append(.perform(.step(1_000))) }
        turnForward()
    }

    /// Returns to the present. There, shows all panes and all events.
    mutating func returnToPanes() {
        if past != nil { return returnToPresent() }
        if lens != nil { return show(nil) }
        // The start button of many remotes sends Esc, so Esc doesn't end the lesson.
        if viewport.isPlain, lecture != nil { notice = Notice("q ends the lesson") }
        (viewport.isZoomed, viewport.filter, viewport.eventsBack) = (false, "", 0)
    }

    /// Opens the page for the focused pane.
    mutating func inspect() {
        switch viewport.focus {
        case .nodes, .store: open(.node(viewport.selected))
        case .cluster: open(.messages)
        case .logs: open(.entries)
        case .events: explain()
        }
    }

    mutating func scrollLogs(by step: Int) { viewport.scrollLogs(by: step, length: Int(longestLog)) }

    mutating func scrollEvents(by step: Int) {
        viewport.scrollEvents(by: step, count: shownLines.count)
        if viewport.eventsBack > 0 { display.showsDetails = true }
    }

    /// Selects the node with this number, if there is one.
    mutating func select(_ number: Int) {
        if let node = NodeID(rawValue: UInt8(number)), clusterState[node] != nil { select(node) }
    }

    mutating func select(_ node: NodeID) {
        viewport.select(node)
        showsNodeActions = !isAsking && lens == nil
    }

    // MARK: - Links

    /// Handles the digit of the node at the link's other end. Each press changes the link: from intact to cut, to cut
    /// in one direction, to cut in the other, and back to intact.
    private mutating func chooseLink(_ key: Key) {
        guard let number = key.digit else {
            if key == .character("c") { return }
            // Any other key ends this mode. Except for Esc and Enter, it also acts as usual.
            mode = .watching
            if key != .escape, key != .enter { press(key) }
            return
        }
        guard let other = NodeID(rawValue: UInt8(clamping: number)), clusterState[other] != nil,
            other != viewport.selected
        else { return reject("\(viewport.selected) has no link to n\(number)") }
        guard past == nil else { return reject(Model.pastNotice) }
        notice = Notice("")
        let there = clusterState.link(from: viewport.selected, to: other).isCut
        let back = clusterState.link(from: other, to: viewport.selected).isCut
        let both = LinkReference(from: .node(viewport.selected), to: .node(other))
        let oneWay = LinkReference(from: .node(viewport.selected), to: .node(other), isBothWays: false)
        let otherWay = LinkReference(from: .node(other), to: .node(viewport.selected), isBothWays: false)
        switch (there, back) {
        case (false, false): effects.append(.perform(.links(.cut, [both])))
        case (true, false): effects += [.perform(.links(.heal, [oneWay])), .perform(.links(.cut, [otherWay]))]
        case (_, true): effects.append(.perform(.links(.heal, [otherWay])))
        }
    }

    // MARK: - Filter and help

    private mutating func filter(_ key: Key, _ line: LineEditor) {
        var line = line
        switch key {
        case .enter: mode = .watching
        case .escape:
            viewport.filter = ""
            mode = .watching
        default:
            guard line.handle(key) else { return }
            viewport.filter = line.line
            viewport.eventsBack = 0
            mode = .filter(line)
        }
    }

    private mutating func help(_ key: Key, _ line: LineEditor, _ top: Int) {
        var line = line
        let last = helpScroll(matching: line.line)
        switch key {
        case .escape, .enter: mode = .watching
        case .character("?") where line.text.isEmpty, .character("q") where line.text.isEmpty: mode = .watching
        case .down: mode = .help(line, top: min(top + 1, last))
        case .up: mode = .help(line, top: max(0, min(top, last) - 1))
        case .pageDown: mode = .help(line, top: min(top + helpPage, last))
        case .pageUp: mode = .help(line, top: max(0, min(top, last) - helpPage))
        default:
            if line.handle(key) { mode = .help(line, top: 0) }
        }
    }
}

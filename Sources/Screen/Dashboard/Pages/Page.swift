import Canvas
import ClusterControl
import ClusterTime
import RaftCore
import RaftEvents

/// A page over the panes: a list of lines about one subject. Each draw computes the lines anew, from the state at the
/// moment on the screen.
struct Page: Sendable {
    enum Subject: Hashable, Sendable {
        case node(NodeID)
        /// All messages in flight.
        case messages
        /// A message, field by field. `sentAt` is its event's timeline index; `nil` if the event is no longer kept.
        case message(UInt64, sentAt: Int?)
        /// The entries of all logs, and the nodes that have them.
        case entries
        /// The clients' calls and their answers.
        case operations
        /// The keys of the store that a client listed last.
        case keys
        /// The options of the protocol.
        case options
        /// The rules of the protocol, and the last use of each.
        case rules
        /// The audience's web page: its address, and what the audience may do.
        case audience
        /// The summary of this lecture's lessons.
        case summary
        /// The timeline indices of an event and of its causes, the latest first.
        case why([Int])
    }

    struct Line: Sendable {
        var pieces: StyledText
        /// The action for Enter; `nil` if Enter does nothing.
        var action: Action?

        init(_ text: String, _ style: Style = .plain, action: Action? = nil) {
            pieces = [(text, style)]
            self.action = action
        }

        init(_ pieces: StyledText, action: Action? = nil) {
            self.pieces = pieces
            self.action = action
        }

        /// The line without styles and trailing blanks.
        var text: String {
            var text = pieces.map { $0.text }.joined()
            while text.last == " " { text.removeLast() }
            return text
        }

        static func heading(_ text: String) -> Line { Line(text, Style(.sky, isBold: true)) }

        /// Returns a line with a name and its value.
        static func fact(_ name: String, _ value: String, _ style: Style = .plain, action: Action? = nil) -> Line {
            Line([(Page.padded(name, to: 18), .faint), (value, style)], action: action)
        }
    }

    /// The action for Enter on a line.
    enum Action: Hashable, Sendable {
        case open(Subject)
        /// Open the page of the message with this number.
        case inspect(UInt64)
        /// Explain the event at this timeline index.
        case explain(Int)
        /// Show the checks to which the event at this timeline index belongs.
        case showChecks(Int)
        /// Show the moment after the event at this timeline index.
        case showMoment(Int)
        case perform(Command)
        /// Open the prompt with this unfinished line.
        case type(String)
        case audience(AudienceOrder)
        case lesson(String)
    }

    var subject: Subject
    /// The index of the selected line.
    var chosen = 0
    /// The pages to return to, the latest last.
    var earlier: [Subject] = []

    /// Returns the text of the selected line.
    func chosenLine(of lines: [Line]) -> String { lines.isEmpty ? "" : lines[min(chosen, lines.count - 1)].text }

    static func padded(_ text: String, to width: Int) -> String {
        text + String(repeating: " ", count: max(1, width - Glyph.width(of: text)))
    }
}

extension Page.Subject {
    var title: String {
        switch self {
        case .node(let node): "\(node)"
        case .messages: "Messages in flight"
        case .message(let number, _): "Message #\(number)"
        case .entries: "Entries"
        case .operations: "Clients"
        case .keys: "Keys"
        case .options: "Options"
        case .rules: "Rules"
        case .audience: "Audience"
        case .summary: "The end of the lecture"
        case .why: "Why"
        }
    }

    /// The effect of Enter on a line of the page; `nil` if it has none.
    var effectOfEnter: String? {
        switch self {
        case .node: "open"
        case .messages, .message: "details"
        case .operations: "the cause"
        case .keys: "read its value"
        case .options: "change"
        case .rules: "last use"
        case .why: "go to that moment"
        case .summary: "do it"
        case .entries, .audience: nil
        }
    }
}

extension Model {
    func lines(of subject: Page.Subject, columns: Int) -> [Page.Line] {
        switch subject {
        case .node(let node): nodeLines(node)
        case .messages: messagesLines
        case .message(let number, let index): messageLines(number, sentAt: index, columns: columns)
        case .entries: entryLines
        case .operations: operationLines(columns: columns)
        case .keys: keysLines
        case .options: (limits[.options].map { [Page.Line($0, .faint)] } ?? []) + optionLines
        case .rules: ruleLines
        case .audience: audienceLines(columns: columns)
        case .summary: summaryLines(columns: columns)
        case .why(let indices): whyLines(indices, columns: columns)
        }
    }

    // MARK: - Keys

    /// The keys of a page, for the last line of the screen. Enter is among them if it does something on the selected line.
    func bar(of page: Page) -> (left: [Button], right: [Button]) {
        let lines = laidOut(page).lines
        var buttons = page.subject.letters.filter { limit(on: $0.capability) == nil }
            .map { Button(String($0.letter), $0.effect) }
        let hasAction = lines.isEmpty || lines[min(page.chosen, lines.count - 1)].action != nil
        if hasAction, let effect = page.subject.effectOfEnter { buttons.append(Button("Enter", effect)) }
        if page.subject == .summary, plan.isOver, plan.encore != nil {
            buttons.append(Button("n", "more, then the encore"))
        }
        return (buttons, [Button(page.subject == .audience ? "n" : "Esc", "close")])
    }

    mutating func open(_ subject: Page.Subject) {
        var earlier: [Page.Subject] = []
        if case .page(let page) = mode { earlier = page.earlier + [page.subject] }
        mode = .page(Page(subject: subject, earlier: earlier))
    }

    mutating func handle(_ key: Key, on page: Page) {
        var page = page
        let lines = laidOut(page).lines
        let last = max(0, lines.count - 1)
        page.chosen = min(page.chosen, last)
        let chosen = lines.indices.contains(page.chosen) ? lines[page.chosen] : nil
        // These pages are steps of a lecture.
        let isNext = key == .character("n") && (page.subject == .summary || page.subject == .audience)
        switch isNext ? .pageDown : key {
        case .up: page.chosen = max(0, page.chosen - 1)
        case .down: page.chosen = min(last, page.chosen + 1)
        // A presenter's remote has only these two keys.
        case .pageUp where page.subject == .summary && page.chosen == 0: return close(page)
        case .pageUp: page.chosen = max(0, page.chosen - 10)
        // A presenter's remote sends Page Down to continue the lesson, so it closes this page.
        case .pageDown where page.subject == .audience: return close(page)
        case .pageDown where page.subject == .summary && page.chosen == last && plan.isOver:
            if let encore = plan.encore { return carryOut(.lesson(encore.name)) }
        case .pageDown: page.chosen = min(last, page.chosen + 10)
        case .home: page.chosen = 0
        case .end: page.chosen = last
        case .left: goBack(by: 1)
        case .right: goForward(by: 1)
        case .escape, .backspace, .character("q"): return close(page)
        case .enter:
            if let action = chosen?.action { carryOut(action) }
            return
        case .character(let letter): return handle(letter, on: page, chosen)
        default: break
        }
        mode = .page(page)
    }

    /// Returns to the page from which the prompt was opened, once the prompt is closed. If the typed command has opened
    /// something else, that stays open.
    mutating func reopenPage() {
        if case .prompt = mode { return }
        if case .watching = mode, let page = pageBehind { mode = .page(page) }
        pageBehind = nil
    }

    private mutating func close(_ page: Page) {
        guard let before = page.earlier.last else {
            mode = .watching
            return
        }
        mode = .page(Page(subject: before, earlier: page.earlier.dropLast()))
    }

    private mutating func carryOut(_ action: Page.Action) {
        switch action {
        case .open(let subject): open(subject)
        case .inspect(let number):
            // Search for the event now and not in each draw, because it may be far back.
            open(.message(number, sentAt: chronicle.timeline.lastIndex { $0.isSending(of: number) }))
        case .explain(let index):
            if chronicle.timeline.indices.contains(index) {
                open(.why(causes(of: index)))
            } else {
                notice = Notice("the cause is no longer kept")
            }
        case .showMoment(let index):
            mode = .watching
            showMoment(after: index)
        case .showChecks(let index): showChecks(at: index)
        case .perform(let command): perform(command)
        case .type(let line): mode = .prompt(Prompt(line, after: history))
        case .lesson(let name): effects.append(.lesson(name, step: 1))
        case .audience(let order):
            if order == .close { mode = .watching }
            order == .play(true) ? allowPlay() : effects.append(.screen(.audience(order)))
        }
    }

    /// Handles a letter. Some letters close the page and act as usual.
    private mutating func handle(_ letter: Character, on page: Page, _ chosen: Page.Line?) {
        if let known = page.subject.letters.first(where: { $0.letter == letter }) {
            if let reason = limit(on: known.capability) { return reject(reason) }
            return known.action(&self, page, chosen)
        }
        if beginsCommand(.character(letter)) { return }
        guard case .pages(let areClosed)? = binding(of: .character(letter))?.reach else { return }
        if areClosed { mode = .watching }
        press(.character(letter))
    }

    // MARK: - Drawing

    func pagePane(_ pane: Size, _ page: Page, _ lines: [Page.Line]) -> Canvas {
        var canvas = Canvas(pane)
        let style = Style(.sky, isBold: true)
        let switches = clusterState.isDerived ? ("", "") : ("\(symbols.tick) on, ", ", OFF switched off")
        let legend = "\(switches.0)\(symbols.atWork) used just now\(switches.1)"
        canvas.frame(
            symbols.focusFrame, title: page.subject.title, note: page.subject == .rules ? legend : "",
            style: style, titleStyle: style)
        let rows = canvas.inside.rows
        let chosen = min(page.chosen, max(0, lines.count - 1))
        let top = Model.top(chosen: chosen, rows: rows, count: lines.count)
        for (index, line) in lines.enumerated().dropFirst(top).prefix(rows) {
            draw(line, row: 1 + index - top, isChosen: index == chosen, on: &canvas)
        }
        if lines.isEmpty { canvas.write("nothing to show yet", row: 1, column: 2, style: .faint) }
        return canvas
    }

    /// Returns the index of the first visible line. The selected line is in the middle if possible.
    static func top(chosen: Int, rows: Int, count: Int) -> Int {
        max(0, min(min(chosen, max(0, count - 1)) - rows / 2, count - rows))
    }

    private func draw(_ line: Page.Line, row: Int, isChosen: Bool, on canvas: inout Canvas) {
        let edge = canvas.size.columns - 2
        if isChosen { canvas.write(symbols.selection, row: row, column: 1, style: Style(.sky, isBold: true)) }
        canvas.write(line.pieces, row: row, column: 2, limit: edge - 2, cutMark: symbols.ellipsis)
        if isChosen, line.action != nil {
            canvas.restyle(row: row, columns: 2..<edge) { $0.isUnderlined = true }
        }
    }
}

import Canvas
import DashboardState
import Futures
import Script

// The way from a key or a button to its action: to the top overlay first, and then to the ``KeyScope``.

extension Model {
    mutating func handle(_ key: Key) {
        if case .mouse(let mouse) = key { return handle(mouse) }
        if case .paste(let text) = key { return paste(text) }
        if key == .pasteTooLong { return reject("the pasted text is too long: the limit is 1 MiB") }
        if case .alt = key, !overlays.isTyping { return }
        if key == .control("c"), readsInterrupt, overlays.top?.traits.prompt == nil { return handle(.escape) }
        let action = Action.bound(to: key, at: moment)
        let isText = if case .character = key { overlays.isTyping } else { false }
        guard let top = overlays.top else { return press(key) }
        if !isText, action?.reach == .everywhere {
            overlays.replaceTop(by: top.afterGlobalKey)
            return press(key)
        }
        if let own = top.actions(at: moment).first(where: { $0.keys.contains(key) }) { return own.attempt(in: &self) }
        if top.handle(key, in: &self) || overlays.isTyping { return }
        if overlays.giveWay(to: action?.reach ?? .cluster) {
            press(key)
            if top.traits.plannedSide != nil, run.notice.text.isEmpty { say("no partition was made: it takes | twice") }
            return
        }
        if action == nil { beginCommand(with: key) }
    }

    /// Returns the meaning of a key that arrived together with an escape character. It was pressed with Alt or AltGr if
    /// the open line or overlay has a use for that. Otherwise Esc was pressed before it.
    func keys(forEscaped key: Key) -> [Key] {
        let hasText = overlays.top?.traits.field.map { !$0.line.text.isEmpty } ?? false
        if key.mayNeedAltGr {
            let confirmsPartition = key == .character("|") && overlays.top is PartitionPreview
            return hasText || confirmsPartition ? [key] : [.escape, key]
        }
        // Deleting one word too many must not close the line.
        let deletesWord = isAtPrompt && [.backspace, .character("d")].contains(key)
        // In a half-typed line, an Alt key without a meaning does nothing.
        guard let edit = key.withAlt, hasText || deletesWord else { return [.escape, key] }
        return [edit]
    }

    /// Triggers the action of a key in the table. A lowercase letter without one begins a command.
    mutating func press(_ key: Key) {
        if let action = Action.bound(to: key, at: moment) {
            return trigger(action, by: key, isConfirmed: keyboard.unconfirmed == key)
        }
        dismissNotices()
        guard case .character(let letter) = key else { return }
        if letter.isLetter, !letter.isASCII {
            return reject("'\(letter)' is no key: switch your keyboard's layout or input method to English")
        }
        if letter.isLowercase { return beginCommand(with: key) }
        let question = letter.isUppercase ? " (is Caps Lock on?)" : ""
        reject(with: "unknown key '\(String(letter))'\(question): \(moment.recipe(for: .help)) lists the keys")
    }

    private mutating func beginCommand(with key: Key) {
        guard case .character(let letter) = key, letter.isLowercase, letter.isASCII else { return }
        say("")
        openPrompt(String(letter))
    }

    /// Triggers the action of a button. Nothing happens if the action has gone since the button was drawn.
    mutating func trigger(_ id: ActionID, _ argument: String = "") {
        let own = overlays.top?.actions(at: moment).first { $0.id == id && $0.argument == argument }
        if let own { return own.attempt(in: &self) }
        guard let action = KeyScope.at(moment).action(id, argument, at: moment) else { return }
        _ = overlays.giveWay(to: action.reach)
        // A button that is labelled `r r` stands for both presses.
        let isConfirmed = action.isDouble || keyboard.unconfirmed == action.namedKey
        trigger(action, by: action.namedKey, isConfirmed: isConfirmed)
    }

    private mutating func trigger(_ action: Action, by key: Key?, isConfirmed: Bool) {
        if action.reach != .everywhere { dismissNotices() }
        guard !isConfirmed, action.refusal(in: run) == nil, let warning = action.warning(moment) else {
            isLossAccepted = isConfirmed && action.isDouble
            isSecondPress = isConfirmed
            defer { isSecondPress = false }
            return action.attempt(in: &self)
        }
        advise(warning)
        keyboard.unconfirmed = key
    }

    /// Removes what the previous key has left above the key bar.
    mutating func dismissNotices() {
        say("")
        keyboard.unconfirmed = nil
        run.showsNodeActions = false
    }

    /// Handles pasted text: it is typed where text can be typed, and never acts as keys.
    private mutating func paste(_ text: String) {
        let pasted = text.split(whereSeparator: { $0.isNewline })
        if BoardReading.isTable(text), !Model.areCommands(pasted) { return paste(table: text) }
        if let long = pasted.first(where: { $0.count > LineEditor.lengthMax }) {
            return reject("a pasted line has \(long.count) letters: the limit is \(LineEditor.lengthMax)")
        }
        let lines = pasted.map { line in
            var editor = LineEditor()
            // A line from the manual or from another console begins with the prompt's sign.
            let start = line.drop { $0.isWhitespace }
            editor.insert(
                start.first == ">" && overlays.top?.traits.prompt?.line.text.isEmpty != false ? start.dropFirst() : line
            )
            return editor.line
        }.filter { !$0.isEmpty && !$0.hasPrefix("#") }
        // The rows of a board make one command.
        let isAfterCommand = overlays.top?.traits.prompt?.line.line == "futures"
        if lines.isEmpty { return }
        let areLogs = isAfterCommand || Board.areRows(lines) && !Model.areCommands(pasted)
        if areLogs { return paste(logs: lines.joined(separator: "; ")) }
        insert(pasted: lines.joined(separator: "\n"))
    }

    /// Returns true if at least half of the lines are commands. Those such as `partition 1,2` look like rows of logs.
    private static func areCommands(_ lines: [Substring]) -> Bool {
        let texts = lines.filter { line in
            let start = line.drop { $0.isWhitespace }
            return !start.isEmpty && !start.hasPrefix("#") && !Spreadsheet.isFence([String(line)])
        }
        let commands = texts.count { line in
            // A command from notes may follow a bullet, a number or a prompt's sign.
            let words = line.drop { !$0.isLetter }
            let isRow = words.contains("\t") || Board.isRow(String(line))
            return !isRow && Catalogue.entry(for: String(words.prefix { $0.isLetter })) != nil
        }
        return 2 * commands >= texts.count
    }

    private mutating func paste(table: String) {
        do {
            let reading = try BoardReading(table)
            paste(logs: String(reading.board.lineWithNames.drop { $0 != " " }.dropFirst()))
            // Below an open prompt, only a rejection replaces the hints.
            if let note = reading.notes.first, overlays.top?.traits.prompt != nil { reject(note) }
        } catch { reject(error.description) }
    }

    private mutating func paste(logs: String) {
        if overlays.top == nil { openPrompt() }
        insert(pasted: (overlays.top?.traits.prompt?.line.text.isEmpty == true ? "futures " : "") + logs)
    }

    private mutating func insert(pasted text: String) {
        if overlays.top?.handle(.paste(text), in: &self) == true { return }
        reject("pasted text does nothing here: press : first, then paste it")
    }
}

extension Key {
    /// The number of a digit's key.
    var digit: Int? { if case .character(let letter) = self, letter.isASCII { letter.wholeNumberValue } else { nil } }

    /// The key that was pressed, if a Chinese or Japanese input method has replaced its character.
    var narrowed: Key {
        if case .character(let letter) = self { .character(Typography.narrowed(letter)) } else { self }
    }
}

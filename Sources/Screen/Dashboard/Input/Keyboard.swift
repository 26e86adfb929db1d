import Picture

/// Tracks the timing of key presses, to detect held keys and commands that are typed without the colon. Terminals send no
/// key-up event, so a silence counts as the release.
struct Keyboard: Sendable {
    /// The last key, if it takes effect only when it is pressed twice in a row; otherwise `nil`.
    var unconfirmed: Key?
    /// The last click, if it was on a button.
    fileprivate var lastClick: (button: Button, mouse: Mouse, time: Int64)?
    /// The real time of the last key, in nanoseconds.
    fileprivate var lastPress: Int64 = 0
    /// The letters that may be the beginning of a command.
    fileprivate var word = ""
    /// The end of ``word`` that has not acted yet.
    fileprivate var waiting: [Key] = []
    /// The screen before the word's first letter; `nil` if the cluster was replaced since.
    fileprivate var before: Snapshot?
    /// The commands that revert what the word's first letters have done to the cluster.
    fileprivate var remedies: [Command] = []
    /// How long ``waiting`` waits.
    fileprivate var delay = Keyboard.pause
    fileprivate var repeated: Repetition?

    fileprivate enum Repetition: Sendable {
        /// The key was pressed a second time. It acts after a silence.
        case confirming(Key)
        /// The key was pressed a third time. It does nothing until there is a silence.
        case held(Key)
    }

    /// The view state that is restored when keys turn out to be a command.
    fileprivate struct Snapshot: Sendable {
        let overlays: OverlayStack
        let display: DisplaySettings
        let viewport: Viewport
        let past: Past?
        let slide: Int
    }

    /// The longest pause within a word, and between the repeats of a held key.
    fileprivate static let pause: Int64 = 300_000_000
    /// The longest pause before a letter that would do nothing as a key.
    fileprivate static let longPause: Int64 = 2_000_000_000
    /// No keyboard repeats a key this fast, so a program has sent it.
    fileprivate static let programGap: Int64 = 5_000_000
    /// The time that the cluster gets to report the effect of a key, before another key depends on that.
    fileprivate static let reportDelay: Int64 = 60_000_000
    fileprivate static let doubleClickGap: Int64 = 400_000_000
    /// The keys whose effect depends on the state of the node.
    fileprivate static let toggles: [Key] = [.character("x"), .character("z")]
    /// The keys for wipe, isolate, timeout and undo. They wait, because they are among the first two letters of commands.
    fileprivate static let waitingLetters = "witu"

    /// Forgets what concerns the screen of a cluster that was replaced.
    mutating func forgetScreen() {
        (before, remedies) = (nil, [])
        (unconfirmed, lastClick) = (nil, nil)
    }
}

extension Model {
    /// The real time at which the model needs ``DashboardMessage/silence``; `nil` if no key waits.
    package var keyDeadline: Int64? {
        keyboard.waiting.isEmpty && keyboard.repeated == nil ? nil : keyboard.lastPress + keyboard.delay
    }

    /// Handles a key from a keyboard, pressed at this real time.
    mutating func receive(_ key: Key, at time: Int64) {
        let gap = time - keyboard.lastPress
        keyboard.lastPress = time
        if takesRepeat(key, after: gap) || continuesWord(with: key, after: gap) { return }
        let isAfterWaiting = !keyboard.waiting.isEmpty
        endKeys()
        if isAfterWaiting, Keyboard.toggles.contains(key) {
            keyboard.waiting = [key]
            keyboard.delay = Keyboard.reportDelay
            return
        }
        if case .mouse(let mouse) = key, isSlip(mouse, at: time) { return }
        guard key != keyboard.unconfirmed else {
            keyboard.repeated = .confirming(key)
            return
        }
        guard case .character(let letter) = key, letter.isLetter, !overlays.isTyping else { return act(key) }
        // The letters that a page offers never begin a command.
        if overlays.top?.traits.page != nil, overlayAction(of: letter)?.namedKey == key { return act(key) }
        keyboard.before = Keyboard.Snapshot(
            overlays: overlays, display: setup.display, viewport: run.viewport, past: run.past,
            slide: run.lecture?.shown ?? 0)
        add(letter)
    }

    /// Carries out the keys that wait, because no further key has come.
    mutating func endKeys() {
        let ended = keyboard
        keyboard = Keyboard(unconfirmed: ended.unconfirmed, lastClick: ended.lastClick, lastPress: ended.lastPress)
        if case .confirming(let key)? = ended.repeated { act(key) }
        for key in ended.waiting { act(key) }
    }

    /// Carries out the keys that wait, and then other input.
    mutating func actAfterWaitingKeys(_ input: (inout Model) -> Void) {
        endKeys()
        act(input)
    }

    /// Carries out a key now.
    private mutating func act(_ key: Key) { act { $0.handle(key) } }

    /// Carries out the user's input, and adapts its effects to the lesson.
    private mutating func act(_ input: (inout Model) -> Void) {
        let earlier = effects
        effects = []
        input(&self)
        run.updateLens()
        adaptEffectsToLesson()
        // The effect of a command replaces the subtitle.
        if effects.contains(where: { $0.command?.isOfClock == false }) { run.pace.noteCommand() }
        effects = earlier + effects
    }

    // MARK: - Held keys and double clicks

    private mutating func takesRepeat(_ key: Key, after gap: Int64) -> Bool {
        switch keyboard.repeated {
        // Scripts leave a lesson and quit with three of them.
        case .confirming(.character("q"))? where gap < Keyboard.programGap: return false
        case .confirming(key)?:
            keyboard.repeated = .held(key)
            keyboard.unconfirmed = nil
            say("nothing was done: the key was held, or pressed three times")
            return true
        case .held(key)?: return true
        default: return false
        }
    }

    /// Whether a click is the second of a double click, and another button has come under the pointer since the first.
    private mutating func isSlip(_ mouse: Mouse, at time: Int64) -> Bool {
        guard mouse.action == .press else { return false }
        let button = screen.button(row: mouse.row, column: mouse.column)
        if let last = keyboard.lastClick, time - last.time < Keyboard.doubleClickGap, last.mouse == mouse,
            last.button != button
        {
            return true
        }
        keyboard.lastClick = button.map { ($0, mouse, time) }
        return false
    }

    // MARK: - Commands without the colon

    /// Adds a key to the word, or opens the prompt with it. Returns false if the key doesn't belong to the word.
    private mutating func continuesWord(with key: Key, after gap: Int64) -> Bool {
        guard !keyboard.word.isEmpty, !overlays.isTyping else { return false }
        var letter: Character = " "
        if case .character(let typed) = key { letter = typed } else if key != .enter { return false }
        let isIdle = letter.isLetter && isIdle(letter)
        let isWaiting = !keyboard.waiting.isEmpty
        guard isWaiting || gap <= (isIdle ? Keyboard.longPause : Keyboard.pause) else { return false }
        let longer = keyboard.word + String(letter)
        let isCommand = Vocabulary.beginsCommand(longer.lowercased())
        // Two keys that work, such as `t` and `i`, stay keys, although a command begins with them.
        let isText = isCommand ? isIdle || longer.count > 2 : isIdle && isWaiting
        // An assignment begins with `x=` or `x =`.
        let name = keyboard.word.filter { $0 != " " }
        if isText || letter == "=" && name.count == 1 {
            openPrompt(withWord: longer)
            if key == .enter { act(key) }
            return true
        }
        guard isCommand && letter.isLetter || key == .character(" ") && longer.count == 2 else { return false }
        add(letter)
        return true
    }

    private mutating func add(_ letter: Character) {
        keyboard.word.append(letter)
        guard keyboard.waiting.isEmpty, !Keyboard.waitingLetters.contains(letter) || isIdle(letter) else {
            return keyboard.waiting.append(.character(letter))
        }
        let count = effects.count
        act(.character(letter))
        for case .perform(let command) in effects.dropFirst(count) {
            switch command {
            case .nodes(.kill, let nodes): keyboard.remedies.append(.nodes(.revive, nodes))
            case .nodes(.pause, let nodes): keyboard.remedies.append(.nodes(.resume, nodes))
            case .freeze: keyboard.remedies.append(.thaw)
            case .thaw: keyboard.remedies.append(.freeze)
            default: break
            }
        }
    }

    /// Closes what the word's first letters have opened, and opens the prompt with the word.
    private mutating func openPrompt(withWord word: String) {
        if let before = keyboard.before {
            overlays = before.overlays
            setup.display = before.display
            run.viewport = before.viewport
            run.past = before.past
            if let shown = run.lecture?.shown { _ = run.lecture?.turn(by: before.slide - shown) }
        }
        // In `x=1`, the `x` has acted at once.
        for remedy in keyboard.remedies.reversed() { effects.append(.perform(remedy)) }
        keyboard = Keyboard()
        say("")
        openPrompt(word)
    }

    /// Whether a letter has no meaning as a key now.
    private func isIdle(_ letter: Character) -> Bool {
        guard overlayAction(of: letter) == nil else { return false }
        return Action.bound(to: .character(letter), at: moment).map { !overlays.passes($0.reach) } ?? true
    }

    private func overlayAction(of letter: Character) -> Action? {
        overlays.top?.actions(at: moment).first { $0.keys.contains(.character(letter)) }
    }
}

import Canvas
import ClusterControl
import DashboardState
import Drawing
import RaftEvents
import ScreenContent
import Script

/// Tracks the timing of key presses, to detect held keys and commands that are typed without the colon. Terminals send no
/// key-up event, so a silence counts as the release.
struct Keyboard: Sendable {
    /// The last key, if it takes effect only when it is pressed twice in a row; otherwise `nil`.
    var unconfirmed: Key?
    fileprivate var lastClick: (item: ClickedItem, mouse: Mouse, time: Int64)?
    /// The real time of the last key, in nanoseconds.
    fileprivate var lastPress: Int64 = 0
    /// The letters that may be the beginning of a command.
    fileprivate var word = ""
    /// The end of ``word`` that has not acted yet.
    fileprivate var waiting: [Key] = []
    var letters: RecentLetters = RecentLetters()
    /// How long ``waiting`` waits.
    fileprivate var delay = Keyboard.pause
    fileprivate var repeated: Repetition?
    /// The input that waits for the cluster that the key before it has asked for.
    fileprivate var deferred: [DashboardMessage] = []
    /// The help or the course's list, if the last key was a letter that closed it.
    fileprivate var closed: (list: ClosedList, letter: Character)?

    fileprivate enum ClosedList { case help, course }

    fileprivate enum Repetition: Sendable {
        /// The key was pressed a second time. It acts after a silence.
        case confirming(Key)
        /// The key was pressed a third time. It does nothing until there is a silence.
        case held(Key)
    }

    /// The longest pause within a word, and between the repeats of a held key.
    fileprivate static let pause: Int64 = 300_000_000
    /// The longest pause before a letter that would do nothing as a key, and between a command's first three letters.
    fileprivate static let longPause: Int64 = 2_000_000_000
    /// No keyboard repeats a key this fast, so a program has sent it.
    static let programGap: Int64 = 5_000_000
    /// The time that the cluster gets to report the effect of a key, before another key depends on that.
    fileprivate static let reportDelay: Int64 = 60_000_000
    fileprivate static let doubleClickGap: Int64 = 400_000_000
    /// The keys whose effect depends on the state of the node.
    fileprivate static let toggles: [Key] = [.character("x"), .character("z")]
    /// The keys for isolate, timeout and undo. They wait, because they are among the first two letters of commands.
    fileprivate static let waitingLetters = "itu"

    /// Forgets what concerns the screen of a cluster that was replaced.
    mutating func forgetScreen() { (unconfirmed, lastClick) = (nil, nil) }

    fileprivate var hasWaitingKeys: Bool { !waiting.isEmpty || repeated != nil }
}

extension Model {
    /// The real time at which the model needs ``DashboardMessage/silence``; `nil` if no key waits.
    package var keyDeadline: Int64? {
        if !keyboard.deferred.isEmpty { return keyboard.lastPress }
        if keyboard.hasWaitingKeys { return keyboard.lastPress + keyboard.delay }
        return classroom.suspendedRuns.has(.typing) ? keyboard.lastPress + Keyboard.longPause + 1 : nil
    }

    /// Carries out the keys that wait. After a longer silence, the last letters can no longer become a command.
    mutating func handleSilence() {
        if !keyboard.deferred.isEmpty { return receiveDeferredInput() }
        if keyboard.hasWaitingKeys { return endKeys() }
        discard(.typing)
    }

    mutating func receiveDeferredInput() {
        let deferred = keyboard.deferred
        keyboard.deferred = []
        for input in deferred { receive(input) }
    }

    /// Handles a key, a button or a click.
    mutating func receive(_ input: DashboardMessage) {
        guard !isReplacing else { return keyboard.deferred.append(input) }
        switch input {
        case .typed(.escaped(let key), let time): for key in keys(forEscaped: key) { receive(.typed(key, at: time)) }
        case .typed(let key, let time):
            receive(isAtPrompt ? key : key.narrowed, at: time)
            joinMoves(ofHeld: key, at: time)
        case .key(let key): act(on: input) { $0.handle($0.isAtPrompt ? key : key.narrowed) }
        case .action(let id, let argument): act(on: input) { $0.trigger(id, argument) }
        case .pointed(let place): act(on: input) { $0.handle(place) }
        default: break
        }
    }

    /// Handles a key from a keyboard, pressed at this real time.
    private mutating func receive(_ key: Key, at time: Int64) {
        let gap = time - keyboard.lastPress
        keyboard.lastPress = time
        if gap > Keyboard.longPause { keyboard.letters = RecentLetters() }
        if resumesSearch(with: key, after: gap) { return }
        let before = overlays
        defer { keyboard.closed = closedList(after: key, from: before) }
        let hasOpenedCourse = overlays.hasCourse && !isAtPrompt && keyboard.letters.text == "s"
        if hasOpenedCourse, gap > Keyboard.pause { beginSearch(after: gap) }
        if takesRepeat(key, after: gap) { return }
        if case .character(let letter) = key, let word = keyboard.letters.command(endingWith: letter) {
            return openPrompt(withWord: word)
        }
        if continuesWord(with: key, after: gap) { return }
        let isAfterWaiting = !keyboard.waiting.isEmpty
        endKeys()
        if isReplacing { return keyboard.deferred.append(.typed(key, at: time)) }
        if case .character(let letter) = key, letter.isLetter { addToTrail(letter) } else { keyboard.letters = .init() }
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
        // The letters that a page offers act at once.
        if overlays.top?.traits.page != nil, overlayAction(of: letter)?.namedKey == key { return act(key) }
        add(letter)
    }

    /// Carries out the keys that wait, because no further key has come.
    private mutating func endKeys() {
        let ended = keyboard
        keyboard = Keyboard(unconfirmed: ended.unconfirmed, lastClick: ended.lastClick, lastPress: ended.lastPress)
        keyboard.letters = ended.letters
        if case .confirming(let key)? = ended.repeated { act(key) }
        for key in ended.waiting {
            if isReplacing { keyboard.waiting.append(key) } else { act(key) }
        }
    }

    /// Carries out the keys that wait, and then other input.
    private mutating func act(on input: DashboardMessage, _ body: (inout Model) -> Void) {
        endKeys()
        if isReplacing { return keyboard.deferred.append(input) }
        keyboard.letters = RecentLetters()
        act(body)
    }

    /// Carries out a key now.
    private mutating func act(_ key: Key) { act { $0.handle(key) } }

    /// Carries out the user's input.
    private mutating func act(_ input: (inout Model) -> Void) {
        let count = effects.count
        let isTyped = overlays.top?.traits.prompt != nil
        input(&self)
        askBeforeLoss()
        run.updateLens()
        let own = Array(effects.dropFirst(count))
        // The effect of a command doesn't wait for earlier lines of the history.
        if let command = own.compactMap({ $0.command }).last(where: { !$0.isOfClock }) {
            let isTypedCall = if case .client = command { isTyped } else { false }
            let isHealthy = !present.hasFaults && present.nodes.allSatisfy { $0.isRunning || $0.hasLeft }
            run.pace.noteCommand(isRoutine: isTypedCall && isHealthy)
        }
        keyboard.letters.note(own)
    }

    private func closedList(after key: Key, from before: OverlayStack) -> (Keyboard.ClosedList, Character)? {
        if key == .character("q"), before.hasHelp, !overlays.hasHelp { return (.help, "q") }
        let hasClosed = before.hasCourse && overlays.count < before.count
        guard hasClosed, case .character(let letter) = key else { return nil }
        return "sq".contains(letter) ? (.course, letter) : nil
    }

    /// Opens a list again if the letter that closed it begins a word, such as "quorum". Returns whether it did.
    private mutating func resumesSearch(with key: Key, after gap: Int64) -> Bool {
        guard let (list, first) = keyboard.closed, case .character(let second) = key else { return false }
        let isQuick = (Keyboard.programGap...Keyboard.pause).contains(gap) && second.isLowercase
        let beginsWord = first == "q" ? second == "u" : isQuick
        guard beginsWord, gap <= Keyboard.longPause else { return false }
        let line = LineEditor(String([first, second]))
        keyboard = Keyboard(lastPress: keyboard.lastPress)
        if list == .help { overlays.push(HelpOverlay(line)) } else { overlays.push(LessonList(searching: line)) }
        return true
    }

    /// Ends the word of the `s` that has opened the course's list, so that the next letters search it.
    private mutating func beginSearch(after gap: Int64) {
        keyboard = Keyboard(lastPress: keyboard.lastPress)
        if gap <= Keyboard.longPause { overlays.replaceTop(by: LessonList(at: moment, mayContinueCommand: true)) }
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

    /// Whether a click is the second of a double click, and something else has come under the pointer since the first.
    private mutating func isSlip(_ mouse: Mouse, at time: Int64) -> Bool {
        guard mouse.action == .press else { return false }
        let item = ClickedItem(at: mouse, on: screen)
        if let last = keyboard.lastClick, time - last.time < Keyboard.doubleClickGap, last.item != item || item.isLink {
            // The pointer may move by a cell between the two.
            if last.mouse.row == mouse.row, abs(last.mouse.column - mouse.column) <= 1 { return true }
        }
        keyboard.lastClick = (item, mouse, time)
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
        let isCommand = keyboard.letters.beginsText(longer)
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
        addToTrail(letter)
        add(letter)
        return true
    }

    private mutating func addToTrail(_ letter: Character) {
        let model = self
        keyboard.letters.add(letter, in: model)
    }

    private mutating func add(_ letter: Character) {
        keyboard.word.append(letter)
        // In a task, nothing is left of a letter that is reverted.
        let waits = Keyboard.waitingLetters.contains(letter) && !isIdle(letter) && !run.activity.isTask
        guard keyboard.waiting.isEmpty, !waits else {
            return keyboard.waiting.append(.character(letter))
        }
        act(.character(letter))
    }

    /// Reverts what the word's first letters have done, and opens the prompt with the word, or the search of the course.
    private mutating func openPrompt(withWord word: String) {
        let letters = keyboard.letters
        keyboard = Keyboard(lastPress: keyboard.lastPress)
        say("")
        let faults = letters.revert(last: word.count - 1, in: &self)
        guard overlays.hasCourse else { return openPrompt(word, faultsToRestore: faults) }
        for letter in word { _ = overlays.top?.handle(.character(letter), in: &self) }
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

/// Identifies the target of a click. Two lists can have the same line numbers, so it also records the open overlay.
private struct ClickedItem: Equatable, Sendable {
    private let button: Button?
    private let target: MouseTarget?
    private let page: Page?
    private let overlays: Int

    /// A second click on a link would heal what the first has cut.
    var isLink: Bool { if case .link = target { true } else { false } }

    init(at mouse: Mouse, on screen: Screen) {
        button = screen.button(row: mouse.row, column: mouse.column)
        target = button == nil ? screen.target(row: mouse.row, column: mouse.column) : nil
        page = screen.overlays.top?.traits.page
        if case .line = target { overlays = screen.overlays.count } else { overlays = 0 }
    }
}

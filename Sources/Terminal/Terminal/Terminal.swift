import Canvas
import CNcurses
import Platform

/// The terminal: reads keys and shows canvases. There is only one, and only the main thread uses it.
///
/// While the screen is open, standard error goes to a file; ``close()`` prints it. If the process crashes, on any
/// thread, the terminal's original state is restored.
@MainActor
package final class Terminal {
    private var colors: ColorPairs
    private let errors: ErrorFile
    private let signals: SignalPipe
    private var shown: Canvas?
    /// The latest canvas, while the terminal hasn't taken the one before.
    private var waiting: Canvas?
    /// `nil` before the first frame, and while ncurses changes the terminal's modes.
    private var relay: OutputRelay?
    /// SIGTSTP or SIGCONT, until the terminal has taken all output. Handling it earlier could block the main thread.
    private var waitingSignal: Int32?
    private let keyboard: KeyboardReader
    private var decoder: KeyDecoder
    private var lastMouseReportAt: Int64?
    private var modesBefore = termios()
    package private(set) var size: Size
    /// The colours of canvases; `nil` to follow the background. After a change, the next canvas is redrawn completely.
    package var theme: Theme? {
        didSet { if theme != oldValue { changePalette() } }
    }

    /// The terminal's background; `nil` if it is unknown. It may change when the terminal's answer arrives with the keys.
    package private(set) var background: Background? {
        didSet { if background != oldValue { changePalette() } }
    }

    private func changePalette() {
        colors = ColorPairs(theme: theme, on: background)
        forget()
    }

    /// The reason why the terminal can't be used, as a sentence for the user.
    package struct Failure: Error, CustomStringConvertible {
        package let description: String
    }

    /// Checks that standard input and output are a terminal.
    ///
    /// - Throws: ``Failure`` if standard input or output isn't a terminal.
    package static func require() throws(Failure) {
        guard isatty(STDIN_FILENO) == 1, isatty(STDOUT_FILENO) == 1 else {
            throw Failure(description: "the dashboard needs a terminal: run it in one, or use --plain")
        }
    }

    /// Opens the screen.
    ///
    /// - Throws: ``Failure`` if standard input or output isn't a terminal, or if `TERM` is unknown.
    package init(theme: Theme?, measuresSymbols: Bool) throws(Failure) {
        try Terminal.require()
        self.theme = theme
        tcgetattr(STDIN_FILENO, &modesBefore)
        errors = ErrorFile()
        // After a crash, the terminal's present modes are restored.
        cn_guard_crashes(STDOUT_FILENO, errors.descriptor, errors.original)
        guard cn_open() else {
            cn_unguard_crashes()
            errors.show()
            let name = getenv("TERM").map { String(cString: $0) } ?? ""
            throw Failure(
                description: name.isEmpty
                    ? "TERM is not set: set it to your terminal type, like xterm-256color"
                    : "this system can't draw on TERM='\(name)': set TERM to your terminal type, like xterm-256color")
        }
        let known = getenv("COLORFGBG").flatMap { Background(colorFGBG: String(cString: $0)) }
        background = known
        colors = ColorPairs(theme: theme, on: known)
        let name = getenv("TERM").map { String(cString: $0) } ?? ""
        hasMouse = cn_capability("kmous") != nil || name.contains("xterm")
        reportsMouse = hasMouse
        keyboard = KeyboardReader()
        decoder = KeyDecoder(codes: Terminal.keyCodes, escapeDelay: Terminal.escapeDelay)
        size = Terminal.currentSize()
        signals = SignalPipe(
            [SIGWINCH, SIGINT, SIGQUIT, SIGTERM, SIGHUP, SIGTSTP, SIGCONT], secondsToEnd: 2, whenOver: cn_give_up_output
        )
        // Otherwise ncurses has the size that LINES and COLUMNS say.
        cn_resize(Int32(size.rows), Int32(size.columns))
        enterModes()
        // The first screen doesn't wait for the answer. Consoles and serial terminals may print the request.
        if !name.hasPrefix("linux"), !name.hasPrefix("vt") {
            let measurement = measuresSymbols ? KeyDecoder.widthQuery : ""
            write(measurement + decoder.askForBackground(at: RealTime.now))
        }
    }

    /// True once the terminal has answered that it draws symbols of ambiguous width in two cells.
    package var hasWideSymbols: Bool { decoder.hasWideSymbols }

    /// Whether the terminal supports mouse events.
    package let hasMouse: Bool

    /// Whether the terminal reports mouse events. While it does, it selects text only with Shift, or not at all.
    package var reportsMouse: Bool {
        didSet { if reportsMouse != oldValue { setMouse(reportsMouse) } }
    }

    /// True while Ctrl-C is a key. Otherwise it is a signal, which also ends a program whose output is blocked.
    package var readsInterrupt: Bool = false {
        didSet { if readsInterrupt != oldValue { cn_read_interrupt(readsInterrupt) } }
    }

    /// The descriptors to poll. One is readable when there is a key or a signal.
    package var descriptors: [Int32] { [keyboard.descriptor, signals.descriptor] }

    /// Restores the terminal, and prints what was written to standard error while the screen was open.
    package func close() {
        finishOutput()
        awaitAnswers()
        awaitMouseReports()
        keyboard.stop()
        signals.restore()
        leaveModes()
        cn_close()
        clearLine()
        cn_unguard_crashes()
        tcsetattr(STDIN_FILENO, TCSANOW, &modesBefore)
        errors.show()
    }

    /// Reads the terminal's outstanding answers, which would otherwise be typed into the shell. Waits until 1.5 s after
    /// the question at most.
    private func awaitAnswers() {
        while let rest = decoder.askedAt.map({ $0 + 1_500_000_000 - RealTime.now }), rest > 0 {
            _ = RealTime.wait(forReadable: [keyboard.descriptor], nanoseconds: rest)
            for piece in takeInput() { _ = decoder.decode(piece.bytes, at: piece.at) }
        }
    }

    /// Switches the mouse off. If it was just used, reads the reports that are on their way, which would otherwise be typed
    /// into the shell. A wheel keeps turning for a while.
    private func awaitMouseReports() {
        reportsMouse = false
        _ = takeInput()
        let (silence, end) = (Int64(200_000_000), RealTime.now + 1_000_000_000)
        while let rest = lastMouseReportAt.map({ min($0 + silence, end) - RealTime.now }), rest > 0 {
            _ = RealTime.wait(forReadable: [keyboard.descriptor], nanoseconds: rest)
            _ = takeInput()
        }
    }

    private func takeInput() -> [KeyboardReader.Piece] {
        let pieces = keyboard.take()
        if let report = pieces.last(where: { $0.bytes.contains("\u{1b}[<".utf8) }) { lastMouseReportAt = report.at }
        return pieces
    }

    // MARK: - Output

    /// Shows `canvas`. Only the differences from the previous canvas are written.
    ///
    /// This doesn't wait for the terminal. While that is behind, only the latest canvas is kept for ``catchUp()``.
    package func draw(_ canvas: Canvas) {
        waiting = canvas == shown ? nil : canvas
        catchUp()
    }

    /// Shows the canvas that has waited, if the terminal has taken the earlier ones. Call this after ``delay``.
    package func catchUp() {
        guard let canvas = waiting, waitingSignal == nil, relay?.isBehind != true else { return }
        relay = relay ?? OutputRelay()
        cn_divert(output)
        writeFrame {
            for row in 0..<min(canvas.size.rows, size.rows) { draw(row: row, of: canvas) }
            cn_cursor(Int32(canvas.cursor?.row ?? -1), Int32(canvas.cursor?.column ?? 0))
            cn_refresh()
            cn_divert(STDOUT_FILENO)
        }
        shown = canvas
        waiting = nil
    }

    /// Puts marks around the output of `body`. Terminals that know them show everything in between at once.
    private func writeFrame(_ body: () -> Void) {
        write("\u{1b}[?2026h")
        body()
        write("\u{1b}[?2026l")
    }

    /// Waits until the terminal has taken all output, so that ncurses can write to it directly.
    private func finishOutput() { relay.take()?.finish() }

    /// Makes the next ``draw(_:)`` write the whole canvas.
    package func forget() {
        shown = nil
        cn_forget()
    }

    /// Writes a row if it has changed.
    private func draw(row: Int, of canvas: Canvas) {
        if let shown, shown.size == canvas.size, shown.row(row) == canvas.row(row) { return }
        for run in canvas.runs(ofRow: row) {
            let (attributes, pair) = colors.attributes(of: run.style)
            let column = Int32(run.columns.lowerBound)
            cn_write(Int32(row), column, run.text, Int32(run.text.utf8.count), attributes, pair)
        }
    }

    /// Clears the line for the shell's prompt. Without a second screen, it still has the dashboard's keys. A terminal's
    /// description can't be trusted there: GNU screen names a second screen, and by default has none.
    private func clearLine() { write("\r\u{1b}[K") }

    private var output: Int32 { relay?.descriptor ?? STDOUT_FILENO }

    private func write(_ text: String) { OutputRelay.write(ArraySlice(text.utf8), to: output) }

    /// Copies `text` to the terminal's clipboard, if the terminal allows it.
    package func copy(_ text: String) { write(Clipboard.sequence(for: text)) }

    // MARK: - Input

    /// Returns the keys that were pressed since the last call.
    package func takeKeys() -> [Key] {
        var keys: [Key] = []
        for piece in takeInput() {
            // A terminal that is closed sends the same signal.
            if piece.bytes.isEmpty { kill(getpid(), SIGHUP) }
            keys += decoder.decode(piece.bytes, at: piece.at)
        }
        background = decoder.background ?? background
        return keys + decoder.decode([], at: RealTime.now)
    }

    /// The time until a key may be complete without further input, or the terminal may have caught up, in nanoseconds;
    /// `nil` if nothing waits.
    package var delay: Int64? {
        let key = decoder.deadline.map { max(0, $0 - RealTime.now) }
        return waiting == nil && waitingSignal == nil ? key : min(key ?? .max, Terminal.retryDelay)
    }

    private static let retryDelay: Int64 = 10_000_000

    /// The codes of keys in the terminal's description.
    private static var keyCodes: [[UInt8]: Key] {
        let names: [(String, Key)] = [
            ("kcuu1", .up), ("kcud1", .down), ("kcub1", .left), ("kcuf1", .right), ("khome", .home), ("kend", .end),
            ("kpp", .pageUp), ("knp", .pageDown), ("kdch1", .delete), ("kcbt", .backTab), ("kbs", .backspace),
        ]
        let codes = names.compactMap { name, key in
            cn_capability(name).map { (Array(String(cString: $0).utf8), key) }
        }
        return Dictionary(codes.filter { !$0.0.isEmpty }) { first, _ in first }
    }

    /// How long Esc waits, because it may begin another key: `ESCDELAY` in milliseconds.
    private static var escapeDelay: Int64 {
        let milliseconds = getenv("ESCDELAY").flatMap { Int64(String(cString: $0)) } ?? 25
        return min(max(0, milliseconds), 10_000) * 1_000_000
    }

    /// The meaning of a signal for the program.
    package enum SignalEvent: Hashable, Sendable {
        /// The terminal's size may have changed: see ``Terminal/size``.
        case resized
        /// The user wants to suspend the program (Ctrl-Z): call ``Terminal/suspend()``.
        case suspended
        /// The program has to end, because of this signal.
        case ended(signal: Int32)
    }

    /// Returns the meaning of the signals since the last call.
    package func takeSignalEvents() -> [SignalEvent] {
        takeSignals().compactMap { number in
            switch number {
            case SIGWINCH:
                resize()
                return .resized
            case SIGTSTP: return .suspended
            // The terminal's modes may have changed while this process was stopped.
            case SIGCONT:
                resume()
                return .resized
            default: return .ended(signal: number)
            }
        }
    }

    private func takeSignals() -> [Int32] {
        let numbers = [waitingSignal.take()].compactMap { $0 } + signals.takeSignals()
        func needsOutput(_ number: Int32) -> Bool { number == SIGTSTP || number == SIGCONT }
        guard let latest = numbers.last(where: needsOutput), relay?.isBusy == true else { return numbers }
        waitingSignal = latest
        return numbers.filter { !needsOutput($0) }
    }

    private func resize() {
        size = Terminal.currentSize()
        cn_resize(Int32(size.rows), Int32(size.columns))
        shown = nil
    }

    /// Restores the terminal and stops the process. Opens the screen again when the process continues.
    package func suspend() {
        finishOutput()
        awaitAnswers()
        // A parent process such as `make` may have stopped already, so that the shell has the terminal again. Without
        // this, resetting the terminal would stop this process before it stops itself.
        signal(SIGTTOU, SIG_IGN)
        leaveModes()
        cn_suspend()
        clearLine()
        tcsetattr(STDIN_FILENO, TCSANOW, &modesBefore)
        signal(SIGTTOU, SIG_DFL)
        // Stop the whole process group, as shells expect of a job. Unlike SIGSTOP, SIGTSTP is discarded where no shell
        // could continue the group, as after `ssh -t HOST raft-tui`.
        let handler = signal(SIGTSTP, SIG_DFL)
        kill(0, SIGTSTP)
        signal(SIGTSTP, handler)
        resume()
    }

    private func resume() {
        finishOutput()
        writeFrame { cn_resume() }
        enterModes()
        resize()
    }

    /// Turns on what ncurses doesn't: marks around pasted text, and the mouse.
    private func enterModes() {
        write("\u{1b}[?2004h")
        if reportsMouse { setMouse(true) }
    }

    private func leaveModes() {
        if reportsMouse { setMouse(false) }
        write("\u{1b}[?2004l")
    }

    private func setMouse(_ isOn: Bool) {
        guard hasMouse else { return }
        write(isOn ? "\u{1b}[?1000h\u{1b}[?1006h" : "\u{1b}[?1006l\u{1b}[?1000l")
    }

    /// The size of the window. Serial lines have none: there `LINES` and `COLUMNS` count.
    private static func currentSize() -> Size {
        var window = winsize()
        if ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &window) == 0, window.ws_row > 0, window.ws_col > 0 {
            return Size(rows: Int(window.ws_row), columns: Int(window.ws_col))
        }
        func number(_ name: String) -> Int? {
            getenv(name).flatMap { Int(String(cString: $0)) }.flatMap { $0 > 0 ? $0 : nil }
        }
        return Size(rows: number("LINES") ?? 24, columns: number("COLUMNS") ?? 80)
    }
}

import Basics
import Platform
import Synchronization
import TextColumns

/// The program's output without a screen: lines on standard output, and messages on standard error.
///
/// Control characters become visible symbols, so that no script, log or program of a user can control the terminal. Only
/// the output of `go test` and `make` is forwarded unchanged.
package enum Console {
    /// Prints lines.
    package static func print(_ lines: [String]) {
        for line in lines where puts(Glyph.line(line)) < 0 { errorNumber.store(errno, ordering: .relaxed) }
    }

    /// The reason why output was lost; 0 if none was.
    private static let errorNumber = Atomic<Int32>(0)

    /// Prints one line in the same way.
    package static func print(_ line: String) { print([line]) }

    /// Passes on the lines that are still in the buffer.
    ///
    /// - Throws: An ``Interruption`` if no program reads them any more, or ``WriteError`` if output was lost.
    package static func flush() throws {
        let number = fflush(nil) == 0 ? errorNumber.load(ordering: .relaxed) : errno
        if number == EPIPE { throw Interruption(signal: SIGPIPE) }
        if number != 0 { throw WriteError(path: "the output", cause: SystemError(number: number)) }
    }

    /// Prints a whole page. Throws like ``flush()``.
    package static func print(page: String) throws {
        try flush()
        do { try Files.write(Array(cleaned(page).utf8), to: STDOUT_FILENO) } catch {
            errorNumber.store(error.number, ordering: .relaxed)
        }
        try flush()
    }

    /// The program as it was called, for commands that can be pasted.
    package static var programName: String { CommandLine.arguments.first ?? "raft-tui" }

    /// Prints a message on standard error.
    package static func report(_ sentence: String) { writeError("raft-tui: \(sentence.abridged(to: sentenceMax))\n") }

    /// Writes text to standard error, at once as a whole.
    package static func writeError(_ text: String) { writeError(raw: cleaned(text)) }

    /// Writes like ``writeError(_:)``, and returns whether all of the text was written.
    package static func tryToWriteError(_ text: String) -> Bool { writeError(raw: cleaned(text)) }

    /// The length of the longest message in bytes. A longer one quotes far too much of the input.
    package static let sentenceMax = 2_000

    @discardableResult
    fileprivate static func writeError(raw text: String) -> Bool {
        let bytes = Array(text.utf8)
        return write(STDERR_FILENO, bytes, bytes.count) == bytes.count
    }

    /// Returns `text` with symbols instead of all control characters but line breaks and tabs.
    private static func cleaned(_ text: String) -> String { Glyph.line(text, keeping: ["\n", "\t"]) }
}

/// A line on standard error that shows the progress of long work. It appears only if standard error is a terminal.
package struct ProgressLine {
    private let start = ContinuousClock.now
    private var shownAt = 0.0
    private let isTerminal = isatty(STDERR_FILENO) == 1

    package init() {}

    /// The time since the work began, in seconds.
    package var elapsed: Double { (ContinuousClock.now - start) / .seconds(1) }

    /// Replaces the line, at most five times a second.
    package mutating func show(_ text: @autoclosure () -> String) {
        guard isTerminal, elapsed - shownAt > 0.2 else { return }
        shownAt = elapsed
        write(text())
    }

    /// Removes the line.
    package func clear() { if isTerminal { write("") } }

    private func write(_ text: String) { Console.writeError(raw: "\r\(Glyph.line(text))\u{1b}[K") }
}

/// Formats numbers like C's `printf`.
package func formatted(_ format: String, _ numbers: [any CVarArg]) -> String {
    var text = [CChar](repeating: 0, count: 512)
    let length = withVaList(numbers) { vsnprintf(&text, text.count, format, $0) }
    return String(decoding: text.prefix(Int(length)).map(UInt8.init(bitPattern:)), as: UTF8.self)
}

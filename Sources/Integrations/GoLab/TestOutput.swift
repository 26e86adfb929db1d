import Basics
import OutsideView
import RaftEvents

/// Reads the output of `go test`: its lines, the tests that fail, and how each package ends.
package struct TestOutput {
    /// The report of a failed test.
    struct Failure {
        var test: String
        /// When it was read, in nanoseconds since 1970; `nil` if all output comes at the end.
        var at: Int64?
        /// The test's duration in nanoseconds.
        var duration: Int64
        var reasons: [String]
        /// The number of ``lines`` up to the end of the report.
        var end: Int
    }

    /// The end of the process that runs a package's tests.
    struct Ending {
        var package: String
        /// True if the process ended without its report, as after a panic, or couldn't be built.
        var wasCut: Bool
        /// The first line of a panic, or else the last line.
        var lastWords: String?
        /// The number of ``lines`` up to that one.
        var end: Int
    }

    private(set) var failures: [Failure] = []
    private(set) var endings: [Ending] = []
    /// The first ``linesMax`` lines; none if they come late.
    private(set) var lines: [TestLine] = []
    /// Whether no test has the name that was asked for.
    package private(set) var hasNoTests = false
    /// Whether the present process has reported its end.
    private(set) var hasEnded = false
    private var lastWords: String?
    /// The first line of a panic in the present test. The tests go on if it was in a server's own process.
    private var panic: String?
    /// The number of ``lines`` up to ``panic``.
    private var panicEnd = 0
    private let isLate: Bool
    /// Whether the last line was part of a test's report of its failure.
    private var isInFailure = false
    /// The reasons for a failure that the present test hasn't reported yet. With -v, they come first.
    private var reasons: [String] = []
    private var splitter = LineSplitter(bytesMax: TestOutput.lineBytesMax)

    private static let lineBytesMax = 64 << 20
    private static let linesMax = 200_000
    private static let lengthMax = 500
    private static let reasonsMax = 3

    /// - Parameter isLate: Whether `go test` writes all output at the end, so that its times say nothing.
    package init(isLate: Bool) { self.isLate = isLate }

    /// - Parameter now: In nanoseconds since 1970.
    package mutating func read(_ bytes: ArraySlice<UInt8>, at now: Int64) {
        for line in splitter.lines(in: bytes) { handle(line.bytes, at: now) }
    }

    /// Handles a last line without an end.
    package mutating func end(at now: Int64) { if let line = splitter.finish() { handle(line.bytes, at: now) } }

    /// Removes the middle of a long line. Its end can be a report that follows output without a line break.
    private static func shortened(_ line: [UInt8]) -> [UInt8] {
        line.count > lengthMax ? line.prefix(lengthMax / 2) + "...".utf8 + line.suffix(lengthMax / 2) : line
    }

    private mutating func handle(_ whole: [UInt8], at now: Int64) {
        let line = TestOutput.shortened(whole)
        // With -json, each line of the tests is in an object.
        let json = line.first == UInt8(ascii: "{") ? JSONValue(line) : nil
        if json?["Action"] != nil, json?["Output"] == nil { return }
        let text = (json?["Output"]?.string ?? String(decoding: line, as: UTF8.self)).filter { !$0.isNewline }
        if !isLate, lines.count < TestOutput.linesMax { lines.append(TestLine(at: now, text: text)) }
        noteEnding(text)
        noteFailure(text, at: now)
    }

    private mutating func noteEnding(_ text: String) {
        hasNoTests = hasNoTests || text == "testing: warning: no tests to run"
        if text == "FAIL" || text == "PASS" { hasEnded = true }
        if text.hasPrefix("FAIL\t") || text.hasPrefix("ok  \t") {
            let package = text.split(whereSeparator: \.isWhitespace).dropFirst().first ?? ""
            let wasCut = !hasEnded && text.hasPrefix("FAIL") || text.hasSuffix("failed]")
            let end = panic == nil ? lines.count : panicEnd
            endings.append(Ending(package: String(package), wasCut: wasCut, lastWords: panic ?? lastWords, end: end))
            (hasEnded, panic, lastWords, reasons) = (false, nil, nil, [])
        } else if panic == nil, ["panic: ", "fatal error: ", "SIGQUIT: "].contains(where: text.hasPrefix) {
            (panic, panicEnd) = (text, lines.count)
        } else if !text.isEmpty, !["FAIL", "exit", "make:"].contains(where: text.hasPrefix) {
            lastWords = text
        }
    }

    private mutating func noteFailure(_ text: String, at now: Int64) {
        if let (test, duration) = TestOutput.failure(in: text) {
            failures.append(
                Failure(
                    test: test, at: isLate ? nil : now, duration: duration,
                    reasons: [panic].compactMap { $0 } + reasons, end: lines.count))
            (isInFailure, reasons, panic) = (true, [], nil)
            return
        }
        let words = text.split(separator: " ")
        isInFailure = isInFailure && text.hasPrefix("    ")
        // A test begins or has passed.
        if ["=== RUN", "--- PASS", "  ... Passed"].contains(where: text.hasPrefix) { (reasons, panic) = ([], nil) }
        let new = TestOutput.isReason(text, words) ? [words.joined(separator: " ")] : []
        if isInFailure, let last = failures.indices.last {
            failures[last].end = lines.count
            if failures[last].reasons.count < TestOutput.reasonsMax { failures[last].reasons += new }
        } else if reasons.count < TestOutput.reasonsMax {
            reasons += new
        }
    }

    /// Reads a line that ends like `--- FAIL: TestBackup3B (37.85s)`. A subtest counts as its test.
    private static func failure(in text: String) -> (test: String, duration: Int64)? {
        guard text.hasSuffix("s)"), let mark = text.firstRange(of: PrintedLine.failure) else { return nil }
        let words = text[mark.upperBound...].split(separator: " ")
        guard words.count == 2, let seconds = Double(words[1].dropFirst().dropLast(2)) else { return nil }
        return (String(words[0].prefix { $0 != "/" }), Int64(exactly: (seconds * 1e9).rounded()) ?? 0)
    }

    /// Whether a line says why a test fails, like `    raft_test.go:175: got index 3 but expected 2`.
    private static func isReason(_ text: String, _ words: [Substring]) -> Bool {
        if text.hasPrefix("Fatal: ") { return true }
        guard text.hasPrefix("    "), let place = words.first, words.count > 1 else { return false }
        return place.hasSuffix(":") && place.firstRange(of: ".go:") != nil
    }
}

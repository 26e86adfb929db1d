import Canvas
import Essentials

/// Encodes a recording of the screen as asciicast version 2: a line of JSON as the header, then one for each change.
/// The caller writes the lines to a file.
///
/// The recording is made from canvases, not from the terminal's output, so that it has all colours on every terminal.
package struct Cast: Sendable {
    /// The first line.
    package let header: String
    private var shown: Canvas?
    private var theme = Theme.dark

    /// The beginning of every header. A new recording replaces an existing file only if it is empty or begins with
    /// this.
    package static let mark = "{\"version\":2,"

    /// - Parameters:
    ///   - timestamp: The start of the recording, in seconds since 1970.
    ///   - terminal: The terminal's type, from `TERM`.
    package init(size: Size, timestamp: Int, terminal: String) {
        header =
            "\(Cast.mark)\"width\":\(size.columns),\"height\":\(size.rows),\"timestamp\":\(timestamp),"
            + "\"env\":{\"TERM\":\(Cast.quoted(terminal))}}\n"
    }

    /// Returns the lines for what changed on the screen; empty if nothing did.
    ///
    /// - Parameter time: Microseconds since the start of the recording.
    package mutating func record(_ canvas: Canvas, _ theme: Theme = .dark, at time: Int64) -> String {
        let isResized = shown.map { $0.size != canvas.size } ?? false
        let lines = isResized ? Cast.line(time, "r", "\(canvas.size.columns)x\(canvas.size.rows)") : ""
        // After a change of theme, write the whole screen again.
        var text = (shown == nil ? "\u{1b}[?25l" : "") + canvas.ansi(after: theme == self.theme ? shown : nil, theme)
        // Writing has moved the cursor.
        if canvas.cursor != shown?.cursor || canvas.cursor != nil && !text.isEmpty {
            text += canvas.cursor.map { "\u{1b}[\($0.row + 1);\($0.column + 1)H\u{1b}[?25h" } ?? "\u{1b}[?25l"
        }
        (shown, self.theme) = (canvas, theme)
        return text.isEmpty ? lines : lines + Cast.line(time, "o", text)
    }

    private static func line(_ time: Int64, _ kind: String, _ text: String) -> String {
        let digits = String(time % 1_000_000)
        let fraction = String(repeating: "0", count: 6 - digits.count) + digits
        return "[\(time / 1_000_000).\(fraction),\"\(kind)\",\(quoted(text))]\n"
    }

    /// Returns `text` as a JSON string.
    private static func quoted(_ text: String) -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = .withoutEscapingSlashes
        return String(decoding: (try? encoder.encode(text)) ?? Data(), as: UTF8.self)
    }
}

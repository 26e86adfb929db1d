import Canvas
import Essentials
import TextColumns

/// Encodes a recording of the screen as asciicast version 2: a line of JSON as the header, then one for each change.
/// The caller writes the lines to a file.
///
/// The recording is made from canvases, not from the terminal's output, so that it has all colours on every terminal.
package struct Cast: Sendable {
    /// The first line.
    package let header: String
    private let isLight: Bool
    private var shown: Canvas?
    private var theme: Theme

    /// - Parameters:
    ///   - timestamp: The start of the recording, in seconds since 1970.
    ///   - terminal: The terminal's type, from `TERM`.
    ///   - theme: The theme whose background a player is to use.
    package init(size: Size, timestamp: Int, terminal: String, theme: Theme) {
        self.theme = theme
        isLight = theme.isLight
        header =
            "{\"version\":2,\"width\":\(size.columns),\"height\":\(size.rows),\"timestamp\":\(timestamp),"
            + "\"env\":{\"TERM\":\(Cast.quoted(terminal))},\"theme\":\(Cast.colors(of: theme))}\n"
    }

    /// Returns the lines for what changed on the screen; empty if nothing did.
    ///
    /// - Parameters:
    ///   - wanted: The screen's theme. The recording follows it only if it is readable on the header's background.
    ///   - time: Microseconds since the start of the recording.
    package mutating func record(_ canvas: Canvas, _ wanted: Theme = .dark, at time: Int64) -> String {
        let theme = wanted == .mono || wanted.isLight == isLight ? wanted : self.theme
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

    /// Returns the last line. A player resets nothing, so this line gives the viewer's shell its colours, its cursor and
    /// an empty row. That row is below the picture, or the last one if the terminal has no more.
    package func ending(at time: Int64) -> String {
        Cast.line(time, "o", "\u{1b}[0m\u{1b}[\((shown?.size.rows ?? 0) + 1);1H\u{1b}[K\u{1b}[?25h")
    }

    /// Returns the header's field `theme`. The format requires the eight basic colours, although no frame uses them.
    private static func colors(of theme: Theme) -> String {
        let inks: [Ink] = [.shade, .red, .green, .yellow, .sky, .purple, .teal, .plain]
        let palette = inks.map { Palette(theme).css(of: Style($0)).foreground }.joined(separator: ":")
        return "{\"fg\":\"\(theme.foreground)\",\"bg\":\"\(theme.background)\",\"palette\":\"\(palette)\"}"
    }

    private static func line(_ time: Int64, _ kind: String, _ text: String) -> String {
        let fraction = String(time % 1_000_000).rightAligned(in: 6, filler: "0")
        return "[\(time / 1_000_000).\(fraction),\"\(kind)\",\(quoted(text))]\n"
    }

    /// Returns `text` as a JSON string.
    private static func quoted(_ text: String) -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = .withoutEscapingSlashes
        return String(decoding: (try? encoder.encode(text)) ?? Data(), as: UTF8.self)
    }
}

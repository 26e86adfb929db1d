import Canvas
import Essentials
import NIOCore

/// A screen for the audience's pages. Only lines that changed are sent, and they are encoded once for all pages.
struct ScreenFeed: Sendable {
    /// Increases with every frame that differs from the one before.
    private(set) var version = 0
    private var canvas: Canvas?
    /// The version in which each line changed last.
    private var changes: [Int] = []
    /// The encoded events, by the version that the receiving page already has.
    private var texts: [Int: ByteBuffer] = [:]

    private struct Frame: Encodable {
        var columns: Int
        var rows: Int
        /// The lines that changed, by row. Each is a list of texts with their CSS classes. A wide letter, or one with marks,
        /// is a text of its own with its number of columns, which browsers don't know.
        var lines: [String: [[String]]]
        /// The text's colour and its background, by the first class of a text.
        var colors: [String: [String]] = [:]
    }

    /// Sets the next frame. Returns whether anything changed.
    mutating func show(_ next: Canvas) -> Bool {
        let isSameSize = canvas?.size == next.size
        let changed = next.changedRows(since: canvas)
        guard !changed.isEmpty else { return false }
        version += 1
        if !isSameSize { changes = Array(repeating: version, count: next.size.rows) }
        for row in changed { changes[row] = version }
        canvas = next
        texts = [:]
        return true
    }

    /// Returns the event for a page that has the version `seen`; 0 for a new page.
    mutating func text(since seen: Int) throws -> ByteBuffer {
        if let text = texts[seen] { return text }
        guard let canvas else { return ByteBuffer() }
        var frame = Frame(columns: canvas.size.columns, rows: canvas.size.rows, lines: [:])
        for row in 0..<canvas.size.rows where changes[row] > seen {
            frame.lines["\(row)"] = canvas.spans(ofRow: row)
            for style in Set(canvas.row(row).map(\.style)) { frame.colors[style.colorClass] = style.colors }
        }
        let text = try AudienceEvent.text("frame", frame)
        texts[seen] = text
        return text
    }
}

extension Canvas {
    fileprivate func spans(ofRow row: Int) -> [[String]] {
        runs(ofRow: row).flatMap { run -> [[String]] in
            let classes = run.style.classes
            if run.text.utf8.allSatisfy({ $0 < 0x80 }) { return [[run.text, classes]] }
            var spans: [[String]] = []
            var isOpen = false
            for column in run.columns {
                let text = self[row, column].text
                if text.isEmpty { continue }
                let isWide = column + 1 < size.columns && self[row, column + 1].text.isEmpty
                if isWide || text.unicodeScalars.count > 1 {
                    spans.append([text, classes, isWide ? "2" : "1"])
                    isOpen = false
                } else if isOpen {
                    spans[spans.count - 1][0] += text
                } else {
                    spans.append([text, classes])
                    isOpen = true
                }
            }
            return spans
        }
    }
}

extension Style {
    /// The name of the style's colours, such as `sky-deep-text`.
    fileprivate var colorClass: String { "\(ink)-\(fill)-\(part)" }

    fileprivate var colors: [String] {
        let (foreground, background) = Palette(.dark).css(of: self)
        return [foreground, background == Theme.dark.background ? "none" : background]
    }

    /// The CSS classes for the style, separated by blanks.
    fileprivate var classes: String {
        var names = [colorClass]
        if isBold { names.append("bold") }
        if isUnderlined { names.append("underlined") }
        return names.joined(separator: " ")
    }
}

/// Server-sent events.
enum AudienceEvent {
    static func text(_ name: String, _ data: some Encodable) throws -> ByteBuffer {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.withoutEscapingSlashes]
        return ByteBuffer(
            string: "event: \(name)\ndata: \(String(decoding: try encoder.encode(data), as: UTF8.self))\n\n")
    }

    /// Proves to a page that its connection works. A page that receives nothing for 30 seconds reconnects.
    static let heartbeat = ByteBuffer(string: "event: heartbeat\ndata: {}\n\n")
}

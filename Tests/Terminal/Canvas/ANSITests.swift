import Effort
import Foundation
import Terminal
import Testing

@testable import Canvas
@testable import TextColumns

/// Canvases as text for a terminal, and the recordings made of it.
struct ANSITests {
    /// A terminal that understands only the sequences that canvases emit.
    private struct Interpreter {
        var canvas: Canvas
        private var (row, column) = (0, 0)
        private var look = Palette.Look()
        /// A style for each look, because a canvas stores styles.
        private let styles = Dictionary(ANSITests.styles.map { (Palette(.dark).look(of: $0), $0) }) { first, _ in first
        }

        init(_ size: Size) { canvas = Canvas(size) }

        mutating func take(_ text: String) {
            var rest = Substring(text)
            while let first = rest.first {
                guard first == "\u{1b}" else {
                    let letter = rest.removeFirst()
                    canvas.write(String(letter), row: row, column: column, style: styles[look] ?? .plain)
                    column += Glyph.width(of: String(letter))
                    continue
                }
                rest = rest.dropFirst(2)
                let arguments = rest.prefix { !$0.isLetter }
                rest = rest.dropFirst(arguments.count)
                let kind = rest.removeFirst()
                carryOut(kind, arguments.split(separator: ";").compactMap { Int($0) })
            }
        }

        private mutating func carryOut(_ kind: Character, _ arguments: [Int]) {
            switch kind {
            case "H": (row, column) = (arguments[0] - 1, arguments[1] - 1)
            case "J": canvas = Canvas(canvas.size)
            case "m": change(arguments)
            case "h", "l": break
            default: Issue.record("what is \(kind)?")
            }
        }

        private mutating func change(_ codes: [Int]) {
            var codes = codes[...]
            while let code = codes.popFirst() {
                switch code {
                case 0: look = Palette.Look()
                case 1: look.isBold = true
                case 4: look.isUnderlined = true
                case 38, 48:
                    codes = codes.dropFirst()
                    let color = codes.popFirst().map { Color(integerLiteral: UInt8($0)) }
                    if code == 38 { look.foreground = color } else { look.background = color }
                default: Issue.record("what is \(code)?")
                }
            }
        }
    }

    private static let styles = Ink.allCases.flatMap { ink in Fill.allCases.map { Style(ink, on: $0) } }
        .flatMap { [$0, $0.bold, $0.underlined, $0.asPart(.edge), $0.asPart(.rim)] }

    /// Canvases that each differ a little from the previous one.
    private func story(_ count: Int) -> [Canvas] {
        var canvas = Canvas(Size(rows: 5, columns: 17))
        var seed: UInt64 = 7
        func random(_ bound: Int) -> Int {
            seed = seed &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            return Int(seed >> 33) % bound
        }
        let words = ["a", "漢", "e\u{301}", "字b漢", "\u{1b}[31m", "👍", "   ", "\"\\", "long words"]
        return (0..<count).map { _ in
            let style = Self.styles[random(Self.styles.count)]
            canvas.write(words[random(words.count)], row: random(5), column: random(17), style: style)
            return canvas
        }
    }

    /// The cells of a canvas. The second half of a wide character has no style of its own.
    private func look(of canvas: Canvas) -> [[[String: Palette.Look]]] {
        (0..<canvas.size.rows).map { row in
            canvas.row(row).map { [$0.text: Palette(.dark).look(of: $0.text.isEmpty ? .plain : $0.style)] }
        }
    }

    @Test("a terminal that receives a canvas shows it", .long)
    func whole() {
        for canvas in story(300) {
            var terminal = Interpreter(canvas.size)
            terminal.take("left over" + canvas.ansi())
            #expect(look(of: terminal.canvas) == look(of: canvas))
        }
    }

    @Test("a terminal that receives only the changes shows the next canvas", .long)
    func differences() {
        var terminal = Interpreter(Size(rows: 5, columns: 17))
        var shown = Canvas(Size(rows: 5, columns: 17))
        for canvas in story(2_000) {
            terminal.take(canvas.ansi(after: shown))
            #expect(look(of: terminal.canvas) == look(of: canvas))
            shown = canvas
        }
    }

    @Test("an unchanged canvas emits nothing, and a small change emits little")
    func little() {
        var canvas = Canvas(Size(rows: 24, columns: 80))
        canvas.write("term 4", row: 3, column: 10)
        #expect(canvas.ansi(after: canvas).isEmpty)
        let before = canvas
        canvas.write("5", row: 3, column: 15, style: Style(.orange).bold)
        #expect(canvas.ansi(after: before) == "\u{1b}[4;16H\u{1b}[0;1;38;5;214m5")
        #expect(canvas.ansi(after: Canvas(Size(rows: 24, columns: 79))) == canvas.ansi())
    }

    @Test("a recording has a header, and a line for each change")
    func recording() throws {
        var cast = Cast(size: Size(rows: 2, columns: 9), timestamp: 1_700_000_000, terminal: "xterm\"", theme: .dark)
        let start = #"{"version":2,"width":9,"height":2,"timestamp":1700000000,"env":{"TERM":"xterm\""},"theme":{"#
        #expect(cast.header.hasPrefix(start) && cast.header.hasSuffix("}}\n"))
        #expect(cast.header.hasPrefix(#"{"version":2,"#))
        var canvas = Canvas(Size(rows: 2, columns: 9))
        canvas.write("a\\", row: 0, column: 0)
        let first = cast.record(canvas, at: 12)
        #expect(
            first
                == #"[0.000012,"o","\u001b[?25l\u001b[0m\u001b[2J\u001b[1;1H\u001b[0ma\\"]"# + "\n")
        #expect(cast.record(canvas, at: 2_000_000).isEmpty)
        canvas.showCursor(row: 1, column: 3)
        #expect(cast.record(canvas, at: 3_500_000) == #"[3.500000,"o","\u001b[2;4H\u001b[?25h"]"# + "\n")
        #expect(cast.record(canvas, at: 3_600_000).isEmpty)
        let larger = cast.record(Canvas(Size(rows: 3, columns: 9)), at: 4_000_000)
        #expect(
            larger
                == #"[4.000000,"r","9x3"]"# + "\n" + #"[4.000000,"o","\u001b[0m\u001b[2J\u001b[?25l"]"# + "\n")
        let ending = cast.ending(at: 5_000_000)
        #expect(ending == #"[5.000000,"o","\u001b[0m\u001b[4;1H\u001b[K\u001b[?25h"]"# + "\n")
        for line in (cast.header + first + larger + ending).split(separator: "\n") {
            #expect(throws: Never.self) { try JSONSerialization.jsonObject(with: Data(line.utf8)) }
        }
    }

    @Test("a recording's header has the colours of its theme", arguments: Theme.allCases)
    func themeInHeader(theme: Theme) throws {
        let cast = Cast(size: Size(rows: 1, columns: 9), timestamp: 0, terminal: "xterm", theme: theme)
        let header = try JSONSerialization.jsonObject(with: Data(cast.header.utf8)) as? [String: Any]
        let colors = try #require(header?["theme"] as? [String: String])
        #expect(colors["bg"] == theme.background && colors["fg"] == theme.foreground)
        #expect(colors["palette"]?.split(separator: ":").count == 8)
    }

    @Test("a recording follows a change of theme, unless the new colours are for another background")
    func themes() {
        var canvas = Canvas(Size(rows: 1, columns: 9))
        canvas.write("n3", row: 0, column: 0, style: Style(.green))
        var cast = Cast(size: canvas.size, timestamp: 0, terminal: "xterm", theme: .dark)
        #expect(cast.record(canvas, .dark, at: 0).contains("[0;38;5;43mn3"))
        #expect(cast.record(canvas, .dark, at: 1).isEmpty)
        #expect(cast.record(canvas, .light, at: 2).isEmpty)
        #expect(cast.record(canvas, .contrast, at: 2).contains("[2J\\u001b[1;1H\\u001b[0;1;38;5;46mn3"))
        #expect(cast.record(canvas, .mono, at: 3).contains("[0mn3"))
        #expect(cast.record(canvas, .mono, at: 4).isEmpty)
    }

    @Test("every ink except the terminal's own has a different colour among 256")
    func colors() {
        let colors = Ink.allCases.map { Palette(.dark).look(of: Style($0)).foreground }
        #expect(Set(colors).count == Ink.allCases.count)
        #expect(colors[0] == nil)
    }
}

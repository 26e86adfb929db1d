import Canvas
import Testing
import TextColumns

struct GlyphTests {
    @Test(
        "any text takes exactly its width in columns, and contains no control characters",
        arguments: [
            ("plain", "plain", 5), ("a\u{0}b\u{1b}[31m", "a\u{2400}b\u{241b}[31m", 8), ("\u{7f}", "\u{2421}", 1),
            ("\u{9b}31m", "\u{fffd}31m", 4), ("a\u{202e}b", "ab", 2),
            ("a\u{ad}\u{200c}\u{200d}\u{feff}b", "ab", 2),
            ("漢字", "漢字", 4), ("e\u{301}x", "e\u{301}x", 2), ("\u{301}x", "\u{25cc}\u{301}x", 2),
            ("e\u{301}\u{302}\u{303}\u{304}\u{305}", "e\u{301}\u{302}\u{303}", 1), ("❤\u{fe0f}", "❤", 1),
            ("a\nb\tc", "a\u{240a}b\u{2409}c", 5), ("\u{e000}\u{10ffff}", "\u{fffd}\u{fffd}", 2),
            ("\u{2028}", "\u{fffd}", 1),
            ("👍\u{1f3fb}", "👍\u{fffd}", 3),
        ])
    func safe(text: String, shown: String, width: Int) {
        let glyphs = Glyph.all(in: text)
        #expect(glyphs.map(\.text).joined() == shown)
        #expect(Glyph.width(of: text) == width)
        #expect(glyphs.allSatisfy { (1...2).contains($0.width) })
    }
}

struct CanvasTests {
    private func grid(_ rows: Int, _ columns: Int) -> Canvas { Canvas(Size(rows: rows, columns: columns)) }

    @Test("text beyond an edge is cut off")
    func edges() {
        var canvas = grid(2, 5)
        canvas.write("abcdefgh", row: 0, column: 2)
        canvas.write("xyz", row: 1, column: -2)
        canvas.write("no", row: 2, column: 0)
        canvas.write("no", row: -1, column: 0)
        #expect(canvas.text == "  abc\nz\n")
        canvas.write("abcdef", row: 1, column: 0, limit: 3)
        #expect(canvas.text == "  abc\nabc\n")
    }

    @Test("a text that is too long ends with the mark, which is cut to the limit, too")
    func cutMark() {
        var canvas = grid(2, 9)
        canvas.write("abcdefgh", row: 0, column: 1, limit: 5, cutMark: "...")
        canvas.write("abcdefgh", row: 1, column: 1, limit: 2, cutMark: "...")
        #expect(canvas.text == " ab...\n ..\n")
    }

    @Test("half a wide character never remains, neither at an edge nor where it is overwritten")
    func wide() {
        var canvas = grid(1, 5)
        #expect(canvas.write("漢字漢", row: 0, column: 0) == 5)
        #expect(canvas.text == "漢字\n")
        canvas.write("x", row: 0, column: 1)
        #expect(canvas.text == " x字\n")
        canvas.write("y", row: 0, column: 2)
        #expect(canvas.text == " xy\n")
        canvas.write("漢", row: 0, column: 1)
        canvas.write("字", row: 0, column: 0)
        #expect(canvas.text == "字\n")
        for column in 0..<5 where canvas[0, column].text.isEmpty { #expect(canvas[0, column - 1].text == "字") }
    }

    @Test("random writing keeps every row as wide as the canvas")
    func random() {
        let letters = ["a", "漢", "e\u{301}", "\u{202e}", "字b", "\u{1b}", "👍"]
        var seed: UInt64 = 1
        var canvas = grid(4, 11)
        for _ in 0..<5_000 {
            seed = seed &* 6_364_136_223_846_793_005 &+ 1
            let text = letters[Int(seed >> 60) % letters.count] + letters[Int(seed >> 50) % letters.count]
            canvas.write(text, row: Int(seed >> 40) % 4, column: Int(seed >> 33) % 13 - 1)
            for row in 0..<4 {
                #expect(Glyph.width(of: canvas.row(row).map(\.text).joined()) == 11)
            }
        }
    }

    @Test("a canvas that is drawn on another leaves no half of a wide character")
    func drawing() {
        var inner = grid(1, 5)
        inner.write("漢字漢", row: 0, column: 0)
        for column in -6...12 {
            var canvas = grid(1, 11)
            canvas.write("漢字漢字漢字", row: 0, column: 0)
            canvas.draw(inner, row: 0, column: column)
            #expect(Glyph.width(of: canvas.row(0).map(\.text).joined()) == 11, "at \(column)")
            if (0...6).contains(column) { #expect(canvas.text.contains("漢字")) }
        }
    }

    @Test("a frame surrounds a part of the canvas")
    func frame() {
        var canvas = grid(3, 6)
        canvas.frame(rows: 0..<3, columns: 1..<6)
        #expect(canvas.text == " ╭───╮\n │   │\n ╰───╯\n")
        #expect(canvas.inASCII().text == " +---+\n |   |\n +---+\n")
    }

    @Test("sparks show shares, and a small value is still visible")
    func sparks() {
        #expect(Spark.line([0, 1, 4, 8], isASCII: false) == " ▁▄█")
        #expect(Spark.line([0, 0], isASCII: false) == "  ")
        #expect(Spark.line([1, 1_000], isASCII: true) == ".#")
    }

    @Test("a line of fine dots goes from end to end")
    func braille() {
        let cells = Braille.line(from: (0, 0), to: (5, 0))
        #expect(cells.map(\.dots) == ["⠉", "⠉", "⠉"] && cells.map(\.column) == [0, 1, 2])
        #expect(Braille.line(from: (-5, -5), to: (50, 50)).allSatisfy { $0.row >= 0 && $0.column >= 0 })
    }
}

import Canvas
import Testing

struct BackgroundTests {
    @Test(
        "COLORFGBG names the background with its last number",
        arguments: [
            ("0;15", Background.light), ("0;default;7", .light), ("15;0", .dark), ("7;8", .dark), ("", nil),
            ("default;default", nil), ("0;231", nil),
        ])
    func variable(text: String, background: Background?) { #expect(Background(colorFGBG: text) == background) }

    @Test(
        "slow answers press no key and swallow none, however they end and wherever they are split",
        arguments: ["\u{7}", "\u{1b}\\", "\u{1b}", ""], [0, 60] as [Int64])
    func slowAnswer(terminator: String, secondsLate: Int64) {
        let bytes = Array("\u{1b}]11;rgb:ffff/ffff/ffff\(terminator)\u{1b}[?62;4c".utf8)
        for cut in bytes.indices {
            var decoder = KeyDecoder()
            _ = decoder.askForBackground(at: 0)
            var keys = decoder.decode(bytes[..<cut], at: secondsLate * 1_000_000_000)
            keys += decoder.decode(bytes[cut...] + "=".utf8, at: (secondsLate + 2) * 1_000_000_000)
            // An escape character that stays alone for so long has to be the key.
            if bytes[..<cut].last == 0x1b { keys.removeAll { $0 == .escape } }
            #expect(keys == [.character("=")], "\(cut)")
            #expect(decoder.background == .light && decoder.askedAt == nil, "\(cut)")
        }
        var decoder = KeyDecoder()
        _ = decoder.askForBackground(at: 0)
        for (byte, tenth) in zip(bytes, (10 * secondsLate)...) {
            #expect(decoder.decode([byte], at: tenth * 100_000_000).isEmpty)
        }
    }

    @Test("no answer acts as keys, wherever two long pauses split them", arguments: [10, 600, 3_000] as [Int64])
    func splitAnswers(pause: Int64) {
        let bytes = Array("\u{1b}[12;3R\u{1b}]11;rgb:ffff/ffff/ffff\u{1b}\\\u{1b}[?62;4c".utf8)
        for first in 1..<bytes.count {
            for second in first..<bytes.count {
                var decoder = KeyDecoder()
                _ = decoder.askForBackground(at: 0)
                let parts = [bytes[..<first], bytes[first..<second], bytes[second...] + "=".utf8]
                var keys = zip(parts, 1...).flatMap { decoder.decode($0, at: Int64($1) * pause * 1_000_000) }
                // An escape character that arrives alone, and stays alone, has to be the key.
                if parts.contains([0x1b]) { keys.removeAll { $0 == .escape } }
                #expect(keys == [.character("=")], "\(first) \(second)")
                #expect(decoder.hasWideSymbols && decoder.background == .light, "\(first) \(second)")
            }
        }
    }

    @Test("keys that look like the start of an answer work after Esc, if the terminal never answers")
    func keysLikeAnswer() {
        for (typed, end) in [("[=", 3), ("]x", 3), ("[1x", 4), ("[", 9), ("[2", 9)] as [(String, Int64)] {
            var decoder = KeyDecoder()
            _ = decoder.askForBackground(at: 0)
            let keys = zip([0x1b] + typed.utf8, Int64(0)...).flatMap { decoder.decode([$0], at: $1 * 1_000_000_000) }
            #expect(keys + decoder.decode([], at: end * 1_000_000_000) == [.escape] + typed.map { .character($0) })
        }
    }

    @Test("the cursor's position shows whether symbols are wide, and presses no key", arguments: [2, 3])
    func symbolWidth(column: Int) {
        var decoder = KeyDecoder()
        _ = decoder.askForBackground(at: 0)
        #expect(decoder.decode(Array("\u{1b}[12;\(column)R=".utf8), at: 1) == [.character("=")])
        #expect(decoder.hasWideSymbols == (column == 3))
    }

    @Test(
        "keys work if the answer is missing or cut short",
        arguments: ["", "\u{1b}]11;", "\u{1b}]11;rgb:ff", "\u{1b}]11;rgb:f/f/f\u{1b}"])
    func missingAnswer(text: String) {
        for key in text.contains(":") ? "=:" : "=" {
            var decoder = KeyDecoder()
            _ = decoder.askForBackground(at: 0)
            #expect(decoder.decode(Array(text.utf8), at: 1).isEmpty)
            #expect(decoder.decode(Array(key.utf8), at: 2) == [.character(key)])
        }
    }

    @Test("a colour that comes after the last answer presses no key", arguments: [1, 100] as [Int64])
    func lateColor(pause: Int64) {
        var decoder = KeyDecoder()
        _ = decoder.askForBackground(at: 0)
        var keys = decoder.decode(Array("\u{1b}[?62c\u{1b}".utf8), at: 0)
        keys += decoder.decode(Array("]11;rgb:ff/ff/ff\u{7}=".utf8), at: pause * 1_000_000)
        #expect(keys.filter { $0 != .escape } == [.character("=")] && decoder.background == .light)
    }

    @Test(
        "the terminal's answer names the background, wherever it is split, and presses no key",
        arguments: [
            ("11;rgb:ffff/ffff/ffff\u{1b}\\", Background.light), ("11;rgb:fd/f6/e3\u{7}", .light),
            ("11;rgb:0000/2b2b/3636\u{1b}\\", .dark), ("11;rgba:1e1e/1e1e/1e1e/ffff\u{7}", .dark),
            ("10;rgb:ffff/ffff/ffff\u{7}", nil), ("11;rgb:ffff\u{7}", nil),
        ])
    func answer(text: String, background: Background?) {
        let bytes = Array("\u{1b}]\(text)x".utf8)
        for split in 2..<bytes.count {
            var decoder = KeyDecoder()
            let keys = decoder.decode(bytes[..<split], at: 0) + decoder.decode(bytes[split...], at: 1_000)
            #expect(keys == [.character("x")])
            #expect(decoder.background == background)
        }
    }
}

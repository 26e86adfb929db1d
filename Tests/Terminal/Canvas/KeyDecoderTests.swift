import Effort
import RaftCore
import Testing

@testable import Canvas

@Suite("The bytes of a terminal become keys")
struct KeyDecoderTests {
    /// Codes of terminals, and what they mean.
    private static let codes: [(String, [Key])] = [
        ("x", [.character("x")]), ("é漢😀", [.character("é"), .character("漢"), .character("😀")]),
        ("\r\t\u{7f}\u{8}\u{1}", [.enter, .tab, .backspace, .backspace, .control("a")]),
        // Arrows and their neighbours, in both modes of the keyboard, on the console, in rxvt and in PuTTY.
        ("\u{1b}[A\u{1b}OB\u{1b}[C\u{1b}OD", [.up, .down, .right, .left]),
        ("\u{1b}[H\u{1b}[1~\u{1b}[7~\u{1b}OF\u{1b}[8~", [.home, .home, .home, .end, .end]),
        ("\u{9b}A\u{9b}24~", [.up]),
        ("\u{1b}[3~\u{1b}[5~\u{1b}[6~\u{1b}[Z", [.delete, .pageUp, .pageDown, .backTab]),
        // The numeric keypad.
        (
            "\u{1b}Op\u{1b}Ox\u{1b}Oq\u{1b}OM\u{1b}Ok",
            [.character("0"), .character("8"), .character("1"), .enter, .character("+")]
        ),
        // With Alt, with Control, and with both.
        ("\u{1b}x\u{1b}b\u{1b}é", [.escaped(.character("x")), .escaped(.character("b")), .escaped(.character("é"))]),
        ("\u{1b}\u{7f}\u{1b}\r", [.escaped(.backspace), .escape, .enter]),
        (
            "\u{1b}[1;5D\u{1b}[1;3C\u{1b}Od\u{1b}\u{1b}[C\u{1b}[1;5A",
            [.alt("b"), .alt("f"), .alt("b"), .escaped(.right)]
        ),
        // Esc and the next key in one go.
        ("\u{1b}\u{1b}[6~\u{1b}\u{1b}OA", [.escape, .pageDown, .escape, .up]),
        // Function keys, focus reports, and other keys with Shift.
        ("\u{1b}OP\u{1b}[11~\u{1b}[[A\u{1b}[24;2~\u{1b}[I\u{1b}[O\u{1b}[1;2A\u{1b}[7$\u{1b}[3^", []),
        // kitty's reports, and xterm's modifyOtherKeys.
        (
            "\u{1b}[97u\u{1b}[97;5u\u{1b}[97:65;2u\u{1b}[97;3u",
            [.character("a"), .control("a"), .character("A"), .alt("a")]
        ),
        ("\u{1b}[27u\u{1b}[13;1:3u\u{1b}[57407u\u{1b}[57414u\u{1b}[57441;2u", [.escape, .character("8"), .enter]),
        ("\u{1b}[27;5;97~\u{1b}[27;2;9~\u{1b}[27;6;109~", [.control("a"), .backTab, .enter]),
        // Answers to questions of other programs.
        ("\u{1b}]11;rgb:00/11/22\u{7}\u{1b}P>|term 1\u{1b}\\\u{1b}[?62;c\u{1b}[?2026;1$y\u{1b}[12;40R", []),
        (
            "\u{1b}[<0;3;4M\u{1b}[<0;3;4m\u{1b}[<64;1;1M",
            [.mouse(Mouse(.press, row: 3, column: 2)), .mouse(Mouse(.wheelUp, row: 0, column: 0))]
        ),
        ("\u{1b}[M #$", [.mouse(Mouse(.press, row: 3, column: 2))]),
        ("\u{1b}[200~set x 1\rq\u{1b}[201~z", [.paste("set x 1\rq"), .character("z")]),
        ("\u{1b}[200~a\u{1b}[20\u{1b}[201~", [.paste("a\u{1b}[20")]),
    ]

    @Test("every known code is a key, whole or in two parts", arguments: codes)
    func knownCodes(_ text: String, _ keys: [Key]) {
        let bytes = Array(text.utf8)
        // Esc and another key come one after the other, Alt with a key in one go.
        for cut in 0...bytes.count
        where cut == 0 || cut == bytes.count || bytes[cut - 1] != 0x1b || "[O".utf8.contains(bytes[cut]) {
            var decoder = KeyDecoder()
            let first = decoder.decode(bytes[..<cut], at: 0)
            #expect(first + decoder.decode(bytes[cut...], at: 1) == keys, "cut after \(cut) bytes")
            #expect(decoder.deadline == nil)
        }
    }

    private static let noKeys = [
        "\u{1b}[<0;-9223372036854775808;1M", "\u{1b}[1;-9223372036854775808A", "\u{1b}[-9223372036854775808u",
        "\u{1b}[27;1;-9223372036854775808~", "\u{1b}[27;99999999999999999999;113~", "\u{1b}[4;2$y",
        "\u{1b}[" + String(repeating: "2;", count: 300) + "x", "\u{1b}O" + String(repeating: "2", count: 300) + "x",
        "\u{1b}]lxquitx\u{1b}\\", "\u{1b}_xqhello\u{1b}\\", "\u{1b}^xqhello\u{1b}\\", "\u{1b}Xxqhello\u{1b}\\",
        "\u{1b}]52;c;" + String(repeating: "qx", count: 100_000) + "\u{7}",
    ]

    @Test("a sequence of any length and with any numbers is dropped as a whole", arguments: noKeys)
    func dropped(text: String) {
        for size in [4_096, 7] where text.utf8.count < 1_000 || size > 7 {
            var decoder = KeyDecoder()
            var keys: [Key] = []
            var rest = Array((text + "!").utf8)[...]
            while !rest.isEmpty {
                keys += decoder.decode(rest.prefix(size), at: 0)
                rest = rest.dropFirst(size)
            }
            // In parts, Alt with the first letter may come first.
            #expect(keys.last == .character("!") && (size == 7 || keys.count == 1), "\(keys.prefix(9))")
        }
    }

    @Test("pasted text without its end becomes text, although keys are pressed meanwhile")
    func endlessPaste() throws {
        var decoder = KeyDecoder()
        #expect(decoder.decode("\u{1b}[200~set x".utf8, at: 0) == [])
        let end = try #require(decoder.deadline)
        #expect(decoder.decode("q".utf8, at: end - 1) == [])
        #expect(decoder.decode([], at: end) == [.paste("set xq")])
    }

    @Test("an escape character is Esc after its delay, unless a sequence goes on")
    func escape() {
        var decoder = KeyDecoder(escapeDelay: 50)
        #expect(decoder.decode([0x1b], at: 0) == [])
        #expect(decoder.deadline == 50)
        #expect(decoder.decode([], at: 49) == [])
        #expect(decoder.decode([], at: 50) == [.escape])
        #expect(decoder.deadline == nil)
        #expect(decoder.decode("x".utf8, at: 60) == [.character("x")])
        #expect(decoder.decode([0x1b], at: 70) == [])
        #expect(decoder.decode(":".utf8, at: 71) == [.escape, .character(":")], "typed by a program")
        #expect(decoder.decode("\u{1b}\u{1b}\u{1b}".utf8, at: 72) == [.escape])
        #expect(decoder.decode("x".utf8, at: 73) == [.escape, .escape, .character("x")])
        #expect(decoder.decode("\u{1b}:x".utf8, at: 74) == [.escaped(.character(":")), .character("x")])
        #expect(decoder.decode([0x1b], at: 80) == [])
        #expect(decoder.decode("[".utf8, at: 81) == [])
        #expect(decoder.deadline.map { decoder.decode([], at: $0) } == [.escape, .character("[")])
    }

    @Test("the rest of an arrow that comes late is no letter")
    func lateRest() {
        var decoder = KeyDecoder(escapeDelay: 50)
        #expect(decoder.decode([0x1b], at: 0) == [])
        #expect(decoder.decode("[A".utf8, at: 80) == [.escape, .up])
        #expect(decoder.decode("[".utf8, at: 90) == [.character("[")], "typed by hand")
    }

    @Test("an incomplete sequence ends by itself, and means nothing")
    func incomplete() {
        var decoder = KeyDecoder()
        #expect(decoder.decode("\u{1b}[1;".utf8, at: 0) == [])
        guard let deadline = decoder.deadline else { return #expect(Bool(false), "it would wait for ever") }
        #expect(decoder.decode("x".utf8, at: deadline) == [.character("x")])
    }

    @Test("the terminal's own codes count first")
    func ownCodes() {
        var decoder = KeyDecoder(codes: [Array("\u{1b}A".utf8): .up, [0x0b]: .up])
        #expect(decoder.decode("\u{1b}A\u{b}\u{1b}B".utf8, at: 0) == [.up, .up, .escaped(.character("B"))])
    }

    @Test("no unknown sequence acts as other keys", arguments: Effort.sample(of: 1...200))
    func unknownSequences(seed: UInt64) {
        var random = Generator(seed: seed, stream: 1)
        func byte(_ range: ClosedRange<UInt8>) -> UInt8 { UInt8.random(in: range, using: &random) }
        for _ in 0..<50 {
            var bytes: [UInt8] = [0x1b, UInt8(ascii: "[")]
            bytes += (0..<Int.random(in: 0...12, using: &random)).map { _ in byte(0x30...0x3f) }
            bytes.append(byte(0x40...0x7e))
            // These are longer, and the tests above have them.
            if bytes.last == UInt8(ascii: "M") || bytes[2] == UInt8(ascii: "[")
                || bytes.elementsEqual("\u{1b}[200~".utf8)
            {
                continue
            }
            var decoder = KeyDecoder()
            let cut = Int.random(in: 0...bytes.count, using: &random)
            let keys = decoder.decode(bytes[..<cut], at: 0) + decoder.decode(bytes[cut...] + [0x21], at: 1)
            #expect(keys.last == .character("!"), "\(bytes)")
            #expect(keys.count <= 2, "\(bytes)")
        }
    }

    @Test("whatever arrives, in whatever parts, is decoded in the end", arguments: 1...100)
    func anything(seed: UInt64) {
        var random = Generator(seed: seed, stream: 1)
        let pieces = KeyDecoderTests.codes.map { Array($0.0.utf8) }
        var decoder = KeyDecoder()
        var now: Int64 = 0
        for _ in 0..<40 {
            var bytes = pieces.randomElement(using: &random) ?? []
            for index in bytes.indices where Int.random(in: 0..<8, using: &random) == 0 {
                bytes[index] = UInt8.random(in: .min ... .max, using: &random)
            }
            now += Int64.random(in: 0...2_000_000_000, using: &random)
            _ = decoder.decode(bytes, at: now)
        }
        if let deadline = decoder.deadline { _ = decoder.decode([], at: deadline) }
        #expect(decoder.deadline == nil)
        #expect(decoder.decode("x".utf8, at: .max / 2) == [.character("x")])
    }
}

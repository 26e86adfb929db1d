// The escape sequences of keys, mouse events and answers.

extension KeyDecoder {
    static let escape: UInt8 = 0x1b
    /// The characters after ESC that begin a key's sequence.
    static let introducers = [UInt8(ascii: "["), UInt8(ascii: "O")]
    /// Maximum length of a sequence with a meaning, in bytes.
    private static let lengthMax = 128

    /// The meaning of some bytes.
    enum Meaning {
        case key(Key)
        case pasteBegins
        case deviceAttributes
        /// The cursor's position, counted from 1.
        case cursor(column: Int)
        case skipped(Skip)
        case nothing

        init(_ key: Key?) { self = key.map { .key($0) } ?? .nothing }
    }

    /// Returns what the first bytes mean, and how many they are: 0 if the rest has yet to arrive.
    func next(in bytes: ArraySlice<UInt8>) -> (Meaning, Int) {
        let text = Array(bytes.prefix(KeyDecoder.lengthMax))
        for length in stride(from: codes.isEmpty ? 0 : min(text.count, 16), to: 0, by: -1) {
            if let key = codes[Array(text[..<length])] { return (.key(key), length) }
        }
        // The older form of ESC [ is a single character.
        if text.starts(with: [0xc2, 0x9b]) {
            return KeyDecoder.controlSequence(in: [KeyDecoder.escape, UInt8(ascii: "[")] + text.dropFirst(2))
        }
        if text[0] == 0x9b {
            let (meaning, length) = KeyDecoder.controlSequence(
                in: [KeyDecoder.escape, UInt8(ascii: "[")] + text.dropFirst())
            return (meaning, max(0, length - 1))
        }
        guard text[0] == KeyDecoder.escape else { return KeyDecoder.character(in: text) }
        guard text.count > 1 else { return (.nothing, 0) }
        let isEscapeNext = text.dropFirst(2).first == KeyDecoder.escape
        switch text[1] {
        // The bracket was typed with AltGr, and then typed again.
        case UInt8(ascii: "[") where isEscapeNext && askedAt == nil: break
        case UInt8(ascii: "["): return KeyDecoder.controlSequence(in: text)
        case UInt8(ascii: "O"): return KeyDecoder.singleShift(in: text)
        case KeyDecoder.escape:
            // Some terminals send Alt with an arrow as an escape character before the arrow's sequence.
            guard text.count > 2 else { return (.nothing, 0) }
            guard KeyDecoder.introducers.contains(text[2]) else { return (.key(.escape), 1) }
            let (meaning, length) = next(in: text[1...])
            return KeyDecoder.escape(before: meaning, length: length)
        // This ends an answer, whose beginning may have been dropped already.
        case UInt8(ascii: "\\"): return (.nothing, 2)
        case UInt8(ascii: "]"), UInt8(ascii: "P"), UInt8(ascii: "_"), UInt8(ascii: "^"), UInt8(ascii: "X"):
            guard text.count > 2 else { return (.nothing, 0) }
            if KeyDecoder.beginsAnswer(text[1], text[2]) || KeyDecoder.hasEndOfAnswer(bytes) {
                return (.skipped(.answer(isAfterEscape: false)), 2)
            }
        default: break
        }
        let (meaning, length) = KeyDecoder.character(in: Array(text[1...]))
        return KeyDecoder.escape(before: meaning, length: length)
    }

    /// Decodes an escape character that arrived together with other input. tmux holds Esc back until the next key comes,
    /// so Esc and Alt produce the same bytes. The dashboard chooses between them: in a half-typed line, it assumes Alt.
    private static func escape(before meaning: Meaning, length: Int) -> (Meaning, Int) {
        guard length > 0 else { return (.nothing, 0) }
        guard case .key(let key) = meaning, key.mayHaveAlt else { return (.key(.escape), 1) }
        return (.key(.escaped(key)), length + 1)
    }

    /// Decodes a character in UTF-8. Any other byte becomes U+FFFD, which the user can see and delete.
    private static func character(in text: [UInt8]) -> (Meaning, Int) {
        let first = text[0]
        let length = first < 0xc2 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : first < 0xf5 ? 4 : 1
        let rest = text.dropFirst().prefix(length - 1)
        guard first >= 0x80 else { return (Meaning(Key(code: UInt32(first))), 1) }
        guard rest.allSatisfy(UTF8.isContinuation) else { return (.key(.character("\u{fffd}")), 1) }
        guard text.count >= length else { return (.nothing, 0) }
        let scalar = String(decoding: text[..<length], as: UTF8.self).unicodeScalars.first
        return (Meaning(scalar.map { .character(Character($0)) }), length)
    }

    /// Decodes `ESC [`, numbers, and a final letter (ECMA-48, 5.4).
    private static func controlSequence(in text: [UInt8]) -> (Meaning, Int) {
        var end = 2
        // The Linux console sends the function keys as ESC [ [ A.
        if text.count > 2, text[2] == UInt8(ascii: "[") { return (.nothing, text.count > 3 ? 4 : 0) }
        while end < text.count, (0x20..<0x40).contains(text[end]) {
            // rxvt ends the sequences of shifted keys with a dollar sign.
            if text[end] == UInt8(ascii: "$"), text[2] != UInt8(ascii: "?"),
                end + 1 == text.count || text[end + 1] != 0x79
            {
                return (.nothing, end + 1)
            }
            end += 1
        }
        guard end < text.count else {
            return text.count < lengthMax ? (.nothing, 0) : (.skipped(.sequence), text.count)
        }
        // Another sequence begins in the midst of this one.
        guard (0x40..<0x7f).contains(text[end]) else { return (.nothing, end) }
        let body = String(decoding: text[2..<end], as: UTF8.self)
        switch text[end] {
        case UInt8(ascii: "M") where body.isEmpty:
            guard text.count >= 6 else { return (.nothing, 0) }
            let mouse = Mouse(button: Int(text[3]) - 32, column: Int(text[4]) - 33, row: Int(text[5]) - 33)
            return (Meaning(mouse.map { .mouse($0) }), 6)
        case UInt8(ascii: "M") where body.first == "<":
            guard let report = Report(String(body.dropFirst()), final: text[end]), report.numbers.count == 3 else {
                return (.nothing, end + 1)
            }
            let mouse = Mouse(button: report.number(0), column: report.number(1) - 1, row: report.number(2) - 1)
            return (Meaning(mouse.map { .mouse($0) }), end + 1)
        case UInt8(ascii: "c") where body.first == "?": return (.deviceAttributes, end + 1)
        case UInt8(ascii: "R") where body.contains(";"):
            return (.cursor(column: Report(body, final: text[end])?.number(1) ?? 0), end + 1)
        case UInt8(ascii: "~") where body == "200": return (.pasteBegins, end + 1)
        default: return (Meaning(Report(body, final: text[end]).flatMap { Key($0) }), end + 1)
        }
    }

    /// Decodes `ESC O`, a modifier from some terminals, and a letter.
    private static func singleShift(in text: [UInt8]) -> (Meaning, Int) {
        var end = 2
        while end < text.count, (0x30..<0x3a).contains(text[end]) { end += 1 }
        guard end < text.count else {
            return text.count < lengthMax ? (.nothing, 0) : (.skipped(.sequence), text.count)
        }
        guard (0x20..<0x7f).contains(text[end]) else { return (.nothing, end) }
        let modifier = String(decoding: text[2..<end], as: UTF8.self)
        return (Meaning(Key(applicationKey: text[end], modifier: Int(modifier) ?? 1)), end + 1)
    }

    /// Whether these bytes, which follow an escape character, are the start or the whole of an answer that was asked for:
    /// the cursor's position, the background's colour, or the device attributes.
    static func mayBeginAnswer(_ bytes: [UInt8]) -> Bool {
        if bytes.first == UInt8(ascii: "]") { return zip(bytes, colorStart).allSatisfy { $0 == $1 } }
        guard bytes.first == UInt8(ascii: "[") else { return false }
        let body = bytes.dropFirst().prefix { "0123456789;?".utf8.contains($0) }
        guard let end = bytes.dropFirst(1 + body.count).first else { return true }
        return body.first == UInt8(ascii: "?")
            ? end == UInt8(ascii: "c") : body.contains(UInt8(ascii: ";")) && end == UInt8(ascii: "R")
    }

    private static func beginsAnswer(_ kind: UInt8, _ next: UInt8) -> Bool {
        switch kind {
        case UInt8(ascii: "]"): (0x30..<0x3a).contains(next) || next == UInt8(ascii: "l") || next == UInt8(ascii: "L")
        case UInt8(ascii: "P"): (0x30..<0x3a).contains(next) || [UInt8]("!$+>|".utf8).contains(next)
        case UInt8(ascii: "_"): next == UInt8(ascii: "G")
        default: false
        }
    }

    /// Whether an answer ends in these bytes: with the bell, or with `ESC \`.
    private static func hasEndOfAnswer(_ bytes: ArraySlice<UInt8>) -> Bool {
        let start = bytes.prefix(4_096)
        return start.contains(0x07) || zip(start.dropFirst(), start.dropFirst(2)).contains { $0 == (escape, 0x5c) }
    }
}

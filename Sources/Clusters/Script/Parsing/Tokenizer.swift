import KeyValue
import RaftEvents

extension Token {
    /// Splits a line into words.
    static func all(in line: String) throws(ScriptError) -> [Token] {
        let reader = try Tokenizer(line, .strict)
        if let flaw = reader.flaw { throw flaw }
        return reader.tokens
    }
}

/// Splits a line into words. A `#` at the beginning of a word starts a comment, but after a command for messages it
/// starts a message's number.
///
/// It reads Unicode scalars, not characters: a combining mark after a quote must not hide the quote.
struct Tokenizer {
    /// The rules for quotes. The later ones count only for a line that is invalid by the earlier ones, because released
    /// versions read their signs as text.
    enum Quoting: Comparable {
        /// Only double quotes enclose text, and `|` is a word by itself.
        case strict
        /// Single quotes enclose text, too.
        case singleQuotes
        /// A JSON object or array is one word, too, `|` is a letter, and so is the `#` of `#ff0000`.
        case data
    }

    let scalars: [Unicode.Scalar]
    private(set) var tokens: [Token] = []
    /// The first mistake in the line's quotes. From that word on, only spaces separate words.
    private(set) var flaw: ScriptError?
    private var index = 0
    private let quoting: Quoting
    /// False after a bracket that begins no JSON, so that a long line isn't searched again for each later bracket.
    private var mayHaveJSON = true

    /// The largest write fits, even if each of its bytes is written as `\xHH`.
    private static let lineBytesMax = 5 << 20
    private static let wordsMax = 10_000
    private static let strayQuote = #"a quote must start a word: put the whole text in quotes, and write \" inside"#

    init(_ line: String, _ quoting: Quoting) throws(ScriptError) {
        guard line.utf8.count <= Tokenizer.lineBytesMax else {
            throw ScriptError("a line has at most \(Tokenizer.lineBytesMax >> 20) MiB: shorten it", column: 1)
        }
        scalars = Array(line.unicodeScalars)
        self.quoting = quoting
        while let token = try next() {
            guard tokens.count < Tokenizer.wordsMax else {
                throw flaw
                    ?? ScriptError("a line has at most \(Tokenizer.wordsMax) words: shorten it", column: token.column)
            }
            tokens.append(token)
        }
    }

    private mutating func next() throws(ScriptError) -> Token? {
        while index < scalars.count, scalars[index].properties.isWhitespace { index += 1 }
        guard index < scalars.count else { return nil }
        let start = index
        if flaw == nil {
            guard !isAtComment else { return nil }
            do { return try word() } catch {
                // Without a closing quote, the end of the text is unknown.
                guard error.column > start + 1 else { throw error }
                flaw = error
            }
        }
        index = scalars[start...].firstIndex { $0.properties.isWhitespace } ?? scalars.count
        return token(from: start)
    }

    private var isAtComment: Bool {
        guard scalars[index] == "#" else { return false }
        let namesMessage = isNumberNext && MessageAction(rawValue: tokens.last?.name ?? "") != nil
        let beginsWord = quoting == .data && !endsWord(at: index + 1)
        return !namesMessage && !beginsWord
    }

    private mutating func word() throws(ScriptError) -> Token {
        let start = index
        switch scalars[index] {
        case "\"": return try quoted(to: ["\""])
        // Word processors and phones turn quotes into these.
        case "\u{201c}", "\u{201d}", "\u{201e}": return try quoted(to: ["\u{201c}", "\u{201d}"])
        // As in shells, a backslash is an ordinary letter there.
        case let quote where quoting >= .singleQuotes && Typography.singleQuotes.contains(quote):
            return try quoted(to: quote == "'" ? ["'"] : Typography.singleQuotes, hasEscapes: false)
        case "|" where quoting < .data:
            index += 1
            return token(from: start)
        default: break
        }
        if quoting == .data, mayHaveJSON, scalars[index] == "{" || scalars[index] == "[" {
            if let end = endOfJSON {
                index = end
                return token(from: start, isQuoted: true)
            }
            mayHaveJSON = false
        }
        while !endsWord(at: index) {
            guard scalars[index] != "\"" else { throw ScriptError(Tokenizer.strayQuote, column: index + 1) }
            index += 1
        }
        return token(from: start)
    }

    private func endsWord(at index: Int) -> Bool {
        index == scalars.count || scalars[index].properties.isWhitespace || scalars[index] == "|" && quoting < .data
    }

    private func token(from start: Int, isQuoted: Bool = false) -> Token {
        Token(
            bytes: Tokenizer.bytes(of: scalars[start..<index]), column: start + 1, end: index + 1, isQuoted: isQuoted)
    }

    /// The index after the bracket that closes the one at ``index``; `nil` if the word isn't such a pair. Brackets in
    /// strings don't count.
    private var endOfJSON: Int? {
        var depth = 0
        var isInString = false
        var place = index
        while place < scalars.count {
            switch (scalars[place], isInString) {
            case ("\"", _): isInString.toggle()
            case ("\\", true): place += 1
            case ("\\", false): return nil
            case ("{", false), ("[", false): depth += 1
            case ("}", false), ("]", false): depth -= 1
            default: break
            }
            place += 1
            if depth == 0 { return endsWord(at: place) ? place : nil }
        }
        return nil
    }

    private var isNumberNext: Bool { index + 1 < scalars.count && ("0"..."9").contains(scalars[index + 1]) }

    static func bytes(of scalars: ArraySlice<Unicode.Scalar>) -> Bytes {
        scalars.flatMap { UTF8.encode($0) ?? .init() }
    }

    private mutating func quoted(to ends: [Unicode.Scalar], hasEscapes: Bool = true) throws(ScriptError) -> Token {
        let start = index
        index += 1
        var bytes = Bytes()
        while index < scalars.count, !ends.contains(scalars[index]) {
            if hasEscapes, scalars[index] == "\\" {
                bytes.append(contentsOf: try escape())
            } else {
                bytes.append(contentsOf: UTF8.encode(scalars[index]) ?? .init())
                index += 1
            }
        }
        guard index < scalars.count else { throw ScriptError("missing closing quote", column: start + 1) }
        index += 1
        guard endsWord(at: index) else { throw ScriptError("missing space after the closing quote", column: index + 1) }
        return Token(bytes: bytes, column: start + 1, end: index + 1, isQuoted: true)
    }

    private mutating func escape() throws(ScriptError) -> Bytes {
        let start = index
        index += 2
        switch start + 1 < scalars.count ? scalars[start + 1] : " " {
        case "\"": return Bytes("\"".utf8)
        case "\\": return Bytes("\\".utf8)
        case "n": return Bytes("\n".utf8)
        case "t": return Bytes("\t".utf8)
        case "x":
            let digits = String(decoding: Tokenizer.bytes(of: scalars.dropFirst(index).prefix(2)), as: UTF8.self)
            guard digits.count == 2, let byte = UInt8(digits, radix: 16) else {
                throw ScriptError("\\x needs two hexadecimal digits", column: start + 1)
            }
            index += 2
            return [byte]
        default:
            throw ScriptError(#"after a backslash use one of " \ n t xHH"#, column: start + 1)
        }
    }
}

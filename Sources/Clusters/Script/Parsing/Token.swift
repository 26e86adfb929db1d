import Basics
import KeyValue
import RaftEvents

/// A word of a line, with its position.
struct Token: Hashable {
    /// The word's content, without quotes and escapes.
    var bytes: Bytes
    /// The first column, counted from 1 in Unicode scalars.
    var column: Int
    /// Whether the word is in quotes. It is then a value, never a keyword.
    var isQuoted: Bool

    var text: String { String(decoding: bytes, as: UTF8.self) }

    /// The word as a link, a number or a keyword, in which any dash is a hyphen. Keys and values keep their dashes.
    var plain: String { Typography.hyphenated(text) }

    /// The word if it can be a name or a keyword; empty for a word in quotes, or one that is far too long.
    var name: String { isQuoted || bytes.count > 10_000 ? "" : plain }
}

/// A syntax error, with its position.
package struct ScriptError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The line number, counted from 1; `nil` for a single line, as at the prompt.
    package var line: Int?
    /// The column, counted from 1 in Unicode scalars.
    package var column: Int
    /// What is wrong, and what to write instead.
    package var message: String

    private static let bytesMax = 400

    init(_ message: String, column: Int) {
        self.message = message.abridged(to: ScriptError.bytesMax)
        self.column = column
    }

    /// `line 4, column 6: no node 9 in a cluster of 5`.
    package var description: String {
        (line.map { "line \($0), " } ?? "") + "column \(column): \(message)"
    }
}

extension Token {
    /// Splits a line into words. A `#` at the beginning of a word starts a comment, but after a command for messages it
    /// starts a message's number. `|` is a word by itself.
    static func all(in line: String, readsSingleQuotes: Bool = false) throws(ScriptError) -> [Token] {
        guard line.utf8.count <= lineBytesMax else {
            throw ScriptError("a line has at most \(lineBytesMax >> 20) MiB: shorten it", column: 1)
        }
        var reader = LineReader(line, readsSingleQuotes: readsSingleQuotes)
        var tokens: [Token] = []
        while let token = try reader.next(namesMessage: tokens.last?.isMessageAction ?? false) {
            guard tokens.count < wordsMax else {
                throw ScriptError("a line has at most \(wordsMax) words: shorten it", column: token.column)
            }
            tokens.append(token)
        }
        return tokens
    }

    /// The largest write fits, even if each of its bytes is written as `\xHH`.
    private static let lineBytesMax = 5 << 20
    private static let wordsMax = 10_000

    private var isMessageAction: Bool { MessageAction(rawValue: name) != nil }
}

/// Reads Unicode scalars, not characters: a combining mark after a quote must not hide the quote.
private struct LineReader {
    private let scalars: [Unicode.Scalar]
    private var index = 0

    private let readsSingleQuotes: Bool

    init(_ line: String, readsSingleQuotes: Bool) {
        scalars = Array(line.unicodeScalars)
        self.readsSingleQuotes = readsSingleQuotes
    }

    mutating func next(namesMessage: Bool) throws(ScriptError) -> Token? {
        while index < scalars.count, scalars[index].properties.isWhitespace { index += 1 }
        guard index < scalars.count, scalars[index] != "#" || namesMessage && isNumberNext else { return nil }
        let start = index
        switch scalars[index] {
        case "\"": return try quoted(from: start, to: ["\""])
        // Word processors and phones turn quotes into these.
        case "\u{201c}", "\u{201d}", "\u{201e}": return try quoted(from: start, to: ["\u{201c}", "\u{201d}"])
        // As in shells, a backslash is an ordinary letter there.
        case let quote where readsSingleQuotes && Typography.singleQuotes.contains(quote):
            return try quoted(from: start, to: quote == "'" ? ["'"] : Typography.singleQuotes, hasEscapes: false)
        case "|":
            index += 1
            return Token(bytes: Bytes("|".utf8), column: start + 1, isQuoted: false)
        default: break
        }
        while index < scalars.count, !scalars[index].properties.isWhitespace, scalars[index] != "|" {
            if scalars[index] == "\"" {
                throw ScriptError("a quote must start a word: add a space before it, or write \\\"", column: index + 1)
            }
            index += 1
        }
        return Token(bytes: LineReader.bytes(of: scalars[start..<index]), column: start + 1, isQuoted: false)
    }

    private var isNumberNext: Bool { index + 1 < scalars.count && ("0"..."9").contains(scalars[index + 1]) }

    private static func bytes(of scalars: ArraySlice<Unicode.Scalar>) -> Bytes {
        scalars.flatMap { UTF8.encode($0) ?? .init() }
    }

    private mutating func quoted(from start: Int, to ends: [Unicode.Scalar], hasEscapes: Bool = true)
        throws(ScriptError) -> Token
    {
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
        if index < scalars.count, !scalars[index].properties.isWhitespace, scalars[index] != "|" {
            throw ScriptError("missing space after the closing quote", column: index + 1)
        }
        return Token(bytes: bytes, column: start + 1, isQuoted: true)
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
            let digits = String(decoding: LineReader.bytes(of: scalars.dropFirst(index).prefix(2)), as: UTF8.self)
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

import Basics
import KeyValue
import RaftEvents

/// A word of a line, with its position.
struct Token: Hashable {
    /// The word's content, without quotes and escapes.
    var bytes: Bytes
    /// The first column, counted from 1 in Unicode scalars.
    var column: Int
    /// The column after the word.
    var end: Int
    /// Whether the word is in quotes. It is then a value, never a keyword.
    var isQuoted: Bool

    var text: String { String(decoding: bytes, as: UTF8.self) }

    /// True for a word such as `a"b`, which only an invalid line has.
    var hasStrayQuote: Bool { !isQuoted && bytes.contains(UInt8(ascii: "\"")) }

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
    /// True if the message says how to write a value. It then replaces other errors in the same line.
    var isAboutValue: Bool

    private static let bytesMax = 400

    init(_ message: String, column: Int, isAboutValue: Bool = false) {
        self.isAboutValue = isAboutValue
        self.message = message.abridged(to: ScriptError.bytesMax)
        self.column = column
    }

    /// `line 4, column 6: no node 9 in a cluster of 5`.
    package var description: String {
        (line.map { "line \($0), " } ?? "") + "column \(column): \(message)"
    }
}

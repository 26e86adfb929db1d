import Canvas
import RaftCore

/// A line editor with the usual Emacs keys, such as Ctrl-A and Ctrl-E.
package struct LineEditor: Hashable, Sendable {
    package private(set) var text: [Character] = []
    /// The index at which the next letter is inserted.
    package private(set) var cursor: Int = 0

    /// Starts with `text`, and the cursor at its end.
    package init(_ text: String = "") {
        self.text = Array(text)
        cursor = self.text.count
    }

    package var line: String { String(text) }

    /// The text before the cursor.
    package var head: String { String(text[..<cursor]) }

    /// The maximum length of the line, in letters.
    static let lengthMax = 4_096

    /// Returns the line after a key, with pasted lines joined; `nil` if the key doesn't edit.
    func edited(by key: Key) -> LineEditor? {
        var line = self
        return line.handle(key) ? line : nil
    }

    /// Handles an editing key. Returns false for any other key.
    mutating func handle(_ key: Key) -> Bool {
        switch key {
        case .character(let letter): insert(letter)
        case .paste(let text): insert(text.replacing("\n", with: " "))
        case .backspace, .control("h"): if cursor > 0 { remove(cursor - 1..<cursor) }
        case .delete, .control("d"): if cursor < text.count { remove(cursor..<cursor + 1) }
        case .left, .control("b"): cursor = max(0, cursor - 1)
        case .right, .control("f"): cursor = min(text.count, cursor + 1)
        case .home, .control("a"): cursor = 0
        case .end, .control("e"): cursor = text.count
        case .control("u"): remove(0..<cursor)
        case .control("k"): remove(cursor..<text.count)
        case .control("w"): remove(wordStart..<cursor)
        case .alt("b"): cursor = wordStart
        case .alt("f"): cursor = wordEnd
        case .alt("d"): remove(cursor..<wordEnd)
        default: return false
        }
        return true
    }

    /// Inserts pasted text. A tab becomes a blank, and other control characters are left out.
    mutating func insert(_ text: some StringProtocol) {
        for letter in text {
            if letter == "\t" { insert(" " as Character) } else if letter >= " ", letter != "\u{7f}" { insert(letter) }
        }
    }

    /// Replaces the last `count` letters before the cursor.
    mutating func complete(replacing count: Int, with replacement: String) {
        remove(max(0, cursor - count)..<cursor)
        for letter in replacement { insert(letter) }
    }

    private mutating func insert(_ letter: Character) {
        guard text.count < LineEditor.lengthMax else { return }
        // A combining mark joins the letter before it.
        let joined = cursor > 0 ? Array(String(text[cursor - 1]) + String(letter)) : []
        if joined.count == 1 {
            text[cursor - 1] = joined[0]
        } else {
            text.insert(letter, at: cursor)
            cursor += 1
        }
    }

    private mutating func remove(_ range: Range<Int>) {
        text.removeSubrange(range)
        cursor = range.lowerBound
    }

    /// The start of the word before the cursor.
    private var wordStart: Int {
        var start = cursor
        while start > 0, text[start - 1].isWhitespace { start -= 1 }
        while start > 0, !text[start - 1].isWhitespace { start -= 1 }
        return start
    }

    /// The end of the word after the cursor.
    private var wordEnd: Int {
        var end = cursor
        while end < text.count, text[end].isWhitespace { end += 1 }
        while end < text.count, !text[end].isWhitespace { end += 1 }
        return end
    }
}

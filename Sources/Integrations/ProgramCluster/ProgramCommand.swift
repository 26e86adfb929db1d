import Essentials
import Platform

/// The command line that starts a node. No shell interprets it.
package struct ProgramCommand: Hashable, Sendable {
    package let words: [String]
    /// As it was typed.
    package let text: String
    /// The sandbox that confines the nodes. Without one, they run with the user's privileges.
    package var sandbox: Sandbox?

    /// Splits a text at spaces. Quotes and a backslash keep a space in a word.
    ///
    /// - Throws: ``ProgramFailure`` if a quote isn't closed, or there is no word.
    package init(_ text: String) throws(ProgramFailure) {
        guard let words = ProgramCommand.words(of: text) else {
            throw ProgramFailure("a quote isn't closed in: \(text)")
        }
        guard words.first?.isEmpty == false else { throw ProgramFailure("name a program, such as ./my-raft") }
        (self.words, self.text) = (words, text)
    }

    /// - Throws: ``ProgramFailure`` if the first word isn't a program.
    package func check() throws(ProgramFailure) {
        if let path {
            var status = stat()
            if stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFDIR {
                throw ProgramFailure("\(path) is a directory: name the program in it")
            }
            guard access(path, X_OK) != 0 else { return }
            throw ProgramFailure("\(path) isn't executable: run chmod +x \(path), or name its interpreter first")
        }
        let advice =
            words[0].contains("/") ? "check its path" : "write ./\(words[0]) if it is in this directory, or install it"
        throw ProgramFailure("there is no program \(words[0]): \(advice)")
    }

    /// The name that the screen shows.
    package var name: String { words.last { $0.contains("/") || $0.contains(".") }?.fileName ?? words[0].fileName }

    /// The command as one word for a shell.
    package var quoted: String { text.shellQuoted }

    private static func words(of text: String) -> [String]? {
        var (words, word, quote): ([String], String?, Character?) = ([], nil, nil)
        var isEscaped = false
        for character in text {
            if isEscaped {
                word = (word ?? "") + String(character)
                isEscaped = false
            } else if character == "\\", quote != "'" {
                isEscaped = true
            } else if let open = quote {
                if character == open { quote = nil } else { word = (word ?? "") + String(character) }
            } else if character == "\"" || character == "'" {
                (quote, word) = (character, word ?? "")
            } else if character.isWhitespace {
                if let word { words.append(word) }
                word = nil
            } else {
                word = (word ?? "") + String(character)
            }
        }
        return quote == nil ? words + (word.map { [$0] } ?? []) : nil
    }

    /// The program's file; `nil` if there is none.
    package var path: String? {
        if words[0].contains("/") { return access(words[0], F_OK) == 0 ? words[0] : nil }
        let directories = getenv("PATH").map { String(cString: $0) } ?? "/usr/bin:/bin"
        return directories.split(separator: ":").lazy.map { "\($0)/\(words[0])" }.first { access($0, X_OK) == 0 }
    }
}

/// Why a cluster of the user's program can't do something, as one sentence.
package struct ProgramFailure: Error, Hashable, Sendable, CustomStringConvertible {
    package let description: String

    init(_ description: String) { self.description = description }
}

extension String {
    fileprivate var fileName: String { split(separator: "/").last.map(String.init) ?? self }
}

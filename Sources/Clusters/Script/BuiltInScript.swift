import CTexts

/// A script that is part of the program and has a name.
package protocol BuiltInScript: Sendable, CustomStringConvertible {
    /// The word for such a script, like `lesson`.
    static var kind: String { get }
    /// All scripts of this kind, in their order.
    static var all: [Self] { get }
    /// The name by which it is called, like `figure-8`.
    var name: String { get }
    /// The script as text.
    var text: String { get }
}

extension BuiltInScript {
    /// The names of all scripts of this kind.
    package static var names: [String] { all.map { $0.name } }

    /// The script called `name`; `nil` if no script of this kind has that name.
    package init?(named name: String) {
        guard let script = Self.all.first(where: { $0.name == name }) else { return nil }
        self = script
    }

    /// The error for a name that no script of this kind has.
    package static func unknown(_ name: String) -> String {
        "no \(kind) is called '\(name)'" + Spelling.hint(for: name, among: names) + ": raft-tui \(kind)s lists them"
    }

    /// The script, parsed.
    ///
    /// - Throws: ``ScriptError`` if it can't be read, which is a bug.
    package func script() throws(ScriptError) -> Script { try Script(parsing: text, nodes: nil) }

    package var description: String { name }

    /// Returns the contents of a file in `Answers`, `Lessons`, `Tasks` or `Mistakes`. Stops the process if `CTexts` lacks it.
    package static func text(ofFile name: String) -> String {
        guard let text = text_of_file(name) else { preconditionFailure("texts.inc lacks '\(name)'") }
        return String(cString: text)
    }
}

import ClusterControl
import Script

/// The text of a student's script while it is written by touch, with the way back through its earlier versions.
package struct Draft: Sendable {
    /// The size of the largest script, in bytes. It must fit into a link.
    package static let sizeMax: Int = 16_384
    /// The beginning of the comment that names a file's variant.
    package static let variantMark: String = "# Variant: "

    package private(set) var text: String
    /// The script that the last reset has removed. It is kept beside this one, for a later session.
    package private(set) var beforeReset: String?
    private let firstText: String
    private let nodes: Int
    /// The text before each change of this session, and the change in words.
    private var earlier: [(text: String, change: String)] = []
    /// True until undo has gone back over a reset of an earlier session.
    private var hasEarlierReset: Bool

    private static let tooLarge = CommandError("the script is too large: shorten it to \(sizeMax) bytes")

    /// - Parameter kept: The script of an earlier session, or of another window.
    package init(for assignment: Assignment, kept: String? = nil, beforeReset: String? = nil) {
        firstText = assignment.firstText
        nodes = assignment.size
        text = kept ?? firstText
        self.beforeReset = beforeReset
        hasEarlierReset = beforeReset != nil
    }

    /// Returns the script, parsed.
    package func script() throws(CommandError) -> Script {
        guard text.utf8.count <= Draft.sizeMax else { throw Draft.tooLarge }
        do { return try Script(parsing: text, nodes: nodes) } catch { throw CommandError("\(error)") }
    }

    /// False if the script has only its beginning, which was shorter in version 0.4.0.
    package var hasMoves: Bool { !firstText.hasPrefix(text) }

    package var canUndo: Bool { hasMoves || !earlier.isEmpty || hasEarlierReset }

    /// Adds the lines of one move. Returns them with their numbers.
    package mutating func add(_ kinds: [Statement.Kind]) throws(CommandError) -> [Statement] {
        let start = text.last?.isNewline == false ? text + "\n" : text
        let longer = start + kinds.map { "\($0)\n" }.joined()
        guard longer.utf8.count <= Draft.sizeMax else { throw Draft.tooLarge }
        replace(by: longer, change: Draft.words(for: kinds.map { $0.description }))
        let count = start.utf8.count { $0 == UInt8(ascii: "\n") }
        return kinds.enumerated().map { Statement(line: count + 1 + $0, kind: $1) }
    }

    package mutating func edit(to other: String) { replace(by: other, change: "the edit") }

    package mutating func reset() {
        if hasMoves {
            beforeReset = text
            hasEarlierReset = false
        }
        replace(by: firstText, change: "the reset")
    }

    private mutating func replace(by other: String, change: String) {
        if other != text { earlier.append((text, change)) }
        text = other
    }

    /// Takes back the last move, edit or reset, and returns it in words.
    package mutating func undo() throws(CommandError) -> String {
        if let last = earlier.popLast() {
            text = last.text
            return last.change
        }
        if hasMoves { return removeLastMove() }
        guard hasEarlierReset, let beforeReset else { throw CommandError("there is nothing to undo") }
        hasEarlierReset = false
        text = beforeReset
        return "the reset"
    }

    // MARK: - Moves of an earlier session

    private static let pauses = [Assignment.shortPause, Assignment.longPause].map { $0.description }
    /// The lines of the key `M`, which is the only one with several commands.
    private static let modeLines = [true, false].map { OptionChange.paperMode($0).map { "\(Command.option($0))" } }

    private mutating func removeLastMove() -> String {
        var lines = text.split(omittingEmptySubsequences: false) { $0.isNewline }.map { String($0) }
        while lines.last?.isEmpty == true { lines.removeLast() }
        let places = lines.indices.filter { !Draft.pauses.contains(lines[$0]) }
        let count = Draft.modeLines.first { $0 == places.suffix($0.count).map { lines[$0] } }?.count ?? 1
        let start = places.suffix(count).first ?? 0
        text = lines[..<start].map { $0 + "\n" }.joined()
        return Draft.words(for: Array(lines[start...]))
    }

    private static func words(for lines: [String]) -> String {
        let commands = lines.filter { !pauses.contains($0) }
        return commands.count > 1 ? "the change of mode" : commands.joined()
    }
}

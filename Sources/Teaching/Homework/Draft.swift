import ClusterControl
import RaftEvents
import Script

/// The text of a student's script while it is written by touch, with the way back through its earlier versions.
package struct Draft: Sendable {
    /// The size of the largest script, in bytes. It must fit into a link.
    package static let sizeMax: Int = 16_384
    /// The beginning of the comment that names a file's variant.
    package static let variantMark: String = "# Variant: "

    package private(set) var text: String
    private let firstText: String
    private let nodes: Int
    /// The text before each change of this session, and the change in words.
    private var earlier: [(text: String, change: String)] = []
    /// The scripts that a reset or another window has replaced, and solutions that were undone. The latest is last.
    private var archived: [String] = []
    /// Those to which undo leads when no move is left.
    private var restorable: [String] = []

    private static let tooLarge = CommandError("the script is too large: shorten it to \(sizeMax) bytes")
    private static let archiveMark = "# An earlier script:"
    private static let archivedMax = 50

    package init(for assignment: Assignment) {
        firstText = assignment.firstText
        nodes = assignment.size
        text = firstText
    }

    /// Returns the script, parsed.
    package func script() throws(CommandError) -> Script {
        guard text.utf8.count <= Draft.sizeMax else { throw Draft.tooLarge }
        do { return try Script(parsing: text, nodes: nodes) } catch { throw CommandError("\(error)") }
    }

    /// False if the script has only its first lines. A kept script may have fewer of them.
    package var hasMoves: Bool { !firstText.hasPrefix(text) }

    package var canUndo: Bool { hasMoves || !earlier.isEmpty || !restorable.isEmpty }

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
        addToArchive()
        replace(by: firstText, change: "the reset")
    }

    private mutating func replace(by other: String, change: String) {
        if other != text { earlier.append((text, change)) }
        text = other
    }

    /// Takes back the last move, edit or reset, and returns the answer for the student.
    package mutating func undo() throws(CommandError) -> String {
        if let last = earlier.popLast() {
            text = last.text
            return "takes back \(last.change)"
        }
        if hasMoves { return "takes back \(removeLastMove())" }
        guard let script = restorable.popLast() else { throw CommandError("there is nothing to undo") }
        text = script
        return "an earlier script of yours is back"
    }

    /// Returns the scripts to which undo leads, the latest first, as long as each is the beginning of the one before.
    func earlierScripts(atMost count: Int) -> [Script] {
        var draft = self
        var scripts: [Script] = []
        while draft.hasMoves, scripts.count < count {
            let later = draft.text
            _ = try? draft.undo()
            guard later.hasPrefix(draft.text), let script = try? draft.script() else { break }
            scripts.append(script)
        }
        return scripts
    }

    // MARK: - Held keys

    /// The comment after the lines of a held key, with their number. It keeps them one move in later sessions.
    private static let heldMark = "# Lines from one held key: "
    private static let heldChange = "all repeats of the held key"

    /// Makes one move of all those since the script was `start`.
    package mutating func joinMoves(since start: String) {
        guard let first = earlier.lastIndex(where: { $0.text == start }), first + 1 < earlier.count,
            text.hasPrefix(start)
        else { return }
        let lines = text.dropFirst(start.count).split(omittingEmptySubsequences: false) { $0.isNewline }
            .filter { !$0.hasPrefix(Draft.heldMark) }
        let marked = start + lines.joined(separator: "\n") + "\(Draft.heldMark)\(lines.count { !$0.isEmpty })\n"
        if marked.utf8.count <= Draft.sizeMax { text = marked }
        earlier = earlier[..<first] + [(start, Draft.heldChange)]
    }

    // MARK: - Earlier scripts

    /// The earlier scripts as one text, which is kept for later sessions; `nil` if there are none.
    package var archive: String? {
        archived.isEmpty ? nil : archived.map { Draft.archiveMark + "\n" + $0 }.joined()
    }

    package mutating func addToArchive() {
        guard hasMoves, text.utf8.count <= Draft.sizeMax else { return }
        let script = text.last?.isNewline == true ? text : text + "\n"
        archived = archived.filter { !script.hasPrefix($0) }.suffix(Draft.archivedMax - 1) + [script]
    }

    /// Continues with the script of an earlier session, or of another window. Moves that it lacks go into the archive.
    package mutating func adopt(_ kept: String, archive: String?) {
        let lines = (archive ?? "").split { $0.isNewline }
        archived = lines.split { $0 == Draft.archiveMark }.map { $0.joined(separator: "\n") + "\n" }
        if !(archived + [kept]).contains(where: { $0.hasPrefix(text) }) { addToArchive() }
        restorable = archived.filter { !kept.hasPrefix($0) }
        earlier = []
        text = kept
    }

    // MARK: - Moves of an earlier session

    private static let pauses = [Assignment.shortPause, Assignment.longPause].map { $0.description }
    /// The lines of the key `M`, which is the only one with several commands.
    private static let modeLines = [true, false].map { OptionChange.paperMode($0).map { "\(Command.option($0))" } }

    private mutating func removeLastMove() -> String {
        var lines = text.split(omittingEmptySubsequences: false) { $0.isNewline }.map { String($0) }
        while lines.last?.isEmpty == true { lines.removeLast() }
        if let last = lines.last, last.hasPrefix(Draft.heldMark), let count = Int(last.dropFirst(Draft.heldMark.count))
        {
            text = lines.dropLast().dropLast(max(0, count)).map { $0 + "\n" }.joined()
            return Draft.heldChange
        }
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

import Basics
import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import Script

/// Other nodes, keys and values for a task, which a teacher's word determines.
///
/// Words stand in links and on sheets: a word must give the same variant in every later version.
package struct TaskVariant: Hashable, Sendable {
    /// The word in small letters, with single blanks.
    package let word: String

    private static let bytesMax = 100

    package init(_ text: String) throws(CommandError) {
        word = text.lowercased().split { $0.isWhitespace }.joined(separator: " ")
        guard (1...TaskVariant.bytesMax).contains(word.utf8.count) else {
            throw CommandError("a variant has 1 to \(TaskVariant.bytesMax) bytes: use a word such as \"spring 27\"")
        }
    }

    /// Returns a built-in task in this variant. One without a key gets a write, because five nodes allow only a few
    /// variants.
    package func of(_ task: HomeworkTask) throws(CommandError) -> Script {
        var script: Script
        do { script = try task.script() } catch { throw CommandError("\(error)") }
        if script.writes.isEmpty { TaskVariant.addWrite(to: &script) }
        return try of(script)
    }

    /// The goal comes before all hints, so that none ends with it. Its own hint comes last, so that it wins.
    private static func addWrite(to task: inout Script) {
        let (key, value) = (Bytes("x".utf8), Bytes("1".utf8))
        let isWritten = Condition.key(key, isEqual: true, value, .entry, on: .any)
        var hint = Hint("Write x = 1.")
        hint.condition = .and(.leader, .not(isWritten))
        hint.move = .client(ClientCommand(.write(.set(key: key, value: value))))
        let place = task.statements.firstIndex { if case .guidance = $0.kind { true } else { false } }
        task.statements.insert(Statement(line: 0, kind: .once(isWritten)), at: place ?? task.statements.count)
        task.statements.append(Statement(line: 0, kind: .guidance(.hint(hint))))
    }

    /// Returns a task in this variant.
    ///
    /// - Throws: ``CommandError`` if the variant would have the same solutions.
    package func of(_ task: Script) throws(CommandError) -> Script {
        let varied = renaming(nodes: task.nodes ?? Script.defaultNodes)(task)
        guard varied.checks != task.checks || varied.milestones != task.milestones else {
            throw CommandError("the task names no node and no key, so it has no variants: add one to an expect line")
        }
        return varied
    }

    /// Returns the words in a task's sentences that seem to name a node, a key or a value, and that no variant changes.
    package static func unchangedWords(in task: Script) -> [String] {
        let blank = Bytes("_".utf8)
        let masked = ScriptRenaming(node: { _ in NodeID(63) }, key: { _ in blank }, value: { _ in blank })(task)
        let guide = Guide(of: masked)
        let sentences = guide.ideas + guide.steps.map { $0.text } + guide.conclusions + masked.instructions
        let text = ([masked.title ?? ""] + sentences).joined(separator: " ")
        let words = text.split { !$0.isASCII || !$0.isLetter && !$0.isNumber }.map { String($0) }
        let names = task.writes.flatMap { [$0.key, $0.value] }.map { String(decoding: $0, as: UTF8.self) }
        let found = zip([""] + words, words).compactMap { before, word -> String? in
            if word.count == 1, Int(word) != nil, !names.contains(word) {
                return "\(before) \(word)"
            }
            let isNode = ["n", "s", "node"].contains(word.dropLast().lowercased()) && word.last?.isNumber == true
            return isNode || names.contains(word) ? word : nil
        }
        return Set(found).sorted()
    }

    /// Each node gets another number (Sattolo's algorithm). Keys and values get two more digits, so numbers stay
    /// numbers.
    func renaming(nodes count: Int) -> ScriptRenaming {
        var numbers = Array(1...count)
        for index in numbers.indices.dropFirst() { numbers.swapAt(index, number(index, below: index)) }
        let (key, value) = ("\(10 + number(10, below: 90))", "\(10 + number(11, below: 90))")
        return ScriptRenaming(
            node: { [numbers] in Int($0.rawValue) <= count ? NodeID(numbers[Int($0.rawValue) - 1]) : $0 },
            key: { $0 + key.utf8 }, value: { $0 + value.utf8 })
    }

    /// Returns one of the word's numbers.
    private func number(_ index: Int, below limit: Int) -> Int {
        let hash = FNV1a.hash([UInt8(index)] + ArraySlice((word + "raft").utf8))
        return Int((hash >> 32) % UInt64(limit))
    }
}

import RaftCore
import Script

/// A built-in script for an audience, with questions.
package struct Lesson: BuiltInScript {
    package static let kind = "lesson"
    /// The name by which it is started, like `figure-8`.
    package let name: String
    package let text: String
    /// The title from the script's first line.
    package let title: String
    /// The step at which it is presented first. The steps before it only prepare the cluster.
    package private(set) var firstStep = 1

    /// The beginnings of the lines that ask a question.
    static let questionMarks = ["ask ", "elect ", "choose "]

    init(_ name: String, file: String) {
        self.name = name
        text = Lesson.text(ofFile: file)
        let line = text.prefix { $0 != "\n" }
        title = (try? Script(parsing: String(line), nodes: nil))?.title ?? name
    }

    /// Some steps of another lesson, under a title of their own.
    init(_ name: String, title: String, steps: ClosedRange<Int>, of lesson: String) {
        self.name = name
        self.title = title
        firstStep = steps.lowerBound
        var lines = ["title \(Statement.quoted(title))"[...]]
        var count = 0
        for line in Lesson.text(ofFile: "\(lesson).raft").split(separator: "\n").dropFirst() {
            guard count < steps.upperBound else { break }
            lines.append(line)
            if (["say "] + Lesson.questionMarks).contains(where: line.hasPrefix) { count += 1 }
        }
        text = lines.joined(separator: "\n") + "\n"
    }

    /// The lesson or the answer called `name`; `nil` if there is none.
    package init?(named name: String) {
        let all = FrequentQuestion.isAnswer(name) ? FrequentQuestion.all.map { $0.answer } : Lesson.all
        guard let lesson = all.first(where: { $0.name == name }) else { return nil }
        self = lesson
    }

    /// Returns the step at which a lesson or an answer begins.
    package static func firstStep(of name: String) -> Int {
        FrequentQuestion.isAnswer(name) ? Lesson(named: name)?.firstStep ?? 1 : 1
    }

    /// The lessons, in the order in which they build on each other.
    package static let all: [Lesson] = Course.items.filter { $0.kind == .lesson }.map {
        Lesson($0.name, file: "\($0.name).raft")
    }

    /// The names of the lessons of `raft-tui lecture`, and of those for students who stay.
    package static let plan = [
        "copies", "election", "commit", "leader-crash", "who-may-lead", "split-brain", "break-it",
    ]
    package static let encores = ["phones", "figure-8"]

    /// The lessons that need no room.
    package static let forStudents = all.filter { $0.name != "phones" }

    /// The text for a student alone. A comment `# alone: LINE` replaces the line before it, which speaks to a room.
    package var textForStudent: String {
        let mark = "# alone: "
        var lines = text.split(omittingEmptySubsequences: false) { $0 == "\n" }
        for index in lines.indices.dropFirst() where lines[index].hasPrefix(mark) {
            lines[index - 1] = lines[index].dropFirst(mark.count)
        }
        return lines.joined(separator: "\n")
    }

    package func scriptForStudent() throws(ScriptError) -> Script { try Script(parsing: textForStudent, nodes: nil) }

    /// The lesson `phones` for nodes that are phones.
    package static let onPhones = Lesson("phones", file: "phones.seats.raft")

    /// The lessons for etcd. They have scripts of their own, because etcd differs from the paper and lacks some
    /// commands.
    package static let onEtcd = [
        "election", "leader-crash", "commit", "minority", "stale-read", "split-vote",
    ].map { Lesson($0, file: "\($0).etcd.raft") }

    /// The lessons for the user's own nodes, of which only messages can be seen.
    package static let onPrograms = [
        "election", "leader-crash", "commit", "minority",
    ].map { Lesson($0, file: "\($0).nodes.raft") }
}

extension PromptLine {
    /// Parses a line that may name an item of the course, also as in `figure 7`; `nil` if it is empty or a comment.
    package init?(parsing line: String, nodes: Int, names: [NodeID: String] = [:]) throws(ScriptError) {
        let words = line.lowercased().split { $0.isWhitespace }
        let isFigure = words.count == 2 && ["figure", "fig", "fig."].contains(words[0])
        try self.init(parsing: isFigure ? "lesson figure-\(words[1])" : line, nodes: nodes, names: names) {
            Lesson(named: $0) == nil && Course.item(named: $0) == nil ? Course.unknown($0) : nil
        }
        if case .lesson(let name?) = self, let item = Course.item(named: name) { self = .lesson(item.name) }
    }
}

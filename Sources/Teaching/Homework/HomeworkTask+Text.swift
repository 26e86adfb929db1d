import ClusterControl
import Lessons
import RaftEvents
import Script

// A task as its students read it.

extension Script {
    /// The paragraphs of the task's text, without the goals.
    package var instructions: [String] {
        statements.compactMap { if case .say(let text) = $0.kind { text } else { nil } }
    }

    /// The hints that students get on request, each with the line that it advises.
    package var hints: [String] {
        let guide = Guide(of: self)
        let steps = guide.steps.map { step in
            step.text + (step.move.map { " `\(Guide.line(for: $0.asKey(leader: .leader)))`" } ?? "")
        }
        return steps.reduce(into: guide.ideas) { if !$0.contains($1) { $0.append($1) } }
    }

    /// The task's text.
    ///
    /// - Parameter name: The heading of a task without a title.
    package func taskText(named name: String, showsHints: Bool = false) -> String {
        var page = MarkdownPage(escapes: false)
        page.addHeading(title ?? name)
        if let source { page.add(source, after: "Source: ") }
        for sentence in instructions { page.add(sentence, after: "") }
        if let nodes { page.add("Write a script for a cluster of \(nodes).") }
        if !milestones.isEmpty {
            page.add("At some time before its end, this must be true:")
            page.addList(milestones.map { $0.sentence }, after: "- ")
        }
        if !expectations.isEmpty {
            page.add("At its end, this must be true:")
            page.addList(expectations.map { $0.sentence }, after: "- ")
        }
        let forbidden = Guide(of: self).forbidden
        page.add("These commands are forbidden: \(forbidden.map { $0.form }.joined(separator: ", ")).", after: "")
        if forbidden.contains(where: { $0.form == "undo" }) {
            page.add("On the screen, you may still take back a move: that removes it from your script.", after: "")
        }
        if showsHints, !Guide(of: self).steps.isEmpty {
            page.add("The hints assume `\(Assignment.longPause)` after each command, and these first lines:", after: "")
            page.addList(Assignment(self, named: name).firstText.split(separator: "\n").map { "`\($0)`" }, after: "- ")
        }
        for hint in hints where showsHints { page.add(hint, after: "Hint: ", indent: 0) }
        return page.text
    }
}

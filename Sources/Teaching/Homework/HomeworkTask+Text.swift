import Lessons
import Script

// A task as its students read it.

extension Script {
    private static func prohibition(of forms: [String]) -> [String] {
        forms.isEmpty ? [] : ["These commands are forbidden: \(forms.joined(separator: ", "))."]
    }

    /// The paragraphs of the task's text for a ``Draft``, without the goals. There, `undo` only removes a line.
    package var instructions: [String] {
        statements.compactMap { if case .say(let text) = $0.kind { text } else { nil } }
            + Script.prohibition(of: forbidden.map { $0.form }.filter { $0 != "undo" })
    }

    /// The task's text.
    ///
    /// - Parameter name: The heading of a task without a title.
    package func taskText(named name: String, showsHints: Bool = false) -> String {
        var page = MarkdownPage(escapes: false)
        page.addHeading(title ?? name)
        if let source { page.add(source, after: "Source: ") }
        for case .say(let sentence) in statements.map({ $0.kind }) { page.add(sentence, after: "") }
        if let nodes { page.add("Write a script for a cluster of \(nodes).") }
        if !milestones.isEmpty {
            page.add("At some time before its end, this must be true:")
            page.addList(milestones.map { $0.sentence }, after: "- ")
        }
        if !expectations.isEmpty {
            page.add("At its end, this must be true:")
            page.addList(expectations.map { $0.sentence }, after: "- ")
        }
        for sentence in Script.prohibition(of: forbidden.map { $0.form }) { page.add(sentence, after: "") }
        for hint in hints where showsHints { page.add(hint, after: "Hint: ", indent: 0) }
        return page.text
    }
}

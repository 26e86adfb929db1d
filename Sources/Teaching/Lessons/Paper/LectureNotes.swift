import Script

// The lecturer's sheet: for each part of a lecture the notes in its script, and its questions with the answers.

extension Script {
    /// Returns the sheet for these parts, in Markdown.
    package static func lectureNotes(on parts: [(name: String, script: Script)]) -> String {
        var page = MarkdownPage()
        page.addHeading("Notes for the lecture")
        page.add(
            "Type commands after a colon. A box in a log is an entry: its term and its command. The box is filled "
                + "once this node knows that the entry is committed. ★ marks a leader, and red marks a fault.",
            after: "")
        for (number, part) in parts.enumerated() {
            page.add("## \(number + 1). \(part.script.title ?? part.name)")
            for (index, slide) in part.script.slides.enumerated() {
                let notes = part.script.notes.filter { min($0.step, part.script.slideCount) == index + 1 }
                if !notes.isEmpty { page.add(list(of: notes.map { "Step \(index + 1): \($0.text)" })) }
                guard case .question(let question, _) = slide else { continue }
                let mark = question.kind == .aloud ? "aloud" : "vote"
                page.add("\(question.sentence) (step \(index + 1), \(mark))", after: "**?** ", indent: 0)
                if let answer = question.answer { page.add(question.choices[answer - 1], after: "**!** ", indent: 0) }
            }
        }
        return page.text
    }

    /// The notes as a list. They can have Markdown's marks.
    private static func list(of notes: [String]) -> String {
        var page = MarkdownPage(escapes: false)
        page.addList(notes, after: "- ")
        return String(page.text.dropLast())
    }
}

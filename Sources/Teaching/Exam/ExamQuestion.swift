/// A scenario of the exam.
package struct ExamQuestion {
    package let name: String
    let text: String
    /// The mistake that it provokes; `nil` for random faults.
    let mistake: Mistake?

    package init(name: String, text: String, mistake: Mistake? = nil) {
        self.name = name
        self.text = text
        self.mistake = mistake
    }
}

/// The result of a student's script for a task.
package struct Grade: Hashable, Sendable {
    /// The result of one line of the task.
    package struct Verdict: Hashable, Sendable {
        /// What the task expects, as a sentence.
        package var sentence: String
        /// The state instead, as a sentence; `nil` if the expectation is fulfilled.
        package var actual: String?
    }

    /// The results of the task's expectations; empty if the student's script didn't reach its end.
    package internal(set) var verdicts: [Verdict] = []
    /// The errors in the student's script, with their lines.
    package internal(set) var errors: [String] = []
    /// Rejected commands and `when` lines that never ran, which may be the reason for a failure.
    package internal(set) var hints: [String] = []
    /// The nodes at the end of the student's script, as a table.
    package internal(set) var nodes: [String] = []

    /// Whether the script fulfils the task.
    package var isPassed: Bool { errors.isEmpty && !verdicts.isEmpty && verdicts.allSatisfy { $0.actual == nil } }
}

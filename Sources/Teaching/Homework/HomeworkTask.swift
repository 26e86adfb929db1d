import Script

/// A task for students: what must be true after their script.
package struct HomeworkTask: BuiltInScript {
    package static let kind = "task"
    /// The name by which it is called, like `two-leaders`.
    package let name: String
    package let text: String

    /// The tasks, from easy to hard.
    package static let all = [
        "first-write", "two-down", "two-leaders", "old-answer", "lost-entry", "no-answer", "last-copy", "longer-log",
        "figure-8c",
    ].map { HomeworkTask(name: $0, text: text(ofFile: "\($0).raft")) }
}

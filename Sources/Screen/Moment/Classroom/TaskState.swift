import Canvas
import KeyValue
import Lessons

/// A task, and how far the student's script has got with it.
package struct TaskState: Sendable {
    /// The name of its file, such as `two-down`.
    package var name: String = ""
    /// Its name in the course; `nil` for a variant, or a teacher's own task.
    package var item: String?
    package var title: String = ""
    /// The task's instructions, and its forbidden commands.
    package var paragraphs: [String] = []
    package var hints: [String] = []
    /// False if the task forbids the command `revive`.
    package var allowsRevival: Bool = true
    /// The writes that the goals name.
    package var writes: [(key: Bytes, value: Bytes)] = []

    package var script: String = ""
    package var canUndo: Bool = false
    /// A goal is met if `grade` gives its point.
    package var goals: [(text: String, isMet: Bool)] = []
    /// True if `grade` passes the script.
    package var isSolved: Bool = false
    /// Why the script fails, if the nodes on the screen don't show that.
    package var obstacle: String?

    package init() {}
}

extension Moment {
    /// The sentence below a task's goals; `nil` while there is nothing to add to them.
    package var verdictOnTask: String? {
        guard let task = activity.task else { return nil }
        guard task.isSolved else { return task.obstacle }
        if display.hasButtons { return "Solved!" + (nextItem.map { " Next: \($0.label)." } ?? "") }
        let save = "\(hasConsole ? "" : ":")save \(task.name).raft"
        guard size.columns >= 60, let next = nextItem else { return "Solved! \(save) writes it to a file." }
        return
            "Solved! \(hint(forKey: "n")): next \(next.kind), \"\(next.title)\". For homework, \(save) writes the file to hand in."
    }

    /// The item of the course that follows the task or the lesson on the screen.
    package var nextItem: LecturePlan.Part? {
        if case .story(let story, _) = presentation?.subject {
            return plan.part(after: Course.name(ofStory: story.rule))
        }
        return (activity.task?.item ?? presentation?.name).flatMap(plan.part(after:))
    }
}

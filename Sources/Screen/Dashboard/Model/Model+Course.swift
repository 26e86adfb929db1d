import Moment
import Picture
import ScriptPlayer

// Tasks, and the student's progress through the course.

extension Model {
    /// Makes room for a task, whose script follows. A browser has the task's text beside the screen.
    mutating func beginTask() {
        leaveCluster()
        if !setup.display.hasButtons, overlays.top == nil { overlays.show(TaskSheet()) }
    }

    /// Discards the events, which the task's script repeats.
    mutating func restart(as activity: Activity) {
        run.restart(as: activity)
        run.pace = Pace()
        if let task = activity.task, task.isSolved, let item = task.item { noteFinished(item) }
    }

    mutating func showHint() {
        let count = run.activity.task?.hints.count ?? 0
        if run.shownHints == count { say(count == 0 ? "this task has no hints" : "these are all the hints") }
        run.shownHints = min(count, run.shownHints + 1)
        overlays.show(TaskSheet(top: .max))
    }

    /// Leads on from a solved task.
    mutating func leaveTask(_ task: TaskState) {
        guard task.isSolved else { return say("the task isn't solved yet: h gives a hint, and s lists the course") }
        guard let next = moment.nextItem else { return overlays.show(LessonList(at: moment)) }
        effects.append(.lesson(next.name, step: 1))
    }

    mutating func noteFinished(_ name: String) {
        if classroom.plan.finish(name) { effects.append(.screen(.noteFinished(name))) }
    }
}

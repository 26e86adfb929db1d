import ClusterControl
import Homework
import Lessons
import Moment
import RaftSimulator
import Script

/// A task with the student's script. The dashboard shows the cluster at the script's end.
package struct Workbench {
    package let name: String
    package internal(set) var draft: Draft
    /// Why the script can't be read, or stops early.
    package internal(set) var problem: String?
    /// False for a variant, and for a teacher's own task.
    package let isBuiltIn: Bool

    init(_ task: Script, named name: String) {
        self.name = name
        draft = Draft(for: task)
        isBuiltIn = Course.task(ofItem: Course.name(ofTask: name))?.script == task
    }

    /// Returns the result of `raft-tui grade`.
    package func assess() throws(CommandError) -> Assessment {
        try Assessment(of: draft.script(), by: draft.task, on: SimulatedCluster.forHomework)
    }

    /// Returns the file to hand in.
    package func file(savedAt time: String) -> String {
        "\(Script.savedMark), \(time), for the task \(name).\n" + draft.text
    }

    func state() throws(CommandError) -> TaskState {
        let (task, assessment) = (draft.task, try assess())
        var state = TaskState()
        state.name = name
        state.item = isBuiltIn ? Course.name(ofTask: name) : nil
        state.title = task.title ?? name
        state.paragraphs = task.instructions
        state.hints = task.hints
        state.allowsRevival = !task.forbids("revive")
        state.writes = task.writes
        state.script = draft.text
        state.canUndo = draft.text != Draft(for: task).text
        state.goals = zip(isBuiltIn ? Course.goals(ofTask: name) : task.goals, assessment.points).map { ($0, $1) }
        state.isSolved = assessment.isPassed
        state.obstacle = assessment.error
        if assessment.failedSeed ?? 0 > Assessment.seeds.lowerBound {
            state.obstacle = "That was luck: it fails with other timing. Undo, and wait before your last commands."
        }
        return state
    }
}

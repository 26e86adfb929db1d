import ClusterControl
import CommandLineIO
import EffectRunner
import Homework
import Platform
import RaftAudit
import ScriptPlayer

/// Saves the commands so far as a script that repeats them.
enum Saving {
    /// Writes the script. Returns a message for the user.
    static func save(_ transcript: Transcript, on outsideRaft: OutsideRaft?, in state: AuditedState, to path: String)
        throws
        -> String
    {
        let renaming = try write(to: path) { transcript.text(for: path, savedAt: $0, endingIn: state, isPinned: true) }
        if let warning = transcript.incompleteness ?? transcript.doubt(endingIn: state.clusterState) {
            return "saved to \(path)\(renaming?.remark ?? ""), \(warning)"
        }
        let replay = "Replay it with raft-tui run \(path)" + (outsideRaft.map { " --on \($0.argument)" } ?? "")
        return message(for: path, renaming, advice: replay)
    }

    /// Writes the script of a task. Returns a message for the user.
    static func save(_ taskDriver: TaskDriver, to path: String) throws -> String {
        let renaming = try write(to: path, taskDriver.file(savedAt:))
        let use =
            taskDriver.assignment.isExercise
            ? "Replay it with raft-tui run" : "Check it with raft-tui grade \(taskDriver.assignment.name)"
        return message(for: path, renaming, advice: "\(use) \(path)")
    }

    /// One line has no room for both the old file's name and the advice.
    private static func message(for path: String, _ renaming: RenamedFile?, advice: String) -> String {
        "saved to \(path)" + (renaming?.remark ?? ". \(advice)")
    }

    /// - Parameter text: Returns the script, given the time of day.
    private static func write(to path: String, _ text: (String) -> String) throws -> RenamedFile? {
        try Files.writeKeepingOld(text(LocalTime.now("%Y-%m-%d %H:%M:%S %z")), to: path)
    }
}

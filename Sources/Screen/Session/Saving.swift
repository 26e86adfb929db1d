import ClusterControl
import EffectRunner
import Homework
import Platform
import RaftAudit
import Script
import ScriptPlayer
import Shell

/// Saves the commands so far as a script that repeats them.
enum Saving {
    /// Writes the script. Returns a message for the user.
    ///
    /// - Throws: ``Failure`` if the file can't be written, or exists and isn't a saved script.
    static func save(_ transcript: Transcript, on guest: Guest?, in state: AuditedState, to path: String) throws
        -> String
    {
        try write(to: path) { transcript.text(for: path, savedAt: $0, endingIn: state, isPinned: true) }
        if let warning = transcript.incompleteness ?? transcript.doubt(endingIn: state.clusterState) {
            return "saved to \(path), \(warning)"
        }
        return "saved to \(path). Replay it with raft-tui run \(path)" + (guest.map { " --on \($0.argument)" } ?? "")
    }

    /// Writes the script of a task. Returns a message for the user.
    static func save(_ workbench: Workbench, to path: String) throws -> String {
        try write(to: path, workbench.file(savedAt:))
        if workbench.assignment.isExercise { return "saved to \(path). Replay it with raft-tui run \(path)" }
        return "saved to \(path). Check it with raft-tui grade \(workbench.assignment.name) \(path)"
    }

    /// - Parameter text: Returns the script, given the time of day.
    private static func write(to path: String, _ text: (String) -> String) throws {
        try Files.requireReplaceable(path, beginningWith: Script.savedMark, "a script that save wrote")
        try Files.write(text(LocalTime.now("%Y-%m-%d %H:%M:%S %z")), to: path)
    }
}

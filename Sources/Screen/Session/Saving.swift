import ClusterControl
import EffectRunner
import Homework
import Platform
import RaftAudit
import ScriptPlayer
import Shell

/// Saves the commands so far as a script that repeats them.
enum Saving {
    /// Writes the script. Returns a message for the user.
    static func save(_ transcript: Transcript, on guest: Guest?, in state: AuditedState, to path: String) throws
        -> String
    {
        let saved = try write(to: path) { transcript.text(for: path, savedAt: $0, endingIn: state, isPinned: true) }
        if let warning = transcript.incompleteness ?? transcript.doubt(endingIn: state.clusterState) {
            return "\(saved), \(warning)"
        }
        return "\(saved). Replay it with raft-tui run \(path)" + (guest.map { " --on \($0.argument)" } ?? "")
    }

    /// Writes the script of a task. Returns a message for the user.
    static func save(_ workbench: Workbench, to path: String) throws -> String {
        let saved = try write(to: path, workbench.file(savedAt:))
        if workbench.assignment.isExercise { return "\(saved). Replay it with raft-tui run \(path)" }
        return "\(saved). Check it with raft-tui grade \(workbench.assignment.name) \(path)"
    }

    /// Returns the beginning of the message.
    ///
    /// - Parameter text: Returns the script, given the time of day.
    private static func write(to path: String, _ text: (String) -> String) throws -> String {
        let renaming = try Files.writeKeepingOld(text(LocalTime.now("%Y-%m-%d %H:%M:%S %z")), to: path)
        return "saved to \(path)" + (renaming?.remark ?? "")
    }
}

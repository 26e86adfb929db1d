import ClusterControl
import EffectRunner
import Homework
import Platform
import RaftAudit
import ScriptPlayer
import CommandLineIO

/// Saves the commands so far as a script that repeats them.
enum Saving {
    /// Writes the script. Returns a message for the user.
    static func save(_ transcript: Transcript, on guest: Guest?, in state: AuditedState, to path: String) throws
        -> String
    {
        let renaming = try write(to: path) { transcript.text(for: path, savedAt: $0, endingIn: state, isPinned: true) }
        if let warning = transcript.incompleteness ?? transcript.doubt(endingIn: state.clusterState) {
            return "saved to \(path)\(renaming?.remark ?? ""), \(warning)"
        }
        let replay = "Replay it with raft-tui run \(path)" + (guest.map { " --on \($0.argument)" } ?? "")
        return message(for: path, renaming, advice: replay)
    }

    /// Writes the script of a task. Returns a message for the user.
    static func save(_ workbench: Workbench, to path: String) throws -> String {
        let renaming = try write(to: path, workbench.file(savedAt:))
        let use =
            workbench.assignment.isExercise
            ? "Replay it with raft-tui run" : "Check it with raft-tui grade \(workbench.assignment.name)"
        return message(for: path, renaming, advice: "\(use) \(path)")
    }

    /// One line has no room for both the old file's name and the advice.
    private static func message(for path: String, _ renaming: Renaming?, advice: String) -> String {
        "saved to \(path)" + (renaming?.remark ?? ". \(advice)")
    }

    /// - Parameter text: Returns the script, given the time of day.
    private static func write(to path: String, _ text: (String) -> String) throws -> Renaming? {
        try Files.writeKeepingOld(text(LocalTime.now("%Y-%m-%d %H:%M:%S %z")), to: path)
    }
}

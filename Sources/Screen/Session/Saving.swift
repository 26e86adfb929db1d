import ClusterControl
import Moment
import Platform
import ProgramCluster
import RaftAudit
import Script
import ScriptPlayer
import Shell

/// Saves the commands so far as a script that repeats them.
enum Saving {
    /// Writes the script. Returns a message for the user.
    ///
    /// - Throws: ``Failure`` if the file can't be written, or exists and isn't a saved script.
    static func save(
        _ transcript: Transcript, of engine: Engine, in state: AuditedState, at moment: Moment?, to path: String
    ) throws -> String {
        try Files.requireReplaceable(path, beginningWith: Script.savedMark, "a script that save wrote")
        let time = LocalTime.now("%Y-%m-%d %H:%M:%S %z")
        try Files.write(
            moment?.run.savedScript(for: path, savedAt: time)
                ?? transcript.text(for: path, savedAt: time, endingIn: state),
            to: path)
        if transcript.hadDisks, moment?.run.boots.isEmpty == true {
            return "saved to \(path), without the entries that were on the disks at the start"
        }
        let option = if case .program(let command) = engine { command.quoted } else { "\(engine)" }
        return "saved to \(path). Replay it with raft-tui run \(path)\(engine == .raft ? "" : " --on \(option)")"
    }
}

import Basics
import ClusterControl
import RaftEvents
import Script

extension Player {
    /// True if a command was refused or has failed, or if there was a warning.
    package var hasProblems: Bool { !flaws.isEmpty }

    /// Returns the last lines of a run without a screen.
    ///
    /// - Parameter isStrict: True to count also the failed calls that the script expects, and the commands that are still
    ///   open.
    package func report(of outcome: Outcome, isStrict: Bool = false) -> [String] {
        switch outcome {
        case .passed(let count):
            let counts = flawCounts(isStrict: isStrict).joined(separator: " and ")
            return ["passed: \(count.of("expectation", "expectations"))" + (counts.isEmpty ? "" : ", with \(counts)")]
        case .failed(let line, let reason): return ["failed: line \(line): \(reason)"] + clusterState.table
        case .unstartable(let reason): return [reason]
        }
    }

    private func flawCounts(isStrict: Bool) -> [String] {
        let counts = [
            (flaws.refusals, "refusal", "refusals"),
            (flaws.warnings, "warning", "warnings"),
            (isStrict ? flaws.failedCalls : flaws.uncheckedFailedCalls, "failed call", "failed calls"),
            (flaws.failedCommands + (isStrict ? unfinishedCommands.count : 0), "failed command", "failed commands"),
            (omissions.count { $0.refusal == nil }, "when line that never ran", "when lines that never ran"),
        ]
        return counts.filter { $0.0 > 0 }.map { $0.0.of($0.1, $0.2) }
    }

    /// The commands that have begun and not ended, such as a transfer. While the clock is frozen, none is late.
    package var unfinishedCommands: [Command] { clusterState.rate > 0 ? openCommands.commands : [] }
}

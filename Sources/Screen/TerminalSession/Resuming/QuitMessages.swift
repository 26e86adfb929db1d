import CommandLineIO
import DashboardState
import Essentials
import Platform
import Scratch

/// The messages after the dashboard has closed: what was saved, and how to get it back.
struct QuitMessages {
    let program: String
    /// The options that must be given again.
    let networkOptions: [String]
    /// True if the user has changed typed logs beside their own cluster.
    var hasLostTypedLogs = false

    /// - Parameter entries: All saved runs, with this one first.
    func print(_ outcome: RunStore.Outcome, of run: SavedRun, among entries: [RunStore.Entry]) {
        if hasLostTypedLogs {
            Console.report("only your own cluster is saved, so the typed logs will start again without your changes")
        }
        switch outcome {
        case .saved(let evicted):
            for old in evicted {
                let remark = old.directory == nil ? "" : ", where its disks stay"
                Console.report("only \(RunStore.runsMax) runs are kept, so this one replaces that of")
                Console.writeError("  \(old.label)\(remark)\n")
            }
            QuitMessages.printRuns(entries)
            printWayBack(to: 1)
        case .addedToLatest:
            Console.report("this run wrote nothing of your own, so the earlier cluster is kept")
            QuitMessages.printRuns(entries)
            guard run.step == nil else { return printWayBack(to: 1) }
            let isShared = entries.first?.run?.arguments.contains { $0.hasPrefix("--http") } == true
            let options = networkOptions.filter { isShared || $0 != "--share" }
            Console.writeError("To open the latest cluster with your values:\n\(command(resuming: 1, with: options))\n")
        }
    }

    func printWayBack(to place: Int) {
        Console.writeError("To continue where you were:\n\(command(resuming: place, with: networkOptions))\n")
    }

    func printFailure(_ error: any Error, of run: SavedRun) {
        Console.report("this run can't be resumed: \(error)")
        guard run.hasValues else { return }
        switch run.cluster?.contents {
        case .folder(let path)?, .directory(let path)?:
            Console.writeError(
                "Its disks stay where they are. To open them:\n\(program) --data-dir \(path.shellWord)\n")
        case .script(let text)?: rescue(text)
        case .disks?, nil: break
        }
    }

    /// Writes the commands of simulated nodes to the folder for temporary files.
    private func rescue(_ script: String) {
        do {
            let file = try ScratchDirectory(for: "run", isReport: true).path + "/session.raft"
            try Files.write(script, to: file)
            Console.writeError("Its commands are in a script. To repeat them:\n\(program) play \(file.shellWord)\n")
        } catch {
            Console.report("its commands are lost: \(error)")
        }
    }

    private func command(resuming place: Int, with options: [String]) -> String {
        ([program, place == 1 ? "--resume" : "--resume \(place)"] + options).joined(separator: " ")
    }

    /// Lists the saved runs with their numbers, if there is a choice.
    static func printRuns(_ entries: [RunStore.Entry]) {
        let lines = entries.enumerated().map { "  --resume \($0 + 1)  \($1.run?.label ?? "damaged")\n" }
        if lines.count > 1 { Console.writeError("Saved runs:\n" + lines.joined()) }
    }
}

extension SavedRun {
    /// `Jan 08 18:05 (lock, name)`.
    fileprivate var label: String {
        let time = cluster?.savedAt.flatMap { Int(exactly: $0.rounded(.down)) }.map {
            LocalTime.local($0, "%b %d %H:%M")
        }
        let keys = cluster?.keys.flatMap { $0.isEmpty ? nil : "(\($0.joined(separator: ", ")))" }
        let parts = [time ?? step?.lesson, keys, directory.map { "in \($0)" }]
        return parts.compactMap { $0 }.joined(separator: " ")
    }
}

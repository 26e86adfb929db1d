import ArgumentParser
import Platform
import Session

/// A subcommand that opens the dashboard on new nodes, and that `--resume` can repeat.
protocol DashboardCommand: ParsableCommand {
    var dashboard: DashboardOptions { get set }
    /// The lessons, scripts, questions or logs on the command line.
    var lessonNames: [String] { get }
}

extension DashboardCommand {
    var lessonNames: [String] { [] }

    /// Returns the command to run. With `--resume` it is that of the last run, followed by the present options.
    func launched(with arguments: [String]) throws -> any DashboardCommand {
        let line = LastRun.command
        var command: any DashboardCommand = self
        var arguments = arguments
        if dashboard.resume { try checkResuming() }
        let run = dashboard.resume ? try LastRun.read() : nil
        if let run {
            arguments = run.arguments + arguments.drop { !$0.hasPrefix("-") }.filter { !lessonNames.contains($0) }
            // If the directory is gone, only relative paths fail, and their errors name them.
            _ = chdir(run.workingDirectory)
            command = try RaftTUI.parseAsRoot(arguments) as? any DashboardCommand ?? self
        }
        command.dashboard.launch = Launch(arguments: Self.repeatable(arguments), command: line, resumed: run)
        command.dashboard.launch?.ignoredLesson = lessonNames.first { run?.arguments.contains($0) == false }
        return command
    }

    private func checkResuming() throws {
        let options = dashboard.clusterOptions
        let others = [
            "--nodes": options.nodes != nil, "--data-dir": options.dataDir != nil, "--simulated": dashboard.simulated,
            "--on": dashboard.on != .raft, "--paper": options.paper, "--latency": options.latency != nil,
        ]
        guard let name = others.filter(\.value).keys.min() else { return }
        throw ValidationError("--resume brings back the last run's nodes and options: leave out \(name).")
    }

    /// Returns the arguments without those that would overwrite this run's files.
    private static func repeatable(_ arguments: [String]) -> [String] {
        let outputs = ["--trace", "--record"]
        return zip([""] + arguments, arguments).filter { previous, word in
            !outputs.contains(previous) && !outputs.contains(String(word.prefix { $0 != "=" })) && word != "--resume"
        }.map(\.1)
    }
}

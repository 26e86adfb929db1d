import ArgumentParser
import Platform
import TerminalSession

/// A subcommand that opens the dashboard on new nodes, and that `--resume` can repeat.
protocol DashboardCommand: ParsableCommand {
    var dashboard: DashboardOptions { get set }
    /// The lessons, scripts, questions or logs on the command line.
    var lessonNames: [String] { get }
}

extension DashboardCommand {
    var lessonNames: [String] { [] }

    /// Returns the command to run. With `--resume` it is that of the saved run, followed by the present options.
    func launched(with arguments: [String]) throws -> any DashboardCommand {
        let program = Launch.currentProgram
        guard let place = dashboard.resume.flatMap({ Int($0) }) else {
            var command = self
            command.dashboard.launch = Launch(arguments: Self.repeatable(arguments), program: program, resumed: nil)
            return command
        }
        try checkResuming()
        let run = try RunStore.standard().run(at: place)
        let given = arguments.drop { !$0.hasPrefix("-") }.filter { !lessonNames.contains($0) }
        // Files of earlier versions still have the options that must not be repeated.
        let all = Self.repeatable(run.arguments) + given.filter { !$0.hasPrefix("--resume=") }
        // If the directory is gone, only relative paths fail, and their errors name them.
        _ = chdir(run.workingDirectory)
        var command = try RaftTUI.parseAsRoot(all) as? any DashboardCommand ?? self
        var launch = Launch(arguments: Self.repeatable(all), program: program, resumed: run)
        launch.place = place
        launch.ignoredLesson = lessonNames.first { !run.arguments.contains($0) }
        command.dashboard.launch = launch
        return command
    }

    private func checkResuming() throws {
        let options = dashboard.clusterOptions
        let others = [
            "--nodes": options.nodes != nil, "--data-dir": options.dataDir != nil, "--simulated": dashboard.simulated,
            "--on": dashboard.on != .raft, options.paperFlag: options.paper != nil, "--latency": options.latency != nil,
        ]
        guard let name = others.filter(\.value).keys.min() else { return }
        throw ValidationError("--resume brings back the last run's nodes and options: leave out \(name).")
    }

    /// Returns the arguments without those that would write this run's files again, or open this machine to a network
    /// that it may not have been in then.
    private static func repeatable(_ arguments: [String]) -> [String] {
        let outputs = ["--trace", "--record"]
        let dropped = outputs + ["--share", "--audience", "--phones"]
        return zip([""] + arguments, arguments).filter { previous, word in
            !outputs.contains(previous) && !dropped.contains(String(word.prefix { $0 != "=" }))
        }.map(\.1)
    }
}

extension DashboardOptions {
    /// Joins `--resume` with its number, or with 1. The parser would take any next word for it, such as a lesson's name.
    static func numberingResume(in arguments: [String]) -> [String] {
        let options = arguments.prefix { $0 != "--" }
        guard let index = options.firstIndex(of: "--resume") else { return arguments }
        let number = options.dropFirst(index + 1).first.flatMap { Int($0) }
        var arguments = arguments
        arguments.replaceSubrange(index...(number == nil ? index : index + 1), with: ["--resume=\(number ?? 1)"])
        return numberingResume(in: arguments)
    }
}

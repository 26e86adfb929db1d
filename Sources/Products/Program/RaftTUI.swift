import ArgumentParser
import Platform
import Script

/// The program `raft-tui`, with the list of its subcommands.
package struct RaftTUI: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "raft-tui",
        abstract: "A real Raft cluster in one terminal.",
        usage: "raft-tui [<subcommand>] [<options>]",
        discussion: "Without a subcommand, the dashboard opens. raft-tui open --help lists its options.",
        version: "raft-tui 0.9.0",
        groupedSubcommands: [
            CommandGroup(name: "General", subcommands: [Open.self, RunScript.self, Rules.self, ShowHelp.self]),
            CommandGroup(name: "Testers'", subcommands: [Simulate.self, Explore.self, Soak.self, Bench.self]),
            CommandGroup(name: "etcd users'", subcommands: [Etcd.self, Why.self]),
            CommandGroup(
                name: "Cluster operators'",
                subcommands: [NodeProcess.self, Status.self, Watch.self, Heal.self, ShowLog.self, SalvageNode.self]),
            CommandGroup(
                name: "Raft authors'",
                subcommands: [Examine.self, GoTests.self, MakeTests.self, Check.self, ReplayTrace.self]),
            CommandGroup(
                name: "Teachers'",
                subcommands: [PresentLecture.self, PresentScript.self, MakeLink.self, GradeScript.self]),
            CommandGroup(
                name: "Students'",
                subcommands: [
                    OpenCourse.self, ListLessons.self, PresentLesson.self, Tasks.self, FAQ.self, ShowFutures.self,
                ]),
        ],
        defaultSubcommand: Open.self)

    package init() {}

    /// The text of `--help`. It is longer than a screen, so it ends with what a newcomer needs.
    static var helpPage: String {
        helpMessage() + """


            START HERE:
              raft-tui                Open the dashboard. There, ? shows what you can do,
                                      and q quits.
              raft-tui course         Learn Raft, with lessons, exercises and tasks.
              raft-tui lecture        Present Raft to a class. Page Down continues.
            """
    }

    /// Runs the program.
    package static func start() {
        // With a closed standard stream, the first file or socket would get its number, and messages would land in it.
        for stream in STDIN_FILENO...STDERR_FILENO where fcntl(stream, F_GETFD) < 0 { _ = open("/dev/null", O_RDWR) }
        // A limit for the size of files fails a write as a full disk does, and doesn't end the process.
        signal(SIGXFSZ, SIG_IGN)
        // Many systems let a process open 256 files or fewer at first, and more if it asks.
        _ = System.raiseOpenFilesLimit()
        main()
    }

    /// Throws if the first argument is neither an option nor a subcommand. Without a subcommand the dashboard opens,
    /// which has only options.
    static func checkSubcommand(of arguments: ArraySlice<String>) throws {
        guard let word = arguments.first, !word.hasPrefix("-"),
            !ShowHelp.subcommandNames.contains(word)
        else { return }
        let end = Spelling.end(for: word, among: ShowHelp.subcommandNames)
        throw ValidationError("There is no subcommand '\(word)'\(end) raft-tui help lists them.")
    }
}

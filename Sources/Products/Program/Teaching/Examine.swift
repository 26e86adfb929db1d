import ArgumentParser
import CommandLineIO
import Essentials
import Exam
import OutsideView
import Platform
import ProgramCluster
import Script

/// `raft-tui exam`: provokes the mistakes that students make most in their own Raft.
struct Examine: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "exam",
        abstract: "Find the mistakes in your own Raft.",
        discussion: """
            The program is a node that speaks JSON lines on standard input and output, as with --on. Each scenario provokes a \
            mistake; then random faults follow. A line says held, BROKEN with the proof, suspected (silence proves nothing), or \
            not reached. Exit status: 0, 1 if a rule was broken, 2 if a program can't be examined, 3 if no scenario \
            has held for a program.
            """)

    @Argument(
        help: "The command that starts a node, such as './my-raft'. Several need --in, and are compared in a table.")
    var programs: [String]

    @Option(
        help: "Only this mistake, or random, or one random run such as random-17.", completion: .list(Examine.names))
    var only: String?

    @Option(help: "How many runs with random faults follow.")
    var random = 3

    @Option(help: "Keep the results and the runs that prove them in this folder.", completion: .directory)
    var to: String?

    @Flag(help: "Reuse the results in --to, because no program has changed. This resumes an interrupted exam.")
    var unchanged = false

    @Option(
        name: .customLong("in"),
        help: ArgumentHelp(
            "Where the programs run: bwrap for a sandbox, env for none, or the command that starts a container.",
            valueName: "place"),
        completion: .list(["bwrap", "env"]), transform: Confinement.init)
    var place: Confinement?

    @Flag(help: "Use simulated time, for nodes that answer the message tick. The same --seed gives the same results.")
    var simulated = false

    @Option(help: "The seed of simulated time (default: 1).")
    var seed: UInt64?

    @OptionGroup var dialect: DialectOptions

    @Flag(help: "Print a JSON object for each result.")
    var json = false

    private static let names = Mistake.names + ["random"]

    private var confinement: Confinement { place ?? .unconfined }

    /// The seed of simulated time; `nil` for real time.
    private var timeSeed: UInt64? { simulated ? seed ?? 1 : nil }

    /// The seed of a random run that was asked for by its name, like `random-17`.
    private var faultSeed: UInt64? {
        only?.hasPrefix("random-") == true ? only.flatMap { UInt64($0.dropFirst(7)) } : nil
    }

    func validate() throws {
        if let only, only != "random", faultSeed == nil, Mistake(named: only) == nil {
            throw ValidationError("--only takes one of \(Examine.names.joined(separator: ", ")), not \(only).")
        }
        if !(0...1_000).contains(random) {
            throw ValidationError("--random is a number from 0 to 1000, not \(random).")
        }
        if only == "random", random == 0 { throw ValidationError("--random 0 leaves nothing to examine.") }
        if seed != nil, !simulated { throw ValidationError("--seed needs --simulated: real time can't be repeated.") }
        if dialect.printDialect, programs.count > 1 || confinement.isContainer {
            throw ValidationError("--print-dialect runs one program, without a container: name only that one.")
        }
        if unchanged, to == nil { throw ValidationError("--unchanged needs --to: name the folder with the results.") }
        if confinement.isContainer, to == nil {
            throw ValidationError(
                "--in is bwrap, env, or a container's command, which needs --to: a folder that it shares.")
        }
    }

    func run() throws {
        let signals = SignalPipe()
        let given = try dialect.given.read()
        try confinement.check()
        if dialect.printDialect {
            IgnoredOptions("--only", "--random", "--to", "--unchanged", "--json", because: "no exam runs").report()
            return try printDialect(given, signals)
        }
        IgnoredOptions("--random", if: only != nil && only != "random", because: "--only has chosen the run").report()
        let folder = try ExamFolder(to, programs: programs.count)
        let runsNothing =
            unchanged && programs.allSatisfy { earlierResults(of: $0, given, folder).count == questions.count }
        guard place != nil || programs.count == 1 || runsNothing else {
            throw ValidationError(
                "each of these programs could read and delete your files: add --in bwrap for a sandbox, "
                    + "or --in env to run them without one.")
        }
        var sheets: [ExamSheet] = []
        do {
            for program in programs { try addSheet(for: program, to: &sheets, given, folder, signals) }
        } catch let interruption as Interruption where interruption.signal != SIGPIPE && to != nil {
            Console.report(wayToResume(after: sheets, given, folder))
            throw interruption
        }
        if sheets.count > 1, !json { Console.print([""] + ExamSheet.table(of: sheets)) }
        let status = ExamStatus(of: sheets)
        if status != .good { throw ExitCode(status.rawValue) }
    }

    /// Examines a program. Its sheet has the results so far even if the exam is interrupted.
    private func addSheet(
        for program: String, to sheets: inout [ExamSheet], _ given: GivenDialect, _ folder: ExamFolder,
        _ signals: SignalPipe
    ) throws {
        if programs.count > 1, !json {
            Console.print("\(program):")
            try Console.flush()
        }
        var sheet = ExamSheet(program: program)
        defer { sheets.append(sheet) }
        do {
            try examine(try ProgramCommand(program), given, folder, signals) { result in
                Console.print(json ? [result.json] : result.lines)
                sheet.results.append(result)
                try Console.flush()
            }
        } catch let error as Unstartable {
            try signals.check()
            Console.report("\(program) can't be examined: \(error.reason)")
            sheet.failure = error.reason
        } catch let error as ProgramFailure {
            // The others of a class are examined all the same.
            if programs.count == 1 { throw Failure("\(error)") }
            Console.report("\(error)")
            sheet.failure = "\(error)"
        }
    }

    /// Warns if `--unchanged` would also reuse results that the interrupted exam was about to replace.
    private func wayToResume(after sheets: [ExamSheet], _ given: GivenDialect, _ folder: ExamFolder) -> String {
        let older = programs.enumerated().flatMap { index, program in
            let replaced = sheets.dropFirst(index).first?.results.map(\.name) ?? []
            return earlierResults(of: program, given, folder).filter { !replaced.contains($0.name) }
        }
        guard unchanged || older.isEmpty else {
            return "the exam was interrupted before it had replaced all results of an earlier exam: "
                + "resume with --unchanged only if no program has changed since that exam"
        }
        return "the exam was interrupted: to resume it, repeat the command with --unchanged"
    }

    /// Returns the results that the folder had before this call, for the same seed and corrections.
    private func earlierResults(of program: String, _ given: GivenDialect, _ folder: ExamFolder) -> [ExamResult] {
        questions.compactMap { folder.result(of: $0, for: program, seed: timeSeed, given) }
    }

    private func printDialect(_ given: GivenDialect, _ signals: SignalPipe) throws {
        let command = try ProgramCommand(programs[0])
        try command.check()
        do {
            try confinement.run(command) { command in
                var examination = try Examination(command, signals, ExamFolder(nil, programs: 1), seed: timeSeed, given)
                Console.print(try examination.learnDialect())
            }
        } catch let error as Unstartable {
            throw Failure("\(command.text) can't be examined: \(error.reason)")
        }
    }

    private func examine(
        _ command: ProgramCommand, _ given: GivenDialect, _ folder: ExamFolder, _ signals: SignalPipe,
        _ handle: (ExamResult) throws -> Void
    ) throws {
        let earlier = earlierResults(of: command.text, given, folder)
        let reused = unchanged ? earlier : []
        if case .container(let container) = confinement, reused.count < questions.count {
            try ExamContainer(container).examine(command, options, count: questions.count, handle)
            return try signals.check()
        }
        if !confinement.isContainer { try command.check() }
        if reused.count < earlier.count {
            Console.report("\(command.text) is examined again: if it hasn't changed, --unchanged reuses its results")
        } else if !reused.isEmpty {
            let version = command.version
            let isNewer = !confinement.isContainer && reused.contains { $0.version != version }
            Console.report(
                "\(command.text) keeps its earlier results for \(reused.count) of \(questions.count) scenarios"
                    + (isNewer ? ", although its files have changed: examine it without --unchanged" : ""))
        }
        // A sandbox's copy is needed only if a scenario is left to play.
        guard reused.count < questions.count else { return try reused.forEach(handle) }
        try confinement.run(command) { command in
            var examination = Examination(command, signals, folder, seed: timeSeed, given)
            for question in questions {
                if let result = reused.first(where: { $0.name == question.name }) {
                    try handle(result)
                } else {
                    let result = try examination.ask(question)
                    try folder.add(result)
                    try handle(result)
                }
            }
        }
    }

    /// The same options for an exam in a container.
    private var options: [String] {
        ["--json", "--random", "\(random)"] + (only.map { ["--only", $0] } ?? []) + (to.map { ["--to", $0] } ?? [])
            + (timeSeed.map { ["--simulated", "--seed", "\($0)"] } ?? [])
            + (dialect.given.dialect.map { ["--dialect", $0] } ?? []) + (unchanged ? ["--unchanged"] : [])
    }

    private var questions: [ExamQuestion] {
        let mistakes = Mistake.all.map { ExamQuestion(name: $0.name, text: $0.text, mistake: $0) }
        let seeds = faultSeed.map { [$0] } ?? (0..<random).map { UInt64($0 + 1) }
        let runs = seeds.map { ExamQuestion(name: "random-\($0)", text: RandomFaults(seed: $0).text) }
        return (mistakes + runs).filter {
            only == nil || $0.name == only || only == "random" && $0.name.hasPrefix("random")
        }
    }
}

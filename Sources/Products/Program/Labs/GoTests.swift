import ArgumentParser
import Canvas
import CommandLineIO
import Essentials
import GoLab
import OutsideView
import Platform
import Scratch
import TextColumns

/// `raft-tui go test`: runs the tests of a lab in Go, and audits the messages between its nodes.
struct GoTests: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "go",
        abstract: "Run a Go lab's own tests, and check what its nodes say to each other.",
        discussion: """
            Type raft-tui before the usual command, such as raft-tui go test -run 3A. The tests run as usual. Then each test \
            gets a line: its messages broke none of Raft's rules, or which one, with a command that opens the run in the \
            dashboard. The lab needs the package labrpc, as in MIT's course 6.5840. Exit status: that of go test; 1 if \
            only a rule is broken.
            """)

    @OptionGroup var dialect: DialectOptions

    @Argument(parsing: .captureForPassthrough, help: "test, and the arguments of go test.")
    var arguments: [String] = []

    func run() throws {
        if arguments.first.map({ ["-h", "--help"].contains($0) }) ?? true { throw CleanExit.helpRequest(self) }
        // -C can come before or after the word test.
        let directory = LabPackage.directory(in: arguments)
        guard arguments.dropFirst(directory.count).first == "test" else {
            throw ValidationError("raft-tui go runs tests only, like this: raft-tui go test -run 3A")
        }
        let options = directory + arguments.dropFirst(directory.count + 1)
        if options.contains("-c") { throw ValidationError("go test -c runs no test: leave out raft-tui.") }
        // With packages, go test reports their failures together.
        let isLate = !LabPackage.packages(in: options).isEmpty
        try LabTestRun(package: LabPackage(of: options), isLate: isLate, dialect: dialect).run("go", arguments)
    }
}

/// `raft-tui make`: does the same for a lab whose makefile builds the servers and runs the tests.
struct MakeTests: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "make",
        abstract: "Run a Go lab's own tests by its makefile, and check what its nodes say to each other.",
        discussion: """
            Type raft-tui before the usual command, such as raft-tui make RUN="-run 3A" raft1, where the makefile is. \
            Everything else is as with raft-tui go test.
            """)

    @OptionGroup var dialect: DialectOptions

    @Argument(parsing: .captureForPassthrough, help: "The arguments of make.")
    var arguments: [String] = []

    func run() throws {
        if arguments.first.map({ ["-h", "--help"].contains($0) }) ?? true { throw CleanExit.helpRequest(self) }
        try LabTestRun(package: LabPackage(ofMake: arguments), isLate: false, dialect: dialect).run("make", arguments)
    }
}

/// A run of a lab's tests, and what is said about it afterwards.
private struct LabTestRun {
    let package: LabPackage
    let isLate: Bool
    let dialect: DialectOptions

    func run(_ program: String, _ arguments: [String]) throws {
        let given = try dialect.given.read()
        let directory = try ScratchDirectory(for: "go")
        defer { directory.remove() }
        // The tests get Ctrl-C and Ctrl-\ too. What was recorded until then is still checked.
        let signals = SignalPipe([SIGINT, SIGQUIT])
        var environment = ProcessInfo.processInfo.environment
        environment["RAFT_TUI_RECORDING"] = directory.path
        // Every go command that builds a part of the lab reads this, also in makefiles.
        let option = "-overlay=\(try directory.writeOverlay(of: package))"
        let overlay = option.contains(" ") ? "'\(option)'" : option
        let flags = try GoFlags.current()
        guard !(arguments + [flags]).contains(where: { $0.firstRange(of: "-overlay") != nil }) else {
            throw Failure("raft-tui needs go's option -overlay for itself: leave it out, also of GOFLAGS")
        }
        environment["GOFLAGS"] = flags.isEmpty ? overlay : "\(flags) \(overlay)"
        // A new progress line stays hidden for a moment, and the first check can be the longest.
        var progress = ProgressLine()
        var output = TestOutput(isLate: isLate)
        let status = try ChildProgram.run(program, arguments, environment) { bytes in
            output.read(bytes, at: RealTime.sinceEpoch)
            try? Files.write(Array(bytes), to: STDOUT_FILENO)
        }
        output.end(at: RealTime.sinceEpoch)
        let results = RunResults(of: LabRun.all(in: try directory.names()), output)
        var report = LabReport(on: results, hasNoTests: output.hasNoTests, hasFailed: status != 0)
        var dialects = LabDialects()
        // One at a time, because a recording can be large.
        for (index, result) in results.all.enumerated() {
            let run = result.run
            progress.show("checking \(run.test), run \(index + 1) of \(results.all.count)")
            let recording = try Files.bytes("\(directory.path)/\(run.file)")
            let test = LabTest(
                recording, printed: Array(result.lines), began: run.began, failed: result.hasFailed ? result.end : nil,
                corrections: given.corrections)
            dialects.add(test, bytes: recording.count)
            try report.add(result, test)
        }
        progress.clear()
        report.write(coversNetwork: arguments.contains { $0.firstRange(of: "-coverpkg") != nil })
        if report.isBroken, given.path != nil { Console.writeError(GivenDialect.reservation + "\n") }
        given.report(unused: dialects.unused ?? [])
        if dialect.printDialect { Console.writeError(dialects.lines.map { Glyph.line($0) + "\n" }.joined()) }
        try signals.check()
        if status != 0 || report.isBroken { throw ExitCode(status == 0 ? 1 : status) }
    }
}

/// The dialects of a lab's tests. Each test has its own, so that a mistake in one doesn't end the checks of the others.
private struct LabDialects {
    /// The lines of the dialect that was learned from the longest recording.
    private(set) var lines: [String] = []
    private var bytes = 0
    /// The corrections that fit no message of any test.
    private(set) var unused: Set<String>?

    mutating func add(_ test: LabTest, bytes: Int) {
        unused = unused?.intersection(test.dialect.unusedCorrections) ?? test.dialect.unusedCorrections
        guard bytes > self.bytes else { return }
        self.bytes = bytes
        lines = ["", "# The dialect of \(test.name). --dialect FILE reads lines like these."] + test.dialect.lines
    }
}

import ArgumentParser
import Canvas
import CommandLineIO
import DashboardState
import ProgramCluster
import TerminalSession
import TraceFiles

/// The options of all commands that open the dashboard.
struct ScreenOptions: ParsableArguments {
    @Option(help: "Record the screen in this file, for asciinema.", completion: .file())
    var record: String?

    @Flag(help: "Start with the details: a table of nodes, and every event.")
    var details = false

    @Flag(help: "Use only ASCII characters.")
    var ascii = false

    @Option(help: "The colours (default: dark or light, like the terminal; mono if NO_COLOR is set).")
    var theme: Theme?

    @Flag(help: "Run without a screen: print a line for each event, and read commands from standard input.")
    var plain = false

    @Flag(help: "With --plain: exit with 1 if any command was refused or has failed, or a problem was printed.")
    var strict = false

    func validate() throws {
        if strict, !plain { throw ValidationError("--strict is for scripts: add --plain.") }
        if plain, record != nil { throw ValidationError("--plain has no screen to record: leave out --record.") }
    }

    /// Returns the options of a session with this screen.
    func session(on source: @escaping ClusterSource, trace: TraceOption? = nil) -> TerminalSession.Options {
        IgnoredOptions("--ascii", "--details", "--theme", if: plain, because: "--plain has no screen").report()
        var options = TerminalSession.Options(open: source, openPhones: ProgramCluster.open)
        options.isPlain = plain
        (options.isStrict, options.countsProblems) = (strict, strict)
        options.isASCII = ascii
        options.recordingPath = record
        options.tracePath = trace?.path
        options.display.chosenTheme = theme ?? (Console.wantsNoColor ? .mono : nil)
        options.display.showsDetails = details
        return options
    }

    /// Whether the environment turns colours off (no-color.org).
}

/// The option of all commands that can write a trace of their cluster.
struct TraceOption: ParsableArguments {
    @Option(
        name: .customLong("trace"), help: "Write the events to this file, one JSON object a line.", completion: .file())
    var path: String?

    /// Opens the file; `nil` without the option.
    func writer() throws -> TraceWriter? { try path.map { try TraceWriter(path: $0) } }
}

extension Theme: ExpressibleByArgument {}

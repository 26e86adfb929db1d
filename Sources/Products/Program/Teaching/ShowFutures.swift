import ArgumentParser
import CommandLineIO
import Essentials
import Futures
import Platform
import RaftCore
import Script
import TerminalSession

/// `raft-tui futures`: opens nodes with typed logs, or prints the answers about them.
struct ShowFutures: DashboardCommand {
    static let configuration = CommandConfiguration(
        commandName: "futures",
        abstract: "Find out for any logs who can win, and what is safe.",
        discussion: """
            raft-tui futures 1,2 1,2 1,2 1 1,3 starts five nodes with these logs, and O then shows the answers. Without a \
            terminal, it prints them. The exit status is 1 if the logs can't exist.
            """)

    @Argument(
        help: """
            For each node, the terms of its entries, or - for none; or rows such as S1: 1 1 2, also on standard input. \
            leader=1, down=1,2, terms=3,3,2 and first=10 may follow.
            """)
    var logs: [String] = []

    @Flag(help: "Print the answers as text.")
    var text = false

    @Flag(help: "Print the answers as JSON, with their scripts.")
    var json = false

    @OptionGroup var dashboard: DashboardOptions

    var lessonNames: [String] { logs }

    func validate() throws {
        if text, json { throw ValidationError("Use only one of --text and --json.") }
        if dashboard.clusterOptions.nodes != nil { throw ValidationError("Each log is a node: leave out --nodes.") }
        if dashboard.on != .raft {
            throw ValidationError("Only raft-tui's own nodes start with typed logs: leave out --on.")
        }
    }

    func run() throws {
        let isPiped = isatty(STDIN_FILENO) == 0
        let hasOnlyOptions = logs.allSatisfy { $0.prefix { $0 != " " }.contains("=") }
        let input = hasOnlyOptions && isPiped ? [([try Files.readExactly("-")] + logs).joined(separator: "\n")] : logs
        let reading: BoardReading
        do { reading = try BoardReading(arguments: input) } catch { throw Failure(error.description) }
        reading.notes.forEach(Console.report)
        let board = reading.board
        let hasScreen = dashboard.screen.plain || !isPiped && isatty(STDOUT_FILENO) == 1
        if hasScreen, !text, !json, board.rows.count > 1, board.brokenRule == nil {
            return try dashboard.open([(board.lineWithNames, Script(startingWith: board, after: dashboard.boardSetup))])
        }
        IgnoredOptions(allBut: "--text", "--json", "--plain", because: "no dashboard opens").report()
        let origin = Origin(board, endsWithLeader: !json)
        try Console.print(
            page: (json ? FuturesReport(origin).json() : lines(about: origin).joined(separator: "\n")) + "\n")
        if origin.verdict == .no { throw ExitCode(1) }
    }

    private func lines(about origin: Origin) -> [String] {
        let logs = ["The logs:"] + origin.given.rowLines.map { "    " + $0 } + [""]
        guard origin.verdict != .no else { return logs + [origin.explanation] }
        let leader = GivenLeader(origin.given)?.sentence ?? ""
        let history = ([origin.board.renumbering(in: "In this history")] + origin.story).filter { !$0.isEmpty }.map {
            "    " + $0
        }
        return logs + ([origin.sentence] + history + [origin.choice, leader]).filter { !$0.isEmpty } + [""]
            + Outlook(origin.board).lines
    }
}

import ArgumentParser
import ClusterControl
import EffectRunner
import Futures
import Homework
import Lessons
import RaftCore
import RaftEvents
import Script
import Testing

@testable import Program

/// The manual's tables about the ways to start a cluster, made from the program's own values.
enum StartTables {
    /// The options of `raft-tui open`.
    static func options() throws -> String {
        let help = RaftTUI.helpMessage(for: Open.self, columns: 1_000).replacing(/\n {20,}/, with: "  ")
        let rows = help.matches(of: /(?m)^  (-\S+(?: \S+)*) {2,}(.*)$/).filter {
            !$0.1.hasSuffix("--help") && $0.1 != "--version"
        }
        return table(["option", "effect"], rows.map { ["`\($0.1)`", String($0.2)] })
    }

    /// The timing and the protocol's options with which each way begins.
    static func defaults() throws -> String {
        let board = try Board(parsing: "1,2 1 1")
        let typed = try Script(startingWith: board, after: DashboardOptions.parse([]).boardSetup)
        let task = try #require(Course.item(named: "two-down")?.task)
        var server = StartState()
        let timing = try TimingOptions.parse([])
        server.settings.timing.electionTimeout = timing.electionTimeout.range
        let presented = StartState(addedLatency: ClusterTiming.standard.latency)
        let starts: KeyValuePairs<String, StartState> = [
            "`raft-tui`, and Play in a browser": try StartState(dashboard: []),
            "`raft-tui --no-paper`": try StartState(dashboard: ["--no-paper"]),
            "`raft-tui --speed 1`": try StartState(dashboard: ["--speed", "1"]),
            "`raft-tui` with `--http` or `--plain`": try StartState(dashboard: ["--plain"]),
            "a lesson, and `play`": presented,
            "`run` and `grade`": StartState(),
            "a task on the screen": try StartState().after(
                Script(parsing: Assignment(task, named: "two-down").firstText, nodes: nil).statements),
            "`futures` in the dashboard": presented.after(typed.statements),
            "`futures` in a script": try StartState().after(Script(parsing: board.line, nodes: nil).statements),
            "`node`": server,
        ]
        return table(
            ["way to start", "added latency", "election timeout", "options that are on"],
            starts.map { [$0.key] + $0.value.cells })
    }

    private static func table(_ titles: [String], _ rows: [[String]]) -> String {
        ([titles, titles.map { _ in "---" }] + rows).map { "| \($0.joined(separator: " | ")) |\n" }.joined()
    }
}

/// The state in which a cluster starts.
private struct StartState {
    var settings = Settings()
    var addedLatency: ClosedRange<Interval>?
    var holdsTimers = false

    /// The state after the lines that prepare a cluster.
    func after(_ statements: [Statement]) -> StartState {
        var start = self
        for case .command(let command) in statements.map(\.kind) {
            switch command {
            case .option(let change): change.apply(to: &start.settings)
            case .links(.latency(let range), []): start.addedLatency = range
            case .nodes(.holdTimer, _): start.holdsTimers = true
            default: break
            }
        }
        return start
    }

    var cells: [String] {
        func text(_ range: ClosedRange<Interval>) -> String {
            "\(range.lowerBound.nanoseconds / 1_000_000) to \(range.upperBound.nanoseconds / 1_000_000) ms"
        }
        let options = settings.options
        let switches: KeyValuePairs = [
            "prevote": options.preVote, "checkquorum": options.checkQuorum, "noop": options.noop,
            "lease": options.lease,
            "stay-candidate": options.staysCandidate, "back-by-one": options.backsUpByOne,
        ]
        return [
            addedLatency.map(text) ?? "none", holdsTimers ? "held" : text(settings.timing.electionTimeout),
            switches.filter(\.value).map { "`\($0.key)`" }.joined(separator: ", "),
        ]
    }
}

extension StartState {
    init(dashboard arguments: [String]) throws {
        let options = try DashboardOptions.parse(arguments)
        self.init(settings: options.freeSettings, addedLatency: options.freeTiming.latency)
    }
}

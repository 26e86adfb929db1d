import ArgumentParser
import Basics
import ClusterControl
import EtcdCluster
import Lessons
import LiveCluster
import Platform
import ProgramCluster
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import ScriptPlayer
import Session
import Shell
import TraceFiles

/// `raft-tui run`: plays a script without a screen.
struct Run: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Play a script without a screen, on real or simulated nodes.",
        discussion: """
            It prints each command with its result, and at the end whether all expectations held. raft-tui help scripts, \
            help commands and help conditions list the lines that a script can have. Exit status: 0 passed, 1 an expectation \
            failed or a property was broken (with --strict, also after a refusal), 2 the script can't be read or the cluster can't start, 64 usage, 130 interrupted.
            """)

    @Argument(help: "The script; - for standard input.", completion: .file(extensions: ["raft"]))
    var file: String?

    @Option(help: "Play this lesson instead of a file. raft-tui lessons lists them.", completion: .list(Lesson.names))
    var lesson: String?

    @Flag(help: "Use simulated nodes, or with --on simulated time. The same --seed gives the same events.")
    var simulated = false

    @Flag(help: "Exit with 1 also if a command was refused, or a call without & got an error or no answer.")
    var strict = false

    @OptionGroup var engine: EngineOption

    @OptionGroup var trace: TraceOption

    @OptionGroup var clusterOptions: ClusterOptions

    func validate() throws {
        if (file == nil) == (lesson == nil) { throw ValidationError("Name a script, or a --lesson.") }
        try clusterOptions.check(simulated: simulated, on: engine.on, simulatesPrograms: true)
    }

    func run() throws {
        let script = try readScript()
        reportIgnoredOptions(for: script)
        let writer = try trace.writer()
        let signals = SignalPipe()
        let cluster = try openCluster(for: script)
        defer { (cluster as? any RunningCluster)?.close() }
        let (outcome, hasProblems) = try play(script, on: cluster, writer, signals)
        try writer?.close()
        if case .failed = outcome { throw ExitCode(1) }
        if strict, hasProblems { throw ExitCode(1) }
    }

    private func reportIgnoredOptions(for script: Script) {
        if let size = script.nodes, size != clusterOptions.nodes {
            IgnoredOptions("--nodes", because: "the script has \(size.of("node", "nodes"))").report()
        }
        IgnoredOptions("--speed", if: simulated && engine.on == .raft, because: "simulated time doesn't wait").report()
        clusterOptions.ignoredSeed(on: engine.on, simulated: simulated).report()
    }

    private func openCluster(for script: Script) throws -> any Cluster {
        let nodes = script.nodes ?? clusterOptions.nodes
        switch engine.on {
        case .raft where simulated: return SimulatedCluster(clusterOptions.simulated(nodes: nodes))
        case .raft: return try LiveCluster(clusterOptions.live(nodes: nodes))
        case .program(let command):
            var options = try clusterOptions.program(command, nodes: nodes)
            options.seed = simulated ? clusterOptions.seed : nil
            return try ProgramCluster(options)
        case .etcd:
            var options = try clusterOptions.etcd()
            options.size = nodes
            return try EtcdCluster(options)
        }
    }

    private func readScript() throws -> Script {
        if let lesson { return try Lesson.read(lesson, on: engine.on.guest) }
        return try Script.read(
            file ?? "-", nodes: clusterOptions.nodes ?? (clusterOptions.dataDir == nil ? LiveCluster.defaultSize : nil))
    }

    private func play(
        _ script: Script, on cluster: any Cluster, _ writer: TraceWriter?, _ signals: SignalPipe
    ) throws -> (Player.Outcome, hasProblems: Bool) {
        var player = Player(script)
        var (refusalCount, warningCount) = (0, 0)
        let outcome = try cluster.run(until: signals) { events in
            player.handle(events)
            try writer?.write(events, player.auditedState.audit)
            let step = player.advance(on: cluster)
            warningCount += player.warnings.count
            refusalCount += player.refusals.count
            Console.print(player.takeLines())
            // Some commands fail only after they have begun.
            let refusals = (cluster as? any RunningCluster)?.takeRefusals() ?? []
            Console.print(refusals.map { "refused: \($0)" })
            refusalCount += refusals.count
            try Console.flush()
            return step
        }
        if case .unstartable(let reason) = outcome { throw Failure(reason) }
        var report = player.report(of: outcome)
        var failedCommands = 0
        if strict, case .passed = outcome {
            failedCommands = try countFailedCommands(of: player, on: cluster, writer, signals)
        }
        let counts = [
            refusalCount > 0 ? refusalCount.of("refusal", "refusals") : nil,
            warningCount > 0 ? warningCount.of("warning", "warnings") : nil,
            strict && player.failedCalls > 0 ? player.failedCalls.of("failed call", "failed calls") : nil,
            failedCommands > 0 ? failedCommands.of("failed command", "failed commands") : nil,
        ].compactMap { $0 }
        if case .passed = outcome, !counts.isEmpty { report[0] += ", with " + counts.joined(separator: " and ") }
        Console.print(report)
        return (outcome, !counts.isEmpty)
    }

    /// Waits for the commands that are still open after the script's last line, such as a transfer.
    private func countFailedCommands(
        of player: Player, on cluster: any Cluster, _ writer: TraceWriter?, _ signals: SignalPipe
    ) throws -> Int {
        guard !player.openCommands.commands.isEmpty, player.clusterState.rate > 0 else { return player.failedCommands }
        var player = player
        let end = cluster.now + .seconds(10)
        try cluster.run(until: signals) { events in
            player.handle(events)
            try writer?.write(events, player.auditedState.audit)
            return player.openCommands.commands.isEmpty || cluster.now >= end ? .finished(()) : .waiting(until: end)
        }
        Console.print(player.takeLines() + player.openCommands.commands.map { "\($0) → not finished in 10 s" })
        return player.failedCommands + player.openCommands.commands.count
    }
}

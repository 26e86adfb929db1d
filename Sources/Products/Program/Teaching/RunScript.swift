import ArgumentParser
import Basics
import ClusterControl
import CommandLineIO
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
import TerminalSession
import TraceFiles

/// `raft-tui run`: plays a script without a screen.
struct RunScript: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "run",
        abstract: "Play a script without a screen, on real or simulated nodes.",
        discussion: """
            It prints each command with its result, and at the end whether all expectations held. raft-tui help scripts, \
            help commands and help conditions list the lines that a script can have. Exit status: 0 passed, 1 an expectation \
            failed, a property was broken, a fault was refused, or a call without & got no answer that the next line \
            expects, 2 the script can't be read or the cluster can't start, 64 usage, 130 interrupted.
            """)

    @Argument(help: "The script; - for standard input.", completion: .file(extensions: ["raft"]))
    var file: String?

    @Option(help: "Play this lesson instead of a file. raft-tui lessons lists them.", completion: .list(Lesson.names))
    var lesson: String?

    @Flag(help: "Use simulated nodes, or with --on simulated time. The same --seed gives the same events.")
    var simulated = false

    @Flag(help: "Exit with 1 also after any other refusal, and after any call without & that has failed.")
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
        let hasPassed = try play(script, on: cluster, writer, signals)
        try writer?.close()
        if !hasPassed { throw ExitCode(1) }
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
        if let lesson { return try Lesson.read(lesson, on: engine.on.outsideRaft) }
        return try Script.read(
            file ?? "-", nodes: clusterOptions.nodes ?? (clusterOptions.dataDir == nil ? LiveCluster.defaultSize : nil))
    }

    /// Returns true if the script has passed.
    private func play(_ script: Script, on cluster: any Cluster, _ writer: TraceWriter?, _ signals: SignalPipe) throws
        -> Bool
    {
        var player = Player(script)
        player.requiresEffects = true
        let outcome = try cluster.run(until: signals) { events in
            player.handle(events)
            try writer?.write(events, player.auditedState.audit)
            let step = player.advance(on: cluster)
            for refusal in (cluster as? any RunningCluster)?.takeRefusals() ?? [] { player.noteLate(refusal) }
            Console.print(player.takeLines())
            try Console.flush()
            return step
        }
        if case .unstartable(let reason) = outcome { throw Failure(reason) }
        guard case .passed = outcome else {
            Console.print(player.report(of: outcome))
            return false
        }
        if strict { try finishCommands(of: &player, on: cluster, writer, signals) }
        Console.print(player.report(of: outcome, isStrict: strict))
        return !strict || !player.hasProblems && player.unfinishedCommands.isEmpty
    }

    /// Waits for the commands that are still open after the script's last line, such as a transfer.
    private func finishCommands(
        of player: inout Player, on cluster: any Cluster, _ writer: TraceWriter?, _ signals: SignalPipe
    ) throws {
        guard !player.unfinishedCommands.isEmpty else { return }
        let end = cluster.now + .seconds(10)
        try cluster.run(until: signals) { events in
            player.handle(events)
            try writer?.write(events, player.auditedState.audit)
            return player.unfinishedCommands.isEmpty || cluster.now >= end ? .finished(()) : .waiting(until: end)
        }
        Console.print(player.takeLines() + player.unfinishedCommands.map { "\($0) → not finished in 10 s" })
    }
}

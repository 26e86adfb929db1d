import ArgumentParser
import Basics
import ClusterControl
import CommandLineIO
import CSupport
import DashboardState
import EffectRunner
import EtcdCluster
import LiveCluster
import ProgramCluster
import RaftCore
import RaftEvents
import RaftSimulator
import RealNode
import Script
import ScriptPlayer
import TerminalSession

/// `raft-tui` without a subcommand: opens the dashboard on new nodes.
struct Open: DashboardCommand {
    static let configuration = CommandConfiguration(
        abstract: "Open the dashboard on new nodes.")

    @OptionGroup var dashboard: DashboardOptions

    func run() throws { try dashboard.open([]) }
}

/// The options of all subcommands that open the dashboard on new nodes.
struct DashboardOptions: ParsableArguments {
    @OptionGroup var clusterOptions: ClusterOptions

    @OptionGroup var engine: EngineOption

    var on: Engine { engine.on }

    @Flag(help: "Use simulated nodes. A command at an earlier moment then replaces all later events.")
    var simulated = false

    @Option(
        help:
            "Serve each node's store over HTTP: the first node on this port of 127.0.0.1, the others on the next ones.")
    var http: Int?

    @Flag(help: "Open --http to other machines. Anyone who can reach this machine can then read and write all keys.")
    var share = false

    @Flag(help: "Open a page for phones and laptops in the room: to follow, to vote, and to try things.")
    var audience = false

    @Flag(help: "Open that page, and let five phones be the nodes: in a lecture, at its encore.")
    var phones = false

    @Option(
        defaultAsFlag: "1", parsing: .next,
        help: ArgumentHelp(
            "Continue the last run: its disks, faults and options, or its lesson's step. 2 is the run before it.",
            valueName: "n"))
    var resume: String? = nil

    /// Not an option: ``DashboardCommand/launched(with:)`` sets it.
    var launch: Launch? = nil

    @OptionGroup var trace: TraceOption

    @OptionGroup var screen: ScreenOptions

    /// Opens the dashboard. Presents `lecture`, if it isn't empty, beginning at `step` of its first script.
    /// - Parameter isPlan: Whether the lecture ends with the last part. Otherwise, the next lesson follows.
    /// - Parameter item: The name of an exercise, a story or a task to begin with.
    func open(
        _ lecture: [TerminalSession.Part], from step: Int = 1, isPlan: Bool = false, encores: [String] = [],
        item: String? = nil, listsCourse: Bool = false
    ) throws {
        _ = allocator_keep_little()
        let source: ClusterSource =
            switch on {
            case .raft: openCluster
            case .etcd: EtcdCluster.source(try clusterOptions.etcd())
            case .program(let command): ProgramCluster.source(command, clusterOptions)
            }
        var options = screen.session(on: source, trace: trace)
        (options.lecture, options.firstStep) = (lecture, step)
        options.outsideRaft = on.outsideRaft
        options.realNodes = { $0 as? LiveCluster }
        options.firstItem = item
        options.listsCourse = listsCourse && launch?.resumed == nil
        options.dataDirectory = clusterOptions.dataDir
        options.isPaperMode = clusterOptions.paper == true
        options.boardSetup = boardSetup
        if on == .raft {
            let rate = clusterOptions.speed?.rate
            options.speed = ClockSpeed(rate: rate ?? PlayerPacing.defaultPace, isAutomatic: hasAutomaticPace)
            options.electsInRealTime = rate == nil
        }
        options.http = http.map { HTTPServers.Options(firstPort: $0, isShared: share) }
        (options.opensAudience, options.wantsPhones) = (audience || phones, phones)
        (options.isPlan, options.encores) = (isPlan, encores)
        options.launch = launch
        let ignored = ignoredOptions(first: lecture.first?.script, item: item)
        // The screen would cover a line on standard error.
        for one in ignored where screen.plain { one.report() }
        if !screen.plain { options.remark = ignored.compactMap(\.sentence).first }
        if let run = launch?.resumed { options.adopt(run) }
        try TerminalSession.run(options)
    }

    private func ignoredOptions(first script: Script?, item: String?) -> [IgnoredOptions] {
        guard launch?.resumed == nil else {
            return [IgnoredOptions("--step", "--seed", because: "--resume continues the last run")]
        }
        let size = script?.nodes
        let hasOtherSize = size != nil && size != clusterOptions.nodes
        return [
            IgnoredOptions("--nodes", if: hasOtherSize, because: "the lesson has \((size ?? 0).of("node", "nodes"))"),
            IgnoredOptions(
                "--nodes", "--seed", "--latency", clusterOptions.paperFlag, "--data-dir", "--port", if: item != nil,
                on: "the \(item ?? "")", because: "it has its own nodes"),
            IgnoredOptions("--page", because: "only a worksheet has a link"),
            clusterOptions.ignoredSeed(on: on, simulated: simulated),
        ]
    }

    var boardSetup: [Command] { ClusterManager.boardSetup(setsLatency: clusterOptions.latency == nil) }

    /// False with `--http`, because its clients wait in real time.
    private var hasAutomaticPace: Bool { clusterOptions.speed?.rate == nil && http == nil }

    /// The timing and the protocol's settings while no script plays.
    var freeTiming: ClusterTiming {
        hasAutomaticPace && !screen.plain && clusterOptions.latency == nil ? .textbook : .standard
    }
    var freeSettings: Settings { freeTiming.applied(to: isPaperMode ? .paper : Settings()) }

    /// A class should first see the Raft of the paper. Programs that use the nodes are served better by the extensions.
    private var isPaperMode: Bool { clusterOptions.paper ?? (!screen.plain && http == nil) }

    /// Opens a cluster of this program's own nodes, as a ``ClusterSource``.
    private func openCluster(_ request: ClusterRequest) throws -> any RunningCluster {
        if simulated, trace.path != nil, request.beginning != nil {
            let wish = request.isForScript ? "lesson" : "new cluster"
            throw Failure("no \(wish) while --trace records a simulated cluster: restart without --trace")
        }
        try request.check(dataDirectory: clusterOptions.dataDir)
        let nodes = request.nodes ?? (request.beginning == nil ? clusterOptions.nodes : LiveCluster.defaultSize)
        let timing: ClusterTiming = request.isForScript ? .standard : freeTiming
        // A resumed cluster may be from a run with other arguments.
        let isSimulated = request.contents.map { if case .script = $0 { true } else { false } } ?? simulated
        if isSimulated {
            var options = clusterOptions.simulated(nodes: nodes, timing: timing)
            if !request.isForScript { options.settings = freeSettings }
            options.restoredSettings = freeSettings
            options.restoredLatency = clusterOptions.latency(in: freeTiming)
            return PacedCluster(options, canBranch: !screen.plain)
        }
        var options = clusterOptions.live(nodes: nodes, timing: timing)
        if !request.isForScript { options.settings = freeSettings }
        options.restoredSettings = freeSettings
        options.restoredLatency = clusterOptions.latency(in: freeTiming)
        if let beginning = request.beginning {
            options.beginning = beginning
            if !request.inheritsDirectory { options.dataDirectory = nil }
        }
        if request.needsOtherPorts { options.basePort = nil }
        if !screen.plain, trace.path == nil { options.pastBytes = PastLimit.nodeBytes }
        if http != nil, !request.needsOtherPorts { options.otherFiles = HTTPServers.filesMin }
        options.committed = request.committed
        options.lastBareTerm = request.lastBareTerm
        switch request.contents {
        case .disks(let disks):
            (options.dataDirectory, options.disks) = (nil, .files(disks))
            if !disks.isEmpty { options.nodes = nil }
        case .folder(let path): (options.dataDirectory, options.disks, options.nodes) = (nil, .folder(path), nil)
        case .directory(let path): (options.dataDirectory, options.nodes) = (path, nil)
        case .script, nil: break
        }
        return try LiveCluster(options)
    }

    func validate() throws {
        try clusterOptions.check(simulated: simulated, on: on)
        if on == .etcd, http != nil { throw ValidationError("--on etcd has an HTTP API of its own: leave out --http.") }
        if on != .raft, http != nil { throw ValidationError("your own program has no HTTP API: leave out --http.") }
        if let http, !(1...65_526).contains(http) {
            throw ValidationError("--http is a port from 1 to 65526, not \(http).")
        }
        if http != nil, simulated { throw ValidationError("--simulated has no HTTP API: leave out --http.") }
        if http != nil, screen.plain { throw ValidationError("--plain has no HTTP API: leave out --http.") }
        if audience || phones, screen.plain {
            throw ValidationError("--plain has no page for an audience: leave out --\(phones ? "phones" : "audience").")
        }
        // With --resume, the saved run may have --http. Its options are checked together with these.
        if share, http == nil, resume == nil { throw ValidationError("--share needs --http with the first port.") }
        if let resume, Int(resume) ?? 0 < 1 {
            throw ValidationError(
                "--resume takes 1 for the last run, 2 for the one before it, and so on, not \(resume).")
        }
    }
}

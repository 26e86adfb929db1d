import ArgumentParser
import EffectRunner
import EtcdCluster
import LiveCluster
import OutsideView
import ProgramCluster
import RaftCore
import RaftSimulator
import Script
import TerminalSession

/// Options shared by the commands that start a cluster.
struct ClusterOptions: ParsableArguments {
    @Option(
        name: .shortAndLong, help: "The number of nodes, 1 to 9 (default: 5, or as many as the data directory holds).")
    var nodes: Int?

    @Option(
        help: "Keep the nodes' disks in this directory. Without it, they are temporary.",
        completion: .directory)
    var dataDir: String?

    @Option(help: "The port of the first node on 127.0.0.1. The others get the next ones (default: any free ports).")
    var port: Int?

    @Option(name: .customLong("seed"), help: ArgumentHelp("The seed of all random numbers.", valueName: "seed"))
    var givenSeed: UInt64?

    var seed: UInt64 { givenSeed ?? ClusterOptions.defaultSeed }

    private static let defaultSeed: UInt64 = 1

    @Option(help: "A fixed rate for the cluster's clock, from 1/1000 to 4.")
    var speed: Speed?

    @Option(help: "How long messages take, like 20ms or 10ms..30ms.")
    var latency: Latency?

    @Flag(
        inversion: .prefixedNo,
        help: "Start without the extensions PreVote and CheckQuorum, as the dashboard does by default, or with them.")
    var paper: Bool?

    /// The one of the two flags that the user has given, if any.
    var paperFlag: String { paper == false ? "--no-paper" : "--paper" }

    @OptionGroup var dialect: DialectOption

    /// The protocol's settings at the start of a script. Scripts may rely on refused candidates giving up, so only their
    /// own `option stay-candidate` changes that.
    private var settings: Settings {
        var settings = Settings()
        if paper == true { (settings.options.preVote, settings.options.checkQuorum) = (false, false) }
        return settings
    }

    func validate() throws {
        try check("--nodes", nodes, in: LiveCluster.sizes)
        try check("--port", port, in: 1...65_526)
    }

    /// Rejects options that the chosen nodes don't support.
    ///
    /// - Parameter simulatesPrograms: Whether the subcommand can run a user's program in simulated time.
    func check(simulated: Bool, on engine: Engine, simulatesPrograms: Bool = false) throws {
        if simulated, dataDir != nil || port != nil {
            throw ValidationError("--simulated has no disks and no ports: leave out --data-dir and --port")
        }
        let others = [
            "--simulated": simulated, "--port": port != nil, "--seed": seed != ClusterOptions.defaultSeed,
            "--latency": latency != nil, paperFlag: paper != nil,
        ]
        var refused = others
        if dialect.dialect != nil, [.raft, .etcd].contains(engine) {
            throw ValidationError("--dialect is for your own program: add --on, or leave it out.")
        }
        switch engine {
        case .raft: return
        case .etcd: break
        case .program:
            refused["--latency"] = nil
            refused["--data-dir"] = dataDir != nil
            if simulated {
                guard simulatesPrograms else {
                    throw ValidationError("--simulated works with your own program only in run and exam: leave it out.")
                }
                for name in ["--simulated", "--seed"] { refused[name] = nil }
            } else if simulatesPrograms, refused["--seed"] == true {
                throw ValidationError("--seed needs --simulated with your own program: real time can't be repeated.")
            }
        }
        guard let name = refused.filter(\.value).keys.min() else { return }
        throw ValidationError("\(name) doesn't work with --on \(engine == .etcd ? "etcd" : "a program"): leave it out.")
    }

    /// The default seed passes ``check(simulated:on:simulatesPrograms:)``, also where no seed works.
    func ignoredSeed(on engine: Engine, simulated: Bool) -> IgnoredOptions {
        IgnoredOptions("--seed", if: engine != .raft && !simulated, because: "real time can't be repeated")
    }

    /// The options of an etcd cluster. `--speed` is the speed of etcd's timeouts.
    func etcd() throws -> EtcdCluster.Options {
        var options = try EtcdCluster.Options(program: EtcdProgram(path: nil))
        (options.size, options.dataDirectory) = (nodes, dataDir)
        options.pace = speed?.rate ?? options.pace
        return options
    }

    /// The options of a cluster of the user's program.
    func program(_ command: ProgramCommand, nodes: Int?) throws -> ProgramCluster.Options {
        var options = ProgramCluster.Options(command, size: nodes ?? LiveCluster.defaultSize)
        options.latency = latency?.range ?? options.latency
        options.speed = speed?.rate ?? 1
        options.reader = MessageReader(try dialect.read().corrections)
        return options
    }

    /// The options of a cluster of real nodes. `--latency` and `--seed` override `timing`.
    func live(nodes: Int?, timing: ClusterTiming? = nil) -> LiveCluster.Options {
        LiveCluster.Options(
            nodes: nodes, dataDirectory: dataDir, basePort: port, seed: givenSeed ?? timing?.seed ?? seed,
            speed: speed?.rate ?? 1, latency: latency(in: timing), settings: settings)
    }

    /// The same for a simulated cluster.
    func simulated(nodes: Int?, timing: ClusterTiming? = nil) -> SimulatedCluster.Options {
        SimulatedCluster.Options(
            nodes: nodes ?? LiveCluster.defaultSize, seed: givenSeed ?? timing?.seed ?? seed, speed: speed?.rate ?? 1,
            latency: latency(in: timing), settings: settings)
    }

    func latency(in timing: ClusterTiming?) -> ClosedRange<Interval> {
        latency?.range ?? timing?.latency ?? .zero ... .zero
    }
}

/// A clock's rate on the command line.
struct Speed: ExpressibleByArgument {
    /// `nil` for `auto`, which means the default.
    let rate: Double?

    init?(argument: String) {
        rate = Value.rate(argument)
        guard rate != nil || argument == "auto" else { return nil }
    }
}

/// A latency on the command line.
struct Latency: ExpressibleByArgument {
    let range: ClosedRange<Interval>

    init?(argument: String) {
        guard let range = Value.durations(argument) else { return nil }
        self.range = range
    }
}

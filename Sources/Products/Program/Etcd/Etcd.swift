import ArgumentParser
import CommandLineIO
import EtcdCluster
import TerminalSession

/// `raft-tui etcd`: the dashboard on real etcd.
struct Etcd: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Open the dashboard on real etcd processes.",
        discussion: """
            Without an address, it starts etcd processes on this machine, each behind a proxy through which all its Raft \
            messages pass. Keys and commands are those of the usual dashboard. What follows -- is passed to every etcd process.

            With an address, it shows a cluster that is already running. It changes nothing unless --write is given, and reads keys \
            only when a command asks for them.
            """)

    @OptionGroup var remote: RemoteEtcdOptions

    @OptionGroup var cluster: EtcdArguments

    @OptionGroup var trace: TraceOption

    @OptionGroup var screen: ScreenOptions

    @Argument(parsing: .postTerminator, help: ArgumentHelp("Flags for etcd, after --.", valueName: "etcd-flag"))
    var flags: [String] = []

    func validate() throws { try remote.check(against: cluster, flags) }

    func run() throws {
        let running = try remote.options()
        let source = try running.map(RunningEtcd.source) ?? EtcdCluster.source(cluster.options(flags))
        var options = screen.session(on: source, trace: trace)
        options.outsideRaft = Engine.etcd.outsideRaft
        // Commands for a cluster that runs already may contain secrets.
        options.savesHistory = running == nil
        try TerminalSession.run(options)
    }
}

extension EtcdCluster {
    /// Opens clusters of new members.
    static func source(_ options: Options) -> ClusterSource {
        { request in
            try request.check(dataDirectory: options.dataDirectory)
            var options = options
            options.size = request.nodes ?? options.size
            if let beginning = request.beginning {
                options.size = request.nodes
                options.dataDirectory = nil
                options.beginning = beginning
            }
            return try EtcdCluster(options)
        }
    }
}

extension RunningEtcd {
    /// Connects to members that run already, on any machines.
    static func source(_ options: Options) -> ClusterSource {
        { request in
            guard request.beginning == nil else {
                throw Failure("no lessons on a cluster that is already running: run raft-tui lesson NAME --on etcd")
            }
            return try RunningEtcd(options)
        }
    }
}

/// Options of a new etcd cluster.
struct EtcdArguments: ParsableArguments {
    @Option(help: "The number of members. (default: 3, or as many as --data-dir has)")
    var nodes: Int?

    @Option(help: "The etcd program. (default: the one in PATH)", completion: .file())
    var etcd: String?

    @Option(help: "Keep the members' data in this directory, and continue with what it has.", completion: .directory)
    var dataDir: String?

    @Option(
        help:
            "The speed of etcd's timeouts and messages, from 1/300 to 6: at 1 they are the paper's. (default: 1/10)")
    var pace: Speed?

    func options(_ flags: [String]) throws -> EtcdCluster.Options {
        var options = try EtcdCluster.Options(program: EtcdProgram(path: etcd.map(Files.expanded)))
        options.size = nodes
        options.dataDirectory = dataDir.map(Files.expanded)
        options.pace = pace?.rate ?? options.pace
        options.flags = flags
        return options
    }
}

import ArgumentParser
import CommandLineIO
import TerminalSession
import WatchedCluster

/// `raft-tui watch`: opens the dashboard on nodes that run as processes.
struct Watch: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Open the dashboard on nodes that run as processes.",
        discussion: """
            It reads the nodes' events and sends commands over HTTP. Faults need the cluster's secret. Exit status: 1 after \
            a refusal with --plain --strict, 2 if no \
            node answers, 64 usage.
            """)

    @OptionGroup var nodes: NodeAddresses

    @Option(
        help: "The file with the secret that the nodes were started with. Faults need it.", completion: .file())
    var secretFile: String?

    @OptionGroup var trace: TraceOption

    @OptionGroup var screen: ScreenOptions

    func validate() throws {
        let count = try nodes.list.count
        guard count <= WatchedCluster.nodesMax else {
            throw ValidationError("a dashboard shows at most \(WatchedCluster.nodesMax) nodes, not \(count).")
        }
    }

    func run() throws {
        try Failure.requireOpenFiles()
        let (addresses, token) = (try nodes.list, try secretFile.map { try SecretFile($0, isForNodes: false).token })
        let source: ClusterSource = { request in
            guard request.beginning == nil else {
                throw Failure("no lessons on node processes: run raft-tui lesson NAME")
            }
            return try WatchedCluster(addresses, token: token)
        }
        var options = screen.session(on: source, trace: trace)
        options.countsProblems = true
        try TerminalSession.run(options)
    }
}

import ArgumentParser
import ClusterControl
import CommandLineIO
import LiveCluster
import LoadMeter
import Platform
import RaftCore
import Scratch
import TraceFiles

/// `raft-tui soak`: runs real nodes and clients under random faults, and checks Raft's properties.
struct Soak: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Run real nodes under random faults, and check Raft's properties.",
        discussion: """
            Nodes are killed, paused and lose power, links are cut, slow and lossy, and in the second half a minority loses its \
            disks. After the faults the cluster must recover. With --data-dir, the disks are in a new folder there. Exit status: 0 passed, 1 if a property was broken or the \
            cluster did not recover, 2 if it can't start, 64 usage, 130 interrupted.
            """)

    @Option(help: "How long faults are injected, in seconds.")
    var seconds = 60

    @Option(help: "The number of clients, 1 to 64.")
    var clients = 8

    @OptionGroup var trace: TraceOption

    @OptionGroup var clusterOptions: ClusterOptions

    func validate() throws {
        try check("--seconds", seconds, in: 1...86_400)
        try check("--clients", clients, in: 1...64)
    }

    func run() throws {
        IgnoredOptions("--dialect", because: "soak runs raft-tui's own nodes").report()
        let writer = try trace.writer()
        let signals = SignalPipe()
        var options = clusterOptions.live(nodes: clusterOptions.nodes)
        options.dataDirectory = try clusterOptions.dataDir.map(newFolder)
        let cluster = try LiveCluster(options)
        defer { cluster.close() }
        cluster.start()
        let verdict = try causeFaults(on: cluster, seed: options.seed, writer, signals)
        try writer?.close()
        Console.print(verdict.lines)
        if !verdict.isGood { throw ExitCode(1) }
    }

    /// The faults wipe disks and overwrite keys, so they must not reach a cluster that the directory already has.
    private func newFolder(in directory: String) throws -> String {
        mkdir(directory, 0o700)
        let path = try ScratchDirectory(for: "soak", in: directory, isReport: true).path
        Console.report("the nodes' disks are in \(path)")
        return path
    }

    private func causeFaults(
        on cluster: LiveCluster, seed: UInt64, _ writer: TraceWriter?, _ signals: SignalPipe
    ) throws -> FaultSchedule.Verdict {
        var schedule = FaultSchedule(seed: seed, clients: clients, length: .seconds(Int64(seconds)))
        var isStarting = true
        return try cluster.run(until: signals) { events in
            for event in events { schedule.apply(event) }
            try writer?.write(events, schedule.audit)
            if isStarting, cluster.isSettled {
                isStarting = false
                if let reason = schedule.reasonNotToBegin { throw Failure(reason) }
                schedule.prepare(cluster)
            }
            if isStarting { return .waiting(until: nil) }
            return schedule.advance(on: cluster).map { .finished($0) } ?? .waiting(until: schedule.next)
        }
    }
}

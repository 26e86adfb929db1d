import ArgumentParser
import Basics
import ClusterControl
import CommandLineIO
import CSupport
import LiveCluster
import LoadMeter
import Platform
import RaftCore
import RaftEvents
import Script

/// `raft-tui bench`: measures how fast a real cluster writes.
struct Bench: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Measure how fast real nodes write.",
        discussion: """
            Each number of clients gets a new cluster of real nodes. Each client writes to its own key, and waits for the \
            answer before the next write. After a second, all writes within --seconds count. Syncs are those of all nodes \
            together. Exit status: 0, 1 if writes failed, 2 if it can't start, 64 usage, 130 interrupted.
            """)

    @Option(help: "The number of nodes, 1 to 9.")
    var nodes = 3

    @Option(help: "The numbers of clients to measure with, 1 to 65536.")
    var clients = ClientCounts(counts: [1, 16, 64, 256])

    @Option(help: "How long each measurement takes, in seconds.")
    var seconds = 5

    @Option(help: "The size of each value, in bytes.")
    var valueSize = 64

    @Option(
        help: "Create the nodes' disks in this directory (default: the one for temporary files).",
        completion: .directory)
    var dataDir: String?

    @Flag(help: "Keep the logs in memory only, and nothing on disk.")
    var memory = false

    @Flag(help: "Print the results as a JSON list with an object for each number of clients.")
    var json = false

    func validate() throws {
        try check("--nodes", nodes, in: LiveCluster.sizes)
        try check("--seconds", seconds, in: 1...3_600)
        try check("--value-size", valueSize, in: 0...1_000_000)
    }

    func run() throws {
        let signals = SignalPipe()
        var results: [BenchResult] = []
        if !json { Console.print(BenchResult.heading) }
        for count in clients.counts {
            let result = try measure(count, signals)
            results.append(result)
            if !json { Console.print(result.line) }
            try Console.flush()
        }
        if json { try Console.print(page: "[\n" + results.map(\.json).joined(separator: ",\n") + "\n]\n") }
        let failed = results.map(\.measurement).filter { $0.failures > 0 }
        for measurement in failed {
            let (failures, first) = (measurement.failures, measurement.firstFailure ?? "")
            Console.report("\(failures) writes of \(measurement.clients) clients failed, the first with: \(first)")
        }
        if !failed.isEmpty { throw ExitCode(1) }
    }

    /// Measures with this number of clients, on a new cluster.
    private func measure(_ count: Int, _ signals: SignalPipe) throws -> BenchResult {
        var options = LiveCluster.Options(nodes: nodes)
        options.keepsLogInMemory = memory
        options.temporaryParent = dataDir
        let who = count.of("client", "clients")
        Console.report("\(who): starting \(nodes.of("node", "nodes"))")
        let cluster = try LiveCluster(options)
        defer { cluster.close() }
        cluster.start()
        let leader = try leader(of: cluster, signals)
        cluster.observe(false)
        let writing = try cluster.beginWrites(clients: count, valueSize: valueSize, leader: leader)
        Console.report("\(who): warming up")
        try wait(for: .seconds(1), on: cluster, signals)
        Console.report("\(who): measuring for \(seconds) s")
        try writing.restart()
        let start = Usage()
        try wait(for: .seconds(Int64(seconds)), on: cluster, signals)
        let measurement = try writing.measure()
        let end = Usage()
        try writing.end()
        return BenchResult(
            measurement: measurement, cores: (end.cpu - start.cpu) / measurement.seconds, memory: end.memory)
    }

    /// Waits until all nodes follow the same leader, and returns it.
    private func leader(of cluster: LiveCluster, _ signals: SignalPipe) throws -> NodeID {
        var clusterState = ClusterState()
        return try cluster.run(until: signals) { events in
            for event in events { clusterState.apply(event) }
            if let failure = clusterState.nodes.compactMap(\.failure).first { throw Failure(failure) }
            if cluster.isSettled, let leader = clusterState.leader, clusterState.isConverged {
                return .finished(leader.id)
            }
            return .waiting(until: nil)
        }
    }

    /// Waits for `time`. Throws an ``Interruption`` if a signal arrives.
    private func wait(for time: Interval, on cluster: LiveCluster, _ signals: SignalPipe) throws {
        let end = cluster.now + time
        try cluster.run(until: signals) { _ in cluster.now < end ? .waiting(until: end) : .finished(()) }
    }
}

/// The result for one number of clients.
private struct BenchResult {
    let measurement: Measurement
    /// Average number of processor cores that the nodes and the clients kept busy together.
    let cores: Double
    /// The process's memory at the end, in bytes.
    let memory: Int

    static let heading =
        "clients   writes/s     p50 µs     p99 µs   p99.9 µs     max µs  syncs/write  entries/append  cores     memory"

    var line: String {
        formatted("%7ld%11.0f%11.1f%11.1f%11.1f%11.0f%13.3f%16.1f%7.2f%7ld MiB", numbers + [cores, memory >> 20])
    }

    var json: String {
        formatted(
            """
              {"clients": %ld, "ops_per_second": %.1f, \
            "latency_us": {"p50": %.1f, "p99": %.1f, "p999": %.1f, "max": %.1f}, \
            "fsyncs_per_op": %.4f, "entries_per_append": %.2f}
            """, numbers)
    }

    private var numbers: [any CVarArg] {
        [
            measurement.clients, measurement.writesPerSecond, measurement.latency(percentile: 50),
            measurement.latency(percentile: 99), measurement.latency(percentile: 99.9), measurement.latencyMax,
            measurement.syncsPerWrite, measurement.entriesPerAppend,
        ]
    }
}

/// The process's resource usage so far.
private struct Usage {
    /// Processor time, in seconds.
    let cpu: Double
    /// Resident memory, in bytes.
    let memory: Int

    init() {
        // POSIX counts the processor time in microseconds.
        cpu = Double(clock()) / 1e6
        memory = Int(resident_bytes())
    }
}

/// The numbers of clients on the command line: `1,16,64`.
struct ClientCounts: ExpressibleByArgument {
    let counts: [Int]

    init(counts: [Int]) { self.counts = counts }

    init?(argument: String) {
        counts = argument.split(separator: ",", omittingEmptySubsequences: false).map { Int($0) ?? 0 }
        guard counts.allSatisfy((1...65_536).contains) else { return nil }
    }

    var defaultValueDescription: String { counts.map(String.init).joined(separator: ",") }
}

import LiveCluster
import NIOCore
import RaftCore
import RaftEvents
import RealNode

/// The results of a load of clients that write without a pause.
package struct Measurement: Sendable {
    package var clients: Int
    /// The duration of the measurement.
    package var seconds: Double
    /// Writes that were answered with `ok`.
    package var writes: Int
    /// Writes with any other result.
    package var failures: Int
    /// The result of the first of the ``failures``; `nil` if there was none.
    package var firstFailure: String?
    /// Syncs of the logs of all nodes.
    package var syncs: Int
    /// Messages with entries, sent by leaders.
    package var appends: Int
    /// The number of entries in these messages.
    package var entriesSent: Int
    private let latencies: Latencies

    package var writesPerSecond: Double { Double(writes) / seconds }
    /// Syncs of the logs of all nodes for each write.
    package var syncsPerWrite: Double { Double(syncs) / Double(max(1, writes)) }
    /// The average number of entries in a message with entries.
    package var entriesPerAppend: Double { Double(entriesSent) / Double(max(1, appends)) }

    /// Returns the latency in microseconds that `percentile` percent of the writes don't exceed, accurate to one
    /// percent.
    package func latency(percentile: Double) -> Double {
        Double(latencies.value(percentile: percentile)) / 1_000
    }

    /// The longest latency in microseconds.
    package var latencyMax: Double { Double(latencies.max) / 1_000 }

    init(clients: Int, nanoseconds: Int64, _ record: ClosedLoop.Record, _ counters: NodeCounters) {
        self.clients = clients
        seconds = Double(nanoseconds) / 1e9
        latencies = record.latencies
        writes = record.latencies.count
        failures = record.failures
        firstFailure = record.firstFailure
        syncs = counters.syncs
        appends = counters.appends
        entriesSent = counters.entriesSent
    }
}

/// Clients that write to a cluster without a pause, until ``end()``.
package final class Writing {
    private let closedLoop: NIOLoopBound<ClosedLoop>
    private let hosts: [HostReference]
    private let clients: Int
    private var start = NIODeadline.now()
    private var counters = NodeCounters()

    init(_ closedLoop: NIOLoopBound<ClosedLoop>, hosts: [HostReference], clients: Int) {
        self.closedLoop = closedLoop
        self.hosts = hosts
        self.clients = clients
    }

    /// Discards all measurements so far.
    package func restart() throws { _ = try measure() }

    /// Returns the measurements since the last call of this function or of ``restart()``, or since the start.
    package func measure() throws -> Measurement {
        let record = try closedLoop.eventLoop.submit { [closedLoop] in closedLoop.value.takeRecord() }.wait()
        let now = NIODeadline.now()
        let counters = try hosts.map { try $0.submit { $0.counters }.wait() }.reduce(NodeCounters(), +)
        defer { (start, self.counters) = (now, counters) }
        return Measurement(
            clients: clients, nanoseconds: (now - start).nanoseconds, record, counters - self.counters)
    }

    /// Ends the load: the clients start no more writes.
    package func end() throws { try closedLoop.eventLoop.submit { [closedLoop] in closedLoop.value.end() }.wait() }
}

extension LiveCluster {
    /// Starts a load of `clients` clients. Each writes a value of `valueSize` bytes to its own key, as soon as its last
    /// write is answered. Their calls emit no events.
    package func beginWrites(clients: Int, valueSize: Int, leader: NodeID) throws -> Writing {
        // As in a standalone node, the clients share the event loop of the node that they call.
        let (hosts, loop) = (hosts, hosts[leader]?.eventLoop ?? self.clients.eventLoop)
        let closedLoop = try loop.submit {
            let closedLoop = ClosedLoop(
                loop: loop, hosts: hosts, leader: leader, clients: clients, valueSize: valueSize)
            closedLoop.start()
            return NIOLoopBound(closedLoop, eventLoop: loop)
        }.wait()
        return Writing(closedLoop, hosts: Array(hosts.values), clients: clients)
    }
}

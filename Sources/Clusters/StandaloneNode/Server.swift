import Basics
import ClusterControl
import ClusterTime
import NIOCore
import NIOPosix
import NodeForHTTP
import Platform
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage
import RaftTransport
import RealNode
import Synchronization

/// A standalone node: alone in its process, in real time. It knows its peers only by their addresses.
package final class Server: Sendable {
    package struct Options: Sendable {
        package var id: NodeID
        /// The address on which the node listens for its peers.
        package var address: Address
        /// The addresses of its peers.
        package var peers: [NodeID: Address]
        /// The directory in which this node has a directory of its own name.
        package var dataDirectory: String
        /// The cluster's name. Connections from nodes of other clusters are rejected.
        package var cluster = Server.defaultCluster
        /// The secret that both ends of a connection must know; `nil` if connections need no proof.
        package var secret: Secret?
        /// Whether the node is meant for a cluster that exists, so that its empty disk helps to found none.
        package var isReplacement = false
        /// Whether safety rules can be switched off while the node runs. Acknowledged writes can be lost then.
        package var isBreakable = false
        package var settings = Settings()
        /// The timeout of a client's request. Its outcome is unknown then, unless it certainly had no effect.
        package var callTimeout = Interval.seconds(3)

        package init(id: NodeID, address: Address, peers: [NodeID: Address], dataDirectory: String) {
            self.id = id
            self.address = address
            self.peers = peers
            self.dataDirectory = dataDirectory
        }
    }

    /// How long a stopping node waits for its disk.
    private static let diskTimeout = TimeAmount.seconds(2)

    /// The default name of a cluster.
    package static let defaultCluster = "raft-tui"

    package let id: NodeID
    /// The interface for the node's HTTP server.
    package let servedNode: ServedHost
    private let groups: [MultiThreadedEventLoopGroup]
    let host: HostReference
    private let clients: NIOLoopBound<ClientHost>
    private let pump: EventPump
    private let isStopped = Atomic<Bool>(false)

    /// Creates the node without starting it.
    ///
    /// - Parameter read: Parses a command line.
    /// - Parameter report: Receives the node's lifecycle events, on its event loop.
    /// - Throws: ``StorageError`` if the data directory can't be used.
    package init(
        _ options: Options, reading read: @escaping @Sendable (String) -> Result<Command, CommandError>,
        report: @escaping @Sendable (ServerReport) -> Void
    ) throws {
        id = options.id
        let directory = try DataDirectory(path: options.dataDirectory, defersSync: true)
        // One thread each for the network with the clients, the log, the node's own snapshots, and those in transfer.
        groups = (0..<4).map { _ in MultiThreadedEventLoopGroup(numberOfThreads: 1) }
        let (loop, diskLoop, snapshots) = (groups[0].next(), groups[1].next(), groups[2].next())
        for loop in [snapshots, groups[3].next()] {
            loop.execute { System.lowerThreadPriority() }
        }
        let events = EventQueue()
        // All processes of one machine use the time of day, so that an effect has a later timestamp than its cause.
        let clock = ClusterClock.timeOfDay
        var dependencies = NodeDependencies(
            directory: directory, snapshots: snapshots, transfers: groups[3].next(), events: events,
            seed: .random(in: .min ... .max))
        dependencies.secret = options.secret
        let host = try dependencies.host(
            options.identity, on: loop, diskLoop: diskLoop, at: options.address, options.settings, clock)
        self.host = host
        clients = try loop.submit { [id] in
            let clients = ClientHost(
                loop: loop, events: events, clock: clock, callNumbers: CallNumbers(of: id),
                sessionSuffix: ClientHost.randomSuffix, callTimeout: options.callTimeout, onlyNode: host)
            return NIOLoopBound(clients, eventLoop: loop)
        }.wait()
        host.execute { [peers = options.peers] host in
            let reporter = NodeReporter(report)
            host.listener = reporter.listen
            let parts = NIOLoopBound((reporter: reporter, host: host), eventLoop: loop)
            loop.scheduleRepeatedTask(initialDelay: .seconds(1), delay: .seconds(1)) { _ in
                parts.value.reporter.checkProblems(of: parts.value.host)
            }
            host.observe(false)
            host.addresses = peers
            host.change { replica in
                replica.isStandalone = true
                replica.probesNewVoters = true
                replica.spareIncarnation = .fromClock
            }
        }
        // Emit events only while there are subscribers.
        let hub = EventHub { [clients] isObserved in
            clients.eventLoop.execute { clients.value.isObserved = isObserved }
            host.execute { $0.observe(isObserved) }
        }
        clients.eventLoop.execute { [clients] in clients.value.isObserved = false }
        pump = EventPump(events, to: hub)
        let commands = NodeCommands(
            id: id, others: Array(options.peers.keys), settings: options.settings, isBreakable: options.isBreakable,
            host: host)
        servedNode = ServedHost(id: id, host: host, clients: clients, hub: hub, isAlone: true) { line, awaitsEffect in
            do throws(CommandError) {
                let effect = try await commands.begin(try read(line).get())
                report(.ordered(line))
                return awaitsEffect ? await effect.result(on: host) : .done
            } catch {
                return .failed(error.description)
            }
        }
    }

    /// Starts the node from its disk, and waits until it runs or has failed to start. A failure is reported as
    /// ``ServerReport/failed(_:)``.
    ///
    /// - Returns: Whether it has started. A fault that came over HTTP may have stopped it since.
    package func start() -> Bool {
        try? host.order { $0.handle(.intervention(.start)) }.wait()
        return (try? host.submit { $0.replica.runCount > 0 }.wait()) ?? false
    }

    /// Transfers the leadership if this node has it (thesis §3.10), and lets open calls finish. Takes at most 2 s.
    ///
    /// - Returns: The new leader; `nil` if there was no transfer, or if it wasn't finished in time.
    package func handOver() -> NodeID? {
        var tried = NodeSet()
        var successor: NodeID?
        poll(for: .milliseconds(1_500)) {
            guard let step = try? host.submit({ [tried] in $0.continueHandover(after: tried) }).wait() else {
                return true
            }
            switch step {
            case .asked(let node): tried.insert(node)
            case .waiting: break
            case .ended(let leader):
                successor = leader
                return true
            }
            return false
        }
        clients.eventLoop.execute { [clients] in clients.value.isDraining = true }
        poll(for: .milliseconds(500)) {
            (try? clients.eventLoop.submit { [clients] in clients.value.openCalls }.wait()) ?? 0 == 0
        }
        return successor
    }

    private func poll(for limit: Duration, until isDone: () -> Bool) {
        let end = ContinuousClock.now + limit
        while !isDone(), .now < end { RealTime.sleep(nanoseconds: 2_000_000) }
    }

    /// Ends all open calls, and accepts no more. Returns when their clients have the results.
    package func endCalls() { try? clients.eventLoop.submit { [clients] in clients.value.end() }.wait() }

    /// The number of client requests that wait for replies.
    var openRequests: Int {
        get async { (try? await clients.eventLoop.submit { [clients] in clients.value.openRequests }.get()) ?? 0 }
    }

    /// Stops the node for good. Everything that it has acknowledged is on its disk. If the disk hangs, returns after
    /// ``diskTimeout`` and leaves the node's threads behind. All calls are answered and the port is free even then.
    package func stop() {
        guard !isStopped.exchange(true, ordering: .acquiringAndReleasing) else { return }
        endCalls()
        // Close the port first, because earlier orders may wait for the disk.
        try? host.flatSubmit { $0.closePort() }.wait()
        let isDone = host.eventLoop.makePromise(of: Bool.self)
        host.order { $0.handle(.intervention(.stop(.kill))) }.whenComplete { _ in isDone.succeed(true) }
        host.eventLoop.scheduleTask(in: Server.diskTimeout) { isDone.succeed(false) }
        guard (try? isDone.futureResult.wait()) == true else { return }
        pump.stop()
        for group in groups[2...] { try? group.syncShutdownGracefully() }
        // The result of a snapshot that was still being written goes to this loop, and from there to the disk's.
        try? host.flatSubmit { $0.drainDisk() }.wait()
        for group in groups[..<2].reversed() { try? group.syncShutdownGracefully() }
    }
}

extension Server.Options {
    /// The identity of the node's disk. The initial members are the nodes that each node was started with.
    fileprivate var identity: Identity {
        let members = ([id] + peers.keys).sorted().map { Configuration.Member(id: $0) }
        return Identity(
            cluster: Server.number(ofCluster: cluster), node: id,
            incarnation: isReplacement ? .fromClock : .first,
            configuration: Configuration(members))
    }
}

extension Server {
    /// Returns the number of the cluster that has this name. Processes that start separately agree
    /// on it without contact.
    package static func number(ofCluster name: String) -> UInt64 { FNV1a.hash(name) }
}

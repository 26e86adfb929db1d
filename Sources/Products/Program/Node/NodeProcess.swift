import ArgumentParser
import ClusterControl
import CommandLineIO
import HTTP
import Platform
import RaftCore
import RaftEvents
import RaftStorage
import RaftTransport
import Script
import StandaloneNode
import Synchronization
import Terminal
import TerminalSession

/// `raft-tui node`: one node in its own process, with its HTTP server.
struct NodeProcess: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "node",
        abstract: "Run one node in this process, and serve its store over HTTP.",
        discussion: """
            The other nodes are processes like this one, here or on other machines. Start all with the same members: a \
            new cluster begins once all have started. The log goes to standard error. SIGTERM and SIGINT stop the node, and a leader hands over first; SIGKILL loses no acknowledged write. \
            Exit status: 0 after SIGTERM or SIGINT, 1 if the disk fails later, 2 if it can't start, 64 usage.
            """)

    @Option(help: "The node's number, 1 to 63.")
    var id: NodeID

    @Option(help: "Where it listens for the other nodes, like 127.0.0.1:8001 or node-1:8001.")
    var raft: Address

    @Option(help: "Where it serves HTTP, like 127.0.0.1:9001 or node-1:9001.")
    var http: Address

    @Option(help: "The other nodes and where they listen, like 2=127.0.0.1:8002,3=node-3:8003.")
    var peers: Peers = Peers()

    @Option(help: "Keep the node's disk in this directory, as n1 for node 1.", completion: .directory)
    var dataDir: String

    @Option(help: "The cluster's name. Nodes of other clusters can't connect.")
    var cluster = Server.defaultCluster

    @Option(
        help: """
            The address at which clients reach this node, like 192.168.1.7 or node-1. Needed if --http is 0.0.0.0 or [::].
            """)
    var advertise: AdvertisedAddress?

    @Option(
        help: """
            A file with a secret that all nodes have. Only a process that knows it can join the cluster or inject faults. Needed if \
            other machines can connect. Reading and writing keys over HTTP doesn't need it.
            """, completion: .file())
    var secretFile: String?

    @Option(help: "Another host name for the HTTP address. Can be repeated.")
    var name: [String] = []

    @Option(help: "Take a snapshot after this many log entries; 0 for none.")
    var snapshotEvery = 100_000

    @Flag(help: "Never found a new cluster, even if all other nodes are empty, too.")
    var replaces = false

    @Flag(help: "Allow rule NAME off, for teaching. Acknowledged writes can then be lost.")
    var breakable = false

    @OptionGroup
    var timing: TimingOptions

    func validate() throws {
        if peers.addresses[id] != nil {
            throw ValidationError("--peers contains this node (\(id.rawValue)): list only the others.")
        }
        if http.isUnspecified, advertise == nil {
            throw ValidationError(
                "Clients can't connect to \(http): give the node's own address with --advertise, like 192.168.1.7."
            )
        }
        for address in [raft, http] where !address.isName { try requireSecret(for: address) }
        if snapshotEvery < 0 { throw ValidationError("--snapshot-every is a number of entries, not \(snapshotEvery).") }
    }

    private func requireSecret(for address: Address) throws {
        guard secretFile == nil, !address.isLoopback else { return }
        throw ValidationError(
            "\(address) is open to other machines: start all nodes with the same --secret-file, or use 127.0.0.1.")
    }

    /// Returns the IP address on which the node listens for an option.
    private func resolve(_ address: Address, of option: String, _ journal: Journal) throws -> Address {
        guard let resolved = address.resolved() else {
            throw Failure("the host name \(address.host) in \(option) is unknown: correct it, or give an IP address")
        }
        try requireSecret(for: resolved)
        if address.isName { journal.log("host name resolved", ["name": address.host, "address": "\(resolved)"]) }
        return resolved
    }

    func run() throws {
        // Five seconds after a signal the process exits, even if its disk hangs.
        let signals = SignalPipe([SIGINT, SIGTERM], secondsToEnd: 5)
        signal(SIGPIPE, SIG_IGN)
        try Failure.requireOpenFiles()
        let secret = try secretFile.map { try SecretFile($0, isForNodes: true) }
        let journal = Journal(id: id, hasPeers: !peers.addresses.isEmpty)
        defer { journal.flush() }
        let (raft, http) = (try resolve(raft, of: "--raft", journal), try resolve(http, of: "--http", journal))
        if let secretFile, let remedy = secret?.remedy {
            journal.warn("secret file is open to other users: \(remedy)", ["file": "\(secretFile)"])
        }
        if let secretFile, secret?.secret.hasByteOrderMark == true {
            // Dropping the mark would change the secret of a running cluster.
            journal.warn(
                "secret begins with a byte order mark: it matches only files that have one", ["file": secretFile])
        }
        if !http.isLoopback {
            journal.warn(
                "HTTP API is open to other machines: any client can read and write", ["address": "\(http)"])
        }
        let server = try makeServer(at: raft, secret?.secret, journal)
        defer { server.stop() }
        // Open the HTTP port before the node starts. If the port is taken, the node never starts; if it is free, the
        // node can tell its peers its HTTP address.
        var options = ServiceOptions(host: http.host, port: http.port)
        (options.names, options.token, options.warn) = (names, secret?.token, journal.warnOfClients)
        // A client that reads a large response gets this long to finish it.
        options.limits.ending = .seconds(10)
        options.droppedLogLines = { journal.droppedLineCount }
        let service = try ServiceTask(server.servedNode, options: options)
        server.servedNode.setHTTPAddress(httpAddress(port: service.port))
        guard server.start() else {
            NodeProcess.end(service, server)
            throw Failure(journal.failure ?? "\(id) can't start")
        }
        // A sync may take seconds, in which empty peers wouldn't have heard of this node.
        if (try? DirectoryDisk.syncNames(in: dataDir)) == false {
            journal.warn(
                "file system can't sync directories, so a power cut may lose writes: use a local disk",
                ["directory": dataDir])
        }
        journal.log("HTTP API ready", ["url": "http://\(httpAddress(port: service.port))"])
        while true {
            // If the node fails, the journal sends this process a signal, which ends the wait.
            RealTime.wait(forReadable: [signals.descriptor])
            if let failure = journal.failure {
                NodeProcess.end(service, server)
                journal.log("node failed", ["reason": "\(failure)"])
                throw ExitCode(1)
            }
            guard let number = signals.takeSignals().first else { continue }
            journal.log("node stopping", ["signal": "\(number == SIGTERM ? "SIGTERM" : "SIGINT")"])
            if let leader = server.handOver() { journal.log("leadership handed over", ["leader": "\(leader)"]) }
            return NodeProcess.end(service, server)
        }
    }

    /// Stops the HTTP server. Open client calls end first, with an unknown result, while their connections can still
    /// carry the response.
    private static func end(_ service: ServiceTask, _ server: Server) {
        server.endCalls()
        service.stop()
    }

    /// The HTTP address that the node announces to clients and other nodes. The server listens on `port`.
    private func httpAddress(port: Int) -> String {
        var address = advertise?.address ?? http
        if address.port == 0 { address.port = port }
        return address.description
    }

    /// The accepted host names, besides the listening address.
    private var names: [String] {
        name + [advertise?.address.urlHost, http.isName ? http.host : nil].compactMap { $0 }
    }

    private func makeServer(at raft: Address, _ secret: Secret?, _ journal: Journal) throws -> Server {
        var options = Server.Options(
            id: id, address: raft, peers: peers.addresses, dataDirectory: dataDir)
        options.cluster = cluster
        options.secret = secret
        options.isReplacement = replaces
        options.isBreakable = breakable
        options.settings.timing.electionTimeout = timing.electionTimeout.range
        options.settings.timing.heartbeat = timing.heartbeat
        options.settings.compaction.every = snapshotEvery == 0 ? nil : snapshotEvery
        return try Server(
            options,
            reading: { line in
                // The number of nodes isn't known here: the server checks the nodes that the command names.
                Result { () throws(CommandError) in try Command.reading(line, nodes: nil) }
            }, report: { journal.log($0) })
    }
}

extension NodeID: ExpressibleByArgument {}

extension Address: ExpressibleByArgument {
    package init?(argument: String) { self.init(allowingName: argument) }
}

/// The address at which clients reach a node, on the command line. The port is optional.
struct AdvertisedAddress: ExpressibleByArgument {
    /// The address. Port 0 means the port on which the node listens.
    let address: Address

    init?(argument: String) {
        let isBare = Address(allowingName: argument) == nil
        let host = argument.contains(":") && !argument.hasPrefix("[") ? "[\(argument)]" : argument
        guard let address = Address(allowingName: isBare ? host + ":0" : argument), !address.isUnspecified else {
            return nil
        }
        self.address = address
    }
}

extension Address {
    /// Whether the address stands for all addresses of a machine. A server can listen there, but no client can connect
    /// to it.
    var isUnspecified: Bool {
        host == "0.0.0.0" || (host.contains(":") && host.allSatisfy { "0:".contains($0) })
    }

    /// The address without its port, as it stands in a URL.
    var urlHost: String { host.asURLHost }
}

/// The numbers and addresses of the other nodes on the command line: `2=127.0.0.1:8002,3=127.0.0.1:8003`.
struct Peers: ExpressibleByArgument {
    var defaultValueDescription: String { "none" }
    var addresses: [NodeID: Address] = [:]

    init() {}

    init?(argument: String) {
        for part in argument.split(separator: ",") {
            let sides = part.split(separator: "=", maxSplits: 1).map(String.init)
            guard sides.count == 2, let node = NodeID(argument: sides[0]),
                let address = Address(allowingName: sides[1]),
                addresses[node] == nil
            else { return nil }
            addresses[node] = address
        }
    }
}

import ClusterControl
import Essentials
import KeyValue
import LiveCluster
import Platform
import RaftCore
import RaftEvents
import RaftStorage
import RealNode
import StandaloneNode

// Measures the cost of long logs and large stores: `compaction-benchmark [reopen|catch-up|snapshot|memory]…`. Uses
// three nodes on real disks, under a temporary directory.

let chosen = Set(CommandLine.arguments.dropFirst())
func isChosen(_ name: String) -> Bool { chosen.isEmpty && name != "store" || chosen.contains(name) }
let temporary = getenv("TMPDIR").map { String(cString: $0) } ?? "/tmp"
let root = "\(temporary)/raft-compaction-\(getpid())"
mkdir(root, 0o755)
defer { try? FileManager.default.removeItem(atPath: root) }

let million: UInt64 = 1_000_000
let clock = ContinuousClock()

/// Writes a log of `count` entries of 64 bytes to the disk of `node`.
func fill(_ node: NodeID, of cluster: UInt64, in directory: String, count: UInt64) throws {
    let identity = Identity(
        cluster: cluster, node: node, incarnation: .first, configuration: Configuration(count: 3))
    var (_, log, _) = try identity.open(try DirectoryDisk(path: "\(directory)/\(node)"))
    var number: WriteNumber = 1
    var first: UInt64 = 1
    while first <= count {
        let entries = (first..<min(count + 1, first + 4_096)).map { index in
            let command = SessionCommand(
                .set(key: Bytes("key-\(index % 1_000)".utf8), value: Bytes(repeating: 0x78, count: 40)))
            return Entry(term: Term(1), payload: .command(command.encoded()))
        }
        try log.append([
            Write(number: number, hardState: HardState(term: Term(1)), first: LogIndex(first), entries: entries)
        ])
        number += 1
        first += UInt64(entries.count)
    }
    try log.sync()
}

func settings(every: Int?) -> Settings {
    var settings = Settings()
    settings.compaction.every = every
    return settings
}

/// The memory that this process has in use, in megabytes.
func residentMegabytes() -> Int {
    let numbers = (try? String(contentsOfFile: "/proc/self/statm", encoding: .utf8))?.split(separator: " ") ?? []
    return (numbers.count > 1 ? Int(numbers[1]) ?? 0 : 0) * 4_096 / (1 << 20)
}

if isChosen("reopen") {
    let directory = root + "/reopen"
    mkdir(directory, 0o755)
    try fill(NodeID(1), of: 1, in: directory, count: million)
    let identity = Identity(
        cluster: 1, node: NodeID(1), incarnation: .first, configuration: Configuration(count: 3))
    var entries = 0
    let time = try clock.measure {
        entries = try identity.open(try DirectoryDisk(path: directory + "/n1")).recovered.entries.count
    }
    print("reopen: a log of \(entries) entries in \(Int(time / .milliseconds(1))) ms")
}

if isChosen("catch-up") {
    let directory = root + "/catch-up"
    mkdir(directory, 0o755)
    for node in [1, 2] { try fill(NodeID(node), of: 1, in: directory, count: million) }
    try fill(NodeID(3), of: 1, in: directory, count: 1)
    let cluster = try LiveCluster(.init(nodes: 3, dataDirectory: directory, settings: settings(every: nil)))
    let load = SteadyWriter(cluster, keys: 1_000)
    cluster.start()
    try load.run(0.01, rate: 0)
    try load.perform(.isolate(.node(NodeID(3))))
    try load.run(30, rate: 0) { $0.leader != nil && ($0.leader?.commit.rawValue ?? 0) >= million }
    try load.run(2, rate: 10_000)
    load.forgetAnswers()
    try load.run(5, rate: 10_000)
    let (alone, p99) = (load.answers.count / 5, load.answers.percentile(0.99))
    load.forgetAnswers()
    let lag = (load.clusterState.leader?.log.last.rawValue ?? 0)
    let start = cluster.now
    try load.perform(.links(.heal, []))
    try load.run(60, rate: 10_000) { ($0[NodeID(3)]?.durable.rawValue ?? 0) >= lag }
    let seconds = Double((cluster.now - start).nanoseconds) / 1e9
    let during = Double(load.answers.count) / seconds
    print(
        "catch-up: \(lag) entries in \(Int(seconds * 1_000)) ms, \(Int(Double(lag) / seconds)) a second;",
        "meanwhile \(Int(during)) writes a second, \(alone) before; p99 \(load.answers.percentile(0.99)) µs, \(p99) before"
    )
    cluster.close()
}

if isChosen("snapshot") {
    let cluster = try LiveCluster(.init(nodes: 3, settings: settings(every: nil)))
    let load = SteadyWriter(cluster, keys: 100_000)
    cluster.start()
    try load.run(10, rate: 0) { $0.leader != nil }
    try load.run(12, rate: 10_000)
    load.drain()
    var ratios: [Double] = []
    for round in 1...7 {
        load.forgetAnswers()
        try load.run(3, rate: 10_000)
        let before = (load.answers.percentile(0.5), load.answers.percentile(0.99))
        load.forgetAnswers()
        let start = cluster.now
        let earlier = load.clusterState.nodes.map(\.snapshot)
        for node in 1...3 { try load.perform(.nodes(.snapshot, [.node(NodeID(node))])) }
        func isOver(_ clusterState: ClusterState) -> Bool {
            zip(clusterState.nodes, earlier).allSatisfy { $0.snapshot != $1 && $0.isTakingSnapshot == nil }
        }
        try load.run(60, rate: 10_000, until: isOver)
        guard isOver(load.clusterState) else { throw CommandError("the snapshots took more than a minute") }
        let end = cluster.now
        let during = load.answers.filter { $0.at <= end }
        let keys = load.clusterState.leader?.store.count ?? 0
        print(
            "snapshot \(round): \(keys) keys on three servers in \(Int((end - start).nanoseconds / 1_000_000)) ms;",
            "writes p50 \(during.percentile(0.5)) µs, p99 \(during.percentile(0.99)) µs meanwhile;",
            "three seconds before: p50 \(before.0) µs, p99 \(before.1) µs"
        )
        ratios.append(Double(during.percentile(0.99)) / Double(max(1, before.1)))
    }
    ratios.sort()
    func twoDigits(_ ratio: Double) -> Double { (ratio * 100).rounded() / 100 }
    print(
        "snapshot: p99 meanwhile to p99 before: \(twoDigits(ratios[ratios.count / 2])) in the middle of",
        "\(ratios.map(twoDigits))")
    if load.failures > 0 { print("  \(load.failures) writes were not acknowledged") }
    cluster.close()
}

if isChosen("memory") {
    let writes = getenv("WRITES").flatMap { Int(String(cString: $0)) } ?? 1_000_000
    let cluster = try LiveCluster(.init(nodes: 3))
    let load = SteadyWriter(cluster, keys: 1_000)
    cluster.start()
    try load.run(10, rate: 0) { $0.leader != nil }
    let start = cluster.now
    var (done, lines) = (0, 0)
    while done < writes {
        load.forgetAnswers()
        try load.run(2, rate: 1_000_000)
        done += load.answers.count
        guard done >= writes * (lines + 1) / 10 else { continue }
        lines = done * 10 / writes
        let seconds = Double((cluster.now - start).nanoseconds) / 1e9
        print("memory: \(residentMegabytes()) MB after \(done) writes, \(Int(Double(done) / seconds)) a second")
    }
    load.drain()
    cluster.close()
}

if isChosen("cost") {
    var machine = StateMachine()
    for number in 0..<100_000 {
        let value = Bytes("value-\(number)-0123456789012345678901234567890123456789".utf8)
        _ = machine.apply(
            SessionCommand(
                client: "c\(number % 64)", sequence: UInt64(number / 64 + 1), firstIncomplete: UInt64(number / 64 + 1),
                operation: .set(key: Bytes("key-\(number)".utf8), value: value)))
    }
    let path = root + "/cost"
    var disk = try DirectoryDisk(path: path)
    let metadata = SnapshotMetadata(
        last: LogPosition(term: Term(1), index: LogIndex(1)), configuration: Configuration(count: 3))
    var digest: UInt64 = 0
    var image = SnapshotImage(metadata: metadata, size: 0, checksum: 0)
    let writing = try clock.measure { (image, digest) = try write(machine, metadata, to: &disk, as: SnapshotFile.name) }
    let syncing = try clock.measure { try disk.sync(SnapshotFile.name) }
    var restored = StateMachine()
    let reading = try clock.measure {
        var reader = try SnapshotReader(on: disk)
        restored = try reader.contents()
    }
    let same = restored.digest == digest
    func ms(_ duration: Duration) -> Double { (duration / .milliseconds(1) * 10).rounded() / 10 }
    print(
        "cost of a snapshot of \(machine.store.count) keys, \(image.size) bytes, in ms: writing \(ms(writing)),",
        "syncing \(ms(syncing)), reading again \(ms(reading)), same: \(same)"
    )
}

/// Writes a snapshot without pauses. Returns the file and the state machine's digest.
func write(
    _ machine: StateMachine, _ metadata: SnapshotMetadata, to disk: inout DirectoryDisk, as name: String
) throws(StorageError) -> (SnapshotImage, UInt64) {
    var writer = try SnapshotWriter(metadata, to: &disk, as: name)
    let digest = try machine.write { block throws(StorageError) in try writer.write(block, to: &disk) }
    return (try writer.finish(on: &disk), digest)
}

// `compaction-benchmark store DIRECTORY KEYS BYTES`: creates the disks of the first two of three nodes (`raft-tui
// node`). Their snapshots contain this number of keys, with values of this size.
if CommandLine.arguments.count == 5, isChosen("store"), let keys = Int(CommandLine.arguments[3]),
    let size = Int(CommandLine.arguments[4])
{
    var machine = StateMachine()
    for number in 0..<keys {
        let key = Bytes("key-\(number)".utf8)
        _ = machine.apply(SessionCommand(.set(key: key, value: Bytes(repeating: 0x78, count: size))))
    }
    let last = LogPosition(term: Term(1), index: LogIndex(UInt64(keys)))
    let metadata = SnapshotMetadata(last: last, configuration: Configuration(count: 3))
    let cluster = Server.number(ofCluster: Server.defaultCluster)
    // With an empty disk, the third node would have no vote.
    try fill(NodeID(3), of: cluster, in: CommandLine.arguments[2], count: 1)
    for node in [1, 2] {
        let identity = Identity(
            cluster: cluster, node: NodeID(node), incarnation: .first, configuration: Configuration(count: 3))
        let path = "\(CommandLine.arguments[2])/n\(node)"
        var (_, log, _) = try identity.open(try DirectoryDisk(path: path))
        let (image, _) = try write(machine, metadata, to: &log.disk, as: "snapshot.whole")
        try log.disk.sync("snapshot.whole")
        try log.disk.rename("snapshot.whole", to: SnapshotFile.receivedName(of: image))
        let install = Write(
            number: 1, hardState: HardState(term: Term(1)), snapshot: image, base: last, first: last.index.next,
            entries: [])
        try log.append([install])
        try log.sync()
    }
}

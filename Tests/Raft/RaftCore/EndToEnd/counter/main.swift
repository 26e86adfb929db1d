import ByteCoding
import RaftCore

/// A node with its own copy of a counter.
struct Server {
    var raft: Raft
    var disk = MemoryStorage()
    var counter = 0
    /// The last command that the counter includes.
    var last = LogPosition.zero

    /// Handles one input. Returns the messages for the other nodes.
    mutating func handle(_ input: Input, at now: Instant) -> [Message] {
        // 1. Pass in what has happened.
        var output = Output()
        raft.handle(input, at: now, into: &output)
        // 2. Send the messages.
        var messages = output.messages
        // 3. Write to the disk.
        if let write = output.write { disk.apply(write) }
        // 4. Apply what is committed. A snapshot from the leader comes first.
        if let image = output.installed, let snapshot = disk.snapshot {
            (counter, last) = (Int(snapshot.bytes[0]), image.metadata.last)
        }
        for command in output.commands { (counter, last) = (counter + Int(command.bytes[0]), command.position) }
        // Pass in what the disk has done. This can commit further commands.
        if let write = output.write { messages += handle(.durable(write.number), at: now) }
        for task in output.snapshotTasks {
            if let result = disk.perform(task) { messages += handle(.snapshot(result), at: now) }
        }
        return messages
    }

    /// Replaces the log with a snapshot of the counter.
    mutating func takeSnapshot(at now: Instant) -> [Message] {
        let metadata = SnapshotMetadata(last: last, configuration: raft.configuration(at: last.index))
        disk.snapshot = MemoryStorage.Snapshot(metadata: metadata, bytes: [UInt8(counter)])
        return handle(.snapshotTaken(metadata, keeping: 0), at: now)
    }
}

/// Three nodes. A queue of packets is their network, and their clock jumps to the next deadline.
struct Cluster {
    var servers: [Server] = []
    var packets: [(to: NodeID, bytes: [UInt8])] = []
    var now = Instant.zero
    /// The nodes that get no packets.
    var absent: NodeSet = []

    init() {
        let members: [NodeID] = [1, 2, 3]
        servers = members.map { Server(raft: Raft(id: $0, members: members, now: now)) }
    }

    var leader: Int? { servers.firstIndex { $0.raft.leader == $0.raft.id } }

    mutating func send(_ messages: [Message]) {
        for message in messages where !absent.contains(message.to) { packets.append((message.to, message.encoded())) }
    }

    /// Delivers the next packet. If the queue is empty, advances the clock to the next deadline.
    mutating func advance() throws {
        if packets.isEmpty {
            let deadlines = servers.map { $0.raft.deadline ?? Instant(nanoseconds: .max) }
            let next = deadlines.indices.min { deadlines[$0] < deadlines[$1] } ?? 0
            now = max(now, deadlines[next])
            send(servers[next].handle(.deadline, at: now))
        } else {
            let packet = packets.removeFirst()
            let message = try Message(decoding: packet.bytes)
            send(servers[Int(packet.to.rawValue) - 1].handle(.message(message), at: now))
        }
    }

    /// Adds `number` to the counter of every node that isn't absent.
    mutating func add(_ number: UInt8) throws {
        while leader == nil { try advance() }
        guard let leader else { return }
        let sum = servers[leader].counter + Int(number)
        send(servers[leader].handle(.propose([.command([number])]), at: now))
        while servers.contains(where: { !absent.contains($0.raft.id) && $0.counter != sum }) { try advance() }
    }
}

var cluster = Cluster()
try cluster.add(40)
print(cluster.servers.map(\.counter))

// A follower is disconnected while the counter changes, and snapshots replace the entries that it needs.
let sleeper = cluster.leader == 2 ? 1 : 2
cluster.absent = [cluster.servers[sleeper].raft.id]
try cluster.add(1)
for index in 0..<3 where index != sleeper { cluster.send(cluster.servers[index].takeSnapshot(at: cluster.now)) }
print(cluster.servers.map(\.counter).sorted(by: >))
cluster.absent = []
try cluster.add(1)
print(cluster.servers.map(\.counter))

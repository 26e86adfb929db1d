import TestSupport
import KeyValue
import NIOCore
import NIOPosix
import RaftCore
import RaftEvents
import RaftStorage
import Testing

@testable import RaftReplica
@testable import RealNode

/// The content of a disk after each kind of crash.
struct DiskHostTests {
    private func write(_ number: UInt64) -> Write {
        Write(
            number: number, hardState: nil, first: LogIndex(number), entries: [Entry(term: Term(1), payload: .noop)])
    }

    @Test("a power cut loses unsynced writes, but a killed process loses none")
    func powerCut() throws {
        for how in [CrashKind.power, .kill] {
            let directory = try TemporaryDirectory()
            let power = SharedSwitch()
            let disk = DiskHost(directory: NodeDirectory(path: directory.path + "/n1"), power: power)
            let identity = Identity(
                cluster: 1, node: NodeID(1), incarnation: .first, configuration: Configuration(count: 1))
            _ = try disk.open(identity)
            try disk.write([write(1)])
            power.isOn = false
            #expect(throws: StorageError.self) { try disk.write([write(2)]) }
            try disk.close(how)
            let found = try disk.open(identity).contents.recovered.entries.count
            #expect(found == (how == .power ? 1 : 2), "\(how)")
        }
    }

    @Test("a snapshot that is too large isn't written, and the disk continues to work")
    func tooLarge() throws {
        let directory = try TemporaryDirectory()
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let disk = DiskReference(
            NodeDirectory(path: directory.path + "/n1"), loop: loop, snapshots: loop, transfers: loop, isInMemory: false
        )
        let identity = Identity(
            cluster: 1, node: NodeID(1), incarnation: .first, configuration: Configuration(count: 1))
        let opening = try disk.submit(on: loop) { try $0.open(identity).opening }.wait()
        let metadata = SnapshotMetadata(
            last: LogPosition(term: Term(1), index: LogIndex(1)), configuration: Configuration(count: 1))
        let draft = SnapshotDraft(metadata: metadata, machine: StateMachine())
        func write(sizeMax: Int) throws -> SnapshotOutcome {
            try disk.write(draft, condition: .ok, opening: opening, sizeMax: sizeMax, on: loop).wait()
        }
        guard case .tooLarge = try write(sizeMax: 10) else {
            Issue.record("a snapshot of more than ten bytes was written")
            return
        }
        let next = self.write(1)
        try disk.submit(on: loop) { try $0.write([next]) }.wait()
        guard case .taken(_, let digest) = try write(sizeMax: 1_000) else {
            Issue.record("no snapshot was written")
            return
        }
        #expect(digest == draft.machine.digest)
    }
}

import ByteCoding
import RaftCore
import Testing

/// What a program that uses `RaftCore` keeps in its files.
struct StorageBytesTests {
    private static let entries = (1...4).map { Entry(term: Term(2), payload: .command([UInt8($0)])) }

    @Test("a disk can be read from its beginning and the writes after it, with and without a snapshot")
    func restart() throws {
        let last = LogPosition(term: Term(1), index: LogIndex(7))
        let metadata = SnapshotMetadata(last: last, configuration: Configuration(count: 3))
        for snapshot in [nil, MemoryStorage.Snapshot(metadata: metadata, bytes: [1, 2, 3])] {
            let base = snapshot?.metadata.last ?? .zero
            var disk = MemoryStorage(
                hardState: HardState(term: Term(2), vote: 3), snapshot: snapshot, log: Log(Self.entries, after: base))
            let beginning = disk.encoded()
            let write = Write(
                number: 9, hardState: HardState(term: Term(3)), first: base.index.advanced(by: 3),
                entries: [Entry(term: Term(3), payload: .noop)])
            disk.apply(write)
            var restarted = try MemoryStorage(decoding: beginning)
            restarted.apply(try Write(decoding: write.encoded()))
            #expect(restarted == disk)
            #expect(restarted.log.last == LogPosition(term: Term(3), index: base.index.advanced(by: 3)))
        }
    }

    @Test("a message keeps its sender, its receiver and its contents")
    func message() throws {
        let append = AppendEntries(
            previous: LogPosition(term: Term(1), index: LogIndex(1)), entries: Self.entries, commit: LogIndex(1),
            round: .zero)
        let message = Message(from: 1, incarnation: .first, to: 2, term: Term(2), body: .append(append))
        #expect(try Message(decoding: message.encoded()) == message)
        #expect(throws: ByteReadingError.self) { try Message(decoding: message.encoded().dropLast()) }
    }
}

import ByteCoding
import RaftCore
import Testing

@testable import RaftStorage

/// Snapshots on disk and the logs that begin after them, with a crash at every possible point.
struct SnapshotFileTests {
    private typealias Wal = WriteAheadLog<SharedDisk>

    private func entry(_ term: UInt64, _ byte: UInt8) -> Entry {
        Entry(term: Term(term), payload: .command([byte, byte, byte, byte]))
    }

    private func metadata(_ term: UInt64, _ index: UInt64) -> SnapshotMetadata {
        let last = LogPosition(term: Term(term), index: LogIndex(index))
        return SnapshotMetadata(last: last, configuration: Configuration(count: 3))
    }

    /// Writes a snapshot whose only content is its index.
    @discardableResult
    private func write(
        _ metadata: SnapshotMetadata, to disk: inout some Disk, as name: String = SnapshotFile.draft
    ) throws(StorageError) -> SnapshotImage {
        var writer = try SnapshotWriter(metadata, to: &disk, as: name)
        try writer.write([UInt8(metadata.last.index.rawValue)], to: &disk)
        let image = try writer.finish(on: &disk)
        try disk.sync(name)
        return image
    }

    /// The image of such a snapshot's file.
    private func snapshot(_ term: UInt64, _ index: UInt64) -> SnapshotImage {
        var disk = MemoryDisk()
        guard let image = try? write(metadata(term, index), to: &disk) else { preconditionFailure("nothing fails") }
        return image
    }

    /// Transfers a leader's snapshot to `disk`, in parts of ten bytes.
    private func receive(_ metadata: SnapshotMetadata, on disk: inout some Disk) throws -> SnapshotImage {
        var leader = MemoryDisk()
        let image = try write(metadata, to: &leader, as: SnapshotFile.name)
        var (files, sender) = (SnapshotTransferFiles<Blocks>(), SnapshotTransferFiles<Blocks>())
        #expect(try sender.result(of: .open, on: &leader) == .opened(image))
        for offset in stride(from: 0, to: image.size, by: 10) {
            let count = min(10, image.size - offset)
            let read = try sender.result(of: .read(offset: offset, count: count, for: NodeID(2)), on: &leader)
            guard case .read(let part, _)? = read else { throw StorageError.inUse(path: "nothing was read") }
            let isLast = offset + count == image.size
            let result = try files.result(of: .store(part), on: &disk)
            #expect(result == (isLast ? .arrived(image) : .stored(image, received: offset + count)))
        }
        return image
    }

    private func entries(_ range: ClosedRange<UInt64>, number: WriteNumber = 1) -> Write {
        Write(
            number: number, hardState: HardState(term: Term(1)), first: LogIndex(range.lowerBound),
            entries: range.map { entry(1, UInt8($0)) })
    }

    private func base(_ index: UInt64, last: UInt64, number: WriteNumber = 2) -> Write {
        Write(
            number: number, hardState: nil, base: LogPosition(term: Term(1), index: LogIndex(index)),
            first: LogIndex(last + 1), entries: [])
    }

    /// Takes a snapshot up to `index` of a log that ends at `last`, and compacts the log like a node does.
    private func compact(_ log: inout Wal, to index: UInt64, last: UInt64) throws {
        try write(metadata(1, index), to: &log.disk)
        #expect(try log.adoptDraft(upTo: metadata(1, index).last))
        try log.disk.syncNames()
        try log.appendAndSync([base(index, last: last)])
    }

    @Test("a log is opened together with its snapshot, and begins after it")
    func opens() throws {
        let disk = SharedDisk()
        var (log, _) = try Wal.open(on: disk)
        try log.appendAndSync([entries(1...5)])
        try compact(&log, to: 3, last: 5)
        try log.appendAndSync([Write(number: 3, hardState: nil, first: LogIndex(6), entries: [entry(1, 6)])])
        let recovered = try Wal.open(on: disk).recovered
        #expect(recovered.snapshot == snapshot(1, 3))
        #expect(recovered.base.index == LogIndex(3))
        #expect(recovered.entries.map(\.payload) == (4...6).map { entry(1, $0).payload })
    }

    @Test("a crash while a snapshot is taken leaves the whole log, or the snapshot and the rest of the log")
    func takingCrashes() throws {
        for failing in 0... {
            let disk = SharedDisk()
            var (log, _) = try Wal.open(on: disk, segmentBytesMax: 64)
            for number in 1...5 as ClosedRange<UInt64> {
                try log.appendAndSync([entries(number...number, number: number)])
            }
            disk.memory.failsAfter = failing
            let isOver = (try? compact(&log, to: 3, last: 5)) != nil
            disk.memory.failsAfter = nil
            for crashed in [disk.memory, disk.memory.afterPowerCut()] {
                let reborn = SharedDisk()
                reborn.memory = crashed
                let recovered = try Wal.open(on: reborn, segmentBytesMax: 64).recovered
                #expect(recovered.log.lastIndex == LogIndex(5), "failing at \(failing)")
                #expect(recovered.hardState.term == Term(1))
                let base = recovered.base.index
                #expect(base == .zero || base == LogIndex(3) && recovered.snapshot == snapshot(1, 3))
            }
            if isOver { break }
        }
    }

    @Test("a crash while a leader's snapshot is installed leaves the old log or the snapshot")
    func installingCrashes() throws {
        for failing in 0... {
            let disk = SharedDisk()
            var (log, _) = try Wal.open(on: disk)
            try log.appendAndSync([entries(1...5)])
            let install = Write(
                number: 2, hardState: HardState(term: Term(4)), snapshot: try receive(metadata(3, 4), on: &log.disk),
                base: metadata(3, 4).last, first: LogIndex(5), entries: [])
            disk.memory.failsAfter = failing
            var isOver = false
            do {
                try log.appendAndSync([install])
                isOver = true
            } catch {}
            disk.memory.failsAfter = nil
            for crashed in [disk.memory, disk.memory.afterPowerCut()] {
                let reborn = SharedDisk()
                reborn.memory = crashed
                var recovered = try Wal.open(on: reborn).recovered
                if recovered.snapshot == nil {
                    #expect(recovered.log.lastIndex == LogIndex(5), "failing at \(failing)")
                    #expect(!isOver)
                    continue
                }
                // Checked twice, because opening a log may repair its files.
                for _ in 1...2 {
                    #expect(recovered.base == metadata(3, 4).last, "failing at \(failing)")
                    #expect(recovered.entries.isEmpty)
                    #expect(recovered.hardState.term >= Term(3))
                    recovered = try Wal.open(on: reborn).recovered
                }
            }
            if isOver { break }
        }
    }

    @Test("log files are removed once the snapshot includes all their entries, and the log still opens")
    func dropsHead() throws {
        let disk = SharedDisk()
        var (log, _) = try Wal.open(on: disk, segmentBytesMax: 64)
        for number in 1...9 as ClosedRange<UInt64> { try log.appendAndSync([entries(number...number, number: number)]) }
        let before = try Segment.numbers(on: disk).count
        try compact(&log, to: 7, last: 9)
        let numbers = try Segment.numbers(on: disk)
        #expect(numbers.count < before)
        #expect(numbers.first ?? 0 > 1)
        let recovered = try Wal.open(on: disk, segmentBytesMax: 64).recovered
        #expect(recovered.base.index == LogIndex(7))
        #expect(recovered.log.lastIndex == LogIndex(9))
    }

    /// A disk with several log files, and a snapshot up to 7 that has replaced the first ones.
    private func compacted() throws -> SharedDisk {
        let disk = SharedDisk()
        var (log, _) = try Wal.open(on: disk, segmentBytesMax: 64)
        for number in 1...9 as ClosedRange<UInt64> { try log.appendAndSync([entries(number...number, number: number)]) }
        try compact(&log, to: 7, last: 9)
        return disk
    }

    @Test("a log is rejected if the snapshot before it is missing or too old")
    func missingSnapshot() throws {
        let disk = try compacted()
        let whole = disk.memory
        try disk.remove(SnapshotFile.name)
        #expect(throws: StorageError.self) { try Wal.open(on: disk) }
        disk.memory = whole
        try disk.remove(SnapshotFile.name)
        try write(metadata(1, 2), to: &disk.memory, as: SnapshotFile.name)
        #expect(throws: StorageError.self) { try Wal.open(on: disk) }
    }

    @Test("a damaged snapshot is rejected with its file, whichever bit is wrong")
    func damagedSnapshot() throws {
        let disk = try compacted()
        let whole = disk.memory
        for bit in 0..<(whole.files[SnapshotFile.name]?.bytes.count ?? 0) * 8 {
            disk.memory = whole
            disk.memory.files[SnapshotFile.name]?.bytes[bit / 8] ^= 1 << UInt8(bit % 8)
            let error = #expect(throws: StorageError.self) { try Wal.open(on: disk) }
            #expect(error?.description.contains("snapshot") == true)
        }
    }

    @Test("an unfinished snapshot file is ignored and removed")
    func orphans() throws {
        let disk = try compacted()
        disk.memory.files[SnapshotFile.draft] = .init(bytes: [1, 2, 3])
        #expect(try Wal.open(on: disk).recovered.snapshot == snapshot(1, 7))
        #expect(disk.memory.files[SnapshotFile.draft] == nil)
    }

    @Test("a missing file in the middle of the log is detected, unless the snapshot includes all before it")
    func gap() throws {
        let disk = SharedDisk()
        var (log, _) = try Wal.open(on: disk, segmentBytesMax: 64)
        for number in 1...9 as ClosedRange<UInt64> { try log.appendAndSync([entries(number...number, number: number)]) }
        let whole = disk.memory
        let numbers = try Segment.numbers(on: disk)
        for missing in numbers.dropLast() {
            disk.memory = whole
            try disk.remove(Segment.name(missing))
            #expect(throws: StorageError.self) { try Wal.open(on: disk) }
        }
        // A crash while compacted files were being removed, a later one of them first.
        disk.memory = whole
        try compact(&log, to: 7, last: 9)
        let left = try Segment.numbers(on: disk)
        disk.memory.files[Segment.name(1)] = whole.files[Segment.name(1)]
        let recovered = try Wal.open(on: disk).recovered
        #expect(recovered.log.lastIndex == LogIndex(9))
        #expect(try Segment.numbers(on: disk) == left)
    }

    @Test("a node's own snapshot doesn't replace a newer one from the leader")
    func olderDraft() throws {
        let disk = SharedDisk()
        var (log, _) = try Wal.open(on: disk)
        try log.appendAndSync([entries(1...5)])
        try write(metadata(1, 4), to: &log.disk)
        try log.appendAndSync([
            Write(
                number: 2, hardState: nil, snapshot: try receive(metadata(1, 8), on: &log.disk),
                base: metadata(1, 8).last,
                first: LogIndex(9), entries: [])
        ])
        #expect(try !log.adoptDraft(upTo: metadata(1, 4).last))
        #expect(try Wal.open(on: disk).recovered.snapshot == snapshot(1, 8))
    }

    @Test("a transfer resumes after a restart with the stored parts, and starts over for another file")
    func continues() throws {
        var (leader, other, disk) = (MemoryDisk(), MemoryDisk(), SharedDisk())
        let image = try write(metadata(1, 5), to: &leader)
        let another = try write(metadata(1, 6), to: &other)
        let bytes = try leader.contents(of: SnapshotFile.draft)
        func store(_ image: SnapshotImage, _ offset: Int, _ bytes: some Sequence<UInt8>) throws -> SnapshotResult? {
            _ = try Wal.open(on: disk)
            var files = SnapshotTransferFiles<Blocks>()
            let part = SnapshotPart(image: image, offset: offset, bytes: Array(bytes))
            return try files.result(of: .store(part), on: &disk)
        }
        #expect(try store(image, 0, bytes[..<9]) == .stored(image, received: 9))
        #expect(try store(image, 0, bytes[..<9]) == .stored(image, received: 9))
        #expect(try store(image, 12, bytes[12...]) == .stored(image, received: 9))
        #expect(try store(image, 9, bytes[9...]) == .arrived(image))
        #expect(try store(image, 0, []) == .arrived(image))
        #expect(try store(another, 0, []) == .stored(another, received: 0))
        #expect(try store(image, 0, []) == .stored(image, received: 0))
    }

    @Test("a snapshot that arrived with wrong bytes, as after a power cut, is transferred again")
    func wrongBytes() throws {
        var (leader, disk) = (MemoryDisk(), MemoryDisk())
        let image = try write(metadata(1, 5), to: &leader)
        let bytes = try leader.contents(of: SnapshotFile.draft)
        for place in bytes.indices {
            var wrong = bytes
            wrong[place] ^= 1
            var files = SnapshotTransferFiles<Blocks>()
            let part = SnapshotPart(image: image, offset: 0, bytes: wrong)
            #expect(try files.result(of: .store(part), on: &disk) == .stored(image, received: 0), "byte \(place)")
        }
    }

    @Test("a snapshot of a later version is rejected with an error when it is complete, and not requested again")
    func laterVersion() throws {
        var (leader, disk) = (MemoryDisk(), MemoryDisk())
        var image = try write(metadata(1, 5), to: &leader)
        var bytes = try leader.contents(of: SnapshotFile.draft)
        bytes[4] = 9
        image.checksum = Checksum.of(bytes.dropLast(4))
        withUnsafeBytes(of: image.checksum.littleEndian) {
            bytes.replaceSubrange(bytes.count - 4..<bytes.count, with: $0)
        }
        var files = SnapshotTransferFiles<Blocks>()
        let first = SnapshotPart(image: image, offset: 0, bytes: Array(bytes[..<20]))
        #expect(try files.result(of: .store(first), on: &disk) == .stored(image, received: 20))
        let rest = SnapshotPart(image: image, offset: 20, bytes: Array(bytes[20...]))
        #expect(
            throws: StorageError.unknownVersion(
                file: disk.path + "/" + SnapshotFile.receivedName(of: image), version: 9)
        ) {
            try files.result(of: .store(rest), on: &disk)
        }
    }

    @Test("a snapshot that is being sent stays readable after a newer one replaces it")
    func replacedWhileSent() throws {
        var disk = MemoryDisk()
        let image = try write(metadata(1, 5), to: &disk, as: SnapshotFile.name)
        let bytes = try disk.contents(of: SnapshotFile.name)
        var files = SnapshotTransferFiles<Blocks>()
        #expect(try files.result(of: .open, on: &disk) == .opened(image))
        try write(metadata(1, 6), to: &disk, as: SnapshotFile.name)
        let read = try files.result(of: .read(offset: 3, count: 9, for: NodeID(2)), on: &disk)
        #expect(read == .read(SnapshotPart(image: image, offset: 3, bytes: Array(bytes[3..<12])), for: NodeID(2)))
    }
}

/// The blocks of a snapshot.
private struct Blocks: BlockReadable {
    var bytes: [[UInt8]] = []

    mutating func load(_ block: [UInt8]) { bytes.append(block) }
}

extension SnapshotTransferFiles<Blocks> {
    /// Performs `task`, and checks the content of a snapshot that has arrived, which is its index.
    fileprivate mutating func result(
        of task: SnapshotTask, on disk: inout some Disk
    ) throws(StorageError) -> SnapshotResult? {
        switch try perform(task, on: &disk) {
        case .result(let result): return result
        case .arrived(let image, let blocks):
            #expect(blocks.bytes == [[UInt8(image.metadata.last.index.rawValue)]])
            return .arrived(image)
        case .none: return nil
        }
    }
}

import Effort
import RaftCore
import Testing

@testable import RaftStorage

private typealias LogOnDisk = WriteAheadLog<MemoryDisk>

private func entry(_ term: UInt64, _ text: String = "") -> Entry {
    Entry(term: Term(term), payload: text.isEmpty ? .noop : .command(Array(text.utf8)))
}

private func write(
    term: UInt64? = nil, vote: NodeID? = nil, first: UInt64 = 1, _ entries: [Entry] = [], number: WriteNumber = 1
) -> Write {
    let state = term.map { HardState(term: Term($0), vote: vote) }
    return Write(number: number, hardState: state, first: LogIndex(first), entries: entries)
}

extension MemoryDisk {
    /// The bytes written to the first file, without the zeros after them.
    fileprivate var firstFile: [UInt8] {
        get { files["log-00000001"]?.bytes ?? [] }
        set { files["log-00000001", default: File()].bytes = newValue }
    }
}

struct WriteAheadLogTests {
    /// The batches of a small log. Each is synced before the next is written.
    private static let batches: [[Write]] = [
        [write(term: 1, vote: NodeID(2))],
        [write(first: 1, [entry(1), entry(1, "set x 1")]), write(first: 3, [entry(1, "set y 2")])],
        [write(term: 3, first: 3, [entry(3, "set y 3"), entry(3, "a somewhat longer command that fills the frame")])],
    ]

    private static func smallLog() throws -> (disk: MemoryDisk, states: [(length: Int, recovered: Recovered)]) {
        var (log, _) = try LogOnDisk.open(on: MemoryDisk(), segmentBytesMax: 4_096)
        try log.sync()
        var states = [(log.disk.firstFile.count, try LogOnDisk.open(on: log.disk).recovered)]
        for batch in batches {
            try log.appendAndSync(batch)
            states.append((log.disk.firstFile.count, try LogOnDisk.open(on: log.disk).recovered))
        }
        return (log.disk, states)
    }

    @Test("a reopened log has all that was synced, with the latest entry for each index")
    func reopen() throws {
        let (disk, _) = try Self.smallLog()
        let (_, recovered) = try LogOnDisk.open(on: disk)
        #expect(recovered.hardState == HardState(term: Term(3)))
        #expect(
            recovered.entries == [
                entry(1), entry(1, "set x 1"), entry(3, "set y 3"),
                entry(3, "a somewhat longer command that fills the frame"),
            ])
        #expect(recovered.repairs.isEmpty)
    }

    @Test("a write that only removes entries is recovered, too")
    func truncation() throws {
        var (log, _) = try LogOnDisk.open(on: MemoryDisk())
        try log.append([write(first: 1, [entry(1), entry(1), entry(1)])])
        try log.append([write(first: 2, [])])
        try log.appendAndSync([write(term: 4, first: 2, [])])
        let (_, recovered) = try LogOnDisk.open(on: log.disk)
        #expect(recovered.entries == [entry(1)])
        #expect(recovered.hardState.term == Term(4))
    }

    @Test("with any bit of a small log flipped, it is complete or rejected with file, offset and reason")
    func flipAnyBit() throws {
        let (disk, states) = try Self.smallLog()
        let whole = try #require(states.last).recovered
        for bit in 0..<disk.firstFile.count * 8 {
            var flipped = disk
            flipped.firstFile[bit / 8] ^= 1 << (bit % 8)
            do {
                let (_, recovered) = try LogOnDisk.open(on: flipped)
                #expect(recovered.entries == whole.entries && recovered.hardState == whole.hardState, "bit \(bit)")
            } catch StorageError.damaged(let file, let offset, let reason) {
                #expect(file == "disk/log-00000001")
                #expect(offset <= bit / 8)
                #expect(!reason.isEmpty)
            }
        }
    }

    @Test("with any byte zeroed, the log is complete or rejected")
    func zeroAnyByte() throws {
        let (disk, states) = try Self.smallLog()
        let whole = try #require(states.last).recovered
        for place in disk.firstFile.indices {
            var zeroed = disk
            zeroed.firstFile[place] = 0
            if let (_, recovered) = try? LogOnDisk.open(on: zeroed) {
                #expect(recovered.entries == whole.entries, "byte \(place)")
            }
        }
    }

    @Test(
        "a batch with missing sectors is truncated, whichever they are, and the log continues without it",
        arguments: 1..<8)
    func tornSectors(missing: Int) throws {
        var (log, _) = try LogOnDisk.open(on: MemoryDisk())
        try log.appendAndSync([write(term: 1, first: 1, [entry(1, "kept")])])
        let synced = log.disk.firstFile.count
        try log.append([write(first: 2, [entry(1, String(repeating: "v", count: 1_200))])])
        var torn = log.disk
        let sectors = (synced / 512 + 1)...(torn.firstFile.count / 512)
        #expect(sectors.count >= 2)
        for (place, sector) in sectors.enumerated() where missing & (1 << place) != 0 {
            for byte in sector * 512..<min(sector * 512 + 512, torn.firstFile.count) { torn.firstFile[byte] = 0 }
        }
        guard torn.firstFile != log.disk.firstFile else { return }
        var (again, recovered) = try LogOnDisk.open(on: torn)
        #expect(recovered.entries == [entry(1, "kept")])
        #expect(recovered.repairs.map(\.offset) == [synced])
        try again.appendAndSync([write(term: 5, first: 2, [entry(5, "again")])])
        let after = try LogOnDisk.open(on: again.disk).recovered
        #expect(after.entries == [entry(1, "kept"), entry(5, "again")])
        #expect(after.hardState.term == Term(5) && after.repairs.isEmpty)
    }

    @Test("a batch whose first sector is missing is truncated")
    func tornFirstSector() throws {
        var (log, _) = try LogOnDisk.open(on: MemoryDisk())
        try log.appendAndSync([write(first: 1, [entry(1, String(repeating: "v", count: 512 - 60 - 128))])])
        while log.disk.firstFile.count % 512 != 0 {
            try log.appendAndSync([write(term: 1, first: 2)])
        }
        let before = try LogOnDisk.open(on: log.disk).recovered
        let synced = log.disk.firstFile.count
        try log.append([write(first: 2, [entry(1, String(repeating: "v", count: 900))])])
        var torn = log.disk
        for byte in synced..<synced + 512 { torn.firstFile[byte] = 0 }
        let (_, recovered) = try LogOnDisk.open(on: torn)
        #expect(recovered.entries == before.entries)
        #expect(recovered.repairs.count == 1)
    }

    @Test("zeros at the end of a file are ignored")
    func zeroTail() throws {
        var (disk, _) = try Self.smallLog()
        let whole = try LogOnDisk.open(on: disk).recovered.entries
        for count in [1, 15, 16, 17, 512, 5_000] {
            disk.files["log-00000001"]?.zeros += count
            var (log, recovered) = try LogOnDisk.open(on: disk)
            #expect(recovered.entries == whole)
            try log.appendAndSync([write(first: 5, [entry(3, "more")])])
            #expect(try LogOnDisk.open(on: log.disk).recovered.entries == whole + [entry(3, "more")])
        }
    }

    @Test("the log writes zeros ahead of small batches, also after it is reopened")
    func preallocated() throws {
        var (first, _) = try LogOnDisk.open(on: MemoryDisk())
        for batch in Self.batches { try first.appendAndSync(batch) }
        let disk = first.disk
        let file = try #require(disk.files["log-00000001"])
        #expect(file.zeros > 100_000)
        var (log, recovered) = try LogOnDisk.open(on: disk)
        #expect(recovered.entries.count == 4 && recovered.repairs.isEmpty)
        #expect(log.disk.files["log-00000001"]?.length == file.length)
        for number in 5...3_000 as ClosedRange<UInt64> {
            try log.appendAndSync([write(first: number, [entry(3, "more than is set aside at once, in the end")])])
            let zeros = try #require(log.disk.files["log-00000001"]?.zeros)
            #expect(zeros >= 65_000 && zeros < 600_000)
        }
        #expect(try LogOnDisk.open(on: log.disk).recovered.entries.count == 3_000)
    }

    @Test(
        "the log writes no zeros ahead of large batches, and syncs each batch once", .long,
        arguments: [20_000, 1_000_000])
    func largeBatches(size: Int) throws {
        var (log, _) = try LogOnDisk.open(on: MemoryDisk())
        var syncs: [Int] = []
        for number in 1...30 as ClosedRange<UInt64> {
            try log.appendAndSync([write(first: number, [entry(1, String(repeating: "v", count: size))])])
            syncs.append(log.disk.syncs)
        }
        #expect(log.disk.zerosWritten == 0)
        #expect(zip(syncs, syncs.dropFirst()).allSatisfy { $1 == $0 + 1 })
    }

    @Test("a disk without room for zeros still accepts batches")
    func noRoomForZeros() throws {
        var disk = MemoryDisk()
        disk.refused = "allocate"
        var (log, _) = try LogOnDisk.open(on: disk)
        for number in 1...10 as ClosedRange<UInt64> { try log.appendAndSync([write(first: number, [entry(1)])]) }
        #expect(log.disk.zerosWritten == 0)
        #expect(try LogOnDisk.open(on: log.disk).recovered.entries.count == 10)
    }

    @Test("a long log is split into several files, which are read as one")
    func files() throws {
        let (log, entries) = try manyFiles()
        #expect(log.disk.files.count > 5)
        #expect(try LogOnDisk.open(on: log.disk).recovered.entries == entries)
    }

    private func manyFiles() throws -> (LogOnDisk, [Entry]) {
        var (log, _) = try LogOnDisk.open(on: MemoryDisk(), segmentBytesMax: 300)
        var entries: [Entry] = []
        for number in 1...40 as ClosedRange<UInt64> {
            entries.append(entry(number, "value \(number)"))
            try log.appendAndSync([write(term: number, first: number, [entry(number, "value \(number)")])])
        }
        return (log, entries)
    }

    @Test("a log with a missing file is rejected, and the error names the file")
    func missingFile() throws {
        let (log, _) = try manyFiles()
        for name in ["log-00000001", "log-00000003"] {
            var disk = log.disk
            disk.files[name] = nil
            #expect(
                throws: StorageError.damaged(file: "disk/" + name, offset: 0, reason: "the file is missing")
            ) { try LogOnDisk.open(on: disk) }
        }
    }

    @Test("a torn or empty file is rejected unless it is the last one")
    func tornInTheMiddle() throws {
        let (log, _) = try manyFiles()
        let whole = log.disk.files["log-00000003"]?.bytes ?? []
        for bytes in [Array(whole.dropLast(5)), []] {
            var disk = log.disk
            disk.files["log-00000003"]?.bytes = bytes
            let error = #expect(throws: StorageError.self) { try LogOnDisk.open(on: disk) }
            guard case .damaged("disk/log-00000003", _, _)? = error else {
                Issue.record("the error is \(String(describing: error))")
                continue
            }
        }
    }

    @Test("a log without a batch in the middle is rejected")
    func gap() throws {
        let (disk, states) = try Self.smallLog()
        var gap = disk
        gap.firstFile.removeSubrange(states[1].length..<states[2].length)
        #expect(throws: StorageError.self) { try LogOnDisk.open(on: gap) }
    }

    @Test("files that don't belong to the log are ignored")
    func strangers() throws {
        var (disk, _) = try Self.smallLog()
        for name in ["log-1", "log-00000001.old", "log-", "identity.new", "notes"] {
            disk.files[name] = .init(bytes: [1])
        }
        #expect(try LogOnDisk.open(on: disk).recovered.entries.count == 4)
    }

    @Test("a file of a later format is rejected with its version number")
    func laterFormat() throws {
        let frame = RecordFrame.encoded([1, 99, 0], number: 1, segment: 1, offset: 0)
        var disk = MemoryDisk()
        disk.firstFile = frame
        #expect(throws: StorageError.unknownVersion(file: "disk/log-00000001", version: 99)) {
            try LogOnDisk.open(on: disk)
        }
    }

    @Test("a file whose creation a crash has interrupted is created again", arguments: [[], [1, 2, 3]] as [[UInt8]])
    func unfinishedFile(bytes: [UInt8]) throws {
        var (disk, _) = try Self.smallLog()
        disk.files["log.new"] = .init(bytes: bytes)
        var (log, recovered) = try LogOnDisk.open(on: disk, segmentBytesMax: 1)
        #expect(recovered.entries.count == 4)
        try log.appendAndSync([write(first: 5, [entry(3, "more")])])
        #expect(try LogOnDisk.open(on: log.disk).recovered.entries.count == 5)
        #expect(Set(log.disk.files.keys) == ["log-00000001", "log-00000002"])
    }

    @Test("if the disk fails at any point, every synced batch is still there afterwards")
    func failsAnywhere() throws {
        for failsAfter in 0..<120 {
            var disk = MemoryDisk()
            disk.failsAfter = failsAfter
            disk.writtenOfFailed = failsAfter * 5 % 49
            var certain: [Entry] = []
            var survivor = disk
            do {
                var (log, _) = try LogOnDisk.open(on: disk, segmentBytesMax: 200)
                survivor = log.disk
                for number in 1...20 as ClosedRange<UInt64> {
                    defer { survivor = log.disk }
                    try log.appendAndSync([write(first: number, [entry(1, "\(number)")])])
                    certain.append(entry(1, "\(number)"))
                }
            } catch {}
            survivor.failsAfter = nil
            let (_, recovered) = try LogOnDisk.open(on: survivor)
            #expect(recovered.entries.starts(with: certain), "after \(failsAfter) operations")
        }
    }

    @Test("everything in a reopened log is synced, even if the process ended between a write and its sync")
    func openedIsCertain() throws {
        for segmentBytesMax in [1, 1 << 20] {
            var (log, _) = try LogOnDisk.open(on: MemoryDisk(), segmentBytesMax: segmentBytesMax)
            try log.appendAndSync([write(first: 1, [entry(1, "certain")])])
            try log.append([write(term: 7, first: 2, [entry(7, "written")])])
            var (again, recovered) = try LogOnDisk.open(on: log.disk, segmentBytesMax: segmentBytesMax)
            #expect(recovered.entries.count == 2)
            #expect(again.disk.files.allSatisfy { $0.value.synced == $0.value.bytes.count })
            #expect(again.disk.syncedNames == Set(again.disk.files.keys))
            try again.losePower()
            let after = try LogOnDisk.open(on: again.disk).recovered
            #expect(after.entries == recovered.entries)
            #expect(after.hardState == recovered.hardState)
        }
    }

    @Test("a power cut loses only unsynced writes")
    func powerCut() throws {
        var (log, _) = try LogOnDisk.open(on: MemoryDisk())
        try log.appendAndSync([write(first: 1, [entry(1, "certain")])])
        try log.append([write(first: 2, [entry(1, "written")])])
        #expect(
            try LogOnDisk.open(on: log.disk).recovered.entries.count == 2, "a killed process leaves it to the kernel")
        try log.losePower()
        #expect(try LogOnDisk.open(on: log.disk).recovered.entries == [entry(1, "certain")])
    }
}

struct ChecksumTests {
    @Test("the checksum is CRC32C (RFC 3720 §B.4)")
    func knownValues() {
        #expect(Checksum.of([UInt8](repeating: 0, count: 32)) == 0x8a91_36aa)
        #expect(Checksum.of([UInt8](repeating: 0xff, count: 32)) == 0x62a8_ab43)
        #expect(Checksum.of(Array(0..<32 as Range<UInt8>)) == 0x46dd_794e)
        #expect(Checksum.of(Array("123456789".utf8)) == 0xe306_9283)
    }

    @Test("the processor's instruction and the tables compute the same checksum, for all lengths and offsets")
    func tables() {
        let bytes = (0..<300).map { UInt8(truncatingIfNeeded: $0 &* 151 ^ $0 >> 3) }
        for start in 0..<9 {
            for end in start..<bytes.count {
                let piece = bytes[start..<end]
                #expect(Checksum.of(piece, seed: 7) == piece.withUnsafeBytes { Checksum.byTables($0, seed: 7) })
            }
        }
    }

    @Test("a checksum can be computed in pieces")
    func pieces() {
        let bytes = Array(0...255 as ClosedRange<UInt8>)
        for split in [0, 1, 7, 8, 9, 100, 256] {
            let seed = Checksum.of(bytes.prefix(split))
            #expect(Checksum.of(bytes.dropFirst(split), seed: seed) == Checksum.of(bytes))
        }
    }
}

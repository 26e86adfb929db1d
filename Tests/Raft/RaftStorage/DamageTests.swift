import ByteCoding
import Effort
import RaftCore
import Testing

@testable import RaftStorage

private typealias LogOnDisk = WriteAheadLog<MemoryDisk>

private func write(_ first: UInt64, _ text: String) -> Write {
    Write(
        number: 1, hardState: nil, first: LogIndex(first),
        entries: [Entry(term: Term(1), payload: .command(Array(text.utf8)))])
}

/// Damage that no crash explains, and damage that only a crash causes.
struct DamageTests {
    /// A log whose first file ends at `length`, a multiple of 16.
    private func log(ofLength length: Int) throws -> (log: LogOnDisk, recovered: Recovered) {
        var (log, _) = try LogOnDisk.open(on: MemoryDisk(), segmentBytesMax: 8_192)
        // The header takes 16 bytes. The rest of the entry's record and the padding take another 16.
        let begun = log.disk.files["log-00000001"]?.bytes.count ?? 0
        try log.appendAndSync([write(1, String(repeating: "k", count: length - begun - 32))])
        #expect(log.disk.files["log-00000001"]?.bytes.count == length)
        return (log, try LogOnDisk.open(on: log.disk).recovered)
    }

    @Test(
        "a batch that a crash tore is truncated, wherever it begins and whichever of its sectors are missing",
        arguments: (32..<64).map { $0 * 16 })
    func tornAnywhere(start: Int) throws {
        var (log, before) = try log(ofLength: start)
        try log.append([write(2, String(repeating: "v", count: 560))])
        let whole = log.disk.files["log-00000001"]?.bytes ?? []
        let length = log.disk.files["log-00000001"]?.length ?? 0
        let sectors = Array(start / 512...(whole.count - 1) / 512)
        for missing in 1..<1 << sectors.count {
            for kept in 1...sectors.count {
                var bytes = Array(whole.prefix((sectors[0] + kept) * 512))
                for (index, sector) in sectors.enumerated() where missing & 1 << index != 0 {
                    let first = max(start, sector * 512)
                    for byte in first..<max(first, min(sector * 512 + 512, bytes.count)) { bytes[byte] = 0 }
                }
                guard bytes != whole else { continue }
                log.disk.files["log-00000001"] = .init(bytes: bytes, zeros: length - bytes.count)
                let (_, recovered) = try LogOnDisk.open(on: log.disk)
                #expect(recovered.entries == before.entries, "sectors \(missing) missing of \(kept)")
                #expect(recovered.repairs.allSatisfy { $0.offset == start && !$0.reason.isEmpty })
            }
        }
    }

    @Test("with any bit of any file flipped, the log is complete or rejected with file, offset and reason")
    func flipAnywhere() throws {
        var (log, _) = try LogOnDisk.open(on: MemoryDisk(), segmentBytesMax: 100)
        for number in 1...6 as ClosedRange<UInt64> { try log.appendAndSync([write(number, "value \(number)")]) }
        let whole = try LogOnDisk.open(on: log.disk).recovered.entries
        #expect(log.disk.files.count >= 3)
        for (name, file) in log.disk.files {
            for bit in 0..<file.bytes.count * 8 {
                var flipped = log.disk
                flipped.files[name]?.bytes[bit / 8] ^= 1 << (bit % 8)
                do {
                    let (_, recovered) = try LogOnDisk.open(on: flipped)
                    #expect(recovered.entries == whole, "bit \(bit) of \(name)")
                } catch StorageError.damaged(let path, let offset, let reason) {
                    #expect(path == "disk/" + name)
                    #expect(offset <= bit / 8)
                    #expect(!reason.isEmpty)
                }
            }
        }
    }

    @Test(
        "with any file emptied or cut short, the log is complete or rejected", .long,
        arguments: [100, 4_000, 1 << 17], [10, 3_000, 40_000])
    func cutAnywhere(segmentBytesMax: Int, size: Int) throws {
        var (log, _) = try LogOnDisk.open(on: MemoryDisk(), segmentBytesMax: segmentBytesMax)
        var small = true
        for number in 1...12 as ClosedRange<UInt64> {
            try log.appendAndSync([write(number, String(repeating: "v", count: small ? 10 : size))])
            small.toggle()
        }
        let synced = try LogOnDisk.open(on: log.disk).recovered
        #expect(synced.entries.count == 12)
        for (name, file) in log.disk.files {
            let ends = Segment(number: try #require(Segment.number(of: name)), contents: file.contents()).frames
                .flatMap { [$0.offset, $0.offset + 1, $0.offset + 16, $0.offset + $0.size - 1, $0.offset + $0.size] }
            // Every length of a small file; the frames' boundaries in a large one.
            let lengths = file.bytes.count < 1_000 ? Array(0...file.bytes.count) : ends
            for length in lengths + [file.length - 1] where length < file.length {
                var disk = log.disk
                disk.files[name] = .init(bytes: file.contents(upTo: length))
                if let (_, recovered) = try? LogOnDisk.open(on: disk) {
                    #expect(recovered.entries == synced.entries, "\(name) cut to \(length) of \(file.length) bytes")
                }
            }
        }
    }

    @Test("unsynced writes may be missing from any sector on, if the file still has its synced length", .long)
    func legalEnds() throws {
        for size in [10, 700, 40_000] {
            var (log, before) = try log(ofLength: 512)
            try log.append([write(2, String(repeating: "v", count: size))])
            let whole = try #require(log.disk.files["log-00000001"])
            let sectors = stride(from: (whole.synced / 512 + 1) * 512, to: whole.bytes.count, by: 512)
            for end in [whole.synced] + sectors {
                for length in Set([max(whole.syncedLength, end), whole.length]) {
                    log.disk.files["log-00000001"] = .init(
                        bytes: Array(whole.bytes.prefix(end)), zeros: length - end)
                    let recovered = try LogOnDisk.open(on: log.disk).recovered
                    #expect(recovered.entries == before.entries, "\(size) bytes, cut to \(end) of \(length)")
                }
            }
        }
    }

    @Test(
        "a damaged length yields no frame, and allocates no more memory than the file's size",
        arguments: [0, 15, 48, 64, 1 << 20, 1 << 30, 1 << 30 + 1, .max] as [UInt32], [false, true])
    func damagedLength(length: UInt32, hasRightChecksum: Bool) throws {
        var file = RecordFrame.encoded([UInt8](repeating: 7, count: 40), number: 1, segment: 1, offset: 0)
        var fields = ByteWriter()
        fields.write(length)
        file.replaceSubrange(0..<4, with: fields.bytes)
        if hasRightChecksum {
            // No disk causes this by chance. It shows that a right checksum isn't enough to trust the length.
            var index = ByteWriter()
            index.write(UInt64(1))
            index.write(UInt64(0))
            var checksum = ByteWriter()
            checksum.write(Checksum.of(file[0..<12], seed: Checksum.of(index.bytes)))
            file.replaceSubrange(12..<16, with: checksum.bytes)
        }
        switch RecordFrame.read(file, at: 0, segment: 1) {
        case .damaged: break
        case .torn: #expect(hasRightChecksum)
        case .frame, .end: Issue.record("a frame of \(length) bytes")
        }
    }

    @Test(
        "a damaged count or length in a record allocates no more memory than the frame's size",
        arguments: [3, 1 << 20, 1 << 40, .max] as [UInt64])
    func damagedCounts(count: UInt64) {
        var entries = ByteWriter()
        entries.write(UInt8(3))
        entries.writeVarint(1)
        entries.writeVarint(count)
        entries.bytes += [1, 0]
        #expect(throws: ByteReadingError.truncated) { try Record.all(in: entries.bytes[...]) }
        var command = ByteWriter()
        command.write(UInt8(3))
        command.bytes += [1, 1, 1, 1]
        command.writeVarint(count)
        command.bytes += [7]
        #expect(throws: ByteReadingError.truncated) { try Record.all(in: command.bytes[...]) }
        var disk = MemoryDisk()
        disk.files["log-00000001"] = .init(bytes: RecordFrame.encoded(entries.bytes, number: 1, segment: 1, offset: 0))
        #expect(throws: StorageError.self) { try LogOnDisk.open(on: disk) }
    }

    @Test("a deleted file of the log is detected, whichever it is")
    func deleted() throws {
        var (log, _) = try LogOnDisk.open(on: MemoryDisk(), segmentBytesMax: 100)
        for number in 1...6 as ClosedRange<UInt64> { try log.appendAndSync([write(number, "value \(number)")]) }
        #expect(log.disk.files.count >= 3)
        for name in log.disk.files.keys {
            var disk = log.disk
            disk.files[name] = nil
            let error = #expect(throws: StorageError.self) { try LogOnDisk.open(on: disk) }
            guard case .damaged(let file, _, _)? = error else {
                Issue.record("\(name)")
                continue
            }
            #expect(file == "disk/" + name)
        }
    }

    @Test("a deleted newest file is detected even if the previous file had lost the note that another follows")
    func deletedAfterCrash() throws {
        var (log, _) = try LogOnDisk.open(on: MemoryDisk(), segmentBytesMax: 100)
        for number in 1...3 as ClosedRange<UInt64> { try log.appendAndSync([write(number, "value \(number)")]) }
        let segments = try Segment.all(on: log.disk)
        let (former, newest) = (segments[segments.count - 2], segments[segments.count - 1])
        let note = try #require(former.frames.last)
        #expect(note.records == [.continued])
        try log.disk.writeZeros(note.offset..<note.offset + note.size, to: former.name)
        var disk = try LogOnDisk.open(on: log.disk).log.disk
        #expect(throws: Never.self) { try LogOnDisk.open(on: disk) }
        disk.files[newest.name] = nil
        #expect(throws: StorageError.self) { try LogOnDisk.open(on: disk) }
    }

    @Test("a log file is rejected unless it begins where the previous one ends")
    func gapsAndOverlaps() throws {
        let (log, recovered) = try log(ofLength: 512)
        let state = recovered.hardState
        let last = LogIndex(1)
        let right = SegmentStart(segment: 2, frame: 3, hardState: state, base: .zero, last: last, length: 0)
        func open(_ start: SegmentStart) throws -> [Entry] {
            var writer = ByteWriter()
            writer.write(Record.start(start))
            var disk = log.disk
            disk.files["log-00000002"] = .init(
                bytes: RecordFrame.encoded(writer.bytes, number: start.frame, segment: 2, offset: 0))
            return try LogOnDisk.open(on: disk).recovered.entries
        }
        #expect(try open(right) == recovered.entries)
        var wrong = [right, right, right, right, right, right]
        wrong[0].last = last.next
        wrong[1].last = .zero
        wrong[2].frame = 4
        wrong[3].frame = 2
        wrong[4].segment = 3
        wrong[5].hardState = HardState(term: state.term.next)
        for start in wrong {
            do {
                _ = try open(start)
                Issue.record("opened: \(start)")
            } catch StorageError.damaged(let file, let offset, let reason) {
                #expect(file == "disk/log-00000002")
                #expect(offset == 0)
                #expect(!reason.isEmpty)
            }
        }
        var copied = log.disk
        copied.files["log-00000002"] = copied.files["log-00000001"]
        #expect(throws: StorageError.self) { try LogOnDisk.open(on: copied) }
    }

    @Test("an identity of a later format is rejected with its version number")
    func laterIdentity() {
        var disk = MemoryDisk()
        disk.files["identity"] = .init(bytes: RecordFrame.encoded([9, 0, 0], number: 0, segment: 0, offset: 0))
        #expect(throws: StorageError.unknownVersion(file: "disk/identity", version: 9)) {
            try Identity.read(from: disk)
        }
    }
}

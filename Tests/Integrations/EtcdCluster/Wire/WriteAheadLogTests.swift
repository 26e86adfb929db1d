import Effort
import TestSupport
import ByteCoding
import Platform
import RaftCore
import RaftStorage
import Testing

@testable import EtcdCluster

@Suite("etcd's write-ahead log")
struct WriteAheadLogTests {
    /// A member's log of 27 entries, followed by zeros. The member was killed and restarted in between.
    private static let captured = Captured.file("log.wal")

    @Test("all entries in the log of a real member are decoded")
    func capturedLog() {
        var decoder = WriteAheadLogDecoder()
        let records = decoder.read(Self.captured).records
        #expect(records.first == .metadata(member: 0x4579_a26d_a22b_3e9a, cluster: 0x6ec7_35e2_cca2_cecd))
        #expect(records.last == .state(term: 3, vote: 0x4579_a26d_a22b_3e9a, commit: 27))
        #expect(records.contains(.snapshot(index: 0, term: 0)))
        #expect(records.entries.map(\.index) == Array(1...27))
        #expect(
            records.entries.map { EntryContent($0).description } == [
                "add member n1", "no-op", "name n1", "cluster version 3.4", "put x 1", "put \"hello world\" \"ä\\n\"",
                "txn: put x 2, get x if x = 1 and version(y) = 0, else delete x", "put a1 1", "put a2 2", "delete a…b",
                "delete x", "delete x…", "compact 5", "lease grant 3e9aa2879e7f080f (60 s)", "put leased v",
                "lease revoke 3e9aa2879e7f080f", "put --ignore-value z", "put z 1", "put --ignore-value z", "alarm",
                "role add", "add learner 5fb1bfb12b94a4b2", "update member 5fb1bfb12b94a4b2",
                "remove member 5fb1bfb12b94a4b2", "no-op", "name n1", "put after restart",
            ])
    }

    @Test("a log that is written up to any byte yields complete records, and the others later", .long)
    func everyByte() {
        var whole = WriteAheadLogDecoder()
        let all = whole.read(Self.captured)
        let wrong = (0..<all.count).filter { place in
            var decoder = WriteAheadLogDecoder()
            let zeros = [UInt8](repeating: 0, count: Self.captured.count - place)
            let first = decoder.read(Self.captured[..<place] + zeros)
            let rest = decoder.read(Array(Self.captured[first.count...]))
            return first.records + rest.records != all.records
        }
        #expect(wrong == [])
    }

    @Test("a reader follows a member from file to file")
    func files() throws {
        let directory = try TemporaryDirectory()
        var reader = WriteAheadLogReader(directory: directory.path)
        #expect(reader.read().isEmpty)
        var log = LogWriter()
        var end = try directory.create("0000000000000000-0000000000000000.wal", log.start())
        try end.write(log.entry(1))
        #expect(reader.read().entries.map(\.index) == [1])
        #expect(reader.read().isEmpty)
        // etcd cuts the file while some records are still in its own buffer.
        try end.cut()
        #expect(reader.read().isEmpty)
        try end.write(log.entry(2))
        // The next file is created under another name.
        var next = try directory.create("1.tmp", log.start())
        try next.write(log.entry(3))
        #expect(reader.read().entries.map(\.index) == [2])
        try directory.rename(&next, "0000000000000001-0000000000000003.wal")
        #expect(reader.read().entries.map(\.index) == [3])
        try next.write(log.entry(4))
        #expect(reader.read().entries.map(\.index) == [4])
    }

    @Test("records that are written to a file's end just before the next file exists are read")
    func lateRecords() throws {
        let directory = try TemporaryDirectory()
        var reader = WriteAheadLogReader(directory: directory.path)
        var log = LogWriter()
        var end = try directory.create("0000000000000000-0000000000000000.wal", log.start())
        try end.cut()
        #expect(reader.read().entries.isEmpty)
        try end.write(log.entry(1))
        _ = try directory.create("0000000000000001-0000000000000002.wal", log.start() + log.entry(2))
        // The reader reached the file's end before all this, and now looks for the next file.
        let isThere = reader.openNextFile()
        #expect(isThere)
        #expect(reader.read().entries.map(\.index) == [1, 2])
    }

    @Test("a partly written record is replaced after a restart")
    func tornRecord() throws {
        let directory = try TemporaryDirectory()
        var reader = WriteAheadLogReader(directory: directory.path)
        var log = LogWriter()
        var end = try directory.create("0000000000000000-0000000000000000.wal", log.start())
        try end.write(log.entry(1))
        var abandoned = log
        try end.write(Array(abandoned.entry(2, data: [UInt8](repeating: 7, count: 10_000)).prefix(5_000)))
        #expect(reader.read().entries.map(\.index) == [1])
        #expect(reader.read().isEmpty)
        end.offset -= 5_000
        try end.write(log.entry(2) + [UInt8](repeating: 0, count: 5_000))
        #expect(reader.read().entries == [RaftEntry(term: 1, index: 2)])
    }

    @Test("a reader that starts late begins with the first file that still exists")
    func deletedFiles() throws {
        let directory = try TemporaryDirectory()
        var log = LogWriter()
        _ = log.entry(1)
        _ = try directory.create("0000000000000007-0000000000000002.wal", log.start() + log.entry(2))
        var reader = WriteAheadLogReader(directory: directory.path)
        #expect(reader.read().entries.map(\.index) == [2])
    }

    @Test("a complete record that can't be decoded is skipped")
    func unreadableRecord() {
        var log = LogWriter()
        var decoder = WriteAheadLogDecoder()
        let bytes = log.start() + log.record(type: 2, data: [0xff]) + log.record(type: 77, data: [1]) + log.entry(1)
        #expect(decoder.read(bytes).records.entries.map(\.index) == [1])
    }

    @Test("one call reads only a part of a long log, but large entries completely")
    func longLog() throws {
        let directory = try TemporaryDirectory()
        var log = LogWriter()
        var end = try directory.create("0000000000000000-0000000000000000.wal", log.start())
        let data = [UInt8](repeating: 7, count: 3 << 20)
        for index in 1...4 { try end.write(log.entry(UInt64(index), data: data)) }
        var reader = WriteAheadLogReader(directory: directory.path)
        var entries = reader.read().entries
        #expect(!entries.isEmpty)
        #expect(entries.count < 4)
        for _ in 0..<4 { entries += reader.read().entries }
        #expect(entries.map(\.index) == [1, 2, 3, 4])
        #expect(entries.allSatisfy { $0.data == data })
    }

    @Test("random bytes cause no crash")
    func randomBytes() {
        var random = Generator(seed: 1)
        var lengths: Set<Int> = []
        for _ in 0..<2_000 {
            var bytes = Self.captured
            for _ in 0..<Int.random(in: 1..<4, using: &random) {
                bytes[Int.random(in: bytes.indices, using: &random)] = UInt8.random(in: 0...255, using: &random)
            }
            var decoder = WriteAheadLogDecoder()
            let result = decoder.read(bytes)
            #expect(result.count <= bytes.count)
            lengths.insert(result.count)
        }
        // A wrong byte ends the log at its place.
        #expect(lengths.count > 20)
    }
}

extension [WriteAheadLogRecord] {
    /// The entries among the records.
    fileprivate var entries: [RaftEntry] {
        compactMap { if case .entry(let entry) = $0 { entry } else { nil } }
    }
}

import Effort
import RaftCore
import Testing

@testable import RaftStorage

private typealias LogOnDisk = WriteAheadLog<MemoryDisk>

private func write(_ first: UInt64, zeros count: Int) -> Write {
    Write(
        number: 1, hardState: nil, first: LogIndex(first),
        entries: [Entry(term: Term(1), payload: .command([UInt8](repeating: 0, count: count)))])
}

/// The markers that distinguish a value of zeros from a sector that wasn't written.
struct SegmentFormatTests {
    @Test("values of any size come back, and none fills a sector with zeros")
    func roundTrip() throws {
        var (log, _) = try LogOnDisk.open(on: MemoryDisk())
        let writes = (Array(470...530) + Array(990...1_040) + [100_000]).enumerated().map {
            write(UInt64($0 + 1), zeros: $1)
        }
        for write in writes { try log.appendAndSync([write]) }
        #expect(try LogOnDisk.open(on: log.disk).recovered.entries == writes.flatMap(\.entries))
        let bytes = try #require(log.disk.files["log-00000001"]?.bytes)
        #expect(
            stride(from: 512, to: bytes.count, by: 512).allSatisfy {
                bytes[$0...].prefix(512).contains { $0.nonzeroBitCount > 1 }
            })
    }

    @Test(
        "a flipped bit in a last frame of zeros is damage, and only the older format takes it for a torn write", .long)
    func flippedBit() throws {
        for format in [SegmentFormat.marked, .plain] {
            var (log, _) = try LogOnDisk.open(on: MemoryDisk(), format: format)
            let start = try #require(log.disk.files["log-00000001"]?.bytes.count)
            try log.appendAndSync([write(1, zeros: 2_048)])
            let end = try #require(log.disk.files["log-00000001"]?.bytes.count)
            let repairs = (start..<end).compactMap { offset in
                var flipped = log.disk
                flipped.files["log-00000001"]?.bytes[offset] ^= 1
                return try? LogOnDisk.open(on: flipped).recovered.repairs.first
            }
            #expect(repairs.isEmpty == (format == .marked))
            #expect(
                repairs.allSatisfy { $0.sentence.contains("after entry 0") && $0.sentence.contains("older version") })
        }
    }

    @Test("an older log continues in a new file, wherever it ends and whenever the power fails")
    func migration() throws {
        for zeros in stride(from: 380, through: 480, by: 16) {
            var (old, _) = try LogOnDisk.open(on: MemoryDisk(), format: .plain)
            try old.appendAndSync([write(1, zeros: zeros)])
            for failsAfter in 0..<14 {
                let disk = SharedDisk()
                disk.memory = old.disk.afterPowerCut()
                disk.memory.failsAfter = failsAfter
                _ = try? WriteAheadLog.open(on: disk)
                var (log, recovered) = try LogOnDisk.open(on: disk.memory.afterPowerCut())
                #expect(recovered.entries == write(1, zeros: zeros).entries)
                try log.appendAndSync([write(2, zeros: 2_048)])
                #expect(try Segment.all(on: log.disk).map(\.format) == [.plain, .marked])
                #expect(try LogOnDisk.open(on: log.disk).recovered.entries.count == 2)
            }
        }
    }

    @Test("the cluster ID outlives the file in which it was written")
    func clusterID() throws {
        var (log, _) = try LogOnDisk.open(on: MemoryDisk(), segmentBytesMax: 100)
        try log.append([write(1, zeros: 200)], clusterID: ClusterID(random: 42))
        try log.sync()
        #expect(try Segment.all(on: log.disk).last?.frames.first?.records.last == .clusterID(ClusterID(random: 42)))
        #expect(try LogOnDisk.open(on: log.disk).recovered.clusterID == ClusterID(random: 42))
    }
}

import Effort
import RaftCore
import Testing

@testable import RaftStorage

/// A survivor that becomes the only member of a new cluster.
struct SalvageTests {
    private let entries = [Entry(term: Term(3), payload: .command([1])), Entry(term: Term(3), payload: .noop)]

    private func survivor() throws -> SharedDisk {
        let disk = SharedDisk()
        let identity = Identity(
            cluster: 7, node: NodeID(2), incarnation: .first, configuration: Configuration(count: 3))
        var (_, log, _) = try identity.open(disk)
        try log.appendAndSync([
            Write(number: 1, hardState: HardState(term: Term(4)), first: LogIndex(1), entries: entries)
        ])
        return disk
    }

    @Test("after a power cut at any step, the node is wholly in the old cluster or wholly in the new one")
    func powerCut() throws {
        var outcomes: Set<Int> = []
        for failsAfter in 0..<12 {
            let disk = try survivor()
            let salvage = try #require(try Salvage(reading: disk))
            disk.memory.failsAfter = failsAfter
            let isDone = (try? salvage.carryOut(on: disk, random: 42)) != nil
            let after = try #require(try Salvage(reading: disk.memory.afterPowerCut()))
            let isNew = after.members == salvage.newMembers
            #expect(isNew || !isDone)
            #expect(after.recovered.clusterID.isBound == isNew)
            #expect(after.recovered.hardState.term == Term(isNew ? 5 : 4))
            #expect(after.recovered.entries.starts(with: entries))
            outcomes.insert(after.members.members.count)
        }
        #expect(outcomes == [1, 3])
    }

    @Test(
        "the entries before any damage are rescued, and no power cut leaves a shorter log in the old cluster",
        arguments: Effort.sample(of: 2...12))
    func damage(entry: Int) throws {
        for failsAfter in 0..<40 {
            let disk = SharedDisk()
            let identity = Identity(
                cluster: 7, node: NodeID(2), incarnation: .first, configuration: Configuration(count: 3))
            var (_, log, _) = try identity.open(disk, segmentBytesMax: 300)
            let all = (1...12).map {
                Entry(term: Term(1), payload: .command(Array(repeating: UInt8(100 + $0), count: 40)))
            }
            for (number, entry) in zip(UInt64(1)..., all) {
                try log.appendAndSync([
                    Write(
                        number: number, hardState: HardState(term: Term(1)), first: LogIndex(number), entries: [entry])
                ])
            }
            for (name, file) in disk.memory.files {
                guard let range = file.bytes.firstRange(of: Array(repeating: UInt8(100 + entry), count: 9)) else {
                    continue
                }
                disk.memory.files[name]?.bytes[range.lowerBound] ^= 1
            }
            let salvage = try #require(try Salvage(reading: disk))
            #expect(salvage.damage != nil && salvage.recovered.entries == Array(all.prefix(entry - 1)))
            disk.memory.failsAfter = failsAfter
            _ = try? salvage.carryOut(on: disk, random: 42)
            let after = disk.memory.afterPowerCut()
            #expect((try? identity.open(after))?.recovered.clusterID.isBound != false)
            let repeated = try #require(try Salvage(reading: after)).carryOut(on: after, random: 44)
            #expect(try identity.open(repeated).recovered.entries.starts(with: all.prefix(entry - 1)))
        }
    }

    @Test("a compacted log is rescued up to its damage, or at least up to its snapshot", arguments: [0, 10, 11, 12])
    func damageAfterSnapshot(entry: UInt64) throws {
        let disk = SharedDisk()
        let identity = Identity(
            cluster: 7, node: NodeID(2), incarnation: .first, configuration: Configuration(count: 3))
        var (_, log, _) = try identity.open(disk, segmentBytesMax: 300)
        func command(_ index: UInt64) -> [UInt8] { Array(repeating: UInt8(100 + index), count: 40) }
        for index in UInt64(1)...12 {
            let entries = [Entry(term: Term(1), payload: .command(command(index)))]
            try log.appendAndSync([
                Write(number: index, hardState: HardState(term: Term(1)), first: LogIndex(index), entries: entries)
            ])
        }
        let last = LogPosition(term: Term(1), index: LogIndex(8))
        let metadata = SnapshotMetadata(last: last, configuration: identity.configuration)
        var writer = try SnapshotWriter(metadata, to: &log.disk, as: SnapshotFile.draft)
        _ = try writer.finish(on: &log.disk)
        _ = try log.adoptDraft(upTo: last)
        try log.appendAndSync([Write(number: 13, hardState: nil, base: last, first: LogIndex(13), entries: [])])
        try #require(disk.memory.files["log-00000001"] == nil)
        // Entry 0 stands for the beginning of every file.
        for (name, file) in disk.memory.files where name.hasPrefix("log-") {
            let offset = entry == 0 ? 10 : file.bytes.firstRange(of: command(entry).prefix(9))?.lowerBound
            if let offset { disk.memory.files[name]?.bytes[offset] ^= 1 }
        }
        try #require(try Salvage(reading: disk)).carryOut(on: disk, random: 42)
        // The new members take the place of the first lost entry.
        #expect(try identity.open(disk).recovered.log.lastIndex == LogIndex(max(entry, 9)))
    }

    @Test("the preview changes nothing, not even a torn end")
    func preview() throws {
        let disk = try survivor()
        disk.memory.files["log-00000001"]?.bytes += [UInt8](repeating: 0, count: 600) + [1]
        let before = disk.memory.files
        #expect(try Salvage(reading: disk)?.recovered.repairs.count == 1)
        #expect(disk.memory.files == before)
    }
}

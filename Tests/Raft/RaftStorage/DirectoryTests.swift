import TestSupport
import Platform
import RaftCore
import RaftStorage
import Testing

private func identity(_ node: Int, cluster: UInt64 = 7, incarnation: Incarnation = .first) -> Identity {
    Identity(cluster: cluster, node: NodeID(node), incarnation: incarnation, configuration: Configuration(count: 3))
}

struct DirectoryTests {
    @Test("a log in a real directory can be reopened")
    func roundTrip() throws {
        let directory = try TemporaryDirectory()
        let entries = (1...100).map { Entry(term: Term(2), payload: .command(Array("value \($0)".utf8))) }
        do {
            var (log, _) = try WriteAheadLog.open(on: try DirectoryDisk(path: directory.path), segmentBytesMax: 1_000)
            for (index, entry) in entries.enumerated() {
                let first = LogIndex(UInt64(index + 1))
                try log.appendAndSync([
                    Write(
                        number: 1, hardState: HardState(term: Term(2), vote: NodeID(1)), first: first, entries: [entry])
                ])
            }
        }
        let disk = try DirectoryDisk(path: directory.path)
        let (_, recovered) = try WriteAheadLog.open(on: disk)
        #expect(recovered.entries == entries)
        #expect(recovered.hardState == HardState(term: Term(2), vote: NodeID(1)))
        #expect(try disk.names().count > 3)
    }

    @Test("data can be written over zeros, and the file keeps its length")
    func preallocate() throws {
        let directory = try TemporaryDirectory()
        let disk = try DirectoryDisk(path: directory.path)
        try disk.create("file")
        try disk.write([1, 2, 3], to: "file", at: 0)
        try disk.writeZeros(3..<10_000, to: "file")
        try disk.write([4, 5], to: "file", at: 3)
        try disk.sync("file")
        #expect(try disk.contents(of: "file") == [1, 2, 3, 4, 5] + [UInt8](repeating: 0, count: 9_995))
    }

    @Test("a directory that is in use is rejected, and free again afterwards")
    func locked() throws {
        let directory = try TemporaryDirectory()
        do {
            let disk = try DirectoryDisk(path: directory.path)
            #expect(throws: StorageError.inUse(path: directory.path)) { try DirectoryDisk(path: directory.path) }
            #expect(disk.path == directory.path)
        }
        #expect(throws: Never.self) { try DirectoryDisk(path: directory.path) }
    }

    @Test("a deleted file or lock is detected, although it can still be written")
    func deleted() throws {
        let directory = try TemporaryDirectory()
        let disk = try DirectoryDisk(path: directory.path)
        try disk.create("file")
        try disk.write([1], to: "file", at: 0)
        try disk.sync("file")
        #expect(throws: Never.self) { try disk.checkIsThere() }
        unlink(directory.path + "/file")
        try disk.write([2], to: "file", at: 1)
        try disk.sync("file")
        let file = #expect(throws: StorageError.self) { try disk.checkIsThere() }
        #expect(file?.description.contains(directory.path + "/file") == true)
        unlink(directory.path + "/lock")
        let lock = #expect(throws: StorageError.self) { try disk.checkIsThere() }
        #expect(lock?.description.contains(directory.path + "/lock") == true)
    }

    @Test("the error for a directory that can't be created has its path and the system's reason")
    func impossible() {
        #expect(
            throws: StorageError.system(
                operation: "create the directory", path: "/proc/none/n1", reason: "No such file or directory")
        ) { try DirectoryDisk(path: "/proc/none/n1") }
    }

    @Test("a full device causes an error with the file and the reason")
    func full() throws {
        guard access("/dev/full", W_OK) == 0 else { return }
        let directory = try TemporaryDirectory()
        let path = directory.path + "/log-00000001"
        symlink("/dev/full", path)
        #expect(throws: StorageError.system(operation: "write", path: path, reason: "No space left on device")) {
            try DirectoryDisk(path: directory.path).write([1], to: "log-00000001", at: 0)
        }
    }
}

struct IdentityTests {
    @Test("a new disk gets its node's identity and keeps it")
    func claim() throws {
        var disk = MemoryDisk()
        #expect(try Identity.read(from: disk) == nil)
        try identity(2).claim(&disk)
        #expect(try Identity.read(from: disk) == identity(2))
        try identity(2).claim(&disk)
    }

    @Test("a disk of another node or another cluster is rejected")
    func foreign() throws {
        var disk = MemoryDisk()
        try identity(2).claim(&disk)
        let node = #expect(throws: StorageError.self) { try identity(1).claim(&disk) }
        #expect(node?.description.contains("n2") == true)
        let cluster = #expect(throws: StorageError.self) { try identity(2, cluster: 8).claim(&disk) }
        #expect(cluster?.description.contains("another cluster") == true)
    }

    @Test("the known logs follow the identity as earlier versions wrote it, and damage to them is reported")
    func knownLogs() throws {
        let directory = try TemporaryDirectory()
        var disk = try DirectoryDisk(path: directory.path)
        var own = identity(1)
        try own.write(to: &disk)
        let earlier = try disk.contents(of: "identity")
        own.knownLogs = KnownLogs([.init(id: NodeID(2), incarnation: Incarnation(9))])
        try own.write(to: &disk)
        #expect(try Identity.read(from: disk) == own)
        let contents = try disk.contents(of: "identity")
        #expect(contents.starts(with: earlier))
        try disk.write([0], to: "identity", at: contents.count - 1)
        #expect(throws: StorageError.self) { try Identity.read(from: disk) }
    }

    @Test("a log without an identity is rejected, because it could belong to any node")
    func missing() throws {
        var (log, _) = try WriteAheadLog.open(on: MemoryDisk())
        try log.sync()
        var disk = log.disk
        #expect(throws: StorageError.self) { try identity(1).claim(&disk) }
    }

    @Test("an unfinished identity is ignored, and a damaged one is rejected")
    func unfinished() throws {
        var disk = MemoryDisk()
        disk.files["identity.new"] = .init(bytes: [1, 2, 3])
        try identity(3).claim(&disk)
        #expect(try Identity.read(from: disk) == identity(3))
        for index in disk.files["identity"]?.bytes.indices ?? 0..<0 {
            var damaged = disk
            damaged.files["identity"]?.bytes[index] ^= 4
            #expect(throws: StorageError.self) { try Identity.read(from: damaged) }
        }
    }

    @Test("if creating the identity fails at any point, it can be created again")
    func failsAnywhere() throws {
        for failsAfter in 0..<6 {
            var disk = MemoryDisk()
            disk.failsAfter = failsAfter
            _ = try? identity(1).claim(&disk)
            disk.failsAfter = nil
            try identity(1).claim(&disk)
            #expect(try Identity.read(from: disk) == identity(1))
        }
    }
}

import TestSupport
import ByteCoding
import RaftStorage

@testable import EtcdCluster

/// Creates the bytes of a log like etcd.
struct LogWriter {
    private var checksum: UInt32 = 0

    /// The start of a file: the checksum so far, and the IDs of the member and the cluster.
    mutating func start() -> [UInt8] { record(type: 4, data: []) + record(type: 1, data: [0x08, 1, 0x10, 2]) }

    /// An entry of term 1.
    mutating func entry(_ index: UInt64, data: [UInt8] = []) -> [UInt8] {
        record(type: 2, data: RaftEntry(term: 1, index: index, data: data).encoded())
    }

    mutating func record(type: UInt64, data: [UInt8]) -> [UInt8] {
        checksum = Checksum.of(data, seed: checksum)
        var record = ByteWriter()
        record.writeField(1, type)
        record.writeField(2, UInt64(checksum))
        if !data.isEmpty { record.writeField(3, data) }
        let padding = (8 - record.bytes.count % 8) % 8
        var frame = ByteWriter()
        frame.write(UInt64(record.bytes.count) | (padding == 0 ? 0 : UInt64(0x80 | padding) << 56))
        return frame.bytes + record.bytes + [UInt8](repeating: 0, count: padding)
    }
}

extension TemporaryDirectory {
    /// Creates a file of zeros that begins with `bytes`.
    func create(_ name: String, _ bytes: [UInt8]) throws -> LogEnd {
        let disk = DirectoryDisk(sharing: path)
        try disk.create(name)
        try disk.truncate(name, to: 64 << 20)
        var end = LogEnd(disk: disk, name: name)
        try end.write(bytes)
        return end
    }

    func rename(_ end: inout LogEnd, _ name: String) throws {
        try end.disk.rename(end.name, to: name)
        end.name = name
    }
}

/// The end of a log file, where records are written.
struct LogEnd {
    let disk: DirectoryDisk
    var name: String
    var offset = 0

    mutating func write(_ bytes: [UInt8]) throws {
        try disk.write(bytes, to: name, at: offset)
        offset += bytes.count
    }

    /// Removes the zeros after the records.
    func cut() throws { try disk.truncate(name, to: offset) }
}

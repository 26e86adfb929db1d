import CZlib

/// Packs files into a zip archive, without compression (PKWARE's APPNOTE, 4.3).
struct ZipWriter {
    private var members: [UInt8] = []
    private var directory: [UInt8] = []
    private(set) var count = 0

    /// More files need the format Zip64.
    static let countMax = 0xfffe

    mutating func add(_ name: String, contents: [UInt8]) {
        let checksum = Int(crc32(0, contents, uInt(contents.count)))
        // Version 2.0, a name in UTF-8, no compression, and midnight of 1 January 1980.
        let header =
            fields(2, 20, 0x800, 0, 0, 0x21) + fields(4, checksum, contents.count, contents.count)
            + fields(2, name.utf8.count, 0)
        // It says that it comes from Unix, with a file's mode, because unzip takes other names for a code page of DOS.
        directory += fields(4, 0x0201_4b50) + fields(2, 0x300 + 20) + header
        directory += fields(2, 0, 0, 0) + fields(4, 0o100600 << 16, members.count) + Array(name.utf8)
        members += fields(4, 0x0403_4b50) + header + Array(name.utf8) + contents
        count += 1
    }

    var bytes: [UInt8] {
        let end = fields(4, 0x0605_4b50) + fields(2, 0, 0, count, count) + fields(4, directory.count, members.count)
        return members + directory + end + fields(2, 0)
    }

    /// Returns numbers of the same length, each with its lowest byte first.
    private func fields(_ length: Int, _ numbers: Int...) -> [UInt8] {
        numbers.flatMap { number in (0..<length).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) } }
    }
}

import CommandLineIO
import CZlib
import Essentials
import KeyValue

/// The files in a zip archive (PKWARE's APPNOTE, 4.3). Nothing is unpacked to the disk, so no name can reach a file.
struct ZipArchive {
    struct Member {
        var name: String
        /// False if the name has other bytes than those of UTF-8. Each of them then appears as in `\x81`.
        var isNameUTF8: Bool
        /// The size after unpacking, as the archive claims it.
        var size: Int
        fileprivate var method: Int
        fileprivate var isEncrypted: Bool
        fileprivate var checksum: Int
        fileprivate var packedSize: Int
        fileprivate var offset: Int
    }

    private let data: Data
    private(set) var members: [Member] = []

    private static let damaged = Failure("the archive is cut off or damaged: download it again")
    static let membersMax = 100_000
    /// The size of the largest member that is unpacked.
    private static let memberBytesMax = 256 << 20
    /// The value of a field whose real value is in a record of Zip64.
    private static let elsewhere = 0xffff_ffff

    static func isArchive(_ data: some Collection<UInt8>) -> Bool {
        data.starts(with: [0x50, 0x4b, 3, 4]) || data.starts(with: [0x50, 0x4b, 5, 6])
    }

    init(_ data: Data) throws(Failure) {
        self.data = data
        // A comment of up to 65,535 bytes follows the last record.
        let places = stride(from: data.count - 22, through: max(0, data.count - 22 - 0xffff), by: -1)
        guard let end = places.first(where: { (try? number(4, at: $0)) == 0x0605_4b50 }) else { throw Self.damaged }
        var (count, place) = (try number(2, at: end + 10), try number(4, at: end + 16))
        if (try? number(4, at: end - 20)) == 0x0706_4b50 {
            let record = try number(8, at: end - 12)
            (count, place) = (try number(8, at: record + 32), try number(8, at: record + 48))
        }
        guard count <= Self.membersMax else {
            throw Failure("the archive has more than \(Self.membersMax) files: grade it in parts")
        }
        for _ in 0..<count { members.append(try member(at: &place)) }
    }

    /// Reads a record of the central directory.
    private func member(at place: inout Int) throws(Failure) -> Member {
        guard try number(4, at: place) == 0x0201_4b50 else { throw Self.damaged }
        var name = try bytes(number(2, at: place + 28), at: place + 46)
        var sizes = [try number(4, at: place + 24), try number(4, at: place + 20), try number(4, at: place + 42)]
        var extra = place + 46 + name.count
        let end = try extra + number(2, at: place + 30)
        while extra + 4 <= end {
            // The name in UTF-8. It is outdated if its checksum of the other name differs (4.6.9).
            if try number(2, at: extra) == 0x7075, case let length = try number(2, at: extra + 2), length > 5,
                try number(4, at: extra + 5) == crc32(0, name, uInt(name.count))
            {
                name = try bytes(length - 5, at: extra + 9)
            }
            if try number(2, at: extra) == 1 {
                for (order, index) in sizes.indices.filter({ sizes[$0] == Self.elsewhere }).enumerated() {
                    sizes[index] = try number(8, at: extra + 4 + 8 * order)
                }
            }
            extra += try 4 + number(2, at: extra + 2)
        }
        // Some programs of Windows divide a path by backslashes.
        name.replace([UInt8(ascii: "\\")], with: [UInt8(ascii: "/")])
        let member = Member(
            name: ByteText.text(of: name), isNameUTF8: String(validating: name, as: UTF8.self) != nil, size: sizes[0],
            method: try number(2, at: place + 10), isEncrypted: try number(2, at: place + 8) & 1 == 1,
            checksum: try number(4, at: place + 16), packedSize: sizes[1], offset: sizes[2])
        place = try end + number(2, at: place + 32)
        return member
    }

    /// Returns a member's bytes: at most as many as its ``Member/size``.
    func contents(of member: Member) throws(Failure) -> [UInt8] {
        guard !member.isEncrypted else { throw Failure("it has a password: pack it without one") }
        guard max(member.size, member.packedSize) <= Self.memberBytesMax else {
            throw Failure("it has more than \(Self.memberBytesMax >> 20) MiB: unpack the archive, and grade the folder")
        }
        let start = try member.offset + 30 + number(2, at: member.offset + 26) + number(2, at: member.offset + 28)
        let packed = try bytes(member.packedSize, at: start)
        let contents =
            switch member.method {
            case 0: packed
            case 8: try Self.inflated(packed, size: member.size)
            default: throw Failure("it is packed in an unusual way: unpack the archive, and grade the folder")
            }
        guard contents.count == member.size, crc32(0, contents, uInt(contents.count)) == member.checksum else {
            throw Self.damaged
        }
        return contents
    }

    /// Unpacks at most `size` bytes (RFC 1951).
    private static func inflated(_ packed: [UInt8], size: Int) throws(Failure) -> [UInt8] {
        var packed = packed
        var status = Z_OK
        // zlib needs a buffer even for an empty file.
        let contents = [UInt8](unsafeUninitializedCapacity: size + 1) { output, count in
            var stream = z_stream()
            packed.withUnsafeMutableBufferPointer { input in
                withUnsafeMutablePointer(to: &stream) { stream in
                    // A negative window size stands for data without a header.
                    status = inflateInit2_(stream, -MAX_WBITS, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
                    guard status == Z_OK else { return }
                    stream.pointee.next_in = input.baseAddress
                    stream.pointee.avail_in = uInt(input.count)
                    stream.pointee.next_out = output.baseAddress
                    stream.pointee.avail_out = uInt(size + 1)
                    status = inflate(stream, Z_FINISH)
                    inflateEnd(stream)
                }
            }
            count = Int(stream.total_out)
        }
        guard status == Z_STREAM_END else { throw damaged }
        return contents
    }

    private func bytes(_ count: Int, at place: Int) throws(Failure) -> [UInt8] {
        guard place >= 0, count <= data.count - place else { throw Self.damaged }
        return data.withUnsafeBytes { Array($0[place..<place + count]) }
    }

    /// Reads a number with its lowest byte first. No real size needs more than 48 bits, and sums of such can't overflow.
    private func number(_ length: Int, at place: Int) throws(Failure) -> Int {
        let value = try bytes(length, at: place).reversed().reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
        guard value < 1 << 48 else { throw Self.damaged }
        return Int(value)
    }
}

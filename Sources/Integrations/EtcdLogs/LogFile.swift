import CommandLineIO
import CZlib

/// The bytes of a log file, or of standard input for `-`. gzip is unpacked.
///
/// This calls `inflate`, because `gzread` silently skips what follows the packed data, and withholds the text before a
/// damage.
final class LogFile {
    private let file: InputFile
    /// The bytes that were read, but not used yet.
    private var input: ArraySlice<UInt8>
    private let isPacked: Bool
    /// zlib remembers the address of its stream.
    private let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
    /// A file can consist of several packed files.
    private var isBetweenFiles = true
    /// True if packed data is cut off or wrong.
    private(set) var isDamaged = false

    /// The first part must be large enough to show the form of the lines.
    private static let partSize = 1 << 16
    /// This size of the window stands for gzip's header.
    private static let gzipWindow = 16 + MAX_WBITS

    /// - Parameter name: The name in errors.
    init(_ path: String, named name: String) throws {
        file = try InputFile(path, named: name)
        input = try file.next()[...]
        isPacked = input.starts(with: [0x1f, 0x8b])
        stream.initialize(to: z_stream())
        inflateInit2_(stream, LogFile.gzipWindow, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
    }

    deinit {
        inflateEnd(stream)
        stream.deallocate()
    }

    /// Returns the next part; `nil` at the end.
    func next() throws -> [UInt8]? {
        var part: [UInt8] = []
        while part.count < LogFile.partSize, !isDamaged {
            if input.isEmpty { input = try file.next()[...] }
            // A power cut or an archive can leave zeros after a packed file.
            let zeros = isPacked && isBetweenFiles ? input.prefix { $0 == 0 }.count : 0
            if zeros > 0 {
                input.removeFirst(zeros)
            } else if input.isEmpty, isBetweenFiles {
                break
            } else {
                part += isPacked ? unpack() : take()
            }
        }
        return part.isEmpty ? nil : part
    }

    private func take() -> [UInt8] {
        defer { input = input.dropFirst(LogFile.partSize) }
        return Array(input.prefix(LogFile.partSize))
    }

    private func unpack() -> [UInt8] {
        var output = [UInt8](repeating: 0, count: LogFile.partSize)
        let status = output.withUnsafeMutableBufferPointer { output in
            input.withUnsafeMutableBufferPointer { input in
                stream.pointee.next_in = input.baseAddress
                stream.pointee.avail_in = uInt(input.count)
                stream.pointee.next_out = output.baseAddress
                stream.pointee.avail_out = uInt(output.count)
                return inflate(stream, Z_NO_FLUSH)
            }
        }
        input = input.suffix(Int(stream.pointee.avail_in))
        output.removeLast(Int(stream.pointee.avail_out))
        isBetweenFiles = status == Z_STREAM_END
        isDamaged = !isBetweenFiles && status != Z_OK
        if isBetweenFiles { inflateReset(stream) }
        return output
    }
}

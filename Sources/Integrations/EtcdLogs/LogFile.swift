import CZlib
import Platform
import Shell

/// The bytes of a log file, or of standard input for `-`. zlib unpacks gzip, and passes anything else on unchanged.
final class LogFile {
    private let file: gzFile
    private let name: String
    /// True if packed data is cut off or wrong.
    private(set) var isDamaged = false

    /// The first part must be large enough to show the form of the lines.
    private static let partSize = 1 << 16

    /// - Parameter name: The name in errors.
    init(_ path: String, named name: String) throws {
        self.name = name
        guard let file = path == "-" ? gzdopen(dup(STDIN_FILENO), "r") : gzopen(path, "re") else {
            throw Failure("can't read \(name): \(SystemError())")
        }
        self.file = file
    }

    deinit { gzclose(file) }

    /// Returns the next part; `nil` at the end.
    func next() throws -> [UInt8]? {
        var part = [UInt8](repeating: 0, count: LogFile.partSize)
        let count = Int(gzread(file, &part, UInt32(LogFile.partSize)))
        var status = Z_OK
        gzerror(file, &status)
        guard status != Z_ERRNO else { throw Failure("can't read \(name): \(SystemError())") }
        if status != Z_OK { isDamaged = true }
        return count > 0 ? Array(part[..<count]) : nil
    }
}

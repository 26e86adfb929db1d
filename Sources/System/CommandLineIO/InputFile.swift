import Platform

/// A file that is read in blocks, or standard input for `-`.
package final class InputFile {
    private let name: String
    private let file: Int32
    /// The size in bytes; `nil` for a pipe or a device.
    package let size: Int?
    /// The number of bytes that were read.
    package private(set) var offset = 0

    private static let blockSize = 1 << 20

    /// - Parameter name: What errors call the file, if not by its path.
    /// - Throws: ``Failure``. So do all functions.
    package init(_ path: String, named name: String? = nil) throws {
        let name = name ?? Files.name(of: path)
        self.name = name
        file = path == "-" ? STDIN_FILENO : open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { throw Failure("can't read \(name): \(SystemError())") }
        var status = stat()
        size = fstat(file, &status) == 0 && status.st_mode & S_IFMT == S_IFREG ? Int(status.st_size) : nil
    }

    deinit { if file > STDIN_FILENO { close(file) } }

    /// Returns the next block, which is empty at the end of the file.
    package func next() throws -> [UInt8] {
        let block = try [UInt8](unsafeUninitializedCapacity: InputFile.blockSize) { buffer, count in
            while count < InputFile.blockSize {
                let length = read(file, buffer.baseAddress?.advanced(by: count), InputFile.blockSize - count)
                if length < 0, errno == EINTR { continue }
                guard length >= 0 else { throw Failure("can't read \(name): \(SystemError())") }
                guard length > 0 else { return }
                count += length
            }
        }
        offset += block.count
        return block
    }

    /// Returns all remaining bytes, if the whole file has at most `max`.
    package func rest(max: Int) throws -> [UInt8] {
        var bytes: [UInt8] = []
        while Swift.max(size ?? 0, offset) <= max {
            let block = try next()
            bytes += block
            if block.count < InputFile.blockSize, offset <= max { return bytes }
        }
        throw Failure("\(name) has more than \(max >> 20) MiB, which is the limit: check that it is the right file")
    }
}

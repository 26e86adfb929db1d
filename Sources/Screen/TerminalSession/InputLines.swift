import Basics
import Platform

/// Standard input, read in lines.
struct InputLines {
    /// Whether the input has ended.
    private(set) var isAtEnd = false
    private var splitter = LineSplitter(bytesMax: 4 << 20)

    /// Returns the lines that have arrived. Doesn't block if standard input is readable. A line that is too long or not
    /// UTF-8 is `nil`.
    mutating func takeLines() -> [String?] {
        var buffer = [UInt8](repeating: 0, count: 65_536)
        let count = read(STDIN_FILENO, &buffer, buffer.count)
        if count < 0, errno == EINTR || errno == EAGAIN { return [] }
        if count <= 0 { isAtEnd = true }
        let lines = count > 0 ? splitter.lines(in: buffer[..<count]) : splitter.finish().map { [$0] } ?? []
        return lines.map { line in
            guard case .whole(let bytes) = line else { return nil }
            return String(validating: bytes, as: UTF8.self)
        }
    }
}

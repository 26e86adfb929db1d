import Platform
import Shell

/// The lines of a trace in UTF-8, a part at a time, so that memory doesn't grow with the file.
struct TraceLines {
    let file: InputFile
    /// True if the last line has no line break.
    private(set) var isUnfinished = false
    private let path: String
    /// The beginning of a line whose end wasn't read yet.
    private var rest: [UInt8] = []
    private var isAtEnd = false

    private static let lineBytesMax = 64 << 20
    /// A trace in UTF-16 is converted as a whole.
    private static let wideBytesMax = 512 << 20
    private static let lineBreak = UInt8(ascii: "\n")

    init(_ path: String) throws {
        self.path = path
        file = try InputFile(path)
    }

    /// Returns the next lines that aren't empty; `nil` at the end of the file.
    ///
    /// - Parameter line: The number of the next line, for errors.
    mutating func next(line: Int) throws -> [ArraySlice<UInt8>]? {
        while !isAtEnd {
            let block = try nextBlock()
            if block.isEmpty {
                isAtEnd = true
                isUnfinished = !rest.isEmpty
                return isUnfinished ? [rest[...]] : nil
            }
            let lines = complete(with: block)
            guard max(rest.count, lines.first?.count ?? 0) <= TraceLines.lineBytesMax else {
                throw Failure(
                    "\(path), line \(line) has more than \(TraceLines.lineBytesMax >> 20) MiB: a trace has one event a line"
                )
            }
            if !lines.isEmpty { return lines }
        }
        return nil
    }

    private func nextBlock() throws -> [UInt8] {
        let isFirst = file.offset == 0
        let block = try file.next()
        guard isFirst else { return block }
        if Files.isLittleEndianUTF16(block) != nil {
            return Files.inUTF8(try block + file.rest(max: TraceLines.wideBytesMax))
        }
        // Some editors begin a file with a byte order mark.
        return block.starts(with: [0xef, 0xbb, 0xbf]) ? Array(block.dropFirst(3)) : block
    }

    /// Returns the lines that end in `block`, and keeps what follows them.
    private mutating func complete(with block: [UInt8]) -> [ArraySlice<UInt8>] {
        var lines: [ArraySlice<UInt8>] = []
        var start = 0
        while let end = TraceLines.lineEnd(in: block, from: start) {
            let line = rest.isEmpty ? block[start..<end] : (rest + block[start..<end])[...]
            if !line.isEmpty { lines.append(line) }
            rest = []
            start = end + 1
        }
        rest += block[start...]
        return lines
    }

    /// This module isn't optimized, so the C library searches.
    private static func lineEnd(in block: [UInt8], from start: Int) -> Int? {
        block.withUnsafeBytes { bytes in
            guard let base = bytes.baseAddress, let found = memchr(base + start, Int32(lineBreak), bytes.count - start)
            else { return nil }
            return UnsafeRawPointer(found) - base
        }
    }
}

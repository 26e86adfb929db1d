import Basics
import CommandLineIO

/// The lines of a trace, a part at a time, so that memory doesn't grow with the file.
struct TraceLines {
    let file: InputFile
    /// True if the last line has no line break.
    private(set) var isUnfinished = false
    private let path: String
    private var splitter = LineSplitter(bytesMax: TraceLines.lineBytesMax)

    private static let lineBytesMax = 64 << 20

    init(_ path: String) throws {
        self.path = path
        file = try InputFile(path)
    }

    /// Returns the next lines that aren't empty; `nil` at the end of the file.
    ///
    /// - Parameter line: The number of the next line, for errors.
    mutating func next(line: Int) throws -> [[UInt8]]? {
        guard let block = try nextBlock() else {
            guard case .whole(let last)? = splitter.finish() else { return nil }
            isUnfinished = true
            return [last]
        }
        var lines: [[UInt8]] = []
        for next in splitter.lines(in: block) {
            guard case .whole(let bytes) = next else {
                let limit = "\(TraceLines.lineBytesMax >> 20) MiB"
                throw Failure(
                    "\(path), line \(line + lines.count) has more than \(limit): a trace has one event a line")
            }
            if !bytes.isEmpty { lines.append(bytes) }
        }
        return lines
    }

    private func nextBlock() throws -> ArraySlice<UInt8>? {
        let isFirst = file.offset == 0
        let block = try file.next()
        guard isFirst else { return block.isEmpty ? nil : block[...] }
        guard !Files.isUTF16(block) else { throw Failure.notUTF8(path) }
        // Some editors begin a file with a byte order mark.
        return block.isEmpty ? nil : block.trimmingPrefix([0xef, 0xbb, 0xbf])
    }
}

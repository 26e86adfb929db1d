/// Splits a stream of bytes into lines, wherever its blocks end.
package struct LineSplitter {
    package enum Line: Equatable, Sendable {
        /// A line without its line break.
        case whole([UInt8])
        /// The first 200 bytes of a line beyond the limit. The rest of it is dropped.
        case tooLong([UInt8])

        package var bytes: [UInt8] {
            switch self {
            case .whole(let bytes), .tooLong(let bytes): bytes
            }
        }
    }

    private let bytesMax: Int
    private var unfinished: [UInt8] = []
    private var isSkipping = false

    /// - Parameter bytesMax: The maximum length of a line.
    package init(bytesMax: Int) { self.bytesMax = bytesMax }

    /// Returns the lines that end in `block`. A line that is too long is returned as soon as it exceeds the limit.
    package mutating func lines(in block: ArraySlice<UInt8>) -> [Line] {
        var lines: [Line] = []
        var rest = block
        while let end = rest.firstIndex(of: UInt8(ascii: "\n")) {
            append(rest[..<end], reportingTo: &lines)
            if !isSkipping { lines.append(.whole(unfinished)) }
            unfinished = []
            isSkipping = false
            rest = rest[(end + 1)...]
        }
        append(rest, reportingTo: &lines)
        return lines
    }

    /// Returns the last line of a stream that has ended without a line break.
    package mutating func finish() -> Line? {
        defer { unfinished = [] }
        return unfinished.isEmpty ? nil : .whole(unfinished)
    }

    private mutating func append(_ bytes: ArraySlice<UInt8>, reportingTo lines: inout [Line]) {
        guard !isSkipping else { return }
        unfinished += bytes
        guard unfinished.count > bytesMax else { return }
        lines.append(.tooLong(Array(unfinished.prefix(200))))
        unfinished = []
        isSkipping = true
    }
}

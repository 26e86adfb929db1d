/// The format of a file of the log. Its first record has the version.
package enum SegmentFormat: UInt8, Sendable {
    /// Payloads are stored as they are. If a value fills a sector with zeros, damage elsewhere in the last frame looks
    /// like a torn write.
    case plain = 4
    /// A marker byte is inserted wherever a payload enters a sector. A sector of zeros was therefore never written.
    case marked = 5

    /// The marker has four bits that are set, so that a flipped bit can't make it zero.
    private static let marker = RecordFrame.padding
    private static let sectorSize = RecordFrame.sectorSize

    /// Returns the most bytes that a payload of `length` bytes takes in a file.
    func storedMax(_ length: Int) -> Int {
        self == .plain ? length : length + length / (SegmentFormat.sectorSize - 1) + 1
    }

    /// Inserts the markers into a frame that has no padding yet, and will begin at `offset` of its file.
    func mark(_ frame: inout [UInt8], at offset: Int) {
        let size = SegmentFormat.sectorSize
        let first = size - offset % size
        guard self == .marked, frame.count > first else { return }
        var end = frame.count
        let count = (end - first + size - 2) / (size - 1)
        frame.append(contentsOf: repeatElement(0, count: count))
        frame.withUnsafeMutableBytes { bytes in
            for index in (0..<count).reversed() {
                let source = first + index * (size - 1)
                let sector = first + index * size
                UnsafeMutableRawBufferPointer(rebasing: bytes[(sector + 1)...])
                    .copyMemory(from: UnsafeRawBufferPointer(rebasing: bytes[source..<end]))
                bytes[sector] = SegmentFormat.marker
                end = source
            }
        }
    }

    /// Returns a payload without its markers. The indices of `stored` are offsets in the file.
    func unmarked(_ stored: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        let size = SegmentFormat.sectorSize
        let first = (stored.startIndex + size - 1) / size * size
        guard self == .marked, first < stored.endIndex else { return stored }
        var payload: [UInt8] = []
        payload.reserveCapacity(stored.count)
        payload += stored[..<first]
        for sector in stride(from: first, to: stored.endIndex, by: size) {
            payload += stored[sector + 1..<min(sector + size, stored.endIndex)]
        }
        return payload[...]
    }
}

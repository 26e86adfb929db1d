/// The place before which a damaged log is intact.
struct LogCut {
    /// The last file that is kept; 0 for none.
    let segment: UInt64
    /// The end of its last frame that is kept, and the length that those frames state.
    private let end: Int
    private let length: Int

    /// Finds the last frame before the damage at this offset of a file.
    init(before offset: Int, in damaged: UInt64, on disk: some Disk) throws(StorageError) {
        for number in try Segment.numbers(on: disk).reversed() where number <= damaged {
            let file = Segment(number: number, contents: try disk.contents(of: Segment.name(number)))
            let kept = file.frames.last { (number < damaged || $0.offset < offset) && $0.records != [.continued] }
            guard let kept else { continue }
            segment = number
            end = kept.offset + kept.size
            length = max(end, file.statedLength)
            return
        }
        segment = 0
        (end, length) = (0, 0)
    }

    func isBefore(_ other: LogCut) -> Bool { (segment, end) < (other.segment, other.end) }

    func keeps(_ name: String) -> Bool { Segment.number(of: name) ?? 0 <= segment }

    /// Returns the contents of a file after the cut.
    func applied(to contents: [UInt8], of name: String) -> [UInt8] {
        name == Segment.name(segment) ? contents.prefix(end) + [UInt8](repeating: 0, count: length - end) : contents
    }

    func apply(to disk: inout some Disk) throws(StorageError) {
        for number in try Segment.numbers(on: disk).reversed() where number > segment {
            try disk.remove(Segment.name(number))
        }
        try disk.syncNames()
        guard segment > 0 else { return }
        for size in [end, length] { try disk.truncate(Segment.name(segment), to: size) }
        try disk.sync(Segment.name(segment))
    }
}

import ByteCoding

/// A file of the log, as read from disk: `log-00000001` and so on.
package struct Segment: Sendable {
    package let number: UInt64
    package var name: String { Segment.name(number) }
    /// The valid frames, in order.
    package private(set) var frames: [StoredFrame] = []
    package private(set) var end: End
    /// The length that the frames state. A crash can't make the file shorter.
    private(set) var statedLength = 0
    /// The format that the first frame states. That frame is within one sector, and so has no markers.
    private(set) var format = SegmentFormat.plain

    /// A valid frame.
    package struct StoredFrame: Sendable {
        /// The offset in the file, in bytes.
        package var offset: Int
        /// The size in bytes.
        package var size: Int
        /// The lower 32 bits of the frame's number.
        package var number: UInt32
        package var records: [Record]

        /// Whether it is the first frame of a file.
        var isStart: Bool {
            if case .start? = records.first { true } else { false }
        }
    }

    /// How a file ends.
    package enum End: Hashable, Sendable {
        /// The file ends after the last frame. Everything from `offset` on is zeros.
        case clean(offset: Int)
        /// A crash has left the last frame, at `offset`, incomplete.
        case torn(offset: Int, reason: String)
        /// There is damage at `offset` that a crash can't cause.
        case damaged(offset: Int, reason: String)
        /// The file has a format that this version doesn't know.
        case unknownVersion(UInt8)
    }

    /// Reads the frames of a file, up to its end or to the first invalid one.
    init(number: UInt64, contents: [UInt8]) {
        self.number = number
        end = .clean(offset: 0)
        readFrames(contents)
        switch end {
        case .damaged, .unknownVersion: return
        case .clean, .torn: break
        }
        if frames.isEmpty {
            end = .damaged(offset: 0, reason: "the first frame is missing")
        } else if contents.count < statedLength {
            let reason = "the file is truncated, it had at least \(statedLength) bytes"
            end = .damaged(offset: contents.count, reason: reason)
        }
    }

    private mutating func readFrames(_ contents: [UInt8]) {
        var offset = 0
        while true {
            switch RecordFrame.read(contents, at: offset, segment: number) {
            case .end:
                end = .clean(offset: offset)
                return
            case .torn(let reason):
                end = .torn(offset: offset, reason: reason)
                return
            case .damaged(let reason):
                end = .damaged(offset: offset, reason: reason)
                return
            case .frame(let payload, let number, let next):
                do {
                    let records = try Record.all(in: format.unmarked(payload))
                    if offset == 0, case .start(let start)? = records.first { format = start.format }
                    for record in records { statedLength = max(statedLength, record.statedLength) }
                    frames.append(
                        StoredFrame(offset: offset, size: next - offset, number: number, records: records))
                } catch .unknownVersion(let version) {
                    end = .unknownVersion(version)
                    return
                } catch {
                    end = .damaged(offset: offset, reason: "invalid frame, \(error)")
                    return
                }
                offset = next
            }
        }
    }

    static let prefix = "log-"
    /// The name of a file that is being created.
    static let draft = "log.new"

    static func name(_ number: UInt64) -> String {
        let digits = String(number)
        return prefix + String(repeating: "0", count: max(0, 8 - digits.count)) + digits
    }

    /// Returns the number of the file `name`; `nil` if it isn't a file of the log.
    static func number(of name: String) -> UInt64? {
        guard name.hasPrefix(prefix), let number = UInt64(name.dropFirst(prefix.count)), number > 0 else { return nil }
        return Segment.name(number) == name ? number : nil
    }

    /// Returns the numbers of the log's files on `disk`, in ascending order.
    static func numbers(on disk: some Disk) throws(StorageError) -> [UInt64] {
        try disk.names().compactMap(number(of:)).sorted()
    }

    /// Reads the log's files on `disk` for inspection, without repairing or rejecting anything.
    package static func all(on disk: some Disk) throws(StorageError) -> [Segment] {
        var segments: [Segment] = []
        for number in try numbers(on: disk) {
            segments.append(Segment(number: number, contents: try disk.contents(of: name(number))))
        }
        return segments
    }
}

extension Record {
    /// The file length that the record states, or 0.
    fileprivate var statedLength: Int {
        switch self {
        case .start(let start): start.length
        case .length(let length): length
        case .hardState, .entries, .base, .continued, .clusterID: 0
        }
    }
}

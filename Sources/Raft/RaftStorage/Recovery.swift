import ByteCoding
import RaftCore

/// The durable contents of a disk, from which a node restarts.
package struct Recovered: Sendable {
    /// Term and vote.
    package var hardState = HardState()
    /// The description of the snapshot file; `nil` if the disk has no snapshot. ``SnapshotReader`` reads the file.
    package var snapshot: SnapshotImage?
    /// The position before the log's first entry. The snapshot includes everything up to it.
    package var base = LogPosition.zero
    /// The log's entries after ``base``.
    package var entries: [Entry] = []
    package var clusterID = ClusterID()
    /// The torn ends that were overwritten with zeros.
    package var repairs: [Repair] = []

    package init() {}

    /// The torn end of a file: a frame that a crash has left incomplete. Recovery has overwritten it with zeros.
    package struct Repair: Hashable, Sendable {
        package var file: String
        /// The offset of the torn end in the file, in bytes.
        package var offset: Int
        /// The number of bytes that were overwritten.
        package var bytes: Int
        /// How recovery recognized that the end is torn.
        package var reason: String
        /// The last entry that the log keeps.
        package var kept: LogIndex
        package var format: SegmentFormat

        /// A sentence that describes the dropped write.
        package var sentence: String {
            let certainty =
                format == .marked
                ? "it was never acknowledged" : "in this file of an older version, damage can look the same"
            return "dropped an incomplete write of \(bytes) bytes after entry \(kept), at byte \(offset) of \(file): "
                + "\(reason), and \(certainty)"
        }
    }

    package var log: Log { Log(entries, after: base) }
}

/// The end of the last frame in a file of the log.
struct SegmentEnd {
    let number: UInt64
    let offset: Int
    let format: SegmentFormat
}

/// Restores a log from its files and the snapshot. Rejects files with damage that a crash can't cause.
struct Recovery {
    private(set) var recovered = Recovered()
    private(set) var nextFrame: UInt64 = 1
    private(set) var lastSegment: UInt64 = 0
    private(set) var lastFormat = SegmentFormat.marked
    /// Where the last frame of the last file ends.
    private(set) var end = 0
    /// The length of the last file, and the length that its frames state.
    private(set) var length = 0
    private(set) var statedLength = 0
    /// The files of the log, each with the index of the log's last entry when the file was started.
    private(set) var files: [(number: UInt64, last: LogIndex)] = []
    /// Whether a leader's snapshot has replaced the log, and the log doesn't record that yet.
    private(set) var isResetBySnapshot = false
    /// Whether a salvage has cut off the record of the last compaction, so that the snapshot stands in for it.
    private(set) var isCompactedBySnapshot = false
    private let isSalvage: Bool
    /// Whether the log began in files that were removed, and no record read so far confirms that a snapshot includes
    /// the entries in them.
    private var isBaseUnknown = false
    private var torn: Segment.End?
    /// Whether the last file that was read records that another one follows.
    private var isContinued = false
    /// The last file but one and the end of its last frame, if a crash came before the file recorded that another
    /// follows.
    private(set) var unfinished: SegmentEnd?
    /// The error to throw if the file that was read last lacks frames at its end. The number of the next file's first
    /// frame shows whether it does.
    private var doubt: StorageError?

    /// Reads the log's files on `disk`, and the snapshot into `contents`. Overwrites the torn end of the last file with
    /// zeros: it was never synced, so none of it was acknowledged.
    init(from disk: inout some Disk, loading contents: inout some BlockReadable, isSalvage: Bool) throws(StorageError) {
        self.isSalvage = isSalvage
        try SnapshotFile.removeDrafts(from: &disk)
        if try disk.names().contains(Segment.draft) { try disk.remove(Segment.draft) }
        recovered.snapshot = try SnapshotFile.read(from: disk, into: &contents)
        // Only the last two files can have had a write whose sync has failed.
        for number in try Segment.numbers(on: disk).suffix(2) { try disk.dropCache(of: Segment.name(number)) }
        let numbers = try Recovery.removeOrphans(among: try Segment.numbers(on: disk), from: &disk)
        for (index, number) in numbers.enumerated() {
            let name = Segment.name(number)
            let contents = try disk.contents(of: name)
            try add(
                Segment(number: number, contents: contents), isFirst: index == 0, isLast: index == numbers.count - 1,
                disk)
            length = contents.count
            if index == numbers.count - 2, !isContinued {
                unfinished = SegmentEnd(number: number, offset: end, format: lastFormat)
            }
            if let torn, case .torn(let offset, let reason) = torn {
                // The file keeps its length, because a shorter one would count as damaged.
                let last = contents.lastIndex { $0 != 0 } ?? offset
                try disk.writeZeros(offset..<max(offset, last + 1), to: name)
                try disk.sync(name)
                let bytes = last + 1 - offset
                recovered.repairs.append(
                    .init(
                        file: full(name, disk), offset: offset, bytes: bytes, reason: reason, kept: self.last,
                        format: lastFormat))
            }
        }
        if isContinued {
            throw .damaged(file: full(Segment.name(lastSegment + 1), disk), offset: 0, reason: "the file is missing")
        }
        try join(disk)
    }

    /// Removes the files before the last gap in the numbers, if the snapshot includes their entries. Such a gap remains
    /// if a crash comes while the oldest files are being removed. Whether the files after the gap are complete becomes
    /// clear when they are read.
    ///
    /// - Returns: The numbers of the remaining files.
    private static func removeOrphans(
        among numbers: [UInt64], from disk: inout some Disk
    ) throws(StorageError) -> [UInt64] {
        var first = max(0, numbers.count - 1)
        while first > 0, numbers[first - 1] + 1 == numbers[first] { first -= 1 }
        let (orphans, kept) = (numbers[..<first], numbers[first...])
        guard !orphans.isEmpty, let start = kept.first else { return numbers }
        let segment = Segment(number: start, contents: try disk.contents(of: Segment.name(start)))
        guard let snapshot = try SnapshotFile.read(from: disk),
            case .start(let begin)? = segment.frames.first?.records.first,
            begin.last <= snapshot.metadata.last.index
        else {
            let missing = Segment.name(start - 1)
            throw .damaged(file: disk.path + "/" + missing, offset: 0, reason: "the file is missing")
        }
        for number in orphans { try disk.remove(Segment.name(number)) }
        return Array(kept)
    }

    private mutating func add(
        _ segment: Segment, isFirst: Bool, isLast: Bool, _ disk: some Disk
    ) throws(StorageError) {
        let file = full(segment.name, disk)
        if segment.frames.isEmpty, case .damaged(let offset, let reason) = segment.end {
            throw .damaged(file: file, offset: offset, reason: reason)
        }
        if isFirst { try begin(with: segment, disk) }
        if let doubt, segment.frames.first?.number != UInt32(truncatingIfNeeded: nextFrame) { throw doubt }
        (doubt, isContinued) = (nil, false)
        for frame in segment.frames {
            // This record has no number of its own, because it is written after the next file's first frame.
            isContinued = frame.records == [.continued]
            if isContinued { continue }
            if frame.offset == 0, !frame.isStart {
                throw .damaged(file: file, offset: 0, reason: "the file has no start record")
            }
            guard frame.number == UInt32(truncatingIfNeeded: nextFrame) else {
                throw .damaged(
                    file: file, offset: frame.offset, reason: "found frame \(frame.number), expected \(nextFrame)")
            }
            for record in frame.records {
                if let reason = apply(record, in: segment, at: frame.offset) {
                    throw .damaged(file: file, offset: frame.offset, reason: reason)
                }
            }
            nextFrame += 1
        }
        lastSegment = segment.number
        lastFormat = segment.format
        statedLength = segment.statedLength
        switch segment.end {
        case .clean(let offset):
            end = offset
        case .torn(let offset, let reason):
            end = offset
            if isLast { torn = segment.end } else { doubt = .damaged(file: file, offset: offset, reason: reason) }
        case .damaged(let offset, let reason):
            throw .damaged(file: file, offset: offset, reason: reason)
        case .unknownVersion(let version):
            throw .unknownVersion(file: file, version: version)
        }
    }

    /// Starts with the first file that is left. Its first record summarizes the files before it, which were removed.
    private mutating func begin(with segment: Segment, _ disk: some Disk) throws(StorageError) {
        guard segment.number > 1 else { return }
        guard case .start(let start)? = segment.frames.first?.records.first, start.segment == segment.number else {
            if case .unknownVersion(let version) = segment.end {
                throw .unknownVersion(file: full(segment.name, disk), version: version)
            }
            throw .damaged(file: full(Segment.name(segment.number - 1), disk), offset: 0, reason: "the file is missing")
        }
        nextFrame = start.frame
        recovered.hardState = start.hardState
        isBaseUnknown = start.last != start.base.index
        recovered.base = isBaseUnknown ? LogPosition(term: .zero, index: start.last) : start.base
    }

    private var last: LogIndex { recovered.base.index.advanced(by: recovered.entries.count) }

    /// Applies a record. Returns why it is invalid, or `nil` if it is valid.
    private mutating func apply(_ record: Record, in segment: Segment, at offset: Int) -> String? {
        switch record {
        case .start(let start):
            guard offset == 0, start.segment == segment.number, start.frame == nextFrame else {
                return "unexpected start record of file \(start.segment)"
            }
            guard start.hardState == recovered.hardState, start.last == last else {
                return "the file starts after entry \(start.last) in term \(start.hardState.term), "
                    + "expected entry \(last) in term \(recovered.hardState.term)"
            }
            files.append((segment.number, start.last))
        case .hardState(let state):
            guard state.term >= recovered.hardState.term else {
                return "found term \(state.term) after term \(recovered.hardState.term)"
            }
            recovered.hardState = state
        case .entries(let first, let entries): return add(entries, from: first)
        case .base(let position, let isReset): return rebase(position, isReset: isReset)
        case .clusterID(let clusterID): recovered.clusterID = clusterID
        case .length, .continued: break
        }
        return nil
    }

    private mutating func add(_ entries: [Entry], from first: LogIndex) -> String? {
        if isBaseUnknown, first > .zero, first <= recovered.base.index {
            // These entries replace others, the oldest of which were in removed files.
            recovered.base.index = first.previous
            recovered.entries = entries
            return nil
        }
        guard first > recovered.base.index, first <= last.next else {
            return "found entry \(first) after entry \(last)"
        }
        recovered.entries.removeSubrange(recovered.base.index.distance(to: first.previous)...)
        recovered.entries.append(contentsOf: entries)
        return nil
    }

    private mutating func rebase(_ position: LogPosition, isReset: Bool) -> String? {
        let (before, count) = (recovered.base, recovered.base.index.distance(to: position.index))
        // Skip this base. The log begins at a later one, which made the oldest files unnecessary.
        if isBaseUnknown, count < 0, !isReset { return nil }
        if isReset {
            recovered.entries = []
        } else {
            guard count >= 0, isBaseUnknown || recovered.log.contains(position) else {
                return "the log is compacted up to \(position), but no such entry follows \(before)"
            }
            recovered.entries.removeFirst(min(count, recovered.entries.count))
        }
        recovered.base = position
        isBaseUnknown = false
        return nil
    }

    /// Reconciles the log with the snapshot. A crash may have come after the snapshot was installed, and before the log
    /// recorded that.
    private mutating func join(_ disk: some Disk) throws(StorageError) {
        let file = full(SnapshotFile.name, disk)
        if isBaseUnknown, isSalvage, let last = recovered.snapshot?.metadata.last {
            // An entry of the same term comes from the same leader's log (paper §5.3).
            let isFollowed = recovered.log.term(at: last.index.next) == last.term && last.index >= recovered.base.index
            if isFollowed || recovered.log.contains(last) {
                isCompactedBySnapshot = rebase(last, isReset: false) == nil
            }
        }
        if isBaseUnknown, let first = files.first?.number {
            throw .damaged(file: full(Segment.name(first - 1), disk), offset: 0, reason: "the file is missing")
        }
        guard let metadata = recovered.snapshot?.metadata else {
            guard recovered.base != .zero else { return }
            throw .damaged(file: file, offset: 0, reason: "the snapshot up to \(recovered.base) is missing")
        }
        guard metadata.last.index > recovered.base.index || metadata.last == recovered.base else {
            throw .damaged(
                file: file, offset: 0,
                reason: "the snapshot ends at \(metadata.last), but the log starts after \(recovered.base)")
        }
        guard !recovered.log.contains(metadata.last) else { return }
        isResetBySnapshot = true
        recovered.base = metadata.last
        recovered.entries = []
        // The crash came before the snapshot's term was written. No vote in that term was sent, because a vote is
        // synced first.
        if metadata.last.term > recovered.hardState.term { recovered.hardState = HardState(term: metadata.last.term) }
    }

    private func full(_ name: String, _ disk: some Disk) -> String { disk.path + "/" + name }
}

extension Recovered {
    /// True if the disk has neither an entry nor a snapshot. It may have a term and a vote.
    package var hasNoEntries: Bool { entries.isEmpty && snapshot == nil }
}

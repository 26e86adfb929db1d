import ByteCoding
import RaftCore

/// A node's log on disk: term, vote and entries, as a sequence of frames in the order of the changes.
///
/// Everything that waits to be written goes into one frame, and needs only one sync (group commit). The log consists of
/// files of bounded size. Each file starts with a summary of those before it.
///
/// A node calls ``append(_:)`` and ``sync()`` in turn. If either fails, the disk's contents are unknown: the log can't
/// be used any more, and must be opened again.
///
/// **Lengths.** Zeros are written ahead of the frames, and the frames of a file state its length. These invariants
/// distinguish the effects of a crash from a file that was emptied or truncated:
///
/// 1. A file gets its name only after its first frame was synced.
/// 2. A length is stated only after it was synced.
/// 3. A frame ends within the length that earlier frames state, and there is room for a small one after it.
///
/// A crash never makes a file shorter than the length that its frames state. Because of 3, any truncation that removes
/// a part of a synced frame does.
package struct WriteAheadLog<D: Disk> {
    package var disk: D
    private let segmentBytesMax: Int
    private var segment: UInt64
    /// The format of the current file.
    private var format: SegmentFormat
    /// The format of new files.
    private let newFormat: SegmentFormat
    /// Where the last frame of the current file ends, and where its last synced frame ends.
    private var length: Int
    private var syncedLength: Int
    /// The length of the current file including zeros; how much of it is synced; and the length that its frames state.
    private var fileLength: Int
    private var certainLength: Int
    private var statedLength: Int
    /// Where the zeros end that were written. Zeros beyond it come only from extending the file.
    private var zeroedLength: Int
    private var nextFrame: UInt64
    private var hardState: HardState
    private var clusterID: ClusterID
    private var base: LogPosition
    private var last: LogIndex
    /// The last entry that the snapshot on disk includes.
    private var snapshotLast: LogPosition
    /// The files in ascending order, each with the index of the log's last entry when the file was started.
    private var files: [(number: UInt64, last: LogIndex)]
    private var hasFailed = false
    /// The memory of the last frame, for reuse.
    private var frame: [UInt8] = []

    /// The number of zeros that are written ahead of small batches.
    private static var zerosMax: Int { 256 << 10 }
    /// The maximum number of bytes by which a file is extended beyond its frames.
    private static var leadMax: Int { 8 << 20 }
    /// The size of a frame that only states a length.
    private static var statementSize: Int { RecordFrame.size(payload: SegmentFormat.marked.storedMax(11)) }
    /// The largest batch that counts as small, in bytes. A batch is everything that one sync makes durable.
    private static var smallBatchMax: Int { 16 << 10 }
    /// The maximum memory that is kept for the next frame, in bytes. It is small for simulated disks, which are copied.
    private var frameKeptMax: Int { segmentBytesMax / 16 }
    /// The size at which the next file is started, in bytes.
    package static var segmentBytesMax: Int { 64 << 20 }

    /// Opens the log on `disk`, and returns its contents. If a crash has left a torn end, overwrites it with zeros: it
    /// was never synced, so none of it was acknowledged. The returned contents are durable, even if the previous
    /// process ended between a write and its sync.
    ///
    /// - Throws: ``StorageError/damaged(file:offset:reason:)`` if synced data is missing or wrong.
    package static func open(
        on disk: D, segmentBytesMax: Int = WriteAheadLog.segmentBytesMax, format: SegmentFormat = .marked
    ) throws(StorageError) -> (log: WriteAheadLog, recovered: Recovered) {
        var contents = NoContents()
        return try open(on: disk, segmentBytesMax: segmentBytesMax, format: format, loading: &contents)
    }

    /// Opens the log like ``open(on:segmentBytesMax:format:)``, and adds the snapshot's contents to `contents`.
    static func open(
        on disk: D, segmentBytesMax: Int, format: SegmentFormat, loading contents: inout some BlockReadable,
        isSalvage: Bool = false
    ) throws(StorageError) -> (log: WriteAheadLog, recovered: Recovered) {
        var disk = disk
        let recovery = try Recovery(from: &disk, loading: &contents, isSalvage: isSalvage)
        var log = WriteAheadLog(disk: disk, recovery: recovery, segmentBytesMax: segmentBytesMax, format: format)
        if log.files.isEmpty { try log.beginFirstFile() } else { try log.disk.sync(Segment.name(log.segment)) }
        log.certainLength = log.fileLength
        // A power cut could still undo a renaming. Sync the names before any record refers to a file or a snapshot.
        try log.disk.syncNames()
        if let file = recovery.unfinished { try log.noteNextFile(at: file) }
        if recovery.isResetBySnapshot || recovery.isCompactedBySnapshot {
            // The log lacks its record of the snapshot: a crash came before it, or a salvage has cut it off.
            try log.appendRecords([.hardState(log.hardState), .base(log.base, isReset: recovery.isResetBySnapshot)])
            try log.disk.sync(Segment.name(log.segment))
        }
        if log.format != format { try log.beginFile() }
        log.syncedLength = log.length
        return (log, recovery.recovered)
    }

    private init(disk: D, recovery: Recovery, segmentBytesMax: Int, format: SegmentFormat) {
        self.disk = disk
        self.segmentBytesMax = segmentBytesMax
        segment = recovery.lastSegment
        self.format = recovery.lastFormat
        newFormat = format
        clusterID = recovery.recovered.clusterID
        length = recovery.end
        syncedLength = recovery.end
        fileLength = recovery.length
        certainLength = recovery.statedLength
        statedLength = recovery.statedLength
        zeroedLength = recovery.end
        nextFrame = recovery.nextFrame
        hardState = recovery.recovered.hardState
        base = recovery.recovered.base
        last = base.index.advanced(by: recovery.recovered.entries.count)
        snapshotLast = recovery.recovered.snapshot?.metadata.last ?? .zero
        files = recovery.files
    }

    /// Writes `writes`, in order, as one frame. They are durable after the next ``sync()``.
    ///
    /// - Parameter clusterID: The cluster ID of the log after these writes; `nil` if it hasn't changed.
    package mutating func append(_ writes: some Sequence<Write>, clusterID: ClusterID? = nil) throws(StorageError) {
        try refuseAfterFailure()
        hasFailed = true
        var writer = beginFrame()
        if let clusterID {
            writer.write(Record.clusterID(clusterID))
            self.clusterID = clusterID
        }
        for write in writes {
            if let image = write.snapshot {
                // The snapshot replaces the node's own before any record refers to it.
                try SnapshotFile.install(image, on: &disk)
                snapshotLast = image.metadata.last
            }
            if let position = write.base {
                let isReset = write.snapshot != nil
                writer.write(Record.base(position, isReset: isReset))
                base = position
                if isReset { last = position.index }
            }
            precondition(write.first <= last.next, "entry \(write.first) would follow entry \(last)")
            if let state = write.hardState {
                writer.write(Record.hardState(state))
                hardState = state
            }
            if !write.entries.isEmpty || write.first <= last {
                writer.write(Record.entries(first: write.first, write.entries))
                last = write.first.previous.advanced(by: write.entries.count)
            }
        }
        try appendFrame(&writer)
        hasFailed = false
    }

    /// Makes the synced file ``SnapshotFile/draft`` the node's snapshot, which includes all entries up to `last`. A
    /// crash may bring the previous snapshot back until the disk's names are synced. The log must keep its entries
    /// until then.
    ///
    /// - Returns: Whether the draft was adopted. It is removed instead if the current snapshot includes at least as
    ///   much.
    package mutating func adoptDraft(upTo last: LogPosition) throws(StorageError) -> Bool {
        try refuseAfterFailure()
        guard last.index > snapshotLast.index else {
            try disk.remove(SnapshotFile.draft)
            return false
        }
        hasFailed = true
        try disk.rename(SnapshotFile.draft, to: SnapshotFile.name)
        snapshotLast = last
        hasFailed = false
        return true
    }

    /// Starts file 1. It begins with an empty log, even if a salvage has left a snapshot.
    private mutating func beginFirstFile() throws(StorageError) {
        let recovered = (hardState, base, last)
        defer { (hardState, base, last) = recovered }
        (hardState, base, last) = (HardState(), .zero, .zero)
        try beginFile()
    }

    private mutating func appendRecords(_ records: [Record]) throws(StorageError) {
        var writer = beginFrame()
        for record in records { writer.write(record) }
        try appendFrame(&writer)
    }

    /// Throws an error if an earlier write or sync failed. The disk's contents are then unknown, and another write
    /// could make matters worse.
    private func refuseAfterFailure() throws(StorageError) {
        guard hasFailed else { return }
        throw .system(operation: "write", path: disk.path, reason: "an earlier write failed")
    }

    /// Returns when everything that was written is durable. Also removes files that are no longer needed, starts the
    /// next file if this one is full, and makes room for the next frames.
    package mutating func sync() throws(StorageError) {
        try refuseAfterFailure()
        hasFailed = true
        try disk.sync(Segment.name(segment))
        certainLength = fileLength
        let batch = length - syncedLength
        syncedLength = length
        try dropHead()
        if length >= segmentBytesMax { try beginFile() }
        if batch <= WriteAheadLog.smallBatchMax { writeZerosAhead() } else { try lengthen(forBatchesOf: batch) }
        hasFailed = false
    }

    /// Writes more zeros after the frames before the existing ones are used up. To sync data that overwrites zeros
    /// takes half the time of a sync that makes the file longer. Large batches don't profit, because writing everything
    /// twice would take more time. A lack of space for the zeros isn't an error: the next frames may still fit.
    private mutating func writeZerosAhead() {
        let bytes = min(WriteAheadLog.zerosMax, segmentBytesMax)
        guard zeroedLength < length + bytes / 4 else { return }
        let range = max(length, zeroedLength)..<length + bytes
        zeroedLength = range.upperBound
        guard (try? disk.writeZeros(range, to: Segment.name(segment))) != nil else { return }
        fileLength = max(fileLength, range.upperBound)
    }

    /// Extends the file before large batches reach its end. The next sync makes the length durable, and the frame after
    /// it states the length, so that no batch has to wait.
    private mutating func lengthen(forBatchesOf size: Int) throws(StorageError) {
        let lead = min(8 * size, WriteAheadLog.leadMax)
        if fileLength < length + lead / 2 { try lengthen(to: length + lead) }
    }

    private mutating func lengthen(to length: Int) throws(StorageError) {
        try disk.truncate(Segment.name(segment), to: length)
        fileLength = length
    }

    /// Makes sure that a frame of `size` bytes ends within the length that earlier frames state. If the frame is much
    /// larger than the earlier ones, this takes two syncs: one for the length, and one for the frame that states it,
    /// because a crash may tear only the last frame.
    private mutating func makeRoom(for size: Int) throws(StorageError) {
        let needed = length + size + WriteAheadLog.statementSize
        guard needed > statedLength else { return }
        let end = needed + WriteAheadLog.statementSize
        if fileLength < end { try lengthen(to: end + min(8 * size, WriteAheadLog.leadMax)) }
        try disk.sync(Segment.name(segment))
        certainLength = fileLength
        var writer = beginFrame()
        try write(&writer, to: Segment.name(segment))
        try disk.sync(Segment.name(segment))
    }

    /// Removes the oldest files if a snapshot includes all their entries. If a crash interrupts this, the rest is
    /// removed when the log is opened.
    private mutating func dropHead() throws(StorageError) {
        while files.count > 1, files[1].last <= base.index {
            try disk.remove(Segment.name(files[0].number))
            files.removeFirst()
        }
    }

    /// Overwrites with zeros what was written but not synced, to simulate a power cut.
    package mutating func losePower() throws(StorageError) {
        guard syncedLength < length else { return }
        try disk.writeZeros(syncedLength..<length, to: Segment.name(segment))
        length = syncedLength
    }

    /// Starts the next file. It gets its name when its first frame is durable.
    private mutating func beginFile() throws(StorageError) {
        let former = SegmentEnd(number: segment, offset: length, format: format)
        segment += 1
        format = newFormat
        files.append((segment, last))
        fileLength = max(512, min(WriteAheadLog.zerosMax, segmentBytesMax))
        (length, zeroedLength, certainLength, statedLength) = (0, 0, fileLength, fileLength)
        try disk.create(Segment.draft)
        try disk.truncate(Segment.draft, to: fileLength)
        let start = SegmentStart(
            segment: segment, frame: nextFrame, hardState: hardState, base: base, last: last, length: fileLength,
            format: format)
        var writer = beginFrame()
        writer.write(Record.start(start))
        if clusterID.number != 0 { writer.write(Record.clusterID(clusterID)) }
        try write(&writer, to: Segment.draft)
        try disk.sync(Segment.draft)
        try disk.rename(Segment.draft, to: Segment.name(segment))
        try disk.syncNames()
        syncedLength = length
        if former.number > 0 { try noteNextFile(at: former) }
    }

    /// Records at the end of a file that another one follows. Otherwise the loss of the newest file would go unnoticed.
    private mutating func noteNextFile(at end: SegmentEnd) throws(StorageError) {
        var writer = ByteWriter()
        RecordFrame.begin(&writer)
        writer.write(Record.continued)
        end.format.mark(&writer.bytes, at: end.offset)
        RecordFrame.finish(&writer, number: nextFrame, segment: end.number, offset: end.offset)
        try disk.write(writer.bytes, to: Segment.name(end.number), at: end.offset)
        try disk.sync(Segment.name(end.number))
    }

    /// Returns a writer for the payload of the next frame, which reuses the memory of the last one. If a greater length
    /// was synced since the last frame, the payload starts with it.
    private mutating func beginFrame() -> ByteWriter<[UInt8]> {
        var writer = ByteWriter()
        swap(&writer.bytes, &frame)
        RecordFrame.begin(&writer)
        if certainLength > statedLength { writer.write(Record.length(certainLength)) }
        return writer
    }

    private mutating func appendFrame(_ writer: inout ByteWriter<[UInt8]>) throws(StorageError) {
        try makeRoom(for: RecordFrame.size(payload: format.storedMax(writer.bytes.count - RecordFrame.headerSize)))
        try write(&writer, to: Segment.name(segment))
    }

    private mutating func write(_ writer: inout ByteWriter<[UInt8]>, to name: String) throws(StorageError) {
        format.mark(&writer.bytes, at: length)
        RecordFrame.finish(&writer, number: nextFrame, segment: segment, offset: length)
        try disk.write(writer.bytes, to: name, at: length)
        nextFrame += 1
        length += writer.bytes.count
        statedLength = certainLength
        if writer.bytes.count <= frameKeptMax { swap(&frame, &writer.bytes) }
    }
}

extension WriteAheadLog: Sendable where D: Sendable {}

import RaftStorage

/// Reads a member's write-ahead log while the member writes it.
///
/// The log is a sequence of files, each about 64 MB long. etcd creates a file of zeros and overwrites them. A full file
/// is truncated after its last record, before the next file gets its name. After a crash, etcd overwrites a
/// half-written record. Bytes that aren't a complete record yet are therefore read again each time.
struct WriteAheadLogReader: Sendable {
    private let directory: String
    private var file: (name: String, contents: any ReadableFile)?
    /// Where the next record begins.
    private var offset = 0
    private var decoder = WriteAheadLogDecoder()

    /// The number of bytes to read when there may be nothing new.
    private static let firstRead = 4 << 10
    private static let laterReads = 256 << 10
    /// A call stops after about this number of bytes. The next call continues.
    private static let bytesPerCall = 4 << 20
    /// etcd accepts requests of 1.5 MB, unless it is started with another limit.
    private static let longestRecord = 64 << 20

    /// Creates a reader at the start of the log in `directory`, a member's `member/wal`. The directory may appear
    /// later.
    ///
    /// A member that starts again with an empty directory needs a new reader.
    init(directory: String) { self.directory = directory }

    /// Returns the records that were completed since the last call.
    mutating func read() -> [WriteAheadLogRecord] {
        var records: [WriteAheadLogRecord] = []
        var bytesRead = 0
        var wanted = Self.firstRead
        while bytesRead < Self.bytesPerCall {
            let bytes = (try? file?.contents.read(offset..<offset + wanted)) ?? []
            guard !bytes.isEmpty else {
                guard openNextFile() else { break }
                continue
            }
            bytesRead += bytes.count
            let result = decoder.read(bytes)
            records += result.records
            offset += result.count
            let endsInRecord = result.count == 0 && bytes.count < wanted
            guard let next = result.next, next <= Self.longestRecord, !endsInRecord else { break }
            wanted = max(next, Self.laterReads)
        }
        return records
    }

    /// Opens the next file (or the first), after the current one was read to its end. Returns false if there is no next
    /// file yet.
    mutating func openNextFile() -> Bool {
        // The names begin with the file's number, in hexadecimal with leading zeros.
        let disk = DirectoryDisk(sharing: directory)
        let next = (try? disk.names())?.filter { $0.hasSuffix(".wal") && $0 > file?.name ?? "" }.min()
        guard let next, let contents = try? disk.open(next) else { return false }
        // The old file may have grown since it was read. It can't grow any more, because the next one exists.
        if let rest = try? file?.contents.read(offset..<offset + 1), !rest.isEmpty { return true }
        file = (next, contents)
        offset = 0
        return true
    }
}

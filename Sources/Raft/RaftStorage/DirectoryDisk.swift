import Platform

/// A directory of the file system. While a node has it open, other processes can only open it for reading.
package final class DirectoryDisk: Disk {
    package let path: String
    private let lock: FileDescriptor?
    /// The file that was written last, kept open.
    private var open: (name: String, file: FileDescriptor)?

    /// Opens the directory at `path`. Creates it, for this user only, if it doesn't exist.
    ///
    /// - Throws: ``StorageError/inUse(path:)`` if another process has it open.
    package init(path: String) throws(StorageError) {
        self.path = path
        if mkdir(path, 0o700) != 0, errno != EEXIST { throw .last("create the directory", path) }
        // This fails if `path` is a file.
        _ = try FileDescriptor(path: path, flags: O_RDONLY | O_DIRECTORY)
        // If the directory existed already, the process that created or renamed it may have ended before its name was
        // durable.
        try DirectoryDisk.syncName(of: path)
        let lock = try FileDescriptor(path: path + "/lock", flags: O_RDWR | O_CREAT)
        self.lock = lock
        if flock(lock.number, LOCK_EX | LOCK_NB) != 0 {
            throw errno == EWOULDBLOCK ? .inUse(path: path) : .last("lock", path)
        }
    }

    /// Unlocks the directory explicitly. Closing the descriptor isn't enough while a child process that is being
    /// started has a copy of it.
    deinit {
        if let lock { flock(lock.number, LOCK_UN) }
    }

    /// Opens the directory at `path` for reading, even if a process is writing to it.
    ///
    /// - Throws: ``StorageError`` if the directory can't be read.
    package init(readingOnly path: String) throws(StorageError) {
        self.path = path
        lock = nil
        _ = try names()
    }

    /// Opens the directory at `path` for another thread, which writes its own file. This process must have locked it
    /// already.
    package init(sharing path: String) {
        self.path = path
        lock = nil
    }

    /// Returns the names of all files except the lock. A volume's `lost+found` is left out, too.
    package func names() throws(StorageError) -> [String] {
        guard let directory = opendir(path) else { throw .last("read the directory", path) }
        defer { closedir(directory) }
        var names: [String] = []
        while true {
            // At the end and after an error it returns the same. A node must not take half a disk for a new one.
            errno = 0
            guard let entry = readdir(directory) else {
                guard errno == 0 else { throw .last("read the directory", path) }
                return names
            }
            let name = withUnsafePointer(to: &entry.pointee.d_name) {
                $0.withMemoryRebound(to: CChar.self, capacity: 256) { String(cString: $0) }
            }
            if ![".", "..", "lock", "lost+found"].contains(name) { names.append(name) }
        }
    }

    package func contents(of name: String) throws(StorageError) -> [UInt8] {
        let file = try OpenFile(path: full(name))
        return try file.read(0..<file.size)
    }

    package func open(_ name: String) throws(StorageError) -> any ReadableFile { try OpenFile(path: full(name)) }

    package func create(_ name: String) throws(StorageError) {
        let file = try FileDescriptor(path: full(name), flags: O_WRONLY | O_CREAT | O_EXCL)
        open = (name, file)
    }

    package func write(_ bytes: [UInt8], to name: String, at offset: Int) throws(StorageError) {
        let file = try writable(name)
        let isWritten = writeAll(bytes) { pwrite(file.number, $0, $1, off_t(offset + $2)) }
        if !isWritten { throw .last("write", full(name)) }
    }

    /// Writes zeros. Allocating blocks wouldn't be enough: the first write to each would change the file's metadata,
    /// which a sync would then have to write to the journal.
    package func writeZeros(_ range: Range<Int>, to name: String) throws(StorageError) {
        try write([UInt8](repeating: 0, count: range.count), to: name, at: range.lowerBound)
    }

    /// Starts to write a part of a file to the device. Unlike a sync, this doesn't use the file system's journal, which
    /// would delay the syncs of all other files.
    package func beginSync(_ range: Range<Int>, of name: String) throws(StorageError) {
        let file = try writable(name)
        System.beginSync(range, of: file.number)
    }

    /// Waits until a file's contents are on the device. A failure is final: the kernel may have dropped the data, so a
    /// second sync could succeed without having written it.
    package func sync(_ name: String) throws(StorageError) {
        let file = try writable(name)
        if retrying({ Int(System.sync(file.number)) }) != 0 { throw .last("sync", full(name)) }
    }

    /// Throws an error if the directory's lock file or the file that was written last was deleted. Don't call this for
    /// every sync: after `fstat`, Linux sets a new timestamp at the next write, which takes 40 µs.
    package func checkIsThere() throws(StorageError) {
        if let lock { try checkIsLinked(lock, "lock") }
        if let open { try checkIsLinked(open.file, open.name) }
    }

    /// Throws an error if `file` was deleted. Its writes and syncs would still succeed, but its contents would be gone
    /// when the process ends.
    private func checkIsLinked(_ file: FileDescriptor, _ name: String) throws(StorageError) {
        var status = stat()
        guard fstat(file.number, &status) == 0 else { throw .last("read", full(name)) }
        guard status.st_nlink > 0 else {
            throw .system(operation: "use", path: full(name), reason: "it was deleted while the node was running")
        }
    }

    package func syncNames() throws(StorageError) { try DirectoryDisk.syncNames(in: path) }

    /// Waits until the names of the files in `path` are on the device.
    ///
    /// - Returns: False if the file system can't sync directories, like the shared folders of some virtual machines.
    @discardableResult
    package static func syncNames(in path: String) throws(StorageError) -> Bool {
        let directory = try FileDescriptor(path: path, flags: O_RDONLY | O_DIRECTORY)
        if retrying({ Int(System.syncNames(in: directory.number)) }) == 0 { return true }
        guard [EINVAL, ENOTSUP].contains(errno) else { throw .last("sync the directory", path) }
        return false
    }

    /// Waits until the name of a directory is on the device. If this user can't change its parent, such as the folder
    /// of all homes, the name isn't new.
    package static func syncName(of path: String) throws(StorageError) {
        if access(path + "/..", R_OK | W_OK) == 0 { try syncNames(in: path + "/..") }
    }

    package func dropCache(of name: String) throws(StorageError) {
        System.dropCache(of: try writable(name).number)
    }

    package func rename(_ name: String, to newName: String) throws(StorageError) {
        if Platform.rename(full(name), full(newName)) != 0 { throw .last("rename", full(name)) }
        forget(name)
        forget(newName)
    }

    package func remove(_ name: String) throws(StorageError) {
        if unlink(full(name)) != 0 { throw .last("remove", full(name)) }
        forget(name)
    }

    /// Closes the file `name` if it is open, because the next file with this name is another one.
    private func forget(_ name: String) {
        if open?.name == name { open = nil }
    }

    package func truncate(_ name: String, to length: Int) throws(StorageError) {
        let file = try writable(name)
        if ftruncate(file.number, off_t(length)) != 0 { throw .last("cut", full(name)) }
    }

    private func writable(_ name: String) throws(StorageError) -> FileDescriptor {
        if let open, open.name == name { return open.file }
        let file = try FileDescriptor(path: full(name), flags: O_WRONLY)
        open = (name, file)
        return file
    }

    private func full(_ name: String) -> String { path + "/" + name }
}

/// An open file. It is closed when the last reference to it is gone.
private final class FileDescriptor: Sendable {
    let number: Int32

    init(path: String, flags: Int32) throws(StorageError) {
        number = Platform.open(path, flags | O_CLOEXEC, 0o644)
        if number < 0 { throw .last("open", path) }
    }

    deinit { close(number) }
}

private final class OpenFile: ReadableFile {
    let size: Int
    private let path: String
    private let file: FileDescriptor

    init(path: String) throws(StorageError) {
        self.path = path
        file = try FileDescriptor(path: path, flags: O_RDONLY)
        var status = stat()
        guard fstat(file.number, &status) == 0 else { throw .last("read", path) }
        size = Int(status.st_size)
    }

    func read(_ range: Range<Int>) throws(StorageError) -> [UInt8] {
        guard !range.isEmpty else { return [] }
        var failure: StorageError?
        let bytes = [UInt8](unsafeUninitializedCapacity: range.count) { buffer, count in
            while count < range.count {
                let got = retrying {
                    pread(
                        file.number, buffer.baseAddress.map { $0 + count }, range.count - count,
                        off_t(range.lowerBound + count))
                }
                if got < 0 { failure = .last("read", path) }
                if got <= 0 { break }
                count += got
            }
        }
        if let failure { throw failure }
        return bytes
    }
}

extension StorageError {
    /// The error that `errno` describes.
    fileprivate static func last(_ operation: String, _ path: String) -> StorageError {
        .system(operation: operation, path: path, reason: SystemError().description)
    }
}

/// Writes all `bytes` with a system call that may be interrupted, or write only a part.
///
/// - Parameter write: Writes `count` bytes, starting with the one at `offset`, and returns the system call's
///   result.
/// - Returns: Whether everything was written. If not, `errno` has the reason.
func writeAll(_ bytes: [UInt8], _ write: (UnsafeRawPointer?, _ count: Int, _ offset: Int) -> Int) -> Bool {
    bytes.withUnsafeBytes { buffer in
        var offset = 0
        while offset < buffer.count {
            let written = retrying { write(buffer.baseAddress.map { $0 + offset }, buffer.count - offset, offset) }
            guard written >= 0 else { return false }
            offset += written
        }
        return true
    }
}

/// Repeats `operation` while signals interrupt it.
private func retrying(_ operation: () -> Int) -> Int {
    while true {
        let result = operation()
        if result >= 0 || errno != EINTR { return result }
    }
}

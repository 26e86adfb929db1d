import Platform

/// Reads and writes files that the user names.
package enum Files {
    /// Expands `~` or `~user` at the beginning of a path, because no shell has done so for text from the prompt. If
    /// there is no such user, the path stays as it is.
    package static func expanded(_ path: String) -> String {
        guard path.first == "~" else { return path }
        let user = path.dropFirst().prefix { $0 != "/" }
        let rest = path.dropFirst(1 + user.count)
        if user.isEmpty, let home = getenv("HOME") { return String(cString: home) + rest }
        guard let entry = user.isEmpty ? getpwuid(getuid()) : getpwnam(String(user)), let home = entry.pointee.pw_dir
        else { return path }
        return String(cString: home) + rest
    }

    /// Returns what a message calls a file.
    package static func name(of path: String) -> String { path == "-" ? "standard input" : path }

    /// The size of the largest text file, such as a script or a list of students.
    package static let textBytesMax = 16 << 20

    /// Returns the absolute path of a file, without links.
    package static func realPath(_ path: String) throws -> String {
        guard let resolved = realpath(path, nil) else { throw Failure("can't read \(path): \(SystemError())") }
        defer { free(resolved) }
        return String(cString: resolved)
    }

    /// Returns the text of a file; of standard input for `-`. A byte that isn't UTF-8 becomes U+FFFD.
    package static func read(_ path: String) throws -> String { String(decoding: try textBytes(path), as: UTF8.self) }

    /// The same for a file in which no character may be replaced. A byte order mark stays.
    package static func readExactly(_ path: String) throws -> String {
        guard let text = String(validating: try textBytes(path), as: UTF8.self) else { throw Failure.notUTF8(path) }
        return text
    }

    /// Returns the bytes of a text file, unless it is in UTF-16.
    package static func textBytes(_ path: String) throws -> [UInt8] {
        let bytes = try bytes(path, max: textBytesMax)
        guard !isUTF16(bytes) else { throw Failure.notUTF8(path) }
        return bytes
    }

    /// Whether a file begins as PowerShell and some editors save it: with the mark of UTF-16, or with two letters that
    /// each have a zero byte.
    package static func isUTF16(_ beginning: [UInt8]) -> Bool {
        let hasMark = beginning.starts(with: [0xff, 0xfe]) || beginning.starts(with: [0xfe, 0xff])
        let zeros = beginning.prefix(4).map { $0 == 0 }
        return hasMark || zeros == [false, true, false, true] || zeros == [true, false, true, false]
    }

    /// The bytes of a file; of standard input for `-`.
    ///
    /// - Throws: ``Failure`` if it can't be read, or has more than `max` bytes.
    package static func bytes(_ path: String, max: Int = 1 << 30) throws -> [UInt8] {
        try InputFile(path).rest(max: max)
    }

    /// Creates a folder and its parents, for this user only. Those that exist keep their modes.
    package static func createPrivateFolder(_ path: String) throws(SystemError) {
        for end in path.indices.dropFirst() where path[end] == "/" { mkdir(String(path[..<end]), 0o700) }
        guard mkdir(path, 0o700) == 0 || errno == EEXIST && access(path + "/.", F_OK) == 0 else { throw SystemError() }
    }

    /// Returns true for a regular file that isn't empty, and false for a device or an unused name.
    ///
    /// - Throws: ``Failure`` for anything else, such as a pipe: writing to that would block until it is read.
    static func hasContent(_ path: String) throws -> Bool {
        var status = stat()
        guard stat(path, &status) == 0 else { return false }
        switch status.st_mode & S_IFMT {
        case S_IFREG: return status.st_size > 0
        case S_IFCHR: return false
        default: throw Failure("\(path) is not a regular file: choose another name")
        }
    }

    /// Checks that writing to `path` destroys nothing of value: the file has no content, or begins with `mark`.
    ///
    /// - Throws: ``Failure``, which says that the file isn't `what`.
    package static func requireReplaceable(_ path: String, beginningWith mark: String, _ what: String) throws {
        guard try hasContent(path), try !InputFile(path).next().starts(with: mark.utf8) else { return }
        throw Failure("\(path) exists and is not \(what): choose another name, or delete it")
    }

    /// Replaces a file's content. After a failure, the file is as it was before.
    ///
    /// - Throws: ``WriteError``.
    package static func write(_ text: String, to path: String) throws { try write(bytes: Array(text.utf8), to: path) }

    package static func write(bytes: [UInt8], to path: String) throws {
        do throws(SystemError) {
            if try replace(path, with: bytes) { return }
            let file = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o666)
            guard file >= 0 else { throw SystemError() }
            defer { close(file) }
            try write(bytes, to: file)
        } catch {
            throw WriteError(path: path, cause: error)
        }
    }

    /// Writes a draft beside a file, and gives it the file's name. Returns false if the file can only be written in
    /// place: a device, a mounted file, or one in a directory that the user may not change.
    private static func replace(_ path: String, with bytes: [UInt8]) throws(SystemError) -> Bool {
        // A link stays a link.
        let resolved = realpath(path, nil)
        defer { free(resolved) }
        let target = resolved.map { String(cString: $0) } ?? path
        var old = stat()
        let exists = lstat(target, &old) == 0
        if exists, old.st_mode & S_IFMT != S_IFREG || access(target, W_OK) != 0 { return false }
        let directory = target.lastIndex(of: "/").map { target[...$0] } ?? ""
        let draft = "\(directory).raft-tui-draft-\(String(UInt32.random(in: 0 ... .max), radix: 36))"
        let file = open(draft, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o666)
        if file < 0, [EACCES, EPERM, EROFS].contains(errno) { return false }
        guard file >= 0 else { throw SystemError() }
        defer {
            close(file)
            unlink(draft)
        }
        if exists { _ = (fchown(file, old.st_uid, old.st_gid), fchmod(file, old.st_mode & 0o777)) }
        try write(bytes, to: file)
        // Network file systems report a full disk only here.
        guard fsync(file) == 0 || errno == EINVAL else { throw SystemError() }
        if rename(draft, target) == 0 { return true }
        guard [EBUSY, EPERM].contains(errno) else { throw SystemError() }
        return false
    }

    /// Writes all bytes to an open file.
    package static func write(_ bytes: [UInt8], to file: Int32) throws(SystemError) {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { Platform.write(file, $0.baseAddress, $0.count) }
            guard count >= 0 || errno == EINTR else { throw SystemError() }
            rest = rest.dropFirst(max(0, count))
        }
    }

    /// Adds lines to an open file. After a failure, the file ends with a whole line.
    package static func append(lines bytes: [UInt8], to file: Int32) throws(SystemError) {
        let start = lseek(file, 0, SEEK_END)
        do { try write(bytes, to: file) } catch {
            let written = bytes.prefix(max(0, Int(lseek(file, 0, SEEK_END) - start)))
            _ = ftruncate(file, start + off_t(written.lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? 0))
            throw error
        }
    }
}

extension Failure {
    /// The one message about encodings.
    package static func notUTF8(_ path: String) -> Failure {
        Failure("\(Files.name(of: path)) is not UTF-8 text: save it as UTF-8")
    }
}

/// A file that can't be written.
package struct WriteError: Error, CustomStringConvertible {
    package let path: String
    package let cause: SystemError

    package init(path: String, cause: SystemError = SystemError()) {
        self.path = path
        self.cause = cause
    }

    package var description: String {
        "can't write \(path): \(cause)" + ([ENOSPC, EDQUOT].contains(cause.number) ? ", free some space" : "")
    }
}

import Shell
import Essentials
import Platform

/// Reads log files of any size, a part at a time.
package enum LogInput {
    private static let partSize = 1 << 20
    /// The beginning of a file that shows the form of its lines.
    private static let sampleSize = 1 << 16

    /// Returns the files below a directory, or the path itself.
    package static func files(at path: String) throws -> [String] {
        var status = stat()
        guard path != "-", stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFDIR else { return [path] }
        let names = try FileManager.default.subpathsOfDirectory(atPath: path).sorted()
        return names.map { "\(path)/\($0)" }.filter { stat($0, &status) == 0 && status.st_mode & S_IFMT == S_IFREG }
    }

    /// Reads a file's lines. Returns a sentence about the file if it is damaged, or has none of etcd's.
    ///
    /// - Parameters:
    ///   - paths: All files that are read.
    ///   - isAnonymous: True if no sentence may name the file or quote it.
    package static func read(
        _ path: String, of paths: [String], isAnonymous: Bool, into collection: inout LogCollection
    ) throws
        -> String?
    {
        let name = path == "-" ? "standard input" : isAnonymous ? "file \((paths.firstIndex(of: path) ?? 0) + 1)" : path
        let file = path == "-" ? STDIN_FILENO : open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { throw Failure("can't read \(name): \(SystemError())") }
        defer { if file > STDIN_FILENO { close(file) } }
        let (eventsBefore, controllersBefore) = (collection.eventCount, collection.controllerLines)
        var lines = LineSplitter()
        var kind = Kind.text
        var isFirst = true
        var hasBegun = false
        var source = file
        var process: pid_t?
        /// Waits for gzip, if it runs. Returns false if it has failed.
        func endProcess() -> Bool {
            guard let running = process else { return true }
            process = nil
            close(source)
            var status: Int32 = 0
            while waitpid(running, &status, 0) < 0, errno == EINTR {}
            return status == 0
        }
        defer { _ = endProcess() }
        while let part = try nextPart(of: source, name) {
            isFirst = false
            if !hasBegun {
                kind = Kind(part)
                if kind == .gzip, process == nil {
                    guard file > STDIN_FILENO, lseek(file, 0, SEEK_SET) == 0 else {
                        return "\(name) is compressed: give its text, for example with zcat"
                    }
                    (process, source) = try unzip(file)
                    continue
                }
                if kind == .binary || kind == .gzip { return "\(name) is a binary file: etcd's logs are text" }
                let text = kind.text(of: part)
                collection.begin(
                    file: shortName(of: path, among: paths), path: path, sample: Array(text.prefix(sampleSize)))
                hasBegun = true
            }
            lines.add(kind.text(of: part), &collection)
        }
        lines.end(&collection)
        collection.end()
        guard endProcess() else { return "\(name) is damaged, so its end may be missing: copy it again" }
        if isFirst { return "\(name) is empty: etcd writes its log to standard error, or to the journal" }
        guard collection.eventCount == eventsBefore else { return nil }
        let need = "give etcd's whole log, from journalctl -u etcd, crictl logs or /var/log/pods"
        let quote = isAnonymous ? "" : ". It begins with \"\(collection.firstLine)\""
        if collection.controllerLines > controllersBefore {
            return "\(name) is about the leader election of Kubernetes' controllers: \(need)"
        }
        if !isAnonymous, let last = collection.complaints.items.last, last.file == shortName(of: path, among: paths) {
            return
                "\(name) has no line whose meaning raft-tui knows. etcd warns in line \(last.line), \"\(last.text)\": \(need)"
        }
        return "\(name) has no line whose meaning raft-tui knows\(quote): \(need)"
    }

    /// The file's name. Kubernetes calls all files 0.log, so theirs begin with the pod. Other files of the same name
    /// begin with the first directory in which they differ.
    private static func shortName(of path: String, among paths: [String]) -> String {
        let parts = path.split(separator: "/")
        guard path != "-", let name = parts.last else { return "standard input" }
        if name.first?.isNumber == true { return parts.suffix(3).joined(separator: "/") }
        let namesakes = paths.filter { $0.hasSuffix("/\(name)") }.map { $0.split(separator: "/") }.filter {
            $0 != parts
        }
        let shared = namesakes.map { zip($0, parts.dropLast()).prefix { $0 == $1 }.count }.max()
        return parts.dropFirst(shared ?? parts.count - 1).joined(separator: "/")
    }

    private static func nextPart(of file: Int32, _ name: String) throws -> [UInt8]? {
        let part = try [UInt8](unsafeUninitializedCapacity: partSize) { buffer, count in
            var length = 0
            repeat { length = Platform.read(file, buffer.baseAddress, partSize) } while length < 0 && errno == EINTR
            guard length >= 0 else { throw Failure("can't read \(name): \(SystemError())") }
            count = length
        }
        return part.isEmpty ? nil : part
    }

    private static func unzip(_ file: Int32) throws -> (pid_t, Int32) {
        let pipe = try PrivatePipe()
        defer { close(pipe.writer) }
        do {
            let process = try ChildProcess.start(
                "gzip", ["-dc"], environment: ProcessInfo.processInfo.environment,
                descriptors: [file, pipe.writer, nil])
            return (process, pipe.reader)
        } catch { throw Failure("can't run gzip: \(error)") }
    }

    private enum Kind {
        case text, gzip, binary
        /// UTF-16, as PowerShell saves it.
        case wide
        /// Text whose lines end in a carriage return alone.
        case returns

        init(_ beginning: [UInt8]) {
            let sample = beginning.prefix(4_096)
            if sample.starts(with: [0x1f, 0x8b]) {
                self = .gzip
            } else if sample.starts(with: [0xff, 0xfe]) || sample.starts(with: [0xfe, 0xff]) {
                self = .wide
            } else if sample.count(where: { (1...6).contains($0) }) * 100 > sample.count {
                self = .binary
            } else {
                self = sample.dropLast().contains(13) && !beginning.contains(10) ? .returns : .text
            }
        }

        /// Returns a part of the file as lines of UTF-8.
        func text(of part: [UInt8]) -> [UInt8] {
            switch self {
            // What matters in etcd's lines is ASCII, so the low bytes are enough.
            case .wide: part.filter { $0 != 0 && $0 < 0x80 }
            case .returns: part.map { $0 == 13 ? 10 : $0 }
            // A power cut and logrotate's copytruncate leave zeros in a log.
            default: memchr(part, 0, part.count) == nil ? part : part.filter { $0 != 0 }
            }
        }
    }
}

/// Joins the parts of lines that were read apart.
private struct LineSplitter {
    private var rest: [UInt8] = []

    /// Longer lines aren't etcd's.
    private static let bytesMax = 16 << 20

    mutating func add(_ part: [UInt8], _ collection: inout LogCollection) {
        part.withUnsafeBytes { bytes in
            guard let base = bytes.baseAddress else { return }
            var start = 0
            while let found = memchr(base + start, 10, bytes.count - start) {
                let end = UnsafeRawPointer(found) - base
                let line = UnsafeRawBufferPointer(rebasing: bytes[start..<end])
                if rest.isEmpty {
                    collection.read(line)
                } else {
                    rest += line
                    rest.withUnsafeBytes { collection.read($0) }
                    rest.removeAll(keepingCapacity: true)
                }
                start = end + 1
                if start == bytes.count { return }
            }
            if rest.count < LineSplitter.bytesMax { rest += bytes[start...] }
        }
    }

    mutating func end(_ collection: inout LogCollection) {
        if !rest.isEmpty { rest.withUnsafeBytes { collection.read($0) } }
    }
}

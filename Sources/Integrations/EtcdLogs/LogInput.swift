import Basics
import CommandLineIO
import Essentials
import Platform

/// Reads log files of any size, a part at a time.
package enum LogInput {
    /// Longer lines aren't etcd's.
    private static let lineBytesMax = 16 << 20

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
        let name = isAnonymous && path != "-" ? "file \((paths.firstIndex(of: path) ?? 0) + 1)" : Files.name(of: path)
        let file = try LogFile(path, named: name)
        guard let beginning = try file.next() else {
            return file.isDamaged
                ? "\(name) is damaged: copy it again"
                : "\(name) is empty: etcd writes its log to standard error, or to the journal"
        }
        if Files.isUTF16(beginning) { return Failure.notUTF8(name).description }
        if isBinary(beginning) { return "\(name) is a binary file: etcd's logs are text" }
        let (eventsBefore, controllersBefore) = (collection.eventCount, collection.controllerLines)
        try read(file, from: beginning, named: shortName(of: path, among: paths), at: path, into: &collection)
        if file.isDamaged { return "\(name) is damaged, so its end may be missing: copy it again" }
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

    private static func read(
        _ file: LogFile, from beginning: [UInt8], named name: String, at path: String,
        into collection: inout LogCollection
    ) throws {
        let (lineFeed, carriageReturn) = (UInt8(ascii: "\n"), UInt8(ascii: "\r"))
        let hasOnlyReturns = !beginning.contains(lineFeed) && beginning.dropLast().contains(carriageReturn)
        func cleaned(_ part: [UInt8]) -> [UInt8] {
            if hasOnlyReturns { return part.map { $0 == carriageReturn ? lineFeed : $0 } }
            // A power cut and logrotate's copytruncate leave zeros in a log.
            return memchr(part, 0, part.count) == nil ? part : part.filter { $0 != 0 }
        }
        var splitter = LineSplitter(bytesMax: lineBytesMax)
        var next: [UInt8]? = cleaned(beginning)
        collection.begin(file: name, path: path, sample: next ?? [])
        while let part = next {
            for line in splitter.lines(in: part[...]) { line.bytes.withUnsafeBytes { collection.read($0) } }
            next = try file.next().map(cleaned)
        }
        splitter.finish()?.bytes.withUnsafeBytes { collection.read($0) }
        collection.end()
    }

    /// True if more than one in a hundred bytes is a control character that no log has.
    private static func isBinary(_ beginning: [UInt8]) -> Bool {
        let sample = beginning.prefix(4_096)
        return sample.count(where: { (1...6).contains($0) }) * 100 > sample.count
    }
}

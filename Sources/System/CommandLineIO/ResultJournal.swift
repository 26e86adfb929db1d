import Essentials
import Platform

/// A file with one JSON record a line, from which an interrupted run resumes.
package struct ResultJournal<Record: Codable>: Sendable {
    private let path: String

    package init(path: String) { self.path = path }

    /// Returns all whole records. An interrupted run may have left half a line.
    package func records() throws -> [Record] {
        guard FileManager.default.fileExists(atPath: path) else { return [] }
        let decoder = JSONDecoder()
        return try Files.bytes(path).split(separator: UInt8(ascii: "\n")).compactMap {
            try? decoder.decode(Record.self, from: Data($0))
        }
    }

    /// Creates the file, so that a run fails before its work if it can't keep the results.
    package func create() throws { close(try openForAppending()) }

    private func openForAppending() throws -> Int32 {
        let file = open(path, O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw WriteError(path: path) }
        return file
    }

    /// Appends a record on a line of its own. Calls must not overlap.
    package func append(_ record: Record) throws {
        let file = try openForAppending()
        defer { close(file) }
        let newline = UInt8(ascii: "\n")
        var last: UInt8 = 0
        let end = lseek(file, 0, SEEK_END)
        let isWhole = end <= 0 || pread(file, &last, 1, end - 1) == 1 && last == newline
        let encoder = JSONEncoder.sorted()
        let line = (isWhole ? [] : [newline]) + Array(try encoder.encode(record)) + [newline]
        do { try Files.append(lines: line, to: file) } catch { throw WriteError(path: path, cause: error) }
    }
}

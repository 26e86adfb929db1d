/// Replaces the lab's network, the package `labrpc` in most courses, for one run of the tests. `go test -overlay` reads
/// other files instead of the lab's own, so the checkout stays as it is.
package enum LabOverlay {
    /// The functions of `labrpc` that the recorder wraps. Some years begin the last name with a capital letter.
    package static let names = common + [passage, "Enable"]
    private static let common = ["MakeNetwork", "MakeEnd", "Connect", "AddServer", "DeleteServer"]
    /// The function through which all calls pass in the course's `labrpc`.
    private static let passage = "processReq"
    /// The function that is wrapped where another `labrpc` lacks ``passage``.
    private static let call = "Call"

    /// Returns true if a file makes a lab's network, whatever its package is called.
    package static func isNetwork(_ source: String) -> Bool {
        source.firstRange(of: "func MakeNetwork(") != nil || source.firstRange(of: ") MakeEnd(") != nil
    }

    /// The functions that `source` lacks.
    package static func missingFunctions(in source: String) -> [String] {
        let lines = lines(of: source)
        func isDeclared(_ name: String) -> Bool { lines.contains { declared(name, by: $0) != nil } }
        return (isDeclared(passage) || !isDeclared(call) ? names : common).filter { !isDeclared($0) }
    }

    /// Returns the file that declares ``names``, with the recorder in it. A file of its own would be cleaner, but
    /// `go vet`, which `go test` runs, looks for such a file in the lab's directory.
    ///
    /// - Parameters:
    ///   - path: The file's own path. Go names it, with the right lines, in panics and errors.
    ///   - recorder: The texts of `recorder.go`, `passage.go` and `calls.go`.
    package static func recording(
        _ source: String, at path: String, with recorder: (common: String, passage: String, calls: String)
    ) -> String {
        // Imports come first in Go.
        let end = recorder.common.firstRange(of: "\n)\n")?.upperBound ?? recorder.common.startIndex
        let imports = recorder.common[..<end].split(separator: "\n").drop { !$0.hasPrefix("import (") }
        var lines = lines(of: source)
        let spelling = lines.lazy.compactMap { declared(passage, by: $0) }.first
        let wrapped = spelling == nil ? common + [call] : names
        lines = lines.map { line in
            wrapped.lazy.compactMap { declared($0, by: line) }.first.map { renamed($0, in: line) } ?? line
        }
        let package = lines.firstIndex { $0.hasPrefix("package ") } ?? 0
        lines.insert(contentsOf: imports + ["//line \(path):\(package + 2)"], at: package + 1)
        let rest = spelling.map { recorder.passage.replacing(" \(passage)(", with: " \($0)(") } ?? recorder.calls
        return lines.joined(separator: "\n") + "\n//line recorder.go:1\n" + recorder.common[end...]
            + body(of: rest)
    }

    /// A file without its first line, which names the package.
    private static func body(of file: String) -> Substring { file.drop { !$0.isNewline } }

    /// The name of a function as this line declares it, with a small or a capital first letter; `nil` if it doesn't.
    private static func declared(_ name: String, by line: Substring) -> String? {
        guard line.hasPrefix("func ") else { return nil }
        return [name, name.prefix(1).uppercased() + name.dropFirst()].first { line.firstRange(of: " \($0)(") != nil }
    }

    private static func renamed(_ name: String, in line: Substring) -> Substring {
        guard let range = line.firstRange(of: " \(name)(") else { return line }
        let other = name.prefix(1).lowercased() + name.dropFirst() + "Unrecorded"
        return line[..<range.lowerBound] + " \(other)(" + line[range.upperBound...]
    }

    /// Windows ends lines with two characters, which are one in Swift.
    private static func lines(of source: String) -> [Substring] {
        source.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    }
}

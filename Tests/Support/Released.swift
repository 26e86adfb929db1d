import Foundation

/// What a released version had and wrote. It must work in every later version.
package struct Released: Sendable, CustomStringConvertible {
    /// The version's commit.
    package let description: String

    package static let first = Released(description: "c260ec8")
    /// The version with samples of dialect files and a lesson.
    package static let fourth = Released(description: "2b6967e")
    /// Version 0.2.0, with samples of `--resume` and `futures`.
    package static let fifth = Released(description: "998eea0")
    /// Version 0.3.0, with samples of a halted disk.
    package static let sixth = Released(description: "e90ab37")
    /// Version 0.4.0, with samples of the course's progress and of tasks' scripts.
    package static let seventh = Released(description: "27a8bae")
    /// Version 0.5.0, with samples of exercises' scripts.
    package static let eighth = Released(description: "c6de2e1")
    /// Version 0.6.0, with samples of disks that list the known logs.
    package static let ninth = Released(description: "56198f6")
    /// Version 0.7.0, with samples of `setnx`, the tests' scores, and faults to undo after `--resume`.
    package static let tenth = Released(description: "55d324d")
    /// Version 0.8.0, with samples of links with arrows, and a saved run that has broken a safety property.
    package static let eleventh = Released(description: "9cab974")
    /// The version whose folder has the lists of input, such as options and keys.
    package static let latest = eleventh
    package static let all =
        [first, Released(description: "7f972f3")] + withHomework
        + [fifth, sixth, seventh, eighth, ninth, tenth, eleventh]

    /// The versions that have links, homework and folders of results.
    package static let withHomework = [Released(description: "eaea8c3"), fourth]

    package var directory: String {
        URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
            .appending(path: "Released/\(description)").path
    }

    package func text(_ name: String) throws -> String {
        try String(contentsOfFile: "\(directory)/\(name)", encoding: .utf8)
    }

    /// The lines of a list.
    package func lines(_ name: String) throws -> [String] {
        try text("\(name).txt").split(separator: "\n").map(String.init)
    }
}

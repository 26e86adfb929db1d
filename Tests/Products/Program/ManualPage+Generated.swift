import Foundation
import Testing
import TestSupport

/// The parts of a page that `make goldens` writes.
extension ManualPage {
    /// Returns the text with today's tables, included files and output of commands.
    func regenerated() throws -> String {
        try withOutput(ManualPage.withFiles(ManualPage.withStarts(ManualPage.withTables(text))))
    }

    /// Returns a new directory with the files that a reader is asked to save.
    func readersDirectory() throws -> TemporaryDirectory {
        let directory = try TemporaryDirectory()
        for (name, text) in files {
            try text.write(toFile: directory.path + "/" + name, atomically: false, encoding: .utf8)
        }
        return directory
    }

    /// Returns the command that runs a line of a page, with the program on the search path.
    static func shell(_ line: String, in directory: TemporaryDirectory) -> [String] {
        ["bash", "-c", "cd \(directory.path) && PATH=\"$(dirname \"$0\"):$PATH\" && \(line)", Program.path]
    }

    private static func withTables(_ text: String) throws -> String {
        try text.replacing(/(?m)^(<!-- raft-tui help --markdown (\w+) -->\n)(?s).*?(<!-- end -->)/) { match in
            match.1 + (try Program.run(["help", "--markdown", String(match.2)]).output) + match.3
        }
    }

    private static func withStarts(_ text: String) throws -> String {
        try text.replacing(/(?m)^(<!-- (options|defaults) -->\n)(?s).*?(<!-- end -->)/) { match in
            match.1 + (try match.2 == "options" ? StartTables.options() : StartTables.defaults()) + match.3
        }
    }

    /// Fills in `<!-- file PATH -->`, and `<!-- file PATH 1-12 -->` for some of its lines.
    private static func withFiles(_ text: String) throws -> String {
        try text.replacing(/(?m)^(<!-- file (\S+)(?: (\d+)-(\d+))? -->\n)(?s).*?<!-- end -->/) { match in
            let content = try String(contentsOf: root.appending(path: match.2), encoding: .utf8)
            let lines = content.replacing(/\n+$/, with: "").split(separator: "\n", omittingEmptySubsequences: false)
            let first = match.3.flatMap { Int($0) } ?? 1
            let last = match.4.flatMap { Int($0) } ?? lines.count
            return
                "\(match.1)```\n\(lines.prefix(last).dropFirst(first - 1).joined(separator: "\n"))\n```\n<!-- end -->"
        }
    }

    /// Runs the lines of `console` blocks that begin with `$`, and puts each one's output below it.
    private func withOutput(_ text: String) throws -> String {
        let directory = try readersDirectory()
        return try text.replacing(/(?m)^```console\n((?s).*?)^```$/) { block in
            let parts = try block.1.split(separator: "\n").filter { $0.hasPrefix("$ ") }.map { line in
                let output = try Program.command(ManualPage.shell("exec 2>&1; \(line.dropFirst(2))", in: directory))
                    .output
                return "\(line)\n\(output)" + (output.isEmpty || output.hasSuffix("\n") ? "" : "\n")
            }
            return "```console\n\(parts.joined())```"
        }
    }
}

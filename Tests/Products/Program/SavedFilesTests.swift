import TestSupport
import Foundation
import Testing

/// Files as people's editors save them.
struct SavedFilesTests {
    private let directory: TemporaryDirectory

    init() throws { directory = try TemporaryDirectory() }

    private func file(_ name: String, _ bytes: some Sequence<UInt8>) throws -> String {
        try Data(bytes).write(to: URL(filePath: "\(directory.path)/\(name)"))
        return "\(directory.path)/\(name)"
    }

    @Test("a script and a trace are read with a byte order mark and CRLF")
    func windows() throws {
        let script = try file("s.raft", "\u{feff}cluster 3\r\nwait leader\r\nset x Grüße\r\n".utf8)
        let trace = directory.path + "/t.ndjson"
        #expect(try Program.run(["run", "--simulated", script, "--trace", trace]).output.contains("Grüße"))
        let text = "\u{feff}" + (try String(contentsOfFile: trace, encoding: .utf8)).replacing("\n", with: "\r\n")
        #expect(try Program.run(["check", file("t.ndjson", text.utf8)]).output.contains("linearizability  holds"))
    }

    @Test(
        "a file in UTF-16 gets one message with the remedy", arguments: ["run", "check", "why"],
        [String.Encoding.utf16, .utf16LittleEndian, .utf16BigEndian])
    func wide(subcommand: String, encoding: String.Encoding) throws {
        let path = try file("wide", #require("wait leader\n".data(using: encoding)))
        let ending = try Program.run([subcommand, path], status: 2)
        #expect(ending.errors.contains("\(path) is not UTF-8 text: save it as UTF-8"))
    }

    @Test("replay refuses a trace beyond its limit without reading it")
    func largeTrace() throws {
        let path = try file("large", "{}\n".utf8)
        #expect(truncate(path, 513 << 20) == 0)
        #expect(try Program.run(["replay", path], status: 2).errors.contains("has more than 512 MiB"))
    }

    @Test("a byte that isn't UTF-8 does no harm in a comment, and never changes a value")
    func badByte() throws {
        let comment = Array("# Gr".utf8) + [0xfc] + "n\nwait leader\n".utf8
        try Program.run(["run", "--simulated", file("comment.raft", comment)])
        let value = try file("value.raft", comment + "set x Gr".utf8 + [0xfc] + "n\n".utf8)
        #expect(try Program.run(["run", "--simulated", value], status: 2).errors.contains("line 3 is not UTF-8"))
    }

    @Test("leadership and elections are refused to nodes that don't vote, with the reason")
    func nonVoters() throws {
        let script = """
            cluster 3
            wait leader
            transfer 1
            wait leader 1
            set x 1
            remove 3
            wait members 1 = 1,2
            transfer 3
            latency 300ms..310ms
            add 4
            transfer 4
            """
        let lines = try Program.run(["run", "--simulated", "-"], input: script).output.split(separator: "\n")
        #expect(lines.contains { $0.hasPrefix("transfer 3 → refused: n3 is not a member") })
        #expect(lines.contains { $0.hasPrefix("transfer 4 → refused: n4 is a learner") })
    }
}

import TestSupport
import Foundation
import Testing

/// Files as people's editors save them.
struct SavedFilesTests {
    private static let encodings: [String.Encoding] = [.utf8, .utf16, .utf16LittleEndian, .utf16BigEndian]

    @Test("a script and a trace are read in UTF-8 and UTF-16", arguments: encodings)
    func textsOf(encoding: String.Encoding) throws {
        let directory = try TemporaryDirectory()
        let (script, trace) = (URL(filePath: directory.path + "/s.raft"), URL(filePath: directory.path + "/t.ndjson"))
        try #require("cluster 3\r\nwait leader\r\nset x Grüße\r\n".data(using: encoding)).write(to: script)
        let ending = try Program.run(["run", "--simulated", script.path, "--trace", trace.path])
        #expect(ending.output.contains("Grüße"))
        let text = try String(contentsOf: trace, encoding: .utf8)
        try #require(text.data(using: encoding)).write(to: trace)
        #expect(try Program.run(["check", trace.path]).output.contains("linearizability  holds"))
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

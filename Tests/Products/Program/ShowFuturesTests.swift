import Foundation
import TestSupport
import Testing

/// `raft-tui futures` without a screen.
@Suite(.timeLimit(.minutes(10)))
struct ShowFuturesTests {
    private struct Report: Decodable {
        struct Entry: Decodable {
            let fate: String
            let lossScript: String?
        }

        let canExist: String
        let entries: [Entry]
    }

    @Test("the JSON has each entry's fate, and a script that loses an open entry on real nodes")
    func json() throws {
        let output = try Program.run(["futures", "1,2", "1,2", "1,2", "-", "1,3", "--json"]).output
        let report = try JSONDecoder().decode(Report.self, from: Data(output.utf8))
        #expect(report.canExist == "yes" && report.entries.map(\.fate) == ["safe", "open", "open"])
        let directory = try TemporaryDirectory()
        try report.entries[1].lossScript?.write(
            toFile: directory.path + "/loss.raft", atomically: false, encoding: .utf8)
        #expect(try Program.run(["run", directory.path + "/loss.raft"]).output.contains("expect log 1 = 1,3,5 → yes"))
    }

    @Test("impossible logs and invalid ones have different exit statuses")
    func statuses() throws {
        #expect(try Program.run(["futures", "2,1", "2"], status: 1).output.contains("can't exist"))
        #expect(try Program.run(["futures", "2,x"], status: 2).errors.contains("not 'x'"))
    }

    @Test("options on the command line apply to logs on standard input")
    func pipedWithOptions() throws {
        let output = try Program.run(["futures", "down=Bob"], input: "Alice;1;1\nBob;1;\nCarol;;\n").output
        #expect(output.contains("n2 (Bob): 1 (down)"))
    }

    @Test("in a script, typed logs with a leader stay frozen until a line needs time")
    func scriptWithLeader() throws {
        let script = "futures 1,1,3 1,2 1 leader=1\nexpect log 2 = 1,2\nwait converged\nexpect log 2 = 1,1,3\n"
        try Program.run(["run", "--simulated", "-"], input: script)
        let frozen = try Program.run(["run", "--simulated", "-"], input: script + "freeze\nsleep 1s\n", status: 1)
        #expect(frozen.output.contains("run thaw first") && !frozen.output.contains("&"))
    }
}

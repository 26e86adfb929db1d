import Effort
import TestSupport
import Foundation
import RaftCore
import Testing

/// The commands that check Raft's properties: `simulate`, `soak`, `check` and `rules`.
@Suite(.serialized)
struct ProofTests {
    /// The first line of a trace.
    private static func trace(nodes: String = "3") -> String {
        #"{"at":0,"electionTimeout":[1,2],"event":"trace","heartbeat":1,"nodes":\#(nodes),"options":[],"#
            + #""rulesOff":[],"seed":1,"seq":1,"version":1}"# + "\n"
    }

    private static func event(_ fields: String, at: String = "5") -> String { "{\"at\":\(at),\"seq\":2,\(fields)}\n" }

    @Test("the same seed gives the same trace in another process, and `check` can read it", .long)
    func sameBytes() throws {
        let directory = try TemporaryDirectory()
        let traces = try (1...2).map { number in
            let path = "\(directory.path)/trace-\(number).ndjson"
            try Program.run(["simulate", "--seed", "17", "--duration", "5s", "--trace", path])
            return try Data(contentsOf: URL(filePath: path))
        }
        #expect(traces[0] == traces[1])
        #expect(traces[0].count > 10_000)
        let verdict = try Program.run(["check", directory.path + "/trace-1.ndjson"])
        #expect(verdict.output.hasPrefix("election-safety  holds\n"))
    }

    @Test("a simulated script gives the same trace with the same seed, and another one with another seed")
    func simulatedScripts() throws {
        let directory = try TemporaryDirectory()
        let script = "cluster 3\nwait leader\nset x 1\nkill leader\nwait leader\nget x\nexpect result = ok 1\n"
        let traces = try ["7", "7", "8"].enumerated().map { number, seed in
            let path = "\(directory.path)/trace-\(number).ndjson"
            let arguments = ["run", "-", "--simulated", "--seed", seed, "--trace", path]
            try Program.run(arguments, input: script)
            try Program.run(["check", path])
            return try Data(contentsOf: URL(filePath: path))
        }
        #expect(traces[0] == traces[1])
        #expect(traces[0] != traces[2])
    }

    @Test("a broken property ends a script with 1 unless it is tolerated, and the trace names the property")
    func violations() throws {
        let directory = try TemporaryDirectory()
        let path = directory.path + "/trace.ndjson"
        let lines = """
            cluster 3
            boot 1 term=1 log=1:x=1
            boot 2 term=1
            boot 3 term=1
            rule electionRestriction off
            option checkquorum off
            option prevote off
            hold-timer 1 2 3
            timeout 1
            wait commit 2 >= 2
            wipe 3
            set y 1
            partition 1 | 2,3
            rule rememberIdentity off
            revive 3
            timeout 3
            wait term 3 >= 2
            timeout 3
            wait violation leader-completeness
            """
        let broken = try Program.run(["run", "-", "--simulated", "--trace", path], input: lines, status: 1)
        #expect(broken.output.contains("leader-completeness: n3 "))
        let trace = try String(contentsOfFile: path, encoding: .utf8)
        #expect(trace.contains("\"property\":\"leader-completeness\""))
        try Program.run(["check", path], status: 1)
        try Program.run(
            ["run", "-", "--simulated"],
            input: "cluster 3\ntolerate leader-completeness\ntolerate promise\n"
                + "tolerate state-machine-safety\n" + lines.replacingOccurrences(of: "cluster 3\n", with: ""))
    }

    @Test("a wrong answer is found even while another call is open")
    func openCalls() throws {
        let lines = """
            cluster 5
            option prevote off
            option checkquorum off
            hold-timer 2 3 4 5
            rule readIndexNeedsMajority off
            wait leader 1
            set x 1
            wait converged
            partition 1 | 2,3,4,5
            pause 5
            set z 1 via 5 as other &
            timeout 4
            wait role 4 leader
            set x 2 via 4 as c2
            get x via 1 as c3
            """
        let end = try Program.run(["run", "-", "--simulated"], input: lines, status: 1)
        #expect(end.output.contains("linearizability: c3 got ok 1"))
        let condition = try Program.run(["run", "-", "--simulated"], input: lines + "\nexpect linearizable", status: 1)
        let failure = condition.output.split(separator: "\n").first { $0.contains("failed: line 16: ") }
        #expect(failure?.contains("linearizability: c3") == true)
    }

    @Test("a property that was broken before a reset is still found, also in the trace")
    func brokenBeforeReset() throws {
        let directory = try TemporaryDirectory()
        let path = directory.path + "/trace.ndjson"
        let lines = """
            cluster 3
            option prevote off
            hold-timer 1 2 3
            rule majorityElects off
            tolerate election-safety
            partition 1 | 2 | 3
            timeout 1
            timeout 2
            sleep 200ms
            expect violation election-safety
            reset
            wait leader
            """
        try Program.run(["run", "-", "--simulated", "--trace", path], input: lines)
        let verdict = try Program.run(["check", path], status: 1)
        #expect(verdict.output.contains("election-safety  BROKEN"))
    }

    @Test("an armed reset ends a command that waits, and an armed line that never ran is reported")
    func armedReset() throws {
        let lines = "cluster 3\nhold-timer 2 3\nwait leader 1\nwhen applied 1 >= 2 do reset\nset x 1\n"
        let armed = try Program.run(["run", "-", "--simulated"], input: lines)
        #expect(armed.output.contains("set x 1 → no answer"))
        let never = try Program.run(
            ["run", "-", "--simulated"], input: "cluster 3\nwhen commit 1 >= 99 do kill 1\nwait leader\n")
        #expect(never.output.contains("do kill 1 → never"))
    }

    @Test("a disabled rule is found, with the command that reproduces it, and also in the trace", .long)
    func ruleOff() throws {
        let directory = try TemporaryDirectory()
        let trace = directory.path + "/trace.ndjson"
        let found = try Program.run(["simulate", "--seeds", "1...5", "--without", "voteOncePerTerm"], status: 1)
        #expect(found.output.contains("seed 1: promise: "))
        let command = try #require(found.output.firstMatch(of: #/reproduce: raft-tui (.*) --trace /#)).1
        try Program.run(command.split(separator: " ").map(String.init) + ["--trace", trace], status: 1)
        let verdict = try Program.run(["check", trace], status: 1)
        #expect(verdict.output.contains("promise  BROKEN"))
    }

    private static let invalidTraces: [(text: String, reason: String)] = [
        ("", "is empty"), ("{}\n", "missing 'event'"),
        ("{\"event\":\"dance\",\"at\":1,\"seq\":1}\n", "line 1: "),
        ("{\"at\":1,\"event\":\"command\",\"seq\":1,\"text\":\"heal\"}\n", "not a trace"),
        (trace(nodes: "-2"), "out of range"), (trace(nodes: "64"), "out of range"),
        (
            trace() + event("\"event\":\"paused\",\"node\":14,\"term\":1"),
            "n14"
        ),
        (trace() + event("\"event\":\"paused\",\"node\":2,\"term\":1", at: "-5"), "invalid time 'at'"),
        (
            trace() + event("\"event\":\"applied\",\"node\":2,\"term\":1,\"index\":18446744073709551615"),
            "out of range"
        ), (trace() + trace(), "more than one trace"),
        (trace() + "{\"at\":5,\"ev\n", "line 2"),
    ]

    @Test(
        "an invalid trace is rejected with the place and the reason",
        arguments: invalidTraces)
    func foreignTraces(text: String, reason: String) throws {
        let ending = try Program.run(["check", "-"], input: text, status: 2)
        #expect(ending.errors.contains(reason), "\(ending.errors)")
    }

    @Test("real nodes under faults keep every property, and recover", .long)
    func soak() throws {
        let ending = try Program.run(["soak", "--seconds", "4", "--seed", "5", "--nodes", "3"])
        #expect(ending.output.hasPrefix("passed: "))
    }

    @Test("data from an earlier run isn't reported as a broken property")
    func olderDirectory() throws {
        let directory = try TemporaryDirectory()
        for run in 1...2 {
            try Program.run(
                ["run", "-", "--data-dir", directory.path + "/d"],
                input: "wait leader\nincr n\nexpect result = ok \(run)\n")
        }
    }

    @Test("a soak wipes disks, but never those of a majority", .long)
    func soakWipes() throws {
        let directory = try TemporaryDirectory()
        let trace = directory.path + "/trace.ndjson"
        let ending = try Program.run(["soak", "--seconds", "4", "--seed", "5", "--nodes", "3", "--trace", trace])
        let wiped = try String(contentsOfFile: trace, encoding: .utf8).split(separator: "\n")
            .filter { $0.contains(#""event":"command""#) && $0.contains(#""text":"wipe "#) }
        #expect(!wiped.isEmpty)
        #expect(Set(wiped.compactMap { $0.split(separator: #""text":"#).last }).count == 1, "one of three")
        #expect(ending.output.contains("(\(wiped.count) wiped disks, "))
        try Program.run(["check", trace])
    }

    @Test("a soak whose nodes can't start reports the reason at once and exits with 2", .timeLimit(.minutes(10)))
    func soakCannotStart() throws {
        let listener = try TestSocket.listener()
        let ending = try Program.run(
            ["soak", "--seconds", "3600", "--nodes", "3", "--port", "\(listener.port)"], status: 2)
        #expect(ending.output.isEmpty)
        #expect(ending.errors.contains("127.0.0.1:\(listener.port): "))
    }

    @Test("the rules are listed one per line, starting with their names")
    func rules() throws {
        let lines = try Program.run(["rules"]).output.split(separator: "\n")
        #expect(Set(lines.map { $0.prefix { $0 != " " } }) == Set(Rule.allCases.map { $0.name[...] }))
    }
}

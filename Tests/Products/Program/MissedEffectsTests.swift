import Effort
import Foundation
import Testing
import TestSupport

/// Scripts whose faults or writes didn't happen.
@Suite(.timeLimit(.minutes(10)))
struct MissedEffectsTests {
    private static let commands = ["run - --simulated -n 3", "--plain --simulated -n 3 --speed 4"]

    @discardableResult
    private func play(_ lines: String, with command: String, status: Int32) throws -> Program.Ending {
        try Program.run(command.split(separator: " ").map(String.init), input: lines, status: status)
    }

    @Test(
        "a refused fault is a failure",
        arguments: Effort.sample(of: [
            "kill leader", "kill 1\npower 1", "wipe leader", "pause 2\npause 2", "isolate leader", "cut 1-2\ncut 1-2",
        ]), commands)
    func fault(lines: String, command: String) throws {
        let ending = try play("hold-timer 1 2 3\n\(lines)\n", with: command, status: 1)
        #expect((ending.output + ending.errors).contains(/failed: .*was refused/), "\(ending.output)")
    }

    @Test("so is the refused fault of a when line, and of a node that doesn't exist")
    func otherFaults() throws {
        try play("kill 2\nwhen leader do kill 2\nsleep 2s\n", with: Self.commands[0], status: 1)
        for name in ["kill", "crash"] { try play("\(name) 7\nset x 1\n", with: Self.commands[1], status: 1) }
    }

    @Test(
        "a call without an answer is a failure, unless it ends with & or the next line checks its result", .long,
        arguments: [
            ("set x 1", 1), ("set x 1\nexpect safe", 1), ("set x 1 &", 0), ("set x 1\nexpect result = ok", 1),
            ("freeze\nset x 1", 1), ("freeze\nset x 1\nthaw", 1),
            ("set x 1\n# No majority.\nexpect result = unknown", 0), ("set x 1\nexpect safe and result != ok", 0),
        ] as [(String, Int32)], commands)
    func call(script: (lines: String, status: Int32), command: String) throws {
        let start = "option checkquorum off\nset a 1\nisolate leader\nhold-timer 1 2 3\n"
        try play(start + script.lines + "\n", with: command, status: script.status)
    }

    @Test(
        "another refusal doesn't fail, but the last line names it",
        arguments: [
            ("heal", "1 refusal"), ("hold-timer 1 2 3\nset x 1 via 1", "1 failed call"),
            ("when term 1 = 9 do kill 1", "1 when line that never ran"),
        ])
    func otherRefusal(lines: String, flaw: String) throws {
        let output = try play(lines, with: Self.commands[0], status: 0).output
        #expect(output.hasSuffix("passed: 0 expectations, with \(flaw)\n"), "\(output)")
    }

    @Test("the Mac's workflow fails if its write does", .long)
    func workflow() throws {
        let text = try String(contentsOfFile: ManualPage.root.path + "/.github/workflows/checks.yml", encoding: .utf8)
        let step = try #require(text.firstMatch(of: /run: (.*) \| \.build\/release\/raft-tui (.*)/))
        for (before, status) in [("", 0), ("kill all", 1)] as [(String, Int32)] {
            let line = "{ echo '\(before)'; \(step.1); } | \"$0\" \(step.2)"
            #expect(try Program.command(["sh", "-c", line, Program.path]).status == status)
        }
    }

    @Test("soak leaves the cluster in its --data-dir alone", .long)
    func soak() throws {
        let directory = try TemporaryDirectory()
        let run = ["run", "-", "--data-dir", directory.path]
        try Program.run(run + ["-n", "3"], input: "set k0 mine\n")
        let ending = try Program.run(["soak", "--seconds", "1", "--data-dir", directory.path])
        let names = try FileManager.default.contentsOfDirectory(atPath: directory.path).sorted()
        #expect(names.prefix(3) == ["n1", "n2", "n3"] && names.count == 4 && ending.errors.contains(names[3]))
        try Program.run(run, input: "get k0\nexpect result = ok mine\n")
    }
}

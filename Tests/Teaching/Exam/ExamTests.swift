import CommandLineIO
import Effort
import Essentials
import OutsideView
import ProgramCluster
import RaftSimulator
import Script
import ScriptPlayer
import Testing
import TestSupport

@testable import Exam

/// What an exam keeps, and how long it waits.
struct ExamTests {
    private let question = ExamQuestion(name: "late-term", text: "")

    private func result(of command: ProgramCommand, _ verdict: ExamResult.Verdict) -> ExamResult {
        ExamResult(program: command.text, name: question.name, title: "", verdict: verdict)
    }

    @Test("an exam finds the results from before an interruption")
    func folder() throws {
        let directory = try TemporaryDirectory()
        let (path, program) = (directory.path + "/results", directory.path + "/node")
        try Files.write("one", to: program)
        let (command, other) = (try ProgramCommand(program), try ProgramCommand("other"))
        let first = try ExamFolder(path, programs: 1)
        #expect(first.result(of: question, for: command.text, seed: nil, GivenDialect()) == nil)
        try first.add(result(of: command, .broken))
        // The call was interrupted while it wrote a line.
        let list = path + "/results.jsonl"
        try Files.write(try Files.read(list) + #"{"name":"half"#, to: list)
        try ExamFolder(path, programs: 1).add(result(of: other, .held))

        let second = try ExamFolder(path, programs: 2)
        #expect(second.result(of: question, for: command.text, seed: nil, GivenDialect())?.verdict == .broken)
        #expect(second.result(of: question, for: other.text, seed: nil, GivenDialect())?.verdict == .held)
        #expect(second.result(of: question, for: command.text, seed: 2, GivenDialect()) == nil)
    }

    @Test("a folder exists only if something was found, and no two programs share one")
    func files() throws {
        let directory = try TemporaryDirectory()
        let folder = try ExamFolder(directory.path + "/results", programs: 2)
        let commands = try ["./a/node", "./a node", "./a_node", "./a/node -x"].map { try ProgramCommand($0) }
        let files = try commands.map { try folder.files(for: question, of: $0) }
        #expect(Set(files).count == files.count && files[0].hasSuffix("/a-node/late-term"))
    }

    @Test(
        "every fault of a random scenario happens, so that correct nodes pass it with run", .long,
        arguments: Effort.rounds(40, thorough: 400))
    func randomFaults(seed: UInt64) throws {
        // Like a student's nodes, these are often without a leader for a while.
        let slowNodes = "cluster 5\noption prevote off\noption election-timeout 1s..2s"
        let text = RandomFaults(seed: seed).text.replacing("cluster 5", with: slowNodes)
        var scriptSimulation = ScriptSimulation(try Script(parsing: text, nodes: nil))
        let outcome = scriptSimulation.play(on: SimulatedCluster(.init(seed: seed)))
        #expect(scriptSimulation.player.report(of: outcome) == ["passed: 2 expectations"])
    }

    @Test("a script waits longer for slow nodes, and only its waits change")
    func slowNodes() {
        let text = "wait leader within 60s\nsleep 5s\nwait role 1 follower within 10s"
        #expect(ElectionSlowness.text(text, times: 1) == text)
        #expect(
            ElectionSlowness.text(text, times: 2.5)
                == "wait leader within 150s\nsleep 5s\nwait role 1 follower within 25s")
    }

    @Test("each scenario can be read, and names a rule")
    func scenarios() throws {
        for mistake in Mistake.all {
            let script = try mistake.script()
            #expect(script.nodes != nil && mistake.title.contains("("), "\(mistake)")
        }
    }

    @Test(
        "the exit status is 0 only if a scenario has held for each program",
        arguments: [
            ([[.held, .suspected], [.held]], .good), ([[.held], [.suspected, .notReached]], .nothingHeld),
            ([[.suspected], [.held, .broken]], .broken),
        ] as [([[ExamResult.Verdict]], ExamStatus)])
    func status(verdicts: [[ExamResult.Verdict]], status: ExamStatus) throws {
        let command = try ProgramCommand("./node")
        let sheets = verdicts.map { verdicts in
            var sheet = ExamSheet(program: command.text)
            sheet.results = verdicts.map { result(of: command, $0) }
            return sheet
        }
        #expect(ExamStatus(of: sheets) == status)
    }

    @Test("a container that ends without results is a failure, whatever its status", arguments: ["true", "false"])
    func container(command: String) {
        #expect(throws: Exam.Unstartable.self) {
            try ExamContainer(command).examine(try ProgramCommand("./node"), [], count: 1) { _ in }
        }
    }
}

import Foundation
import ProgramCluster
import Shell
import TestSupport
import Testing

@testable import Exam

/// When an exam knows that a program is unchanged.
@Suite(.timeLimit(.minutes(1))) struct ProgramVersionTests {
    private let directory: TemporaryDirectory
    private var home: String { directory.path + "/ada" }

    init() throws {
        directory = try TemporaryDirectory()
        try FileManager.default.createDirectory(atPath: home + "/lib", withIntermediateDirectories: true)
        try FileManager.default.createDirectory(atPath: home + "/results", withIntermediateDirectories: true)
        for (name, text) in [
            "node": "\u{7f}ELF\0", "lib/raft.so": "one", "run": "#!/bin/sh\n", "bare": "exec x\n",
            "far": "#!/bin/node\nrequire('../raft')",
        ] {
            try Files.write(text, to: "\(home)/\(name)")
        }
    }

    private func version(of command: String, resultsAt results: String = "/results") throws -> ProgramVersion {
        ProgramVersion(of: try ProgramCommand(command), besides: [], resultsAt: home + results)
    }

    @Test(
        "a change to any file in the program's folder makes a new version", arguments: ["node", "lib/raft.so", "new"])
    func change(file: String) throws {
        let before = try #require(try version(of: home + "/node").digest)
        try Files.write("\u{7f}ELF\0 changed", to: "\(home)/\(file)")
        #expect(try #require(try version(of: home + "/node").digest) != before)
    }

    @Test("a change counts although the file has its old size and time of modification")
    func hiddenChange() throws {
        let (file, old) = (home + "/lib/raft.so", [FileAttributeKey.modificationDate: Date(timeIntervalSince1970: 1)])
        try FileManager.default.setAttributes(old, ofItemAtPath: file)
        let before = try version(of: home + "/node")
        // The file system's clock advances in ticks of a few milliseconds.
        while try version(of: home + "/node") == before {
            try Task.checkCancellation()
            try Files.write("two", to: file)
            try FileManager.default.setAttributes(old, ofItemAtPath: file)
        }
        #expect(try version(of: home + "/node").digest != nil)
    }

    @Test("the results and log files don't belong to the program")
    func output() throws {
        let before = try #require(try version(of: home + "/node").digest)
        for file in ["results/results.jsonl", "exam.log"] { try Files.write("new", to: "\(home)/\(file)") }
        #expect(try version(of: home + "/node").digest == before)
    }

    @Test("the version is unknown if the command doesn't show where the program's files are")
    func unknown() throws {
        for command in [
            home + "/run", home + "/bare", home + "/far", "sh \(home)/run", "env raft --fast", "no-such-program",
        ] {
            #expect(try version(of: command).digest == nil, "\(command)")
        }
        #expect(try version(of: home + "/node", resultsAt: "").digest == nil)
    }
}

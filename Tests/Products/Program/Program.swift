import TestSupport
import Foundation
import Platform
import Testing

/// The program as users run it: the binary that was built beside these tests.
enum Program {
    static let path: String = {
        let tests = URL(filePath: System.programPath ?? "")
        let built = tests.deletingLastPathComponent().appending(path: "raft-tui").path
        return ProcessInfo.processInfo.environment["RAFT_TUI"] ?? built
    }()

    /// The result of a process.
    struct Ending {
        var status: Int32
        var output: String
        var errors: String
    }

    /// Runs the program to its end, and checks its exit status unless `status` is `nil`.
    @discardableResult
    static func run(
        _ arguments: [String], input: String = "", environment: [String: String] = [:], status: Int32? = 0,
        at location: SourceLocation = #_sourceLocation
    ) throws -> Ending {
        let ending = try command([path] + arguments, input: input, environment: environment)
        if let status {
            #expect(ending.status == status, "\(ending.output)\(ending.errors)", sourceLocation: location)
        }
        return ending
    }

    /// Runs a command to its end.
    static func command(
        _ words: [String], input: String = "", environment: [String: String] = [:]
    ) throws -> Ending {
        // Use files instead of pipes, because a background process that the command leaves behind, like tmux's server,
        // would keep a pipe open for ever. Foundation's `Process` has the same problem: it waits for a socket that the
        // child inherits.
        let directory = try TemporaryDirectory()
        try input.write(toFile: directory.path + "/input", atomically: false, encoding: .utf8)
        let files = [("input", O_RDONLY), ("output", O_WRONLY | O_CREAT), ("errors", O_WRONLY | O_CREAT)].map {
            open(directory.path + "/" + $0, $1 | O_CLOEXEC, 0o600)
        }
        defer { for file in files { close(file) } }
        let variables = ProcessInfo.processInfo.environment.merging(environment) { _, new in new }
        let process = try ChildProcess.start(
            words[0], Array(words.dropFirst()), environment: variables, descriptors: files, group: getpgrp())
        var status: Int32 = 0
        while waitpid(process, &status, 0) < 0, errno == EINTR {}
        func contents(_ name: String) throws -> String {
            String(decoding: try Data(contentsOf: URL(filePath: directory.path + "/" + name)), as: UTF8.self)
        }
        // The low seven bits are the signal that ended it, the next eight the status it ended with.
        return Ending(
            status: status & 0x7f == 0 ? status >> 8 & 0xff : 128 + status & 0x7f, output: try contents("output"),
            errors: try contents("errors"))
    }
}

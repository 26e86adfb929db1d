import Basics
import CommandLineIO
import Essentials
import Platform
import ProgramCluster

/// An exam of a stranger's program, which has nothing but what its container gives it.
package struct ExamContainer {
    /// The command that runs another one in a container.
    private let words: [String]

    /// - Parameter command: Such as `docker run --rm --network none IMAGE`.
    package init(_ command: String) throws(ProgramFailure) { words = try ProgramCommand(command).words }

    /// Lets `raft-tui` examine the program in the container, and passes on its results.
    ///
    /// - Parameter count: The number of results of a complete exam.
    package func examine(
        _ command: ProgramCommand, _ options: [String], count: Int, _ handle: (ExamResult) throws -> Void
    )
        throws
    {
        var splitter = LineSplitter(bytesMax: Files.textBytesMax)
        var failure: (any Error)?
        var missing = count
        let arguments = words.dropFirst() + ["raft-tui", "exam"] + options + ["--", command.text]
        let status = try ChildProgram.run(words[0], Array(arguments), ProcessInfo.processInfo.environment) { bytes in
            for case .whole(let line) in splitter.lines(in: bytes) {
                guard failure == nil, var result = try? JSONDecoder().decode(ExamResult.self, from: Data(line)) else {
                    continue
                }
                missing -= 1
                // The other command would run the program outside its container.
                result.commands = Array(result.commands.prefix(1))
                do { try handle(result) } catch { failure = error }
            }
        }
        if let failure { throw failure }
        // A container that can't start may end with the same status as an exam with findings.
        let hasEndedWell = [.good, .broken, .nothingHeld].contains(ExamStatus(rawValue: status))
        guard missing > 0 || !hasEndedWell else { return }
        throw Unstartable(
            reason:
                "the exam in its container ended with status \(status), after \(count - missing) of \(count) scenarios")
    }
}

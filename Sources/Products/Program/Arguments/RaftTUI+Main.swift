import ArgumentParser
import Basics
import CommandLineIO
import Platform

extension ParsableArguments {
    /// Checks the value of an option, such as `--nodes`.
    ///
    /// - Throws: `ValidationError` if the value is out of range.
    func check(_ option: String, _ value: Int?, in range: ClosedRange<Int>) throws {
        guard let value, !range.contains(value) else { return }
        throw ValidationError("\(option) is a number from \(range.lowerBound) to \(range.upperBound), not \(value).")
    }
}

extension RaftTUI {
    /// Runs the subcommand. Invalid arguments end the program with status 64, an `ExitCode` with its own, and any other
    /// error with 2 and the error's sentence.
    package static func main() {
        let pasted = Array(CommandLine.arguments.dropFirst())
        let arguments = PastedArguments.typed(pasted)
        for (old, new) in zip(pasted, arguments) where old != new { Console.report("\(old) is read as \(new)") }
        arguments.compactMap(PastedArguments.warning).forEach(Console.report)
        do {
            try run(DashboardOptions.numberingResume(in: arguments))
        } catch let interruption as Interruption {
            fflush(nil)
            interruption.endProcess()
        } catch {
            fflush(nil)
            let status = exitCode(for: error)
            if error is ExitCode { Platform.exit(status.rawValue) }
            // ArgumentParser has this status only for errors that aren't its own.
            if status == .failure {
                Console.report(message(for: error))
                Platform.exit(2)
            }
            Console.writeError(fullMessage(for: error).abridged(to: Console.sentenceMax) + "\n")
            Platform.exit(status.rawValue)
        }
    }

    /// Runs the subcommand, and checks that its whole output was written.
    private static func run(_ arguments: [String]) throws {
        do {
            try checkSubcommand(of: arguments[...])
            var command = try parseAsRoot(arguments)
            if let dashboard = command as? any DashboardCommand { command = try dashboard.launched(with: arguments) }
            try command.run()
            try Console.flush()
        } catch let failure as ReportedFailure {
            try Console.flush()
            throw ExitCode(failure.status)
        } catch let status as ExitCode {
            try Console.flush()
            throw status
        } catch  where exitCode(for: error) == .success {
            // ArgumentParser throws the help, the version and completions.
            let text = fullMessage(for: error)
            if !text.isEmpty { try Console.print(page: (text == helpMessage() ? helpPage : text) + "\n") }
        }
    }
}

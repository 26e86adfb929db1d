import CommandLineIO
import Essentials
import OutsideView
import Platform
import ProgramCluster
import Scratch

/// Where an exam keeps its results, with the runs that prove them: the user's folder, or a temporary one that exists
/// only if something was found.
package final class ExamFolder {
    private let chosen: String?
    /// Whether each program has a folder in it.
    private let isDivided: Bool
    private var scratch: ScratchDirectory?
    /// The results of an earlier call.
    private var earlier: [ExamResult] = []

    /// - Parameters:
    ///   - path: The user's folder, which is created if it doesn't exist.
    ///   - programs: The number of programs.
    package init(_ path: String?, programs: Int) throws {
        chosen = path.map(Files.expanded)
        isDivided = path != nil || programs > 1
        guard let chosen else { return }
        do { try Files.createPrivateFolder(chosen) } catch {
            throw Failure("can't create the folder \(chosen) for the results: name another one with --to")
        }
        earlier = try journal?.records() ?? []
    }

    private var journal: ResultJournal<ExamResult>? { chosen.map { ResultJournal(path: "\($0)/results.jsonl") } }

    /// Returns a scenario's last result in an earlier call, if that had the same seed and the same corrections of the
    /// dialect. The program may have changed since.
    package func result(of question: ExamQuestion, for program: String, seed: UInt64?, _ given: GivenDialect)
        -> ExamResult?
    {
        let last = earlier.last { $0.program == program && $0.name == question.name && $0.seed == seed }
        return last?.dialect == given.text ? last : nil
    }

    /// True for the user's folder, whose results a later call can reuse.
    var keepsResults: Bool { chosen != nil }

    /// Adds a result to the user's folder.
    package func add(_ result: ExamResult) throws { try journal?.append(result) }

    /// The beginning of the names of a run's files.
    func files(for question: ExamQuestion, of command: ProgramCommand) throws -> String {
        let parent = try chosen ?? scratchPath()
        let directory = isDivided ? "\(parent)/\(command.fileName)" : parent
        do { try Files.createPrivateFolder(directory) } catch { throw WriteError(path: directory, cause: error) }
        return "\(directory)/\(question.name)"
    }

    private func scratchPath() throws -> String {
        let made = try scratch ?? ScratchDirectory(for: "exam", isReport: true)
        scratch = made
        return made.path
    }
}

extension ProgramCommand {
    /// A name for a directory, which no other command has: a word like `alice-my-raft`, with a number if that isn't the
    /// whole command.
    fileprivate var fileName: String {
        let words = text.split { !$0.isASCII || !($0.isLetter || $0.isNumber || "._-".contains($0)) }.filter {
            $0 != "."
        }
        let name = words.joined(separator: "-")
        guard text != "./" + words.joined(separator: "/") else { return name }
        let number = text.utf8.reduce(UInt32(2_166_136_261)) { ($0 ^ UInt32($1)) &* 16_777_619 }
        return "\(name.prefix(100))-\(String(number, radix: 36))"
    }
}

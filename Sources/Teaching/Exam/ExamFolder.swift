import Shell
import Essentials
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
        do { try FileManager.default.createDirectory(atPath: chosen, withIntermediateDirectories: true) } catch {
            throw Failure("can't create the folder \(chosen) for the results: name another one with --to")
        }
        earlier = try journal?.records() ?? []
    }

    private var journal: ResultJournal<ExamResult>? { chosen.map { ResultJournal(path: "\($0)/results.jsonl") } }

    /// The last result of a scenario with this seed in an earlier call. The program may have changed since.
    func result(of question: ExamQuestion, for command: ProgramCommand, seed: UInt64? = nil) -> ExamResult? {
        earlier.last { $0.program == command.text && $0.name == question.name && $0.seed == seed }
    }

    /// Returns the present version of a program.
    ///
    /// - Parameter others: The other programs of the exam, whose folders don't belong to this one.
    package func version(of command: ProgramCommand, among others: [ProgramCommand]) -> ProgramVersion {
        guard let chosen else { return .unknown(because: "the exam keeps no results") }
        return ProgramVersion(of: command, besides: others, resultsAt: chosen)
    }

    /// Adds a result to the user's folder.
    package func add(_ result: ExamResult) throws { try journal?.append(result) }

    /// The beginning of the names of a run's files.
    func files(for question: ExamQuestion, of command: ProgramCommand) throws -> String {
        let parent = try chosen ?? scratchPath()
        let directory = isDivided ? "\(parent)/\(command.fileName)" : parent
        try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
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

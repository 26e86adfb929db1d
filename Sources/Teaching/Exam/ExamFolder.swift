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

    /// The result of a scenario in an earlier call, unless the program was changed since, or the seed is another.
    func result(of question: ExamQuestion, for command: ProgramCommand, seed: UInt64? = nil) -> ExamResult? {
        earlier.last {
            $0.program == command.text && $0.name == question.name && $0.version == command.version && $0.seed == seed
        }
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
    /// The sizes and times of the files that the command names. If one is changed, it is another program.
    var version: String {
        words.compactMap { try? FileManager.default.attributesOfItem(atPath: $0) }.map { file in
            let time = (file[.modificationDate] as? Date)?.timeIntervalSince1970 ?? 0
            return "\(file[.size] ?? 0)-\(Int64(time * 1_000))"
        }.joined(separator: " ")
    }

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

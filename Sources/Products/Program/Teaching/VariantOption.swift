import ArgumentParser
import CommandLineIO
import Grading
import Homework
import Script

/// The option that chooses a task's variant.
struct VariantOption: ParsableArguments {
    @Option(
        name: .customLong("variant"),
        help: ArgumentHelp(
            "Change the task's nodes, keys and values by a word of yours, such as \"spring 27\".", valueName: "word"))
    var word: String?

    func validate() throws {
        do { _ = try variant } catch { throw ValidationError("--variant: \(error).") }
    }

    var variant: TaskVariant? { get throws { try word.map { try TaskVariant($0) } } }
}

extension ChosenTask {
    /// Finds a built-in task, or reads one from a file.
    init(_ name: String, _ option: VariantOption) throws {
        let variant = try option.variant
        if let task = HomeworkTask(named: name) {
            let original = try task.script()
            self.init(name: name, variant: variant, original: original, script: try variant?.of(task) ?? original)
            return
        }
        guard name.contains("/") || name.contains(".") else { throw Failure(HomeworkTask.unknown(name)) }
        let original = try Script.read(Files.expanded(name), nodes: Script.defaultNodes)
        guard original.isTask else { throw Failure("\(name) is not a task: it has no line with expect or once") }
        do {
            self.init(name: name, variant: variant, original: original, script: try variant?.of(original) ?? original)
        } catch { throw Failure("\(name): \(error)") }
        let words = variant == nil ? "" : TaskVariant.unchangedWords(in: original).joined(separator: "', '")
        guard !words.isEmpty else { return }
        Console.report("the variant leaves '\(words)' in the text of \(name): write nodes as n1, and writes as x = 1")
    }
}

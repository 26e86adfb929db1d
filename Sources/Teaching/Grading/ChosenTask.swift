import CommandLineIO
import Essentials
import Homework
import Script

/// A task that is named on the command line.
package struct ChosenTask: Sendable {
    /// Its name, or its file.
    package let name: String
    package let variant: TaskVariant?
    /// The task without the variant.
    package let original: Script
    package let script: Script

    package init(name: String, variant: TaskVariant?, original: Script, script: Script) {
        self.name = name
        self.variant = variant
        self.original = original
        self.script = script
    }

    /// Its title and its variant.
    var heading: String { "\(script.title ?? name) (\(variant.map { "variant \($0.word)" } ?? "no variant"))" }

    /// The task and its variant as arguments of a command that can be pasted.
    package var arguments: String {
        name.shellWord + (variant.map { " --variant \($0.word.shellQuoted)" } ?? "")
    }

    package func assess(_ student: Script) throws -> Assessment {
        do { return try Assessment(of: student, by: script) } catch {
            throw Failure("\(name): \(error)")
        }
    }
}

extension Script {
    /// A task's title and goals. Its texts and forbidden commands can be corrected without making it another task.
    var identity: [String] { [title ?? ""] + (milestones + expectations).map { "\($0)" } }
}

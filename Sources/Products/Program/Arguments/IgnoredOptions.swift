import Basics
import CommandLineIO

/// Options on the command line that have no effect. They are accepted, because scripts may have them.
struct IgnoredOptions {
    private let names: [String]
    /// The end of the sentence.
    private let explanation: String

    /// The long names of the options that the user has typed. A property with a default value doesn't reveal that.
    private static var given: [String] {
        let words = PastedArguments.typed(Array(CommandLine.arguments.dropFirst())).prefix { $0 != "--" }
        let names = words.map { String($0.prefix { $0 != "=" }) }.map { $0 == "-n" ? "--nodes" : $0 }
        return names.filter { $0.hasPrefix("--") }
    }

    /// Finds those of the options that were given.
    init(_ options: String..., if isIgnored: Bool = true, on subject: String? = nil, because reason: String) {
        names = isIgnored ? IgnoredOptions.given.filter(options.contains) : []
        explanation = (subject.map { " on \($0)" } ?? "") + ": \(reason)"
    }

    /// Finds the given options other than these.
    init(allBut used: String..., because reason: String) {
        names = IgnoredOptions.given.filter { !used.contains($0) }
        explanation = ": \(reason)"
    }

    /// `--nodes has no effect: the lesson has 5 nodes`; `nil` if no such option was given.
    var sentence: String? {
        guard !names.isEmpty else { return nil }
        return "\(names.joined(separator: ", ")) \(names.count.word("has", "have")) no effect\(explanation)"
    }

    /// Prints the sentence on standard error.
    func report() { if let sentence { Console.report(sentence) } }
}

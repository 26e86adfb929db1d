import ArgumentParser
import OutsideView

/// The option `--dialect`.
struct DialectOption: ParsableArguments {
    @Option(
        help: ArgumentHelp("A file that corrects the meaning of your own nodes' messages.", valueName: "file"),
        completion: .file())
    var dialect: String?

    func read() throws -> GivenDialect {
        guard let dialect else { return GivenDialect() }
        let text = try Files.read(dialect)
        do {
            return try GivenDialect(path: dialect, text: text, corrections: DialectCorrections(parsing: text))
        } catch { throw Failure("\(dialect), \(error)") }
    }
}

/// The file of `--dialect`, which is read once, because it can be a pipe.
struct GivenDialect {
    var path: String?
    var text: String?
    var corrections = DialectCorrections()

    /// The line below a finding that rests on such a file.
    static let reservation = "This holds if the lines of --dialect are right."

    /// Warns of names in the file that no message has.
    func report(unused names: Set<String>) {
        guard let path, !names.isEmpty else { return }
        Console.report(
            "\(path) names \(names.sorted().joined(separator: ", ")), which raft-tui has found in no message: "
                + "--print-dialect lists the names")
    }
}

/// The options `--dialect` and `--print-dialect`.
struct DialectOptions: ParsableArguments {
    @OptionGroup var given: DialectOption

    @Flag(help: "Print the meaning that each field of the nodes' messages is given.")
    var printDialect = false
}

import ArgumentParser
import OutsideView

/// The option `--dialect`.
struct DialectOption: ParsableArguments {
    @Option(
        help: ArgumentHelp("A file that corrects the meaning of your own nodes' messages.", valueName: "file"),
        completion: .file())
    var dialect: String?

    func corrections() throws -> DialectCorrections {
        guard let dialect else { return DialectCorrections() }
        let text = try Files.read(dialect)
        do { return try DialectCorrections(parsing: text) } catch { throw Failure("\(dialect), \(error)") }
    }

    /// Warns of names in the file that no message has.
    func report(unused names: Set<String>) {
        guard let dialect, !names.isEmpty else { return }
        Console.report(
            "\(dialect) names \(names.sorted().joined(separator: ", ")), which no message has had: "
                + "--print-dialect lists the names")
    }
}

/// The options `--dialect` and `--print-dialect`.
struct DialectOptions: ParsableArguments {
    @OptionGroup var given: DialectOption

    @Flag(help: "Print the meaning that each field of the nodes' messages is given.")
    var printDialect = false
}

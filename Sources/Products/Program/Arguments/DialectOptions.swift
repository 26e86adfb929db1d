import ArgumentParser
import OutsideView

/// The option `--dialect`.
struct DialectOption: ParsableArguments {
    @Option(
        help: ArgumentHelp("A file that corrects the meaning of your own nodes' messages.", valueName: "file"),
        completion: .file())
    var dialect: String?

    func read() throws -> GivenDialect { try GivenDialect(path: dialect) }
}

/// The options `--dialect` and `--print-dialect`.
struct DialectOptions: ParsableArguments {
    @OptionGroup var given: DialectOption

    @Flag(help: "Print how each field of the nodes' messages is interpreted.")
    var printDialect = false
}

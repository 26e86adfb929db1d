import CommandLineIO

/// The file of `--dialect`, which is read once, because it can be a pipe.
package struct GivenDialect {
    package var path: String?
    package var text: String?
    package var corrections = DialectCorrections()

    package init() {}

    /// Reads the file, if there is one.
    package init(path: String?) throws {
        guard let path else { return }
        let text = try Files.readExactly(path)
        do { corrections = try DialectCorrections(parsing: text) } catch { throw Failure("\(path), \(error)") }
        self.path = path
        self.text = text
    }

    /// The line below a finding that rests on such a file.
    package static let reservation = "This holds if the lines of --dialect are right."

    /// Warns of names in the file that no message has.
    package func report(unused names: Set<String>) {
        guard let path, !names.isEmpty else { return }
        Console.report(
            "\(path) names \(names.sorted().joined(separator: ", ")), which raft-tui has found in no message: "
                + "--print-dialect lists the names")
    }
}

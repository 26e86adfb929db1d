import Shell
import Script

extension Script {
    /// Reads the script in `file`, or on standard input if `file` is `-`.
    ///
    /// - Throws: ``Failure`` if it can't be read.
    static func read(_ file: String, nodes: Int?) throws -> Script {
        let text = try Files.read(file)
        do {
            return try Script(parsing: text, nodes: nodes)
        } catch {
            throw Failure("\(file == "-" ? "standard input" : file), \(error)")
        }
    }
}

import CommandLineIO
import Script

extension Script {
    /// Reads the script in `file`, or on standard input if `file` is `-`.
    ///
    /// - Throws: ``Failure`` if it can't be read.
    static func read(_ file: String, nodes: Int?) throws -> Script {
        let name = Files.name(of: file)
        let bytes = try Files.textBytes(file)
        let text = String(decoding: bytes, as: UTF8.self)
        let script: Script
        do { script = try Script(parsing: text, nodes: nodes) } catch { throw Failure("\(name), \(error)") }
        // A bad byte does no harm in a comment, but it would change a value.
        let hasBadByte = !text.utf8.elementsEqual(bytes)
        if hasBadByte, let spoiled = script.statements.first(where: { $0.kind.description.contains("\u{fffd}") }) {
            throw Failure.notUTF8("\(name), line \(spoiled.line)")
        }
        return script
    }
}

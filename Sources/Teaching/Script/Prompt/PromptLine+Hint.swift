import ClusterControl
import KeyValue

extension PromptLine {
    /// Returns a hint if the line has a quote, a semicolon or a pattern that a shell or a database would interpret, and that is text here.
    package func hint(forText text: String) -> String? {
        guard case .command(.client(let command)) = self, !text.contains("\"") else { return nil }
        let words: [Bytes] =
            switch command.request {
            case .get(let key, _), .keys(let key, _, _): [key]
            case .write(.set(let key, let value)): [key, value]
            case .write(.compareAndSet(let key, let old, let new)): [key, old, new]
            case .write(let operation): [operation.key]
            }
        if words.contains(where: { $0.last == UInt8(ascii: ";") }) {
            return "; is part of the text here: a command needs no semicolon"
        }
        let beginnings = words.compactMap { String(decoding: $0, as: UTF8.self).unicodeScalars.first }
        if beginnings.contains(where: { Typography.singleQuotes.contains($0) }) {
            return "' is part of the text here: quote with \""
        }
        guard let sign = words[0].first(where: { "*?".utf8.contains($0) }) else { return nil }
        return "\(Unicode.Scalar(sign)) is a letter here: use keys, or keys PREFIX"
    }
}

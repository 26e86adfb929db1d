import KeyValue
import RaftCore
import RaftEvents

extension PromptLine {
    /// The line as the screen reads it: `keys user*` means `keys user`, as in redis-cli. Events and saved scripts have
    /// the prefix, because `*` is text in a script.
    package var resolvingPattern: PromptLine {
        guard case .command(.client(var command)) = self, case .keys(let pattern, let mode, let page) = command.request
        else { return self }
        // A shell or redis-cli would remove the quotes in `keys '*'`.
        let letters = Array(String(decoding: pattern, as: UTF8.self).unicodeScalars)
        let quotes = [letters.first, letters.last].compactMap { $0 }.filter { Typography.singleQuotes.contains($0) }
        let isQuoted = letters.count > 2 && quotes.count == 2
        let bare = isQuoted ? pattern.dropFirst(UTF8.width(quotes[0])).dropLast(UTF8.width(quotes[1])) : pattern[...]
        let prefix = Bytes(bare.dropLast())
        guard bare.last == UInt8(ascii: "*"), PromptLine.wildcard(in: prefix) == nil else { return self }
        command.request = .keys(prefix: prefix, mode, page: page)
        return .command(.client(command))
    }

    private static func wildcard(in text: Bytes) -> Unicode.Scalar? {
        text.first { "*?[".utf8.contains($0) }.map { Unicode.Scalar($0) }
    }

    /// Whether the line's write ends in a comment that reads like a part of the value, as in `set issue see #12`.
    private static func hasDroppedWord(_ text: String, _ command: ClientCommand) -> Bool {
        guard !command.request.isRead, let plain = try? Tokenizer(text, .strict),
            let data = try? Tokenizer(text, .data),
            let word = data.tokens.dropFirst(plain.tokens.count).first, word.name.hasPrefix("#")
        else { return false }
        return !command.description.contains(Word.quoted(word.bytes))
    }

    /// Returns a hint if the line has a quote, a semicolon or a pattern that a shell or a database would interpret, and that is text here.
    package func hint(forText text: String) -> String? {
        if case .command(.links(.latency, [])) = self, let last = text.split(separator: " ").last, let node = Int(last),
            (1...9).contains(node)
        {
            return "all links now take \(node) ms: to slow down n\(node), undo that, and type latency \(node) 200ms"
        }
        guard case .command(.client(let command)) = self else { return nil }
        if case .keys(let prefix, _, _) = command.request, let sign = PromptLine.wildcard(in: prefix) {
            return "\(sign) is a letter here: the only patterns are keys * and keys PREFIX*"
        }
        if text.lowercased().hasPrefix("scan 0") { return "0 is a prefix here, not a cursor: keys * lists all keys" }
        if text.lowercased().hasPrefix("exists ") { return "exists is get here: it answers with the value" }
        if PromptLine.hasDroppedWord(text, command) {
            return "# begins a comment here: to store it, quote the value with \""
        }
        guard !text.contains("\"") else { return nil }
        let words: [Bytes] =
            switch command.request {
            case .get(let key, _), .keys(let key, _, _): [key]
            case .write(.set(let key, let value)), .write(.setIfAbsent(let key, let value)): [key, value]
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

/// Quotes the words of a command line.
package enum Word {
    /// Returns `bytes` as one word, in quotes if necessary.
    package static func quoted(_ bytes: Bytes) -> String {
        let isPlain = !bytes.isEmpty && bytes.allSatisfy { $0 > 0x20 && $0 < 0x7f && !isSpecial($0) }
        let text = String(decoding: bytes, as: UTF8.self)
        return isPlain && !keywords.contains(text) ? text : inQuotes(bytes)
    }

    /// Returns `bytes` for a line of `KEY=VALUE` pairs, which a script can split into words. Letters and digits of any
    /// alphabet need no quotes there.
    package static func inPair(_ bytes: Bytes) -> String {
        // Scripts have always got these quotes.
        if bytes.last == UInt8(ascii: "*") { return inQuotes(bytes) }
        guard let text = String(validating: bytes, as: UTF8.self), text.utf8.contains(where: { $0 >= 0x80 }),
            text.unicodeScalars.allSatisfy({ $0.properties.isAlphabetic || $0.properties.numericType != nil })
        else { return quoted(bytes) }
        return text
    }

    /// Returns `bytes` for a table of keys and values. There, text of any alphabet and JSON need no quotes. Different
    /// bytes never have the same text.
    package static func shown(_ bytes: Bytes) -> String {
        guard let text = String(validating: bytes, as: UTF8.self), let first = bytes.first, first != UInt8(ascii: "\"")
        else { return inQuotes(bytes) }
        let isBracketed = "{[".utf8.contains(first) && bytes.last.map { "}]".utf8.contains($0) } == true
        let needsQuotes = text.unicodeScalars.contains { scalar in
            switch scalar {
            case " ": !isBracketed
            // Logs have these arrows between keys and values.
            case "\0"..."\u{1f}", "\u{7f}", "←", "→": true
            default: !scalar.isASCII && scalar.properties.isWhitespace
            }
        }
        return needsQuotes || text == "…" ? inQuotes(bytes) : text
    }

    static func inQuotes(_ bytes: Bytes) -> String { "\"" + escaped(bytes) + "\"" }

    /// Words that end the arguments of a client's command, and are therefore quoted in them.
    package static let keywords: Set<String> = ["via", "as", "retry", "&"]

    private static func isSpecial(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case "\"", "\\", "#", "|", "&": true
        default: false
        }
    }

    private static func escaped(_ bytes: Bytes) -> String {
        var text = ""
        for scalar in ByteText.text(of: bytes).unicodeScalars {
            switch scalar {
            case "\"": text += "\\\""
            case "\n": text += "\\n"
            case "\t": text += "\\t"
            case _ where scalar.value < 0x20 || scalar.value == 0x7f:
                text += "\\x" + ByteText.hexadecimal(UInt8(scalar.value))
            default: text.unicodeScalars.append(scalar)
            }
        }
        return text
    }
}

extension Glyph {
    /// Returns `text` for printing without a screen. Control characters become visible symbols, so that no script and
    /// no value can control the terminal. All other characters stay, because their width doesn't matter here.
    package static func line(_ text: String) -> String { line(text, keeping: []) }

    /// Returns the same, but leaves the control characters in `kept` as they are.
    package static func line(_ text: String, keeping kept: [Unicode.Scalar]) -> String {
        guard text.unicodeScalars.contains(where: { $0.properties.generalCategory == .control }) else { return text }
        var line = String.UnicodeScalarView()
        for scalar in text.unicodeScalars {
            let isReplaced = scalar.properties.generalCategory == .control && !kept.contains(scalar)
            line.append(isReplaced ? safe(scalar).0 ?? replacement : scalar)
        }
        return String(line)
    }
}

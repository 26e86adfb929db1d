extension String {
    /// The text as one word of a shell command that can be pasted.
    package var shellQuoted: String { "'\(replacing("'", with: #"'\''"#))'" }

    /// The same, without quotes if the text needs none.
    package var shellWord: String {
        allSatisfy { $0.isLetter || $0.isNumber || "._/-".contains($0) } ? self : shellQuoted
    }
}

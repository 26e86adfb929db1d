extension String {
    /// The text as the content of an element or a quoted attribute, in HTML or SVG.
    package var inHTML: String {
        let escapes: [Unicode.Scalar: String] = ["&": "&amp;", "<": "&lt;", ">": "&gt;", "\"": "&quot;"]
        return unicodeScalars.map { escapes[$0] ?? String($0) }.joined()
    }
}

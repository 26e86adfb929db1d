import CommandLineIO

/// The text of a file as students and spreadsheets save it.
enum HandedText {
    /// The size of the largest script.
    static let bytesMax = 100_000

    /// Formats that aren't plain text, by their first bytes or their names.
    private static let formats: [(mark: [UInt8], endings: [String], name: String)] = [
        ([0xd0, 0xcf, 0x11, 0xe0], [".docx", ".doc"], "a Word document"),
        (Array("%PDF".utf8), [".pdf"], "a PDF document"),
        (Array(#"{\rtf"#.utf8), [".rtf"], "a document in RTF"),
        ([0x89, 0x50, 0x4e, 0x47], [".png", ".jpg", ".jpeg", ".heic"], "a picture"),
        ([0x50, 0x4b], [".odt", ".pages", ".zip"], "an office document or a damaged archive"),
    ]

    /// The endings that are not part of a student's name.
    private static let endings = formats.flatMap(\.endings) + [".raft", ".txt", ".text", ".html", ".md"]

    /// Returns a file's name without these endings. Windows adds one that its users don't see.
    static func withoutEndings(_ name: String) -> String {
        var parts = name.split(separator: ".")
        while parts.count > 1, let last = parts.last, endings.contains(".\(last.lowercased())") { parts.removeLast() }
        return parts.joined(separator: ".")
    }

    /// Returns true if a file's name is that of a document or a picture.
    static func isNamedDocument(_ name: String) -> Bool {
        formats.contains { $0.endings.contains(where: name.lowercased().hasSuffix) }
    }

    /// Returns the script in a file.
    ///
    /// - Throws: ``Failure`` with the reason, for the student.
    static func script(in file: HandedFile) throws -> String {
        let (name, advice) = (file.name.lowercased(), "save the script as plain text")
        let named = formats.first { $0.endings.contains(where: name.hasSuffix) }
        if name.hasSuffix(".zip"), file.size > HandedFile.innerArchiveMax {
            throw Failure("the archive has more than \(HandedFile.innerArchiveMax >> 20) MiB: hand in only the script")
        }
        guard file.size <= bytesMax else {
            throw Failure(
                named.map { "it is \($0.name): \(advice)" } ?? "it has more than \(bytesMax) bytes: shorten it")
        }
        guard !name.hasSuffix("_link.html") else { throw Failure("it is a link to a web page: hand in the script") }
        let bytes = try file.contents()
        let isBinary = bytes.contains(0)
        if let format = (isBinary ? named : nil) ?? formats.first(where: { bytes.starts(with: $0.mark) }) {
            throw Failure("it is \(format.name): \(advice)")
        }
        guard !Files.isUTF16(bytes) else { throw Failure.notUTF8("it") }
        guard !isBinary else { throw Failure("it is not text: \(advice)") }
        return name.hasSuffix(".html") ? withoutMarkup(decoded(bytes)) : decoded(bytes)
    }

    /// Returns the text without a byte order mark. A byte that isn't UTF-8 becomes U+FFFD.
    static func decoded(_ bytes: [UInt8]) -> String {
        String(decoding: bytes.trimmingPrefix([0xef, 0xbb, 0xbf]), as: UTF8.self)
    }

    /// Returns the text that a student has typed into a course's web page.
    private static func withoutMarkup(_ page: String) -> String {
        var (text, isHidden) = ("", false)
        for (index, part) in page.split(separator: "<", omittingEmptySubsequences: false).enumerated() {
            let tag = index == 0 ? "" : part.prefix { $0 != ">" }
            let name = tag.prefix { $0.isLetter || $0.isNumber || $0 == "/" }.lowercased()
            if ["head", "h1", "/head", "/h1"].contains(name) { isHidden = !name.hasPrefix("/") }
            if ["br", "br/", "p", "/p", "div", "/div", "/li", "/pre"].contains(name) { text += "\n" }
            if !isHidden { text += index == 0 ? part : part.dropFirst(tag.count + 1) }
        }
        let signs = [
            ("&gt;", ">"), ("&lt;", "<"), ("&quot;", "\""), ("&nbsp;", " "), ("&#160;", " "), ("&#39;", "'"),
            ("&amp;", "&"),
        ]
        return signs.reduce(text) { $0.replacing($1.0, with: $1.1) }
    }
}

/// etcd's warnings that have no pattern. A report names them, so that they aren't taken for the absence of a fault.
package struct Complaints: Sendable {
    /// A warning, with the place of its last line.
    package struct Item: Sendable {
        /// The words before the first value, which may be a key.
        package var text: String
        package var file: String
        package var line: Int
        var time: LogTime?
        /// The value of the field `error`.
        var error: String?
    }

    /// In the order of their last lines.
    package private(set) var items: [Item] = []

    private static let itemsMax = 200
    private static let words = ["failed ", "cannot ", "could not ", "unable to ", "rejecting ", "timed out"]
    private static let (complaints, search) = (
        PhraseSearch(words), PhraseSearch(words + [" E | ", #""level":"error""#])
    )

    /// Keeps the warning in a line, if it has one.
    mutating func read(_ line: LineBytes, file: String, number: Int) {
        guard Complaints.search.first(in: line) != nil, let text = line.withFlatText(Complaints.text) else { return }
        items.removeAll { $0.text == text && $0.file == file }
        let error = line.withFlatText { $0.field("error") }
        // etcd writes these at each stop.
        guard !(["closed", "Closed", "stopped"] as [StaticString]).contains(where: { error?.has($0) == true }) else {
            return
        }
        items.append(
            Item(text: text, file: file, line: number, time: line.times(in: 0..<line.count)?.first, error: error))
        if items.count > Complaints.itemsMax { items.removeFirst() }
    }

    private static func text(in line: LineBytes) -> String? {
        guard let (text, isError) = capnslogText(in: line) ?? zapText(in: line) ?? journalText(in: line) else {
            return nil
        }
        let isComplaint = Array(text.utf8).withUnsafeBytes { bytes in
            // A line with a pattern and without an event is harmless, unless only one of its errors is known.
            let words = Pattern.search.first(in: LineBytes(bytes)).map { Pattern.all[$0.phrase].words }
            return (isError || complaints.first(in: LineBytes(bytes)) != nil)
                && [nil, "failed to apply request", "failed to revoke "].contains(words)
        }
        return isComplaint ? text : nil
    }

    private static func capnslogText(in line: LineBytes) -> (text: String, isError: Bool)? {
        guard let level = line.place(of: " W | ") ?? line.place(of: " E | ") else { return nil }
        let rest = line[(level + " W | ".utf8.count)...]
        guard EtcdPackage.begins(rest.text), let colon = rest.place(of: ": ") else { return nil }
        return beginning(of: rest[(colon + 2)...]).map { ($0, line[level + 1] == UInt8(ascii: "E")) }
    }

    private static func zapText(in line: LineBytes) -> (text: String, isError: Bool)? {
        // A paste may be cut within the field's name.
        let caller = line.place(of: "ler\":").map { line[($0 + 5)...].text.drop { " \"".contains($0) } } ?? ""
        let level = line.field("level")
        guard EtcdPackage.begins(caller), !["info", "debug"].contains(level) else { return nil }
        return line.field("msg").map { ($0, level == "error") }
    }

    /// In the journal, capnslog writes neither its level nor its package.
    private static func journalText(in line: LineBytes) -> (text: String, isError: Bool)? {
        guard let program = line.place(of: " etcd["), let colon = line[program...].place(of: "]: ") else { return nil }
        return beginning(of: line[(program + colon + 3)...]).map { ($0, false) }
    }

    /// Returns the words before the first value, which capnslog writes into the sentence.
    private static func beginning(of sentence: LineBytes) -> String? {
        let words = sentence.text.split(separator: " ").prefix { word in
            word.dropLast(",;:".contains(word.last ?? " ") ? 1 : 0).allSatisfy(\.isLetter)
        }
        return words.isEmpty ? nil : words.joined(separator: " ") + " …"
    }
}

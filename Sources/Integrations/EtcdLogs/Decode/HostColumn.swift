/// The column of a table that names the pod or the host, according to the table's first line.
struct HostColumn {
    private let separator: UInt8
    private let index: Int
    private let count: Int

    /// The ends of titles such as `kubernetes.pod.name` and `_HOSTNAME`. The narrowest come first.
    private static let titles = ["podname", "pod", "hostname", "host", "nodename", "node", "computer", "instance"]

    init?(header: LineBytes) {
        // A line of a log has a time or fields.
        guard header.place(of: ":") == nil else { return nil }
        let separator = header[header.place(ofAny: ",;\t", from: 0)]
        let cells: [String] = header.cells(separator).map { $0.text.lowercased().filter(\.isLetter) }
        let places = HostColumn.titles.compactMap { title in cells.firstIndex { $0.hasSuffix(title) } }
        guard cells.count > 1, let index = places.first else { return nil }
        self.separator = separator
        self.index = index
        count = cells.count
    }

    /// Returns `nil` if the row doesn't fit the titles, or its cell isn't one word.
    func name(in row: LineBytes) -> String? {
        let cells = row.cells(separator)
        guard cells.count == count else { return nil }
        let words = cells[index].split(at: "\" ")
        return words.count == 1 ? words[0].text : nil
    }
}

extension LineBytes {
    /// Returns the parts between the separators outside of quotes.
    fileprivate func cells(_ separator: UInt8) -> [LineBytes] {
        var (cells, start, isQuoted) = ([LineBytes](), 0, false)
        for index in 0..<count {
            if self[index] == UInt8(ascii: "\"") { isQuoted.toggle() }
            guard self[index] == separator, !isQuoted else { continue }
            cells.append(self[start..<index])
            start = index + 1
        }
        return cells + [self[start...]]
    }
}

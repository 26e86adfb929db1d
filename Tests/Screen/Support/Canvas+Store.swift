import Canvas

extension Canvas {
    /// The cells of the pane Store as a user reads them, each with the key above it: `x=1`.
    package var storeTable: [String] {
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        guard let top = lines.firstIndex(where: { $0.contains(/[ │]Store\s/) }),
            let title = lines[top].firstRange(of: /[ │]Store\s/)
        else { return [] }
        let isFramed = lines[top].contains(/[╮┓]$/)
        let start = isFramed ? lines[top][..<title.lowerBound].count : lines[top][..<title.upperBound].count
        let rows = lines.dropFirst(isFramed ? top + 1 : top).prefix { !$0.contains(/History|Console|[╯┛]$/) }
            .map { $0.dropFirst(start).split { " ─│┃".contains($0) } }
        return rows.dropFirst().flatMap { zip(rows[0], $0).map { "\($0)=\($1)" } }
    }
}

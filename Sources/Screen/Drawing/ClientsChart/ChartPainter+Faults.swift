import Canvas
import RaftCore
import ScreenContent
import TextColumns

// The labels of faults and repairs above the chart. Each label has its sign in the column of its moment.

extension ChartPainter {
    /// Returns the labels, with a line below each one that isn't in the lowest row.
    ///
    /// Each fault first gets its sign, and then its shorter words, the newest fault first. Repairs and settings follow.
    /// At last, each label gets the longest words for which the others leave room.
    ///
    /// - Parameter lengths: The labels of the outages, which must not appear to belong to another fault.
    func faultLabels(above lengths: [Label]) -> [Label] {
        guard !place.faults.isEmpty else { return [] }
        let faults = groups(of: chart.marks.filter { $0.kind == .fault })
        let others = groups(of: chart.marks.filter { $0.kind != .fault })
        let obstacles = lengths.filter { $0.row == place.answers.first }.map { $0.column }
        var board = LabelBoard(faults + others, rows: place.faults, width: width, lengthColumns: obstacles)
        for index in faults.indices { board.placeSign(index, gap: 0) }
        for index in faults.indices { board.placeWords(index, board.marks[index].words.suffix(1)) }
        for index in faults.indices { board.placeWords(index, board.marks[index].shortWords) }
        for index in board.marks.indices.dropFirst(faults.count) {
            board.placeSign(index, gap: 1)
            board.placeWords(index, board.marks[index].shortWords)
        }
        for index in board.marks.indices { board.placeWords(index, board.marks[index].words) }
        return board.labels.flatMap { $0 }
    }

    /// Returns the marks with their columns, the newest first. Marks in neighbouring columns become one.
    private func groups(of marks: [ServiceLog.Mark]) -> [LabelBoard.Mark] {
        var groups: [[ServiceLog.Mark]] = []
        for mark in marks {
            if let first = groups.last?.first, chart.column(at: mark.at) - chart.column(at: first.at) <= 1 {
                groups[groups.count - 1].append(mark)
            } else {
                groups.append([mark])
            }
        }
        return groups.reversed().map { LabelBoard.Mark($0, column: chart.column(at: $0[0].at)) }
    }
}

/// The rows of the faults' labels, while they are filled.
private struct LabelBoard {
    typealias Label = ChartPainter.Label

    struct Mark {
        let column: Int
        /// The words in several lengths, the longest first.
        let words: [String]
        let kind: ServiceLog.Mark.Kind
        let time: Instant

        var sign: String {
            switch kind {
            case .fault: "■"
            case .setting: "▼"
            case .repair: "□"
            }
        }

        var style: Style { kind == .fault ? .fault : .faint }
        /// The forms that leave room for the next label under chaos.
        var shortWords: [String] { words.filter { $0.width <= "n1 cut off".count || $0 == words.last } }

        /// The most marks whose words are all listed.
        private static let listedMax = 3
        private static let formsMax = 2

        init(_ marks: [ServiceLog.Mark], column: Int) {
            let last = marks.last { $0.kind != .setting } ?? marks[marks.count - 1]
            self.column = column
            kind = last.kind
            time = last.at
            guard marks.count > 1 else {
                words = last.words
                return
            }
            let lists = (0..<Mark.formsMax).map { form in marks.map { $0.words[min(form, $0.words.count - 1)] } }
            let listed = marks.count > Mark.listedMax ? [] : lists.map { $0.joined(separator: ", ") }
            words = listed + last.words.suffix(2).map { "\($0), …" }
        }
    }

    let marks: [Mark]
    /// The parts of each mark's label.
    private(set) var labels: [[Label]]
    private let rows: Range<Int>
    private let width: Int
    /// The columns in which an outage's length begins, just below the rows.
    private let lengthColumns: [Int]

    init(_ marks: [Mark], rows: Range<Int>, width: Int, lengthColumns: [Int]) {
        self.marks = marks
        labels = marks.map { _ in [] }
        self.rows = rows
        self.width = width
        self.lengthColumns = lengthColumns
    }

    /// Words before their sign need more room, or they would seem to continue the label before them.
    private static let gapOfReversedLabel = 3
    private static let lengthWidth = "0.5 s".count

    private var lowestRow: Int { rows.upperBound - 1 }

    mutating func placeSign(_ index: Int, gap: Int) {
        let sign = label(marks[index].sign, of: index, row: lowestRow, column: marks[index].column)
        if isFree(sign, for: index, gap: gap) { labels[index] = [sign] }
    }

    /// Gives a mark that has its sign the first of these words that fit: after the sign, or for a fault before it.
    mutating func placeWords(_ index: Int, _ forms: [String]) {
        guard !labels[index].isEmpty else { return }
        let mark = marks[index]
        let choices = forms.flatMap { words in
            let ahead = rows.reversed().map { label("\(mark.sign) \(words)", of: index, row: $0, column: mark.column) }
            let start = mark.column - words.width - 1
            let behind = rows.reversed().map { label("\(words) \(mark.sign)", of: index, row: $0, column: start) }
            let isAtEdge = ahead[0].columns.upperBound > width
            let mayReverse = mark.kind == .fault && (isAtEdge || mark.shortWords.contains(words))
            return ahead.filter { isFree($0, for: index, gap: 1) }
                + behind.filter { mayReverse && isFree($0, for: index, gap: LabelBoard.gapOfReversedLabel) }
        }
        guard let words = choices.first(where: { isClear($0, of: mark) }) else { return }
        let line = (words.row + 1..<rows.upperBound).map { label("│", of: index, row: $0, column: mark.column) }
        labels[index] = [words] + line
    }

    private func label(_ text: String, of index: Int, row: Int, column: Int) -> Label {
        Label(text: text, row: row, column: column, style: marks[index].style, time: marks[index].time)
    }

    private func isFree(_ label: Label, for index: Int, gap: Int) -> Bool {
        guard label.column >= 0, label.columns.upperBound <= width else { return false }
        let room = label.column - gap..<label.columns.upperBound + gap
        return labels.indices.allSatisfy { other in
            other == index || !labels[other].contains { $0.row == label.row && $0.columns.overlaps(room) }
        }
    }

    /// Returns false if the label would be just above the length of an outage that began at another moment.
    private func isClear(_ label: Label, of mark: Mark) -> Bool {
        guard label.row == lowestRow else { return true }
        // A length moves left at the chart's right edge.
        let isAtEdge = mark.column + LabelBoard.lengthWidth > width
        let own = mark.column - (isAtEdge ? LabelBoard.lengthWidth : 1)...mark.column + 1
        return !lengthColumns.contains { label.columns.contains($0) && !own.contains($0) }
    }
}

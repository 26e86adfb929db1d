import Canvas
import DashboardState
import Script
import TextColumns

// The choices of a lesson's question. They have the same places before and after the answer.

extension LessonText {
    /// A choice, or a line of a long one.
    private struct ChoicePlace {
        /// The choice's number, counted from 1.
        let number: Int
        /// The line, counted from the first choice.
        let row: Int
        let column: Int
        let text: String
        let isFirst: Bool
        let isLast: Bool
    }

    /// The columns after a choice for its tick and its votes, where choices share a line.
    private static let resultColumns = 6
    /// The columns before a choice: the mark of the selection, the chip with its digit, and a space.
    private static let keyColumns = 5

    /// Returns each choice on a line of its own. They share lines if there isn't enough room for that.
    private func places(ofChoicesOf question: Question, columns: Int) -> (all: [ChoicePlace], isCompact: Bool) {
        let wrapped = question.choices.map { Glyph.wrapped($0, columns: columns - Self.keyColumns - " ✓".width) }
        let room = linesMax - Glyph.wrapped(question.sentence, columns: columns).count
        let isCompact = wrapped.count > room && wrapped.allSatisfy { $0.count == 1 }
        var places: [ChoicePlace] = []
        var (row, column) = (0, 0)
        // A student alone has no votes.
        let resultColumns = moment.isForStudent ? " ✓ ".width : Self.resultColumns
        for (index, lines) in wrapped.enumerated() {
            for (offset, line) in lines.enumerated() {
                let width = Self.keyColumns + Glyph.width(of: line) + resultColumns
                if column > 0, !isCompact || column + width > columns + 1 {
                    row += 1
                    column = 0
                }
                places.append(
                    ChoicePlace(
                        number: index + 1, row: row, column: column, text: line, isFirst: offset == 0,
                        isLast: offset == lines.count - 1))
                column += width
            }
        }
        return (places, isCompact)
    }

    func lines(ofChoicesOf question: Question, isAnswered: Bool, columns: Int) -> [StyledText] {
        let (places, isCompact) = places(ofChoicesOf: question, columns: columns)
        var lines: [StyledText] = []
        for place in places {
            if place.row == lines.count { lines.append([]) }
            let isRight = isAnswered && place.number == question.answer
            let isRuledOut = isAnswered && question.answer != nil
            let usualStyle: Style = isRuledOut ? .faint : .plain
            let style = isRight ? .plain.bold.filled : usualStyle
            let used = lines[place.row].reduce(0) { $0 + Glyph.width(of: $1.text) }
            let mark = moment.markedChoice == place.number && place.isFirst ? symbols.selection : " "
            lines[place.row].append((String(repeating: " ", count: max(0, place.column - used)) + mark, .plain))
            let digit = "\(place.number)"
            let key: (text: String, style: Style) = isAnswered ? (" \(digit) ", usualStyle) : Self.chip(digit)
            lines[place.row] += [place.isFirst ? key : ("   ", .plain), (" ", .plain)]
            let isWrong = isAnswered && question.isPrediction && moment.markedChoice == place.number
            let sign = isRight ? symbols.tick : symbols.cross
            let hasVerdict = place.isLast && (isRight || isWrong)
            let verdict = hasVerdict ? " \(sign)" : ""
            lines[place.row].append((place.text + verdict, style))
            guard isAnswered, place.isLast else { continue }
            lines[place.row].append((votes(forChoice: place.number, of: question, isCompact: isCompact), .plain))
        }
        return lines
    }

    /// Returns the number of the open question's choice at a cell of the screen; `nil` if there is none.
    package func choice(row: Int, column: Int) -> Int? {
        guard case .question(let question, isAnswered: false)? = activeLesson?.slide,
            moment.layout.text.rows.contains(row)
        else { return nil }
        let line = row - 2 - Glyph.wrapped(question.sentence, columns: moment.size.columns - 2).count
        let places = places(ofChoicesOf: question, columns: moment.size.columns - 2).all
        return places.last { $0.row == line && $0.column <= column }?.number
    }

    /// Returns the votes for a choice as a bar, with the count of the previous vote on the question if there was one.
    /// The compact form has only one character and the count.
    func votes(forChoice number: Int, of question: Question, isCompact: Bool) -> String {
        let votes = moment.votes(on: question)
        guard votes.indices.contains(number - 1) else { return "" }
        let before = moment.poll?.question == question ? moment.audience?.votesBefore : nil
        let most = max(1, (votes + (before ?? [])).max() ?? 1)
        let count = votes[number - 1]
        if isCompact {
            return " \(Spark.line(votes, isASCII: symbols.isASCII).dropFirst(number - 1).prefix(1))\(count)"
        }
        let bar = String(repeating: symbols.isASCII ? "#" : "█", count: count * 12 / most)
        return "  \(bar) \(count)\(before.map { " (before: \($0[number - 1]))" } ?? "")"
    }

    /// Draws the number of votes and the countdown, readable from the last row, in the lower right corner.
    package func drawVoteCount(on canvas: inout Canvas) {
        guard let audience = moment.audience, audience.present > 0, moment.poll?.isAnswered == false else { return }
        let count = "\(audience.votes.reduce(0, +))/\(audience.present)"
        let text = count + (audience.isVoting ? audience.endsIn.map { " \($0)s" } ?? "" : "")
        canvas.writeLarge(
            text, row: moment.size.rows - 5, before: moment.size.columns - 1, style: .plain.bold,
            isASCII: symbols.isASCII)
    }
}

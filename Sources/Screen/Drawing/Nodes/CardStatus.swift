import Canvas
import ScreenContent
import TextColumns

/// The third line of a tile, which a row has too: words or a tally on the left, and the timer on the right.
struct CardStatus {
    let card: Picture.Card
    /// The styles of marks and of words.
    let value: Style
    let label: Style

    /// The cells of a whole timer, and the fewest that are still shown. Words cover its left cells.
    static let timerCells = (whole: 8, least: 3)

    func draw(row: Int, columns whole: Range<Int>, on canvas: inout Canvas) {
        var columns = whole
        if let mark = card.isOwn ? " you " : card.linkMark {
            let style: Style = card.isOwn ? .plain.bold.filled : Style(.red, on: .faulty, isBold: true)
            canvas.write(mark, row: row, column: whole.lowerBound, style: style, limit: whole.count)
            columns = whole.dropFirst(mark.count + 1)
        }
        let text = text(columns: columns.count)
        canvas.write(text, row: row, column: columns.lowerBound, limit: columns.count)
        let room = columns.count - text.width - (text.width > 0 ? 1 : 0)
        let timer = hasLease ? lease(columns: room) : timer(columns: room)
        canvas.write(timer, row: row, column: columns.upperBound - timer.width, limit: timer.width)
    }

    private var hasLease: Bool { card.role == .leader && card.timer != nil }

    private func text(columns: Int) -> StyledText {
        let hasTimer = card.timer != nil || card.condition != nil
        let besideTimer = columns - (hasTimer ? CardStatus.timerCells.least + 1 : 0)
        if let lag = card.lag, card.fact?.isFault != true { return [(lag.words.fitting(columns) ?? "", value)] }
        guard let fact = card.fact else { return [] }
        // A lease sums up whom the leader has heard.
        if hasLease, case .heard = fact { return [] }
        let forms = card.factWords
        if fact.isFault { return [(forms.fitting(columns) ?? "", Style(.red, on: .faulty, isBold: true))] }
        guard fact.tally != nil else { return [(forms.fitting(fact.isUnusual ? columns : besideTimer) ?? "", label)] }
        let besideLease = hasLease ? forms.fitting(columns - " no lease".count) : nil
        let words = (besideLease ?? forms.fitting(columns) ?? "").withoutTrailingSpaces
        let subject = words.hasPrefix(fact.subject) ? fact.subject : ""
        return [(subject, label), (String(words.dropFirst(subject.count)), value)]
    }

    /// Returns the right cells of the timer, which drains towards the right edge.
    private func timer(columns: Int) -> StyledText {
        guard columns >= CardStatus.timerCells.least else { return [] }
        if let condition = card.condition {
            let forms = condition == .timerHeld ? condition.words + ["─── held", "held"] : condition.words
            return [(forms.fitting(columns) ?? "", label)]
        }
        guard let share = card.timer else { return [] }
        let whole = CardStatus.timerCells.whole
        return bar(cells: min(columns, whole), left: Int((share * Double(whole)).rounded(.up)))
    }

    private func lease(columns: Int) -> StyledText {
        guard let share = card.timer, share > 0 else { return [(["no lease"].fitting(columns) ?? "", value)] }
        let cells = min(columns - "lease ".count, CardStatus.timerCells.whole)
        guard cells > 0 else { return [] }
        return [("lease ", label)] + bar(cells: cells, left: Int((share * Double(cells)).rounded(.up)))
    }

    private func bar(cells: Int, left: Int) -> StyledText {
        let spent = max(0, cells - left)
        return [(String(repeating: "─", count: spent), label), (String(repeating: "━", count: cells - spent), value)]
    }
}

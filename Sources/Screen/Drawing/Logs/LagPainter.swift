import Canvas
import RaftCore
import ScreenContent
import TextColumns

/// Draws the logs under traffic: a bar for each, which gets shorter as its node falls behind, and columns of a fixed width.
struct LagPainter {
    private let box: BoxPainter
    private let bars: Range<Int>
    private let lags: Range<Int>
    private let commits: Range<Int>

    init(in layout: LogLayout, _ box: BoxPainter) {
        self.box = box
        let area = layout.boxes.lowerBound..<layout.commits.upperBound
        commits = area.suffix(!layout.commits.isEmpty && area.count >= 30 ? 9 : 0)
        lags = area.dropLast(commits.count).suffix(area.count >= 70 ? 28 : area.count >= 44 ? 16 : 11)
        bars = area.dropLast(commits.count + lags.count)
    }

    func drawHeading(row: Int, on canvas: inout Canvas) {
        canvas.write([" last entry "].fitting(bars.count) ?? "", row: row, column: bars.lowerBound, style: .faint)
        if !commits.isEmpty { canvas.writeRight(" commit ", row: row, before: commits.upperBound, style: .faint) }
    }

    func draw(_ log: Picture.Row, at row: Int, on canvas: inout Canvas) {
        if !commits.isEmpty { canvas.writeRight(log.commitText, row: row, before: commits.upperBound - 1) }
        guard case .lag(let lag)? = log.remark else {
            canvas.write("?", row: row, column: bars.lowerBound + 1, style: .faint)
            return
        }
        canvas.write(
            lag.words.fitting(lags.count - 1) ?? "", row: row, column: lags.lowerBound + 1,
            style: .plain.bold)
        guard let band = log.cells.first?.entry, bars.count > 2 else { return }
        let forms = ["\(log.last) of term \(band.term)", "t\(band.term) \(log.last)", "\(log.last)"]
        let text = forms.fitting(bars.count / 2) ?? ""
        // A cell stands for the entries of a quarter of a second, as in the pane Clients.
        let width = min(bars.count, max(text.count + 2, bars.count - max(0, lag.missing - 1) / lag.usual))
        let padded = text.padded(to: width - 2)
        let place = Rect(row: row, columns: bars.prefix(width))
        let look: BoxPainter.Look = band.isCommitted ? .filled : log.commit == nil ? .broken : .hollow
        box.draw(padded, "", look, Ink(band.term), at: place, on: &canvas)
    }
}

import Canvas
import WebPicture

/// Encodes the terminal's cells for the browser: the rows that have changed.
struct CellFrames {
    /// The cells that the browser has.
    private(set) var canvas: Canvas?
    private var theme: Theme?

    mutating func next(_ next: Canvas, _ theme: Theme) -> JSON {
        let before = self.theme == theme && canvas?.size == next.size ? canvas : nil
        let rows = next.changedRows(since: before)
        canvas = next
        self.theme = theme
        return JSON(fields: [
            "whole": before == nil ? CellFrames.whole(next.size, theme) : nil,
            "rows": JSON(list: rows.map { JSON(list: [JSON($0)] + CellFrames.runs(ofRow: $0, of: next, theme)) }),
        ])
    }

    private static func whole(_ size: Size, _ theme: Theme) -> JSON {
        JSON(fields: [
            "rows": JSON(size.rows), "columns": JSON(size.columns), "paper": JSON(theme.background),
            "inks": JSON(strings: Ink.allCases.map { theme.color(of: $0).hex }),
        ])
    }

    /// Returns each run as its ink, its attributes as bits, and its cells. These are a list if a letter has marks or
    /// takes two cells, and a string otherwise.
    private static func runs(ofRow row: Int, of canvas: Canvas, _ theme: Theme) -> [JSON] {
        canvas.runs(ofRow: row).map { run in
            let style = theme.appearance(of: run.style)
            let bits = [style.isUnderlined, style.isReversed, style.isBold].reduce(0) {
                2 * $0 + ($1 ? 1 : 0)
            }
            let isSimple =
                run.text.unicodeScalars.count == run.columns.count
                && !run.columns.contains { canvas[row, $0].text.isEmpty }
            let cells = isSimple ? JSON(run.text) : JSON(strings: run.columns.map { canvas[row, $0].text })
            return JSON(list: [JSON(Int(style.ink.rawValue)), JSON(bits), cells])
        }
    }
}

import BrowserDrawing
import Canvas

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
            "whole": before == nil ? CellFrames.whole(next.size) : nil,
            "rows": JSON(list: rows.map { JSON(list: [JSON($0)] + CellFrames.runs(ofRow: $0, of: next, theme)) }),
        ])
    }

    private static func whole(_ size: Size) -> JSON {
        JSON(fields: [
            "rows": JSON(size.rows), "columns": JSON(size.columns),

        ])
    }

    /// Returns each run as its two colours, its attributes as bits, and its cells. These are a list if a letter has marks or
    /// takes two cells, and a string otherwise.
    private static func runs(ofRow row: Int, of canvas: Canvas, _ theme: Theme) -> [JSON] {
        let palette = Palette(theme)
        return canvas.runs(ofRow: row).map { run in
            let look = palette.look(of: run.style)
            let (foreground, background) = palette.css(of: run.style)
            let boldBit = look.isBold ? 1 : 0
            let underlineBit = look.isUnderlined ? 2 : 0
            let isSimple =
                run.text.unicodeScalars.count == run.columns.count
                && !run.columns.contains { canvas[row, $0].text.isEmpty }
            let cells = isSimple ? JSON(run.text) : JSON(strings: run.columns.map { canvas[row, $0].text })
            return JSON(list: [JSON(foreground), JSON(background), JSON(boldBit + underlineBit), cells])
        }
    }
}

import Canvas
import DashboardState
import Drawing
import ScreenContent

/// The whole screen: the views of a moment, with the overlays over them.
package struct Screen: View {
    package let moment: Moment
    let overlays: OverlayStack

    var footer: Footer { footer(in: moment.layout) }

    private func footer(in layout: Layout) -> Footer {
        Footer(
            moment: moment, layout: layout, overlay: overlays.top, isCovered: overlays.visible != nil,
            frameKeys: overlays.visible == nil ? Surface.frame.buttons(at: moment) : [])
    }

    package func draw() -> Canvas { moment.setup.isASCII ? drawWithAllSigns().inASCII() : drawWithAllSigns() }

    /// Returns the screen before the signs that ASCII lacks are replaced.
    func drawWithAllSigns() -> Canvas {
        let (size, least) = (moment.size, SizeClass.leastSize)
        var canvas = Canvas(size)
        guard moment.isLargeEnough else {
            let need = "raft-tui needs \(least.columns)x\(least.rows)"
            let forms = ["\(need), not \(size.columns)x\(size.rows)", need]
            canvas.write(forms.fitting(size.columns) ?? "too small", row: 0, column: 0)
            return canvas
        }
        let showsCluster = overlays.visible?.traits.covers != .body
        StatusLine(moment).draw(on: &canvas)
        let layout = moment.layout
        let footer = footer(in: layout)
        let body = BodyView(moment, layout, keys: footer.frameKeys)
        if overlays.visible == nil { body.draw(on: &canvas) } else if showsCluster { body.drawText(on: &canvas) }
        let keyBar = footer.keyBar
        footer.history(above: keyBar).draw(on: &canvas)
        overlays.visible?.draw(moment, on: &canvas)
        if moment.hasConsole { overlays.top?.draw(moment, on: &canvas) }
        footer.draw(with: keyBar, on: &canvas)
        if showsCluster { LessonText(moment).drawVoteCount(on: &canvas) }
        return canvas
    }

    /// The screen for `screenshot`. A view is meant for slides, so it comes without the rows of keys.
    package var screenshot: Canvas {
        guard moment.lens != nil, moment.isLargeEnough, overlays.visible == nil || overlays.top === overlays.visible
        else {
            return draw()
        }
        var canvas = Canvas(Size(rows: 1 + moment.body.rows, columns: moment.size.columns))
        canvas.draw(draw(), row: 0, column: 0)
        return canvas
    }

    /// Returns the screenshot as SVG or as text, by the name of its file.
    package func screenshot(named name: String) -> String {
        name.hasSuffix(".svg") ? screenshot.svg(moment.display.theme) : screenshot.text
    }

    /// The selected line of the top overlay or of the history; `nil` if there is none.
    package var chosenLine: String? {
        overlays.top?.chosenLine(at: moment) ?? moment.chosenHistoryLine.map(moment.history.text)
            ?? moment.callList?.chosenText
    }

    /// Returns the button at a cell.
    func button(row: Int, column: Int) -> Button? {
        guard contains(row: row, column: column) else { return nil }
        guard row == 0, overlays.top == nil else { return footer.keyBar.button(row: row, column: column) }
        let start = moment.size.columns - StatusLine(moment).clockWidth
        return column >= start ? Surface.statusLine.buttons(at: moment).first : nil
    }

    /// Returns the item at a cell; `nil` if it has none, or a button.
    func target(row: Int, column: Int) -> MouseTarget? {
        guard contains(row: row, column: column) else { return nil }
        if moment.showsConsole, let line = overlays.top?.line(row: row, column: column, at: moment) {
            return .line(line)
        }
        let isCovered = overlays.visible != nil && row <= moment.body.rows
        if !isCovered, let target = footer.history.target(row: row, column: column) { return target }
        guard let top = overlays.top, top.traits.covers != .nothing else {
            return BodyView(moment, keys: footer.frameKeys).target(row: row, column: column)
        }
        return top.line(row: row, column: column, at: moment).map { .line($0) }
    }

    private func contains(row: Int, column: Int) -> Bool {
        moment.isLargeEnough && Rect(row: 0, column: 0, size: moment.size).contains(row: row, column: column)
    }
}

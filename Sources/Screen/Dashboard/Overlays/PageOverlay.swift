import Canvas
import Moment
import Painter
import RaftEvents
import Views

/// A page over the cluster, with its selected line.
final class PageOverlay: Overlay {
    let page: Page
    private let chosen: Int

    /// The height of the box below a page that cuts its lines. It has the whole selected line.
    private static let wholeLineRows = 6

    init(_ page: Page, chosen: Int = 0) {
        self.page = page
        self.chosen = chosen
    }

    var traits: OverlayTraits { OverlayTraits(covers: .part, passes: .pageKeys, page: page) }

    struct Layout {
        let area: Rect
        let lines: [Page.Line]
        let cursor: ListCursor

        var chosen: Page.Line? { lines.dropFirst(cursor.index).first }
        var visible: Range<Int> { cursor.visible(in: area.size.rows - 2) }
    }

    /// Returns the page's place and its lines. It covers as much of the panes as it needs.
    /// On a narrow screen it covers everything.
    func layout(at moment: Moment) -> Layout {
        var area = BodyView(moment).area
        let lines = page.lines(at: moment, columns: area.size.columns - 4)
        if moment.size.isUpright {
            let isCut = lines.contains { Glyph.width(of: $0.text) > area.size.columns - 4 }
            area = Rect(row: 1, column: 0, size: moment.body)
            if isCut { area.size.rows -= PageOverlay.wholeLineRows }
        } else {
            // Cover at least the lower half, so that the page doesn't move while it grows.
            _ = area.takeTop(max(0, area.size.rows - max(lines.count + 2, area.size.rows / 2)))
        }
        return Layout(area: area, lines: lines, cursor: ListCursor(chosen, of: lines.count))
    }

    func draw(_ moment: Moment, on screen: inout Canvas) {
        let (layout, symbols) = (layout(at: moment), moment.symbols)
        var canvas = Canvas(layout.area.size)

        let switches = moment.clusterState.shows(.settings) ? ("\(symbols.tick) on, ", ", OFF switched off") : ("", "")
        let legend = page == .rules ? "\(switches.0)\(symbols.atWork) used just now\(switches.1)" : ""
        canvas.frame(title: page.title, note: legend)
        let edge = canvas.size.columns - 2
        for (row, index) in zip(1..., layout.visible) {
            canvas.write(layout.lines[index].pieces, row: row, column: 2, limit: edge - 2, cutMark: symbols.ellipsis)
            guard index == layout.cursor.index else { continue }
            canvas.write(symbols.selection, row: row, column: 1, style: .plain.bold)
            if layout.chosen?.link != nil { canvas.restyle(row: row, columns: 2..<edge) { $0.isUnderlined = true } }
        }
        if layout.lines.isEmpty { canvas.write("nothing to show yet", row: 1, column: 2, style: .faint) }
        screen.draw(canvas, row: layout.area.row, column: layout.area.column)
        guard moment.size.isUpright, layout.area.size.rows < moment.body.rows else { return }
        screen.draw(box(for: layout.chosen?.text ?? "", at: moment), row: layout.area.rows.upperBound, column: 0)
    }

    private func box(for text: String, at moment: Moment) -> Canvas {
        let size = Size(rows: PageOverlay.wholeLineRows, columns: moment.size.columns)
        var canvas = moment.framed(size, title: "The chosen line")
        for (row, line) in zip(1...canvas.inside.rows, Glyph.wrapped(text, columns: size.columns - 4)) {
            canvas.write(line, row: row, column: 2)
        }
        return canvas
    }

    func chosenLine(at moment: Moment) -> String? { layout(at: moment).chosen?.text ?? "" }

    func line(row: Int, column: Int, at moment: Moment) -> Int? {
        let layout = layout(at: moment)
        guard layout.area.contains(row: row, column: column), row > layout.area.row else { return nil }
        return layout.visible.dropFirst(row - layout.area.row - 1).first
    }

    func click(_ target: MouseTarget?, in model: inout Model) {
        guard case .line(let index) = target else { return }
        let layout = layout(at: model.moment)
        index == layout.cursor.index ? follow(layout.chosen?.link, in: &model) : choose(index, in: &model)
    }

    func scroll(by step: Int, in model: inout Model) {
        choose(layout(at: model.moment).cursor.moved(by: step * Mouse.wheelLines), in: &model)
    }

    func choose(_ index: Int, in model: inout Model) {
        model.overlays.replaceTop(by: PageOverlay(page, chosen: index))
    }
}

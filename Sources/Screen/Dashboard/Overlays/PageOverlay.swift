import Canvas
import DashboardState
import Drawing
import RaftEvents
import TextColumns

/// A page over the cluster, with its selected line.
final class PageOverlay: Overlay {
    let page: Page
    private let chosen: Int

    /// The most rows of one line, and the letters that they can take in any window.
    private static let wrapMax = (rows: 4, letters: 1_000)

    init(_ page: Page, chosen: Int = 0) {
        self.page = page
        self.chosen = chosen
    }

    var traits: OverlayTraits { OverlayTraits(covers: .part, passes: .pageKeys, page: page) }

    struct Layout {
        let lines: [Page.Line]
        let cursor: ListCursor

        var chosen: Page.Line? { lines.dropFirst(cursor.index).first }
    }

    func layout(at moment: Moment) -> Layout {
        let lines = page.lines(at: moment, columns: moment.size.columns - 2)
        return Layout(lines: lines, cursor: ListCursor(chosen, of: lines.count))
    }

    /// Returns the page's frame. It leaves the rows above it to the nodes, if all of them fit there.
    private func frame(at moment: Moment, below header: Canvas?) -> ViewFrame {
        let layout = layout(at: moment)
        let width = moment.size.columns - 2
        let lines = layout.lines.enumerated().flatMap { index, line in
            rows(of: line, columns: width + 1).map { ViewFrame.Line($0, item: index, isHeading: line.isHeading) }
        }
        var footnote: [StyledText] = []
        if layout.lines.contains(where: { $0.detail != nil }) {
            let detail = Glyph.wrapped(layout.chosen?.detail ?? "", columns: width)
            footnote = ([""] + (detail.isEmpty ? [""] : detail)).map { [($0, .plain)] }
        }
        var area = BodyView(moment).area
        // A page covers at least the lower half, so that it doesn't move while it grows.
        let free = area.size.rows - max(1 + lines.count + footnote.count, area.size.rows / 2)
        let showsNodes = header == nil && !moment.size.isUpright && moment.lens?.hidesCluster != true
        if showsNodes, free > moment.clusterState.nodes.count { _ = area.takeTop(free) }
        var frame = ViewFrame(moment, title: page.title(at: moment), in: area)
        frame.lines = lines
        frame.chosen = layout.cursor.index
        frame.footnote = footnote
        frame.headerRows = header?.size.rows ?? 0
        frame.lack = "Nothing to show yet."
        return frame
    }

    /// Wraps the last piece of a line that is too long. Its further rows begin below that piece, if they have room there.
    private func rows(of line: Page.Line, columns: Int) -> [StyledText] {
        guard line.detail == nil, line.pieces.width > columns, let last = line.pieces.last else { return [line.pieces] }
        let head = Array(line.pieces.dropLast())
        let hasRoom = 3 * head.width <= 2 * columns
        let indent = hasRoom ? head.width : 2
        let parts = Glyph.wrapped(String(last.text.prefix(PageOverlay.wrapMax.letters)), columns: columns - indent)
        var texts = Array(parts.prefix(PageOverlay.wrapMax.rows - 1))
        if parts.count > texts.count { texts.append(parts.dropFirst(texts.count).joined(separator: " ")) }
        var rows: [StyledText] = texts.map { [(String(repeating: " ", count: indent), .plain), ($0, last.style)] }
        guard hasRoom, let first = texts.first else { return [head] + rows }
        rows[0] = head + [(first, last.style)]
        return rows
    }

    private func header(at moment: Moment) -> Canvas? {
        page.header(at: moment).flatMap { 3 * $0.size.rows < BodyView(moment).area.size.rows ? $0 : nil }
    }

    func draw(_ moment: Moment, on screen: inout Canvas) {
        let header = header(at: moment)
        let (frame, body) = (frame(at: moment, below: header), BodyView(moment))
        var rest = body.area
        let above = rest.takeTop(frame.area.row - body.area.row)
        if above.size.rows > 0 { body.picture.drawNodes(in: above, on: &screen) }
        frame.draw(on: &screen)
        if let header { screen.draw(header, row: frame.inside.row, column: 0) }
    }

    func chosenLine(at moment: Moment) -> String? { layout(at: moment).chosen?.text ?? "" }

    func line(row: Int, column: Int, at moment: Moment) -> Int? {
        frame(at: moment, below: header(at: moment)).item(atRow: row)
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

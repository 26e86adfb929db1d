import Canvas
import ScreenContent
import TextColumns

// The headline above the picture.
extension Painter {
    /// The longest version of the headline that fits, or else the shortest; `nil` if it has no room or no claims.
    package static func version(of headline: Headline, in size: Size) -> Headline.Version? {
        guard size.rows > 0 else { return nil }
        let versions = headline.versions
        let fitting = versions.first { version in
            version.whole.width <= size.columns - 2
                || size.rows > 1 && Glyph.wrapped(version.whole, columns: size.columns - 2).count <= size.rows
        }
        return fitting ?? versions.last
    }

    func drawHeadline(on canvas: inout Canvas) {
        let area = layout.headline
        guard let version = Painter.version(of: picture.headline, in: area.size) else { return }
        let width = area.size.columns - 2
        var lines = Glyph.wrapped(version.text, columns: width)[...]
        var end = (row: area.row, column: 0)
        let isAlarming = picture.headline.isAlarming
        let (main, rest): (Style, Style) = isAlarming ? (.fault, Style(.red)) : (.plain.bold, .faint)
        var offset = 0
        for row in area.rows {
            guard var line = lines.popFirst() else { break }
            if row == area.rows.upperBound - 1 {
                let room = width - (version.omitted > 0 ? version.remark.width + 1 : 0)
                line = ([line] + lines).joined(separator: " ").cut(to: room)
            }
            let before = line.prefix(max(0, version.emphasis.lowerBound - offset))
            let stressed = line.prefix(max(0, version.emphasis.upperBound - offset)).dropFirst(before.count)
            let after = line.dropFirst(before.count + stressed.count)
            let text: StyledText = [(String(before), rest), (String(stressed), main), (String(after), rest)]
            end = (row, 1 + text.width)
            canvas.write(text, row: row, column: 1, limit: width)
            offset += line.count + 1
        }
        guard version.omitted > 0 else { return }
        if end.column + version.remark.width > width { end = (end.row + 1, 0) }
        let remark = [version.remark + " (L)", version.remark].fitting(width - end.column) ?? ""
        canvas.write(remark, row: end.row, column: end.column + 1, style: .faint)
    }
}

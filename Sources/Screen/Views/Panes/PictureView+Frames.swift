import Canvas
import ClusterControl
import Moment
import Painter
import Picture
import RaftCore
import RaftEvents

// The frames and titles of the panes. The pane with the focus has a heavy frame and a filled title. In the past,
// all frames are dashed, and in a what-if, all are heavy.

extension PictureView {
    func drawFrames(notes: [Pane: String], on canvas: inout Canvas) {
        for (pane, place) in layout.panes {
            let hasFocus = pane == viewport.focus
            guard layout.isFramed else {
                let title = place.columns.prefix(pane.title.count + 2)
                if hasFocus, pane != .cluster {
                    canvas.restyle(row: place.row, columns: title) { $0 = titleStyle(of: pane) }
                }
                if pane == .cluster { drawEdges(of: place, on: &canvas) }
                continue
            }
            let border: Border = symbols.isASCII ? .ascii : .rounded
            let focusBorder: Border = symbols.isASCII ? .strongASCII : .strong
            let usualStyle: Style = hasFocus ? .faint : Style(.shade)
            canvas.frame(
                detour?.border ?? (hasFocus ? focusBorder : border), rows: place.rows, columns: place.columns,
                style: detour == nil ? usualStyle : .plain.bold)
            if let detour, pane == layout.enlarged ?? .cluster {
                let end = place.columns.upperBound - 2
                canvas.writeRight(" \(detour.name) ", row: place.row, before: end, style: .plain.bold.filled)
            }
            let note = notes[pane] ?? ""
            let title: StyledText = [
                (" \(pane.title) ", titleStyle(of: pane)), (note.isEmpty ? "" : " \(note) ", .faint),
            ]
            canvas.write(title, row: place.row, column: place.column + 2, limit: place.size.columns - 4, cutMark: "…")
        }
        guard let (keys, row, end) = keysInFrame else { return }
        canvas.write(keys.text, row: row, column: end - keys.text.width, limit: keys.text.width)
    }

    /// The look of the frames while the screen doesn't show the present of the user's own cluster.
    private var detour: (name: String, border: Border, edge: String)? {
        // A lesson's earlier steps are no detour.
        if moment.isPast, !moment.isStaged { return ("THE PAST", symbols.isASCII ? .brokenASCII : .broken, "╎") }
        return moment.run.isWhatIf ? ("WHAT IF", symbols.isASCII ? .strongASCII : .strong, "┃") : nil
    }

    /// Marks both sides of a ring that has no frame.
    private func drawEdges(of place: Rect, on canvas: inout Canvas) {
        guard let detour, layout.list == nil, layout.table == nil else { return }
        for row in place.rows {
            for column in [place.column, place.columns.upperBound - 1] where canvas[row, column].text == " " {
                canvas.write(detour.edge, row: row, column: column, style: .plain.bold)
            }
        }
    }

    func titleStyle(of pane: Pane) -> Style { Style(.plain, isBold: true).filled(if: pane == viewport.focus) }

    var keysInFrame: (keys: PaneKeys, row: Int, end: Int)? {
        guard layout.isFramed, let place = layout.panes[viewport.focus] else { return nil }
        let keys = PaneKeys(moment, layout, width: place.size.columns - 2)
        return (keys, place.rows.upperBound - 1, place.columns.upperBound - 1)
    }

    /// Returns the number of keys of the node that has applied most.
    func storeNote(of picture: Picture) -> String {
        let foremost = clusterState.nodes.filter { $0.isRunning }.max { $0.applied < $1.applied }
        return picture.logs.keys.isEmpty ? "" : foremost?.store.size ?? ""
    }

    /// The range of the links' latencies.
    var clusterNote: String {
        guard !viewport.isOnMessages else { return "messages" }
        let links = clusterState.links.values
        guard layout.table != nil, let slowest = links.map({ $0.latencyMax }).max(), slowest > .zero else { return "" }
        return "latency " + DurationText.text(of: links.reduce(slowest) { min($0, $1.latencyMin) }...slowest)
    }
}

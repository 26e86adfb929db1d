import Canvas
import ClusterControl
import Moment
import Painter
import Picture
import RaftCore
import RaftEvents

// The frames and titles of the panes. The pane with the focus has a heavy frame and a filled title.

extension PictureView {
    func drawFrames(notes: [Pane: String], on canvas: inout Canvas) {
        for (pane, place) in layout.panes {
            let hasFocus = pane == viewport.focus
            guard layout.isFramed else {
                let title = place.columns.prefix(pane.title.count + 2)
                if hasFocus, pane != .cluster {
                    canvas.restyle(row: place.row, columns: title) { $0 = titleStyle(of: pane) }
                }
                continue
            }
            let border: Border = symbols.isASCII ? .ascii : .rounded
            let focusBorder: Border = symbols.isASCII ? .strongASCII : .strong
            canvas.frame(
                hasFocus ? focusBorder : border, rows: place.rows, columns: place.columns,
                style: hasFocus ? .faint : Style(.shade))
            let note = notes[pane] ?? ""
            let title: StyledText = [
                (" \(pane.title) ", titleStyle(of: pane)), (note.isEmpty ? "" : " \(note) ", .faint),
            ]
            canvas.write(title, row: place.row, column: place.column + 2, limit: place.size.columns - 4, cutMark: "…")
        }
        guard let (keys, row, end) = keysInFrame else { return }
        canvas.write(keys.text, row: row, column: end - keys.text.width, limit: keys.text.width)
    }

    func titleStyle(of pane: Pane) -> Style { Style(.plain, isBold: true, isReversed: pane == viewport.focus) }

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

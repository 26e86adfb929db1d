import Canvas
import ClusterControl
import DashboardState
import RaftCore
import RaftEvents
import ScreenContent
import TextColumns

// The frames and titles of the panes. In the past and in a what-if, Cluster has double sides.

extension PictureView {
    func drawFrames(notes: [Pane: String], on canvas: inout Canvas) {
        for (pane, place) in layout.panes {
            if layout.isFramed {
                canvas.frame(rows: place.rows, columns: place.columns)
                let note = notes[pane] ?? ""
                let text = title(of: pane) + [(note.isEmpty ? "" : " \(note) ", .faint)]
                canvas.write(
                    text, row: place.row, column: place.column + 1, limit: place.size.columns - 3, cutMark: "…")
            } else if isMarked(pane) {
                canvas.write(title(of: pane), row: place.row, column: place.column, limit: place.size.columns)
            }
            if isDetour, pane == layout.enlarged ?? .cluster { drawSides(of: place, on: &canvas) }
        }
        guard let (keys, row, end) = keysInFrame else { return }
        canvas.write(keys.text, row: row, column: end - keys.text.width, limit: keys.text.width)
    }

    /// Returns a pane's name between spaces. The pane that Tab has chosen gets the mark of a selection.
    func title(of pane: Pane) -> StyledText {
        isMarked(pane) ? [("›\(pane.title) ", .plain.bold.filled)] : [(" \(pane.title) ", .plain.bold)]
    }

    /// Cluster has the focus unless the user has chosen another pane, so it needs no mark.
    private func isMarked(_ pane: Pane) -> Bool { pane == viewport.focus && pane != .cluster }

    /// True while the screen doesn't show the present of the user's own cluster. A lesson's earlier steps don't count.
    private var isDetour: Bool { moment.isPast && !moment.isStaged || moment.run.isWhatIf }

    private func drawSides(of place: Rect, on canvas: inout Canvas) {
        guard layout.isFramed || layout.hasRing else { return }
        for row in layout.isFramed ? place.rows.dropFirst().dropLast() : place.rows {
            for column in [place.column, place.columns.upperBound - 1] {
                guard layout.isFramed || canvas[row, column] == .blank else { continue }
                canvas.write("║", row: row, column: column, style: .plain.bold)
            }
        }
    }

    var keysInFrame: (keys: FrameKeys, row: Int, end: Int)? {
        guard layout.isFramed, let place = layout.panes[viewport.focus] else { return nil }
        let keys = FrameKeys(keys, width: place.size.columns - 2)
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
        guard layout.hasTable, let slowest = links.map({ $0.latencyMax }).max(), slowest > .zero else { return "" }
        return "latency " + DurationText.text(of: links.reduce(slowest) { min($0, $1.latencyMin) }...slowest)
    }
}

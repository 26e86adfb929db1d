import Canvas
import Moment
import Painter
import RaftCore
import RaftEvents

/// The row that shows all events that are kept, from the first to the present.
package struct TimelineBar: View {
    package let moment: Moment

    package init(_ moment: Moment) { self.moment = moment }

    /// Returns the axis from the first event that is kept to the present.
    /// In a lesson, it begins at the last reset, so that the marks since then have room.
    package func timelineAxis(columns: Int) -> TimeAxis? {
        guard var first = moment.run.chronicle.firstMoment else { return nil }
        if moment.isStaged, let reset = moment.run.chronicle.bar.start { first = max(first, reset) }
        return TimeAxis(from: first, to: moment.run.presentNow, columns: columns)
    }

    /// Returns the timeline index of the last event that had happened by this column of a bar.
    package func index(atColumn column: Int, of columns: Int) -> Int? {
        // A column stands for the time until the next column begins.
        guard let end = timelineAxis(columns: columns)?.end(of: column) else { return nil }
        guard column < columns - 1 else { return timeline.endIndex - 1 }
        let timeline = timeline
        return max(timeline.startIndex, timeline.indices.partitionPoint { timeline[$0].at >= end } - 1)
    }

    /// Draws the bar across the whole canvas, and marks the moment on the screen.
    package func draw(row: Int, on canvas: inout Canvas) {
        guard let first = timeline.first?.at, let axis = timelineAxis(columns: canvas.size.columns) else { return }
        canvas.fill(symbols.barLine, row: row, columns: 0..<canvas.size.columns, style: Style(.shade))
        drawBands(axis, row: row, on: &canvas)
        drawMarks(moment.run.chronicle.bar.marks.filter { $0.at >= first }, axis, row: row, on: &canvas)
        guard let past = moment.run.past else { return }
        let here = axis.column(of: past.clusterState.now)
        canvas.restyle(row: row, columns: here..<here + 1) { $0 = Style(.plain, isBold: true, isReversed: true) }
    }

    /// Draws each term as a band in its colour.
    private func drawBands(_ axis: TimeAxis, row: Int, on canvas: inout Canvas) {
        for (index, band) in moment.run.chronicle.bar.bands.enumerated() {
            let start = axis.column(of: band.at)
            let end =
                index + 1 < moment.run.chronicle.bar.bands.count
                ? axis.column(of: moment.run.chronicle.bar.bands[index + 1].at) : canvas.size.columns
            canvas.fill(
                symbols.barLine, row: row, columns: min(start, end)..<end, style: Style(Ink(band.term)))
        }
    }

    /// Draws the marks, and each term's number where the term begins. Simultaneous ones are drawn side by side if there
    /// is room. Writes get only the columns that no other mark needs.
    private func drawMarks(_ marks: [TimelineMarks.Mark], _ axis: TimeAxis, row: Int, on canvas: inout Canvas) {
        // A load has thousands of writes, and a column has room for one.
        var lastWriteColumn = -1
        let visible = marks.filter { mark in
            guard mark.kind == .write else { return true }
            let column = axis.column(of: mark.at)
            defer { lastWriteColumn = column }
            return column != lastWriteColumn
        }
        var items = visible.map { mark in
            let (sign, style) = symbols.sign(of: mark.kind)
            return (at: mark.at, rank: mark.kind.rawValue, text: sign, style: style)
        }
        // Of the terms that began before the first event that is kept, only the last one reaches into the bar.
        let bands = moment.run.chronicle.bar.bands
        let oldest = timeline[timeline.startIndex].at
        items += bands.dropFirst(bands.lastIndex { $0.at < oldest } ?? 0).filter { $0.term > .zero }.map { band in
            (at: band.at, rank: Int.max, text: "\(band.term)", style: Style(Ink(band.term), isBold: true))
        }
        items.sort { ($0.at, $1.rank) < ($1.at, $0.rank) }
        // Under load, the writes before an election would fill its columns, so draw them last. Sorting all marks by
        // importance would draw leaders before their elections.
        let write = TimelineMarks.Kind.write.rawValue
        var free = Array(repeating: true, count: canvas.size.columns)
        if let start = moment.run.whatIfStart {
            // The fault that has begun it needs a column, too.
            let column = max(0, min(axis.column(of: start.now), canvas.size.columns - 2))
            canvas.write(symbols.whatIf, row: row, column: column, style: .plain.bold)
            free[column] = false
        }
        // Two terms side by side would read as one number.
        var lastTermEnd = -1
        for item in items.filter({ $0.rank != write }) + items.filter({ $0.rank == write }) {
            let start = axis.column(of: item.at)
            let width = item.text.count
            let isTerm = item.rank == .max
            let column = (start..<start + 4).first { column in
                column + width <= canvas.size.columns && free[column..<column + width].allSatisfy { $0.self }
                    && (!isTerm || column > lastTermEnd)
            }
            guard let column else {
                // Draw a violation even if it covers other marks.
                if item.rank == TimelineMarks.Kind.violation.rawValue {
                    canvas.write(item.text, row: row, column: start, style: item.style)
                }
                continue
            }
            if isTerm { lastTermEnd = column + width }
            for covered in column..<column + width { free[covered] = false }
            canvas.write(item.text, row: row, column: column, style: item.style)
        }
    }
}

import Basics
import Canvas
import DashboardState
import RaftCore
import RaftEvents

/// The row that shows all events that are kept, from the first to the present.
package struct TimelineBar: View {
    package let moment: Moment

    private typealias Band = (term: Term, columns: Range<Int>)

    package init(_ moment: Moment) { self.moment = moment }

    /// Returns the axis from the first event that is kept to the present, or a little further.
    /// In a lesson, it begins at the last reset, so that the marks since then have room.
    package func timelineAxis(columns: Int) -> TimeAxis? {
        guard var first = moment.run.derived.firstMoment else { return nil }
        if moment.isStaged, let reset = moment.run.derived.bar.start { first = max(first, reset) }
        let elapsed = moment.run.presentNow - first
        // A browser's slider ends at the present.
        guard !moment.display.hasButtons else { return TimeAxis(from: first, to: first + elapsed, columns: columns) }
        // The axis grows in steps, so that its marks stay in their places meanwhile.
        var length = Interval.milliseconds(1_000)
        while length < elapsed { length = Interval(nanoseconds: length.nanoseconds / 2 * 3) }
        return TimeAxis(from: first, to: first + length, columns: columns)
    }

    /// Returns the timeline index of the last event that had happened by this column of a bar.
    package func index(atColumn column: Int, of columns: Int) -> Int? {
        // A column stands for the time until the next column begins.
        guard let end = timelineAxis(columns: columns)?.end(of: column) else { return nil }
        guard column < columns - 1, end <= moment.run.presentNow else { return timeline.endIndex - 1 }
        let timeline = timeline
        return max(timeline.startIndex, timeline.indices.partitionPoint { timeline[$0].at >= end } - 1)
    }

    /// Draws the bar across the whole canvas, and marks the moment on the screen.
    package func draw(row: Int, on canvas: inout Canvas) {
        guard let first = timeline.first?.at, let axis = timelineAxis(columns: canvas.size.columns) else { return }
        canvas.fill(symbols.barLine, row: row, columns: 0..<canvas.size.columns, style: Style(.shade))
        let bands = bands(on: axis)
        for (term, columns) in bands {
            canvas.fill(symbols.barLine, row: row, columns: columns, style: Style(Ink(term)))
        }
        drawMarks(moment.run.derived.bar.marks.filter { $0.at >= first }, bands, axis, row: row, on: &canvas)
        guard let past = moment.run.past else { return }
        let here = axis.column(of: past.now)
        canvas.restyle(row: row, columns: here..<here + 1) { $0 = Style(.plain, isBold: true).filled }
    }

    /// Returns each term with its columns. The last one ends at the present.
    private func bands(on axis: TimeAxis) -> [Band] {
        let bands = moment.run.derived.bar.bands
        let ends = bands.dropFirst().map { axis.column(of: $0.at) } + [axis.column(of: moment.run.presentNow) + 1]
        return zip(bands, ends).map { band, end in
            (term: band.term, columns: min(axis.column(of: band.at), end)..<end)
        }
    }

    /// Draws the marks, and then each term's name in the first free columns of its band.
    private func drawMarks(
        _ marks: [TimelineMarks.Mark], _ bands: [Band], _ axis: TimeAxis, row: Int, on canvas: inout Canvas
    ) {
        var isFree = Array(repeating: true, count: canvas.size.columns)
        func write(_ text: String, in columns: Range<Int>, _ style: Style) -> Bool {
            let place = columns.first { start in
                start + text.count <= min(columns.upperBound, isFree.count)
                    && !isFree[start..<start + text.count].contains(false)
            }
            guard let place else { return false }
            for column in place..<place + text.count { isFree[column] = false }
            canvas.write(text, row: row, column: place, style: style)
            return true
        }
        if let start = moment.run.whatIfStart {
            // The fault that has begun it needs a column, too.
            let column = max(0, min(axis.column(of: start.now), isFree.count - 2))
            _ = write(symbols.whatIf, in: column..<column + 1, .plain.bold)
        }
        for mark in marks.sorted(by: { $0.kind > $1.kind }) {
            let (sign, style) = symbols.sign(of: mark.kind)
            let column = axis.column(of: mark.at)
            _ = write(sign, in: column..<column + 2, style)
        }
        // An earlier term that is too short for its name has only its colour.
        for (term, columns) in bands where term > .zero {
            let end = term == bands.last?.term ? isFree.count : columns.upperBound
            _ = write(" term \(term) ", in: columns.lowerBound..<end, Style(Ink(term), isBold: true))
        }
    }
}

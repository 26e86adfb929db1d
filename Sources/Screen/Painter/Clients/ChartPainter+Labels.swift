import Canvas
import Picture
import RaftCore

// The words of the chart: faults above it, and outages and times on its axis. Each label first gets its shortest form,
// and then the longest one for which its neighbours leave room.

extension ChartPainter {
    struct Label {
        let row: Int
        let columns: Range<Int>
        let text: String
        let style: Style
        /// The moment that a click shows.
        let time: Instant
    }

    /// Words that belong to a column.
    private struct Request {
        let column: Int
        /// The forms that begin at the column, the longest first, and those that end there.
        let forms: [String]
        let mirrored: [String]
        /// The sign that is left if no form has room.
        let sign: String
        let style: Style
        let time: Instant
    }

    var labels: [Label] {
        let outages = place(outageRequests, in: rows.axis)
        return place(markRequests, in: rows.marks) + outages + ticks(beside: outages)
    }

    /// A request for each group of close marks. Where they are crowded, faults get their words before repairs.
    private var markRequests: [Request] {
        // In a single row, a label would hide the marks that follow closely.
        let distanceMin = rows.marks.count > 1 ? 2 : 8

        var groups: [[ServiceLog.Mark]] = []
        for mark in chart.marks {
            if let first = groups.last?.first, chart.column(at: mark.at) - chart.column(at: first.at) < distanceMin {
                groups[groups.count - 1].append(mark)
            } else {
                groups.append([mark])
            }
        }
        let requests = groups.map { marks in
            let main = marks.last { $0.isTrouble } ?? marks[marks.count - 1]
            let sign = main.isTrouble ? "■" : "□"
            var forms = main.words
            if marks.count > 1 {
                let joined = (0..<4).map { length in
                    let words = marks.map { $0.words[min(length, $0.words.count - 1)] }
                    return Set(words).count == 1 ? words[0] : words.joined(separator: ", ")
                }
                forms = (marks.count > 3 ? [] : joined) + forms.suffix(1).map { "\($0) +\(marks.count - 1)" }
            }
            return Request(
                column: chart.column(at: marks[0].at), forms: forms.map { "\(sign) \($0)" },
                mirrored: forms.map { "\($0) \(sign)" }, sign: sign, style: main.isTrouble ? .fault : .plain,
                time: main.at)
        }
        return requests.filter { $0.style == .fault } + requests.filter { $0.style != .fault }
    }

    /// A request for each outage, the longest first.
    private var outageRequests: [Request] {
        let sign = options.isASCII ? "^" : "▲"
        return chart.outages.sorted { $0.length > $1.length }.map { outage in
            let length = outage.lengthText
            let isOpen = chart.isOutageOpen && outage == chart.outages.last
            let forms =
                (isOpen ? ["no answer for \(length) so far"] : []) + [
                    "no answer for \(length)", "no answer \(length)", length,
                ]
            let column = chart.mainColumns(of: outage).lowerBound
            return Request(
                column: column, forms: forms.map { sign + $0 }, mirrored: forms.map { $0 + sign }, sign: sign,
                style: .fault, time: outage.start)
        }
    }

    private func place(_ requests: [Request], in rows: Range<Int>) -> [Label] {
        var labels: [Label?] = Array(repeating: nil, count: requests.count)
        func label(_ index: Int, _ text: String, row: Int, isMirrored: Bool = false, gap: Int = 1) -> Label? {
            let request = requests[index]
            let start = isMirrored ? request.column - text.width + 1 : request.column
            let columns = start..<start + text.width
            guard start >= 0, columns.upperBound <= plot.count else { return nil }
            let room = start - gap..<columns.upperBound + gap
            let isFree = labels.indices.allSatisfy {
                $0 == index || labels[$0].map { $0.row != row || !$0.columns.overlaps(room) } ?? true
            }
            return isFree
                ? Label(row: row, columns: columns, text: text, style: request.style, time: request.time) : nil
        }
        func firstFit(_ index: Int, _ forms: [String], isMirrored: Bool = false, gap: Int = 1) -> Label? {
            forms.lazy.flatMap { text in
                rows.reversed().compactMap { label(index, text, row: $0, isMirrored: isMirrored, gap: gap) }
            }.first
        }
        for (index, request) in requests.enumerated() {
            labels[index] =
                firstFit(index, request.forms.suffix(1)) ?? firstFit(
                    index, request.mirrored.suffix(1), isMirrored: true)
                ?? firstFit(index, [request.sign], gap: 0)
        }
        for (index, request) in requests.enumerated() {
            let ahead = firstFit(index, request.forms)
            // At the right edge, the longer words fit only before the sign.
            let isAtEdge = request.column + request.forms[0].width > plot.count
            let behind = isAtEdge ? firstFit(index, request.mirrored, isMirrored: true) : nil
            labels[index] = [labels[index], ahead, behind].compactMap { $0 }.max { $0.columns.count < $1.columns.count }
        }
        return labels.compactMap { $0 }
    }

    /// Returns the times on the axis, as minutes and seconds.
    private func ticks(beside outages: [Label]) -> [Label] {
        guard let row = rows.axis.first else { return [] }
        let tick = chart.step.nanoseconds * Int64(ServiceChart.columnsPerTick)
        return (0..<plot.count).compactMap { column in
            let time = chart.time(at: column)
            guard time.nanoseconds.isMultiple(of: tick) else { return nil }
            let (minutes, seconds) = (time.nanoseconds / 1_000_000_000).quotientAndRemainder(dividingBy: 60)
            let text = "\(minutes):\(seconds < 10 ? "0" : "")\(seconds)"
            let room = column - 1..<column + text.count + 1
            guard column + text.count <= plot.count, !outages.contains(where: { $0.columns.overlaps(room) }) else {
                return nil
            }
            return Label(row: row, columns: column..<column + text.count, text: text, style: .faint, time: time)
        }
    }
}

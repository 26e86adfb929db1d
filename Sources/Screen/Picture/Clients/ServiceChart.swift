import RaftCore
import RaftEvents

/// A part of the ``ServiceLog`` in columns of equal time.
///
/// The chart fills from the left. When it is full, it jumps on by one tick of its axis, so that labels stand still for
/// long enough to be read and clicked.
package struct ServiceChart: Sendable {
    package struct Column: Sendable {
        package fileprivate(set) var calls: ServiceLog.Calls = ServiceLog.Calls()
        /// The part that each node had for most of the time.
        package fileprivate(set) var parts: [NodePart] = []
    }

    /// The columns up to the present.
    package let columns: [Column]
    package let start: Instant
    /// The time that a column stands for.
    package let step: Interval
    package let marks: [ServiceLog.Mark]
    package let outages: [Outage]
    /// True if the last outage still lasts.
    package let isOutageOpen: Bool
    /// The number of columns whose calls are shown. Under traffic, an unfinished column would look like a dip.
    package let measured: Int

    package static let columnsPerTick: Int = 20
    /// The number of slots in a column, for each level of zoom.
    package static let zooms: [Int] = [1, 2, 4, 12, 60, 240, 480, 960]

    /// - Parameters:
    ///   - shown: An earlier moment that must be in sight.
    ///   - zoom: An index of ``zooms``.
    package init(_ log: ServiceLog, _ recent: RecentEvents, now: Instant, shown: Instant?, width: Int, zoom: Int) {
        let span = ServiceChart.zooms[zoom]
        let tick = min(ServiceChart.columnsPerTick, max(1, width / 3))
        func column(at time: Instant) -> Int { ServiceLog.slot(at: time) / span }
        let last = column(at: now)
        let earliest = max(log.slots.lowerBound / span, column(at: log.firstUse ?? now) - tick)
        var first = max(earliest, (max(0, last - width + 1) + tick - 1) / tick * tick)
        if let shown, column(at: shown) < first { first = max(0, column(at: shown) / tick - 1) * tick }
        first = min(first, last)
        columns = (first..<min(last + 1, first + width)).map { log.column(of: $0 * span..<($0 + 1) * span) }
        step = ServiceLog.slotLength * Int64(span)
        start = .zero + step * Int64(first)
        measured = min(columns.count, last - first + (recent.demand.hasTraffic(at: now) ? 0 : 1))
        let end = start + step * Int64(width)
        marks = log.marks(since: start).filter { $0.at < end }
        let open = recent.demand.outage(at: now).flatMap { $0.start < end ? $0 : nil }
        outages = log.outages(since: start).filter { $0.start < end } + (open.map { [$0] } ?? [])
        isOutageOpen = open?.end == now
    }

    /// Returns the column of a time. It may be outside the chart.
    package func column(at time: Instant) -> Int { Int(((time - start).seconds / step.seconds).rounded(.down)) }

    package func time(at column: Int) -> Instant { start + step * Int64(column) }

    /// Returns the columns whose middle is in an outage, or else the one in which it has its own middle.
    package func mainColumns(of outage: Outage) -> Range<Int> {
        let half = Interval(nanoseconds: step.nanoseconds / 2)
        let covered = column(at: outage.start + half)..<column(at: outage.end + half)
        let middle = column(at: outage.start + Interval(nanoseconds: outage.length.nanoseconds / 2))
        return (covered.isEmpty ? middle..<middle + 1 : covered).clamped(to: columns.indices)
    }

    /// Returns the answered calls per second.
    package func rate(at column: Int) -> Double { Double(columns[column].calls.answered) / step.seconds }

    // MARK: - Scales

    /// The tops of the two scales: calls per second, and milliseconds. They change only in large steps, and ignore rare
    /// peaks, and the burst of late answers after an outage.
    package var scales: (rate: Int, wait: Int) {
        var isUsual = Array(repeating: true, count: columns.count)
        for outage in outages where step < .seconds(2) {
            let late = column(at: outage.end)..<column(at: outage.end + .seconds(1)) + 1
            for column in late.clamped(to: columns.indices) { isUsual[column] = false }
        }
        let all = 0..<max(0, measured)
        let usual = all.filter { isUsual[$0] }
        let sample = usual.contains { columns[$0].calls.answered > 0 } ? usual : Array(all)
        func highest(_ values: [Double]) -> Double { values.sorted().dropLast(values.count / 16).last ?? 0 }
        let rate = highest(sample.map(rate(at:)).filter { $0 > 0 })
        let wait = highest(sample.compactMap { columns[$0].calls.wait })
        return (ServiceChart.top(for: rate, [6, 15, 30]), ServiceChart.top(for: wait, [150, 500]))
    }

    /// Returns the first of the steps, or of their multiples by 10, 100 and so on, that is at least `value`.
    private static func top(for value: Double, _ steps: [Int]) -> Int {
        var factor = 1
        while factor <= 1_000_000 {
            if let step = steps.first(where: { Double($0 * factor) >= value }) { return step * factor }
            factor *= 10
        }
        return 1_000_000_000
    }
}

extension ServiceLog {
    fileprivate func column(of range: Range<Int>) -> ServiceChart.Column {
        let kept = range.clamped(to: slots)
        var column = ServiceChart.Column()
        // No event has come since the last slot.
        guard let last = kept.last else {
            column.parts = range.lowerBound >= slots.upperBound ? parts : []
            return column
        }
        for number in kept { column.calls.add(self[number].calls) }
        column.parts = self[last].parts
        guard kept.count > 1 else { return column }
        var counts: [NodePart: Int] = [:]
        for number in stride(from: last, through: kept.lowerBound, by: -max(1, kept.count / 12)) {
            for part in self[number].parts { counts[part, default: 0] += 1 }
        }
        column.parts = column.parts.map { latest in
            let own = counts.filter { $0.key.node == latest.node }
            return own.max { ($0.value, $0.key.kind, $0.key.term) < ($1.value, $1.key.kind, $1.key.term) }?.key
                ?? latest
        }
        return column
    }
}

import RaftCore
import RaftEvents

/// A part of the ``ServiceLog`` in columns of equal time.
///
/// The chart fills from the left. When it is full, it jumps on by several columns, so that labels stand still for
/// long enough to be read and clicked.
package struct ServiceChart: Sendable {
    package struct Column: Sendable {
        package fileprivate(set) var calls: ServiceLog.Calls = ServiceLog.Calls()
        /// The time in which these calls ended. Under traffic, it leaves out the unfinished slot, which would look like a dip.
        fileprivate var duration = Interval.zero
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

    package static let columnsPerTick: Int = 20
    private static let columnsPerJump = 8
    /// The number of slots in a column, for each level of zoom.
    package static let zooms: [Int] = [1, 2, 4, 12, 60, 240, 480, 960]

    /// - Parameters:
    ///   - shown: An earlier moment that must be in sight.
    ///   - zoom: An index of ``zooms``.
    package init(_ log: ServiceLog, _ recent: RecentEvents, now: Instant, shown: Instant?, width: Int, zoom: Int) {
        let span = ServiceChart.zooms[zoom]
        let jump = min(ServiceChart.columnsPerJump, max(1, width / 4))
        func column(at time: Instant) -> Int { ServiceLog.slot(at: time) / span }
        let last = column(at: now)
        let earliest = max(log.slots.lowerBound / span, column(at: log.firstUse ?? now) - jump)
        var first = max(earliest, (max(0, last - width + 1) + jump - 1) / jump * jump)
        if let shown, column(at: shown) < first { first = max(0, column(at: shown) / jump - 1) * jump }
        first = min(first, last)
        let measured = ServiceLog.slot(at: now) + (recent.demand.hasTraffic(at: now) ? 0 : 1)
        columns = (first..<min(last + 1, first + width)).map {
            log.column(of: $0 * span..<($0 + 1) * span, withCallsBefore: measured)
        }
        step = ServiceLog.slotLength * Int64(span)
        start = .zero + step * Int64(first)

        let end = start + step * Int64(width)
        marks = log.marks(since: start).filter { $0.at < end }
        let open = recent.demand.outage(at: now).flatMap { $0.start < end ? $0 : nil }
        outages = log.outages(since: start).filter { $0.start < end } + (open.map { [$0] } ?? [])

    }

    /// Returns the column of a time. It may be outside the chart.
    package func column(at time: Instant) -> Int { Int(((time - start).seconds / step.seconds).rounded(.down)) }

    package func time(at column: Int) -> Instant { start + step * Int64(column) }

    /// Returns the columns whose middle is in an outage.
    package func hole(of outage: Outage) -> Range<Int> {
        let half = Interval(nanoseconds: step.nanoseconds / 2)
        return (column(at: outage.start + half)..<column(at: outage.end + half)).clamped(to: columns.indices)
    }

    /// Returns the hole of an outage, or the column of its middle if it is too short for a hole.
    package func columns(of outage: Outage) -> Range<Int> {
        let hole = hole(of: outage)
        guard hole.isEmpty else { return hole }
        let middle = column(at: outage.start + Interval(nanoseconds: outage.length.nanoseconds / 2))
        return (middle..<middle + 1).clamped(to: columns.indices)
    }

    /// Returns the answered calls per second.
    package func rate(at column: Int) -> Double {
        let answered = columns[column].calls.answered
        return answered == 0 ? 0 : Double(answered) / columns[column].duration.seconds
    }

    // MARK: - Scales

    /// The lengths of the outages need some room above the usual bars.
    private static let headroom = 1.15

    /// The tops of the two scales: calls per second, and milliseconds. They change only in large steps, and ignore rare
    /// peaks, and the burst of late answers after an outage.
    package var scales: (rate: Int, wait: Int) {
        var isUsual = Array(repeating: true, count: columns.count)
        for outage in outages where step < .seconds(2) {
            let late = column(at: outage.end)..<column(at: outage.end + .seconds(1)) + 1
            for column in late.clamped(to: columns.indices) { isUsual[column] = false }
        }
        let all = columns.indices
        let usual = all.filter { isUsual[$0] }
        let sample = usual.contains { columns[$0].calls.answered > 0 } ? usual : Array(all)
        func highest(_ values: [Double]) -> Double { values.sorted().dropLast(values.count / 16).last ?? 0 }
        let rate = highest(sample.map(rate(at:)).filter { $0 > 0 })
        let wait = highest(sample.compactMap { columns[$0].calls.wait })
        let rateTop = ServiceChart.top(for: rate * ServiceChart.headroom, [6, 10, 15, 25, 40])
        return (rateTop, ServiceChart.top(for: wait, [150, 500]))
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
    fileprivate func column(of range: Range<Int>, withCallsBefore end: Int) -> ServiceChart.Column {
        let kept = range.clamped(to: slots)
        var column = ServiceChart.Column()
        // No event has come since the last slot.
        guard let last = kept.last else {
            column.parts = range.lowerBound >= slots.upperBound ? parts : []
            return column
        }
        for number in kept where number < end { column.calls.add(self[number].calls) }
        column.duration = ServiceLog.slotLength * Int64(max(1, min(end, range.upperBound) - kept.lowerBound))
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

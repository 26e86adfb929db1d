import RaftCore

/// Maps cluster time to columns of the screen.
package struct TimeAxis {
    private let first: Instant
    private let length: Int64
    private let columns: Int

    package init(from first: Instant, to last: Instant, columns: Int) {
        self.first = first
        length = max(1, (last - first).nanoseconds)
        self.columns = columns
    }

    /// Returns the column of a moment. A moment outside the axis gets the column at the nearer end.
    package func column(of moment: Instant) -> Int {
        let share = Double((moment - first).nanoseconds) / Double(length)
        return min(columns - 1, max(0, Int(share * Double(columns))))
    }

    /// Returns the moment at which the next column begins.
    func end(of column: Int) -> Instant {
        first + Interval(nanoseconds: Int64(Double(length) * Double(column + 1) / Double(columns)))
    }
}

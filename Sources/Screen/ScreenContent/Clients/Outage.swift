import RaftCore
import RaftEvents

/// A time in which calls waited, and none got an answer. ``OutageFinder`` has the exact rule.
package struct Outage: Hashable, Sendable {
    package let start: Instant
    package let end: Instant
    /// The timeline index of the event that has ended it, or of the last failure in it.
    let index: Int
    /// True if a load or HTTP clients were running.
    let isUnderTraffic: Bool

    package var length: Interval { end - start }
}

/// The number of some outages, and the sum of their lengths.
package struct OutageTotal: Hashable, Sendable {
    package private(set) var count: Int = 0
    package private(set) var length: Interval = .zero

    package init(_ outages: [Outage] = []) { for outage in outages { add(outage) } }

    mutating func add(_ outage: Outage) {
        count += 1
        length = length + outage.length
    }
}

extension Interval {
    /// The rounded length of an outage: `40 ms`, `0.6 s`, `12 s`, `3 min`.
    package var outageText: String {
        let milliseconds = Swift.max(1, (nanoseconds + 500_000) / 1_000_000)
        if milliseconds < 100 { return "\(milliseconds) ms" }
        let tenths = (nanoseconds + 50_000_000) / 100_000_000
        return tenths < 100 ? "\(tenths / 10).\(tenths % 10) s" : (self + .milliseconds(500)).inWords
    }
}

import RaftCore
import RaftEvents

// Log positions and durations in sentences.

extension LogPosition {
    /// An entry's index and term as shown in messages and events: `12 t7`.
    var short: String { "\(index) t\(term)" }
}

extension Interval {
    /// Returns a duration or a range of durations: `50 ms`, `0.5 ms`, `150…300 ms`.
    static func text(of shortest: Interval, _ longest: Interval) -> String {
        let range = shortest == longest ? [shortest] : [shortest, longest]
        // Fractions of a millisecond don't matter in long durations.
        let numbers = range.map { length in
            let milliseconds = Double(length.nanoseconds) / 1_000_000
            return RateText.plain(
                milliseconds < 10 ? (milliseconds * 1_000).rounded() / 1_000 : milliseconds.rounded())
        }
        return numbers.joined(separator: "…") + " ms"
    }
}

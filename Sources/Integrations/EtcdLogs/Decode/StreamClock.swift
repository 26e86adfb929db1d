/// Completes the times of lines that come one after the other.
struct StreamClock {
    private var last: Double?
    /// The first and the latest time with a year. Under systemd, only Raft's own lines have one.
    private(set) var dates: (first: Double, last: Double)?
    /// Added to times whose year or day isn't written.
    private var passed = 0.0
    var hasTimes: Bool { last != nil }
    /// Whether the latest lines come first, as some tools export them.
    var isDescending: Bool { steps < -1 }
    /// True if the last line is older than the one before it, in a log whose times have risen.
    private(set) var hasGoneBack = false
    /// The steps forward in time, less those back. Short ones count half as much, because threads overtake each other.
    private var steps = 0
    private var hasRisen = false

    private static let day = 86_400.0
    private static let year = 366 * day

    mutating func time(_ time: LogTime?) -> LogTime {
        hasGoneBack = false
        // Raft's own lines always belong to the line before.
        guard var time else { return .unknown(after: last ?? 0) }
        if let dates { time = time.inYear(near: dates.last) }
        if time.precision == .date {
            dates = (dates?.first ?? time.seconds, time.seconds)
        } else {
            let period = time.precision == .clock ? StreamClock.day : StreamClock.year
            time.seconds += passed
            // After December comes January, and after midnight the next day.
            if let last, abs(time.seconds - last) > period / 2 {
                let step = ((last - time.seconds) / period).rounded() * period
                passed += step
                time.seconds += step
            }
        }
        if !time.hasFraction { time.slack = 1 }
        guard let last else {
            self.last = time.seconds
            return time
        }
        // Raft's lines of 3.4 have whole seconds, others fractions.
        if !time.hasFraction, last.rounded(.down) == time.seconds {
            (time.slack, time.seconds) = (time.seconds + 1 - last, last)
        }
        hasGoneBack = steps >= 0 && hasRisen && time.seconds < last - LogTime.rounding
        hasRisen = time.seconds == last ? hasRisen : time.seconds > last
        let weight = abs(time.seconds - last) > LogTime.rounding ? 2 : 1
        if time.seconds != last { steps += time.seconds > last ? weight : -weight }
        self.last = time.seconds
        return time
    }
}

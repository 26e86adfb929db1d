import Platform

/// The time of a line, as the log writes it.
package struct LogTime: Hashable, Sendable {
    /// Seconds since 1970. If the log doesn't name the year or the day, a fixed one stands for it. Without a zone, the
    /// log's local time is used as UTC.
    package var seconds: Double
    package var hasZone = false
    package var precision = Precision.date
    /// The seconds by which the real moment can be later, because the line has no fraction.
    var slack = 0.0

    /// How much of the time is known.
    package enum Precision: Comparable, Sendable {
        /// Nothing: the line has the time of the one before it.
        case none
        /// The time of day.
        case clock
        /// The day, without its year.
        case day
        case date
    }

    /// The time of a line that has none.
    static func unknown(after seconds: Double) -> LogTime { LogTime(seconds: seconds, precision: .none) }

    /// The difference that whole seconds can make.
    static let rounding = 1.0
    /// Time zones differ by multiples of this.
    static let zoneStep = 900.0

    var hasFraction: Bool { seconds != seconds.rounded(.down) }

    // MARK: - Text

    /// Whether the time or the date begins with a text, such as `03:12` or `2026-01-02T03:12`.
    package func begins(with start: String) -> Bool {
        let start = start.replacing("T", with: " ").prefix { $0 != "Z" && $0 != "." }
        let clock = start.prefix { $0 != ":" }.count == 1 ? "0\(start)" : String(start)
        return text.hasPrefix(start) || text.drop { $0 != " " }.dropFirst().hasPrefix(clock) || text.hasPrefix(clock)
    }

    /// The time in UTC, or as the log writes it. What isn't known is left out.
    package var text: String {
        switch precision {
        case .none: "an unknown time"
        case .clock: format("%H:%M:%S")
        case .day: format("%m-%d %H:%M:%S")
        case .date: format("%Y-%m-%d %H:%M:%S")
        }
    }

    private func format(_ form: String) -> String {
        LocalTime.utc(Int(seconds), form + (hasZone ? " UTC" : ""))
    }

    /// Returns only the time of day, if the other time has the same day and zone.
    func text(onDayOf other: LogTime?) -> String {
        let isSame = other.map { $0.hasZone == hasZone && $0.format("%F") == format("%F") } ?? false
        return isSame && precision > .none ? LocalTime.utc(Int(seconds), "%H:%M:%S") : text
    }

    // MARK: - Days

    /// Returns the number of days since 1970-01-01 in the Gregorian calendar.
    static func day(_ year: Int, _ month: Int, _ day: Int) -> Int {
        var parts = tm()
        parts.tm_year = Int32(year - 1_900)
        parts.tm_mon = Int32(month - 1)
        parts.tm_mday = Int32(day)
        return Int(timegm(&parts)) / 86_400
    }

    static func date(ofDay day: Int) -> (year: Int, month: Int, day: Int) {
        var (time, parts) = (time_t(day * 86_400), tm())
        gmtime_r(&time, &parts)
        return (Int(parts.tm_year) + 1_900, Int(parts.tm_mon) + 1, Int(parts.tm_mday))
    }

    /// The beginnings of the months' names in many languages. In others, like Chinese, names begin with the number.
    private static let months = [
        "jan gen ene sty led янв", "feb fev fév lut úno фев", "mar mär bře мар", "apr avr abr kwi dub апр",
        "mai may maj mag kvě мая май", "jun jui giu cze čer июн", "jul lug lip čvc июл", "aug aoû ago sie srp авг",
        "sep set wrz zář сен", "okt oct out ott paź říj окт", "nov lis ноя", "dec dez déc dic gru pro дек",
    ].map { $0.split(separator: " ").map(String.init) }

    /// Returns the number of a month by its name in any language; `nil` if the word isn't one.
    static func month(_ name: String) -> Int? {
        if name.allSatisfy(\.isLetter) {
            let word = name.lowercased()
            if word.hasPrefix("juil") { return 7 }
            return months.firstIndex { $0.contains(String(word.prefix(3))) }.map { $0 + 1 }
        }
        // 6月
        let digits = name.prefix(while: \.isNumber)
        guard digits.count < name.count, name.dropFirst(digits.count).allSatisfy(\.isLetter) else { return nil }
        return Int(digits).flatMap { (1...12).contains($0) ? $0 : nil }
    }
}

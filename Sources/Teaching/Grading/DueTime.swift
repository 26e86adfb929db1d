import CommandLineIO
import Essentials
import Platform

/// Times as teachers and Gradescope write them.
package enum DueTime {
    /// Reads `2027-03-01 23:59`, with seconds and a zone or without. A day alone means its end, a minute its last
    /// second, and a time without a zone that of this computer.
    package static func date(_ text: String) -> Date? {
        let clock = text.dropFirst(10)
        let zone = clock.firstIndex { "+-Z".contains($0) }.map { clock[$0...] }
        let words = text[..<(zone?.startIndex ?? text.endIndex)].split { "-: T.".contains($0) }
        let given = words.prefix(6).compactMap { Int32($0) }
        guard [3, 5, 6].contains(given.count), given.count == min(6, words.count),
            words.dropFirst(6).allSatisfy({ Int($0) != nil })
        else { return nil }
        let numbers = given + [0, 0, 0, 23, 59, 59].dropFirst(given.count)
        let ranges: [ClosedRange<Int32>] = [1970...9999, 1...12, 1...31, 0...23, 0...59, 0...60]
        guard zip(ranges, numbers).allSatisfy({ $0.contains($1) }) else { return nil }
        var time = tm()
        (time.tm_year, time.tm_mon, time.tm_mday) = (numbers[0] - 1900, numbers[1] - 1, numbers[2])
        (time.tm_hour, time.tm_min, time.tm_sec, time.tm_isdst) = (numbers[3], numbers[4], numbers[5], -1)
        let seconds = zone == nil ? mktime(&time) : timegm(&time)
        guard time.tm_mon == numbers[1] - 1 else { return nil }
        let digits = Array(zone?.filter(\.isNumber) ?? "")
        guard digits.count <= 4, Int(String(digits.prefix(2))) ?? 0 <= 14,
            zone?.dropFirst().contains(where: \.isLetter) != true
        else { return nil }
        let offset = (Int(String(digits.prefix(2))) ?? 0) * 3_600 + (Int(String(digits.dropFirst(2))) ?? 0) * 60
        return Date(timeIntervalSince1970: Double(seconds + (zone?.first == "-" ? offset : -offset)))
    }

    /// Returns the time in this computer's zone.
    static func text(of date: Date) -> String { LocalTime.local(Int(date.timeIntervalSince1970), "%F %H:%M") }
}

// What all forms of a time have in common is its clock, like 03:04:05. The date stands before it, and the zone behind.
// Times without a clock count seconds, or thousandths and so on, since 1970.

extension LineBytes {
    /// Returns the first and the last time in a part of the line.
    func times(in range: Range<Int>) -> (first: LogTime, last: LogTime)? {
        var result: (first: LogTime, last: LogTime)?
        var index = range.lowerBound
        while index < range.upperBound {
            let byte = self[index]
            guard byte.isDigit, !self[index - 1].isDigit else {
                index += 1
                continue
            }
            guard let (time, end) = clock(at: index, from: range.lowerBound) ?? epoch(at: index) else {
                while self[index].isDigit { index += 1 }
                continue
            }
            if end > range.upperBound { break }
            result = (result?.first ?? time, time)
            index = end
        }
        return result
    }

    /// Parses a time whose clock begins at `start`.
    private func clock(at start: Int, from beginning: Int) -> (LogTime, end: Int)? {
        let colon = self[start + 1] == UInt8(ascii: ":") ? start + 1 : start + 2
        guard self[colon] == UInt8(ascii: ":"), self[colon + 3] == UInt8(ascii: ":"),
            self[start - 1] != UInt8(ascii: ":"),
            var hour = number(start..<colon), let minute = number(colon + 1..<colon + 3),
            let second = number(colon + 4..<colon + 6), hour < 24, minute < 60, second <= 60
        else { return nil }
        var end = colon + 6
        var fraction = 0.0
        if self[end] == UInt8(ascii: ".") || self[end] == UInt8(ascii: ","), self[end + 1].isDigit {
            var scale = 0.1
            end += 1
            while self[end].isDigit {
                fraction += Double(self[end] - 48) * scale
                scale /= 10
                end += 1
            }
        }
        guard !self[end].isDigit, self[end] != UInt8(ascii: ":") || !self[end + 1].isDigit else { return nil }
        if self[end...].hasPrefix(" PM"), hour < 12 { hour += 12 }
        if self[end...].hasPrefix(" AM"), hour == 12 { hour = 0 }
        let clock = Double(hour * 3_600 + minute * 60 + second) + fraction
        var time = LogTime(seconds: clock, precision: .clock)
        if let (day, precision) = date(before: start, from: beginning) {
            time = LogTime(seconds: Double(day) * 86_400 + clock, precision: precision)
        }
        if let (offset, behind) = zone(at: end) {
            time.seconds -= offset
            time.hasZone = true
            end = behind
        }
        return (time, end)
    }

    /// Parses the date that ends before a clock.
    private func date(before clock: Int, from beginning: Int) -> (day: Int, LogTime.Precision)? {
        var end = clock - 1
        // 2026-01-02T03:04:05, Jan 2, 2026 @ 03:04:05, 02/Jan/2026:03:04:05
        while end >= beginning, [0x20, 0x54, 0x40, 0x3a, 0x2c].contains(self[end]) { end -= 1 }
        guard end >= beginning, clock - end <= 4 else { return nil }
        // The usual form
        if !self[end - 2].isDigit, !self[end - 5].isDigit, let year = number(end - 9..<end - 5),
            let month = number(end - 4..<end - 2), let day = number(end - 1..<end + 1)
        {
            return valid(year, month, day)
        }
        var start = end
        while start > beginning, start > end - 30, self[start - 1] != UInt8(ascii: "\""), self[start - 1] != 0x0a {
            start -= 1
        }
        let parts = self[start..<end + 1].text.split { !$0.isLetter && !$0.isNumber }.suffix(3)
        let numbers = parts.map { Int($0) }
        // Raft's lines of 3.4 begin with raft2026/01/02, and those after Ctrl-C with ^C2026-01-02.
        if parts.count == 3, let year = Int(parts[parts.startIndex].drop { !$0.isNumber }), year > 999,
            let month = numbers[1], let day = numbers[2]
        {
            return valid(year, month, day)
        }
        guard let last = parts.last else { return nil }
        if parts.count == 3, last.utf8.count == 4, let year = numbers[2] {
            // Jan 2, 2026, or 2/Jan/2026, or 1/2/2026 as in the United States
            let (first, second) = (String(parts[parts.startIndex]), String(parts[parts.startIndex + 1]))
            if let month = LogTime.month(first), let day = numbers[1] { return valid(year, month, day) }
            if let month = LogTime.month(second), let day = numbers[0] { return valid(year, month, day) }
            if let month = numbers[0], let day = numbers[1] { return valid(year, month, day) }
        }
        // Jan  2
        guard parts.count >= 2, let day = Int(last), let month = LogTime.month(String(parts[parts.endIndex - 2])),
            let (number, _) = valid(LogTime.yearless, month, day)
        else { return nil }
        return (number, .day)
    }

    private func valid(_ year: Int, _ month: Int, _ day: Int) -> (day: Int, LogTime.Precision)? {
        guard (1...12).contains(month), (1...31).contains(day),
            (2_000...2_200).contains(year) || year == LogTime.yearless
        else { return nil }
        return (LogTime.day(year, month, day), .date)
    }

    private func zone(at start: Int) -> (offset: Double, end: Int)? {
        if self[start] == UInt8(ascii: "Z") { return (0, start + 1) }
        if self[start...].hasPrefix(" UTC") || self[start...].hasPrefix(" GMT") { return (0, start + 4) }
        let sign = self[start] == UInt8(ascii: " ") ? start + 1 : start
        guard self[sign] == UInt8(ascii: "+") || self[sign] == UInt8(ascii: "-"),
            let hours = number(sign + 1..<sign + 3)
        else { return nil }
        let minutes = self[sign + 3] == UInt8(ascii: ":") ? sign + 4 : sign + 3
        guard let rest = number(minutes..<minutes + 2), !self[minutes + 2].isDigit else { return nil }
        let offset = Double(hours * 3_600 + rest * 60)
        return (self[sign] == UInt8(ascii: "-") ? -offset : offset, minutes + 2)
    }

    /// Parses a number of seconds, thousandths, millionths or billionths since 1970. It begins the line, or is the
    /// value of a field whose name speaks of time.
    private func epoch(at start: Int) -> (LogTime, end: Int)? {
        var end = start
        while self[end].isDigit { end += 1 }
        let digits = end - start
        guard [10, 13, 16, 19].contains(digits), let whole = Int(self[start..<end].text) else { return nil }
        var seconds = Double(whole)
        for _ in 0..<(digits - 10) / 3 { seconds /= 1_000 }
        if digits == 10, self[end] == UInt8(ascii: "."), self[end + 1].isDigit {
            let fraction = end
            end += 1
            while self[end].isDigit { end += 1 }
            seconds += Double("0" + self[fraction..<end].text) ?? 0
        }
        let name = self[max(0, start - 30)..<start].text.split { !$0.isLetter }.last?.lowercased() ?? ""
        let isTime = ["ts", "time", "timestamp", "date"].contains { name.hasSuffix($0) }
        // Between 2014, when etcd began, and 2100.
        guard start == 0 || isTime, 1.38e9 < seconds, seconds < 4.1e9 else { return nil }
        return (LogTime(seconds: seconds, hasZone: true), end)
    }

    private func number(_ range: Range<Int>) -> Int? {
        var result = 0
        for index in range {
            guard self[index].isDigit else { return nil }
            result = result * 10 + Int(self[index] - 48)
        }
        return range.isEmpty ? nil : result
    }
}

extension LogTime {
    /// The year that stands for one that isn't named. It has a leap day.
    fileprivate static let yearless = 1_972

    /// Returns the time that a wrapper has written first, with what etcd's own adds to it: a fraction, the year, the
    /// zone.
    ///
    /// The wrapper's comes first, because all lines have it. Under systemd, only Raft's own lines have a time of
    /// etcd's.
    func refined(by own: LogTime) -> LogTime {
        guard own.precision == .date, precision > .clock, own != self else { return self }
        var result = inYear(near: own.seconds)
        // Zones differ by at most a day.
        guard precision == .date || abs(own.seconds - result.seconds) < 3 * 86_400 else { return self }
        // Zones differ by quarters of an hour.
        let offset = ((own.seconds - result.seconds) / 900).rounded() * 900
        if !result.hasFraction, own.hasFraction, abs(own.seconds - result.seconds - offset) < 2 {
            result.seconds = own.seconds - offset
        }
        return result
    }

    /// Whether a wrapper's time is that of the event, in any zone. A tool that prints an old log writes a later one.
    func isSameMoment(as own: LogTime) -> Bool {
        guard own.precision == .date, precision > .clock else { return true }
        let difference = own.seconds - inYear(near: own.seconds).seconds
        let zones = own.hasZone && hasZone ? 0 : (difference / LogTime.zoneStep).rounded() * LogTime.zoneStep
        return abs(zones) < 86_400 && abs(difference - zones) < 30
    }

    /// Returns a time without a year in the year in which it is nearest to a moment. Other times stay as they are.
    func inYear(near moment: Double) -> LogTime {
        guard precision == .day else { return self }
        let midnight = (seconds / 86_400).rounded(.down)
        let (year, month, day) = LogTime.date(ofDay: Int(midnight))
        let years = Int(((moment - seconds) / 31_556_952).rounded())
        let shift = Double(LogTime.day(year + years, month, day)) - midnight
        return LogTime(seconds: seconds + shift * 86_400, hasZone: hasZone, precision: .date, slack: slack)
    }
}

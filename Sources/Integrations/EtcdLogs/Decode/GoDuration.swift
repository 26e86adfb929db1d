/// Durations as Go writes them.
enum GoDuration {
    private static let units: [(name: String, seconds: Double)] = [
        ("ns", 1e-9), ("µs", 1e-6), ("us", 1e-6), ("ms", 1e-3), ("h", 3_600), ("m", 60), ("s", 1),
    ]

    /// Go counts nanoseconds in 64 bits.
    private static let longest = Double(Int64.max) / 1e9

    /// Returns the seconds of a duration such as `1m22.15s` or `818.3ms`.
    static func seconds(_ text: some StringProtocol) -> Double? {
        var (rest, sum) = (text[...], 0.0)
        while !rest.isEmpty {
            let digits = rest.prefix { $0.isNumber || $0 == "." }
            rest = rest.dropFirst(digits.count)
            guard let number = Double(digits.hasSuffix(".") ? digits.dropLast() : digits),
                let unit = units.first(where: { rest.hasPrefix($0.name) })
            else { return nil }
            sum += number * unit.seconds
            rest = rest.dropFirst(unit.name.count)
        }
        return text.isEmpty || sum > longest ? nil : sum
    }
}

/// The time on this machine's clock.
package enum LocalTime {
    /// Returns the present time as `strftime` writes it in this format.
    package static func now(_ format: String) -> String { local(Int(time(nil)), format) }

    /// Returns seconds since 1970 in the local time zone, as `strftime` writes them in this format.
    package static func local(_ seconds: Int, _ format: String) -> String {
        var time = time_t(seconds)
        var parts = tm()
        localtime_r(&time, &parts)
        return text(of: parts, format)
    }

    /// Returns seconds since 1970 in UTC, as `strftime` writes them in this format.
    package static func utc(_ seconds: Int, _ format: String) -> String {
        var time = time_t(seconds)
        var parts = tm()
        gmtime_r(&time, &parts)
        return text(of: parts, format)
    }

    private static func text(of parts: tm, _ format: String) -> String {
        var parts = parts
        var text = [CChar](repeating: 0, count: 64)
        strftime(&text, text.count, format, &parts)
        return String(decoding: text.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
    }
}

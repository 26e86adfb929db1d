import Platform
import Synchronization

/// The value of the `Date` header, formatted once a second.
final class DateLine: Sendable {
    private let line = Mutex<(second: time_t, text: String)>((-1, ""))

    /// The current time, such as `Sun, 06 Nov 1994 08:49:37 GMT`.
    var now: String {
        let second = time(nil)
        return line.withLock { line in
            if line.second != second { line = (second, DateLine.text(of: second)) }
            return line.text
        }
    }

    /// The text of a time in seconds since 1970.
    static func text(of second: time_t) -> String { LocalTime.utc(Int(second), "%a, %d %b %Y %H:%M:%S GMT") }
}

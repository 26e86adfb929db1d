import NIOHTTP1
import Synchronization

/// Number, status and latency of HTTP requests, by path.
final class Metrics: Sendable {
    private struct Tally {
        var codes: [UInt: UInt64] = [:]
        var buckets = [UInt64](repeating: 0, count: Metrics.bounds.count)
        var count: UInt64 = 0
        var total = Duration.zero

        mutating func add(code: UInt, bucket: Int?, duration: Duration) {
            codes[code, default: 0] += 1
            count += 1
            total += duration
            if let bucket { buckets[bucket] += 1 }
        }
    }

    /// Upper bounds of the histogram's buckets, with their Prometheus labels.
    private static let bounds: [(text: String, duration: Duration)] = [
        ("0.0005", .microseconds(500)), ("0.001", .milliseconds(1)), ("0.0025", .microseconds(2_500)),
        ("0.005", .milliseconds(5)), ("0.01", .milliseconds(10)), ("0.025", .milliseconds(25)),
        ("0.05", .milliseconds(50)), ("0.1", .milliseconds(100)), ("0.25", .milliseconds(250)),
        ("0.5", .milliseconds(500)), ("1", .seconds(1)), ("2.5", .milliseconds(2_500)), ("5", .seconds(5)),
        ("10", .seconds(10)),
    ]

    private let tallies = Mutex<[String: Tally]>([:])

    /// Counts a response.
    func count(_ path: String, _ status: HTTPResponseStatus, took duration: Duration) {
        let bucket = Metrics.bounds.firstIndex { duration <= $0.duration }
        tallies.withLock { $0[path, default: Tally()].add(code: status.code, bucket: bucket, duration: duration) }
    }

    /// Writes the metrics in Prometheus' text format.
    func write(to text: inout MetricsText) {
        let tallies = tallies.withLock { $0 }.sorted { $0.key < $1.key }
        text.begin("http_requests_total", .counter, "HTTP requests.")
        for (path, tally) in tallies {
            for (code, count) in tally.codes.sorted(by: { $0.key < $1.key }) {
                text.line("http_requests_total{code=\"\(code)\",route=\"\(path)\"}", count)
            }
        }
        text.begin("http_request_duration_seconds", .histogram, "Latency of HTTP requests.")
        for (path, tally) in tallies { Metrics.write(tally, path, to: &text) }
    }

    private static func write(_ tally: Tally, _ path: String, to text: inout MetricsText) {
        let name = "http_request_duration_seconds"
        var sum: UInt64 = 0
        for (bound, count) in zip(bounds, tally.buckets) {
            sum += count
            text.line("\(name)_bucket{route=\"\(path)\",le=\"\(bound.text)\"}", sum)
        }
        text.line("\(name)_bucket{route=\"\(path)\",le=\"+Inf\"}", tally.count)
        text.line("\(name)_sum{route=\"\(path)\"}", tally.total / .seconds(1))
        text.line("\(name)_count{route=\"\(path)\"}", tally.count)
    }
}

/// A writer for Prometheus' text format.
struct MetricsText {
    enum Kind: String {
        case counter
        case gauge
        case histogram
    }

    private(set) var text = ""

    /// Writes the help and type of the metric whose samples follow.
    mutating func begin(_ name: String, _ kind: Kind, _ help: String) {
        text += "# HELP \(name) \(help)\n# TYPE \(name) \(kind.rawValue)\n"
    }

    /// Writes a sample.
    mutating func line(_ name: String, _ value: some LosslessStringConvertible) {
        text += "\(name) \(value)\n"
    }

    /// Writes a metric that has a single sample.
    mutating func one(_ name: String, _ kind: Kind, _ help: String, _ value: some LosslessStringConvertible) {
        begin(name, kind, help)
        line(name, value)
    }
}

import ClusterControl
import CommandLineIO
import Dispatch
import Essentials
import OutsideView
import Platform
import RaftAudit
import RaftCore
import RaftEvents
import Script
import Synchronization

/// Reads events from a file, one JSON object a line.
package struct TraceReader {
    private let path: String
    package private(set) var count = 0
    /// Number of events that are missing, according to the sequence numbers.
    package private(set) var missing = 0
    /// The sentence about a trace whose end is cut off, as by a full disk or a power cut; `nil` for a whole one.
    package private(set) var cut: String?
    private var sequence: UInt64 = 0
    private var nodes = 0

    /// Passes every event to `body`, in order, up to the last whole line.
    package static func read(_ path: String, bytesMax: Int = .max, _ body: (Event) throws -> Void) throws -> TraceReader
    {
        var input = try TraceLines(path)
        var reader = TraceReader(path: path)
        var progress = ProgressLine()
        var line = 0
        defer { progress.clear() }
        while let lines = try input.next(line: line + 1) {
            guard max(input.file.size ?? 0, input.file.offset) <= bytesMax else {
                let limit = bytesMax >> 20
                throw Failure(
                    "\(path) has more than \(limit) MiB: open its beginning, which head -c \(limit)M gives you")
            }
            if let size = input.file.size {
                progress.show("reading \(path): \(input.file.offset * 100 / max(1, size)) %")
            }
            for (text, event) in zip(lines, decode(lines)) {
                line += 1
                switch event {
                case .success(let event): for event in try reader.check(event, line: line) { try body(event) }
                case .failure(let error):
                    // After a power cut, the blocks that weren't written have zeros.
                    let isCut = input.isUnfinished || text.contains(0)
                    if isCut, line > 1 {
                        reader.cut = "the trace is cut off in line \(line): its end is missing"
                        return reader
                    }
                    throw Failure("\(path), line \(line): invalid event: \(reason(of: error))")
                }
            }
        }
        guard reader.count > 0 else { throw Failure("\(path) is empty, not a trace") }
        return reader
    }

    /// Number of lines that are decoded together. All cores share the decoding, because it takes nearly all the time.
    private static let partSize = 256

    private static func decode(_ lines: [[UInt8]]) -> [Result<Event, any Error>] {
        let count = (lines.count + partSize - 1) / partSize
        let parts = Mutex([[Result<Event, any Error>]](repeating: [], count: count))
        DispatchQueue.concurrentPerform(iterations: count) { part in
            let decoder = JSONDecoder()
            let events = lines.dropFirst(part * partSize).prefix(partSize).map { line in
                let text = String(decoding: line, as: UTF8.self)
                return Result { try decoder.decode(Event.self, from: Data(text.utf8)).parsingCommand }
            }
            parts.withLock { $0[part] = events }
        }
        return parts.withLock { $0.flatMap { $0 } }
    }

    /// Checks that `event` can follow the events before it, and returns it. If events are missing before it, returns an
    /// event with their number first.
    private mutating func check(_ event: Event, line: Int) throws -> [Event] {
        if case .began(let began) = event.kind {
            guard began.version == ClusterBegan.version else {
                throw Failure(
                    "\(path) has trace version \(began.version), but this raft-tui reads version \(ClusterBegan.version)"
                )
            }
            nodes = began.nodes
        } else if count == 0 {
            throw Failure("\(path) is not a trace: its first event is missing")
        }
        // Nodes may join after the start.
        if case .node(let node, _, _) = event.kind, node.rawValue > max(nodes, CommandPlanner.nodesMax) {
            throw Failure(
                "\(path), line \(line): invalid node \(node), a cluster has at most \(max(nodes, CommandPlanner.nodesMax)) nodes"
            )
        }
        count += 1
        // A violation has the number of the event that broke the property, so its own number needn't increase.
        if case .violation = event.kind { return [event] }
        guard event.sequence > sequence else {
            throw Failure(
                "\(path), line \(line): event \(event.sequence) after event \(sequence), the file has more than one trace"
            )
        }
        let gap = count > 1 ? Int(clamping: event.sequence - sequence - 1) : 0
        sequence = event.sequence
        guard gap > 0 else { return [event] }
        missing += gap
        return [Event(at: event.at, sequence: event.sequence, kind: .dropped(count: gap)), event]
    }

    private static func reason(of error: any Error) -> String {
        switch error {
        case DecodingError.dataCorrupted(let context) where context.codingPath.isEmpty:
            "not a JSON object"
        case DecodingError.dataCorrupted(let context): context.debugDescription
        case DecodingError.keyNotFound(let key, _): "missing '\(key.stringValue)'"
        case DecodingError.typeMismatch(_, let context), DecodingError.valueNotFound(_, let context):
            "wrong type of '\(context.codingPath.last?.stringValue ?? "?")'"
        default: "\(error)"
        }
    }
}

/// Writes events and broken properties to a file, one JSON object a line.
package final class TraceWriter {
    private let file: LineFile
    private var encoder: TraceEncoder
    /// The findings that were written.
    private var written: Set<Finding> = []

    package init(path: String, cachesEntries: Bool = false) throws {
        encoder = TraceEncoder(cachesEntries: cachesEntries)
        try Files.requireReplaceable(path, beginningWith: "{\"at\":", "a trace")
        file = try LineFile(path)
    }

    /// Writes `events`, and then the findings of `audit` that weren't written yet.
    package func write(_ events: [Event], _ audit: Audit) throws {
        for event in events { try write(event) }
        try write(findingsOf: audit, at: events.last?.at ?? .zero)
    }

    /// Writes the findings that weren't written yet.
    package func write(findingsOf audit: Audit, at time: Instant) throws {
        for finding in audit.earlierFindings + audit.findings where written.insert(finding).inserted {
            let kind = Event.Kind.violation(property: finding.property.rawValue, sentence: finding.sentence)
            try write(Event(at: time, sequence: finding.sequence, kind: kind))
        }
        try file.flush()
    }

    package func write(_ event: Event) throws { try file.write(encoder.line(of: event)) }

    package func close() throws { try file.close() }
}

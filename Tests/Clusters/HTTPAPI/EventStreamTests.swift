import TestSupport
import KeyValue
import RaftCore
import RaftEvents
import Testing

@testable import HTTP
@testable import HTTPAPI

@Suite(.ownThreads, .serving, .timeLimit(.minutes(1))) struct EventStreamTests {
    private let site = Site.current

    private static let question = "GET /events HTTP/1.1\r\nHost: localhost\r\n\r\n"

    private static func event(_ sequence: UInt64) -> Event {
        Event(at: .zero, sequence: sequence, kind: .node(NodeID(1), Term(3), .paused))
    }

    private static func reader(_ site: Site) async throws -> Wire {
        let wire = try await site.open(question)
        try await wire.until("retry: 1000\n\n")
        return wire
    }

    @Test("a reader receives the node's events")
    func events() async throws {
        let wire = try await EventStreamTests.reader(site)
        while site.node.readerCount == 0 { await Task.yield() }
        site.node.emit((1...200).map(EventStreamTests.event))
        site.node.emit([EventStreamTests.event(201)])
        let text = try await wire.until("id: 201\n")
        #expect(text.contains("Content-Type: \(ServerSentEvents.contentType)\r\n"))
        #expect(text.contains("id: 7\ndata: {\"at\":0,") && text.contains("\"seq\":7,"))
        site.node.endHappenings()
        try await wire.until("\r\n0\r\n\r\n")
    }

    @Test("a reader without events receives keep-alives", .serving { $0.limits.keepAlive = .milliseconds(10) })
    func keepAlive() async throws {
        let wire = try await EventStreamTests.reader(site)
        try await wire.until("\n:\n\n")
    }

    @Test("the number of event streams is limited", .serving { $0.limits.readers = 2 })
    func readerLimit() async throws {
        let first = try await EventStreamTests.reader(site)
        let second = try await EventStreamTests.reader(site)
        let refused = try await site.ask("GET", "/events")
        #expect((refused.code, refused.headers["retry-after"]) == (503, "1"))
        #expect(site.log.texts == [Complaint.tooManyReaders.message])
        // One reader ends its stream properly, and one just closes the connection.
        try await first.finish()
        second.close()
        while try await !site.ask("GET", "/metrics").text.contains("http_event_readers 0\n") {}
        _ = try await EventStreamTests.reader(site)
    }

    @Test("a reader that falls behind is disconnected", .serving { $0.limits.eventsBehind = 100 })
    func behind() async throws {
        let wire = try await Wire.connect(site.port, reads: false)
        try await wire.send(EventStreamTests.question)
        while site.node.readerCount == 0 { await Task.yield() }
        while site.log.texts.isEmpty {
            site.node.emit((1...64).map(EventStreamTests.event))
            await Task.yield()
        }
        #expect(site.log.texts == [Complaint.slowReader.message])
        while try await !site.ask("GET", "/metrics").text.contains("http_event_readers 0\n") {}
    }

    private static func applied(_ value: Bytes, _ sequence: UInt64) -> Event {
        let applied = Applied(index: LogIndex(sequence), key: Bytes("x".utf8), value: value)
        return Event(at: .zero, sequence: sequence, kind: .node(NodeID(1), Term(3), .applied(applied)))
    }

    @Test("a long value is sent as its beginning, length and digest")
    func longValue() async throws {
        let wire = try await EventStreamTests.reader(site)
        while site.node.readerCount == 0 { await Task.yield() }
        site.node.emit([EventStreamTests.applied(Bytes(repeating: 0xff, count: 1 << 20), 1)])
        site.node.emit([EventStreamTests.event(2)])
        let text = try await wire.until("id: 2\n")
        #expect(text.utf8.count < 4_096)
        #expect(text.contains("\\\\xff…[1048576 bytes, "))
    }

    @Test("a reader that falls behind by too many bytes is disconnected", .serving { $0.limits.bytesBehind = 20_000 })
    func behindByBytes() async throws {
        let wire = try await Wire.connect(site.port, reads: false)
        try await wire.send(EventStreamTests.question)
        while site.node.readerCount == 0 { await Task.yield() }
        // The number of these events is far below its own limit.
        var told = 0
        while site.log.texts.isEmpty, told < 10_000 {
            for _ in 1...100 { site.node.emit([EventStreamTests.applied(Bytes(repeating: 1, count: 256), 1)]) }
            told += 100
            for _ in 1...100 { await Task.yield() }
        }
        #expect(site.log.texts == [Complaint.slowReader.message])
    }

    @Test("encoding stops when its task is cancelled")
    func cancelled() async {
        let task = Task(executorPreference: OwnThreads.executor) {
            withUnsafeCurrentTask { $0?.cancel() }
            return try EventText.text(of: [EventStreamTests.event(1)])
        }
        await #expect(throws: CancellationError.self) { try await task.value }
    }
}

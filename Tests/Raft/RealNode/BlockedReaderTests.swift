import Effort
import NIOCore
import NIOEmbedded
import RaftAudit
import RaftCore
import RaftEvents
import RaftReplica
import Testing

@testable import RealNode

/// A queue of events that nothing reads.
struct BlockedReaderTests {
    private func line(bytes: Int) -> Event.Kind {
        .printed(PrintedLine(String(repeating: "x", count: bytes)))
    }

    @Test("calls wait for a while, are served until the queue is full, and are refused only until it is read", .long)
    func gate() {
        let (loop, events) = (EmbeddedEventLoop(), EventQueue(isRecording: true))
        let gate = CallGate(loop: loop, events: events)
        var admitted: [Bool] = []
        events.emit([line(bytes: 1 << 20)], at: .zero)
        gate.admit { admitted.append($0) }
        #expect(admitted == [])
        loop.advanceTime(by: .seconds(2))
        #expect(admitted == [true])
        events.emit([line(bytes: 32 << 20)], at: .zero)
        gate.admit { admitted.append($0) }
        loop.advanceTime(by: .seconds(11))
        _ = events.take()
        gate.admit { admitted.append($0) }
        #expect(admitted == [true, false, true])
    }

    @Test("the journal ends with a gap at its limit")
    func journal() {
        let events = EventQueue(isRecording: true)
        for _ in 1...EventQueue.entriesMax + 10 { events.record(.plan) }
        let entries = events.take().entries
        #expect(entries.count == EventQueue.entriesMax + 1)
        #expect(entries.last.map { if case .gap = $0.record { true } else { false } } == true)
        events.record(.plan)
        #expect(events.take().entries.isEmpty)
    }

    @Test("the audit counts dropped events as unchecked")
    func audit() {
        var audit = Audit()
        audit.check(.dropped(count: 7), sequence: 1)
        #expect(audit.safety.unchecked == 7)
    }
}

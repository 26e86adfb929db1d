import HTTP
import KeyValue
import NIOCore
import NodeForHTTP
import RaftEvents
import Synchronization

/// Sends the node's events as server-sent events. They queue in a mailbox, so that the node never waits for a reader. A
/// reader that falls too far behind is disconnected.
struct EventStream: Sendable {
    let node: any ServedNode
    let guards: ServerGuards
    let workers: any TaskExecutor

    /// Writes events until the client disconnects or the stream ends.
    func write(to writer: ResponseWriter, mailbox: EventMailbox, channel: any Channel) async throws {
        let keepAlive = channel.eventLoop.scheduleRepeatedTask(
            initialDelay: TimeAmount(guards.limits.keepAlive), delay: TimeAmount(guards.limits.keepAlive)
        ) { _ in mailbox.putKeepAlive() }
        defer { keepAlive.cancel() }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { await collect(into: mailbox, channel: channel) }
            defer { group.cancelAll() }
            try await copy(from: mailbox, to: writer)
        }
    }

    /// Moves the node's events into the mailbox.
    private func collect(into mailbox: EventMailbox, channel: any Channel) async {
        for await batches in node.eventStream() {
            guard mailbox.put(batches) else {
                guards.clientErrors.note(.slowReader)
                // Closing the connection ends a write that waits for this client.
                return channel.close(promise: nil)
            }
        }
        mailbox.close()
    }

    private func copy(from mailbox: EventMailbox, to writer: ResponseWriter) async throws {
        try await writer.write(ByteBuffer(string: "retry: 1000\n\n"))
        for await _ in mailbox.signals {
            if mailbox.takeKeepAlive() { try await writer.write(ByteBuffer(string: ":\n\n")) }
            // Each round waits twice for another thread, so it takes all that has arrived meanwhile.
            while let batches = mailbox.take() {
                // Encoding on the connection's event loop would delay the loop's other connections.
                let text = try await withTaskExecutorPreference(workers) {
                    var text = ByteBuffer()
                    for batch in batches { text.writeBytes(try batch.text(EventText.text)) }
                    return text
                }
                try await writer.write(text)
            }
        }
    }
}

/// Encodes server-sent events.
enum EventText {
    /// Returns the text of `events`.
    ///
    /// - Throws: `CancellationError` if the task is cancelled.
    static func text(of events: [Event]) throws -> Bytes {
        let writer = JSONWriter()
        for event in events {
            try Task.checkCancellation()
            writer.bytes += "id: ".utf8
            writer.encode(event.sequence)
            writer.bytes += "\ndata: ".utf8
            try writer.write(event)
            writer.bytes += "\n\n".utf8
        }
        return writer.bytes
    }
}

/// The open event streams.
final class EventReaders: Sendable {
    private let open = Mutex<(mailboxes: [ObjectIdentifier: EventMailbox], isEnding: Bool)>(([:], false))

    /// Adds a reader, and returns its mailbox; `nil` if there are too many readers or the server is stopping.
    func add(limits: ServiceLimits) -> EventMailbox? {
        open.withLock { open in
            guard open.mailboxes.count < limits.readers, !open.isEnding else { return nil }
            let mailbox = EventMailbox(limits: limits)
            open.mailboxes[ObjectIdentifier(mailbox)] = mailbox
            return mailbox
        }
    }

    func remove(_ mailbox: EventMailbox) {
        _ = open.withLock { $0.mailboxes.removeValue(forKey: ObjectIdentifier(mailbox)) }
    }

    var count: Int { open.withLock { $0.mailboxes.count } }

    /// Ends all streams, and rejects new ones.
    func end() {
        let mailboxes = open.withLock { open in
            open.isEnding = true
            return Array(open.mailboxes.values)
        }
        for mailbox in mailboxes { mailbox.close() }
    }
}

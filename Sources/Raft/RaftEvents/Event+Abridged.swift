import KeyValue
import RaftCore

// Events as sent to readers outside the process. A key or value can have a megabyte, and each appears in half a dozen
// events for every reader. So long ones are truncated.

extension Event {
    /// The event with long keys, values and lists of keys truncated.
    package var abridged: Event {
        var event = self
        event.kind = kind.abridged
        return event
    }

    /// The approximate size of the event in bytes, in memory or as text.
    package var weight: Int { kind.weight }

    package static let weightMin: Int = 200
}

extension Event.Kind {
    fileprivate var abridged: Event.Kind {
        switch self {
        case .node(let node, let term, let event): return .node(node, term, event.abridged)
        case .sent(var sent):
            sent.message.entries = sent.message.entries?.map { $0.abridged }
            return .sent(sent)
        case .called(var call):
            call.request = call.request.abridged
            return .called(call)
        case .returned(var answer):
            answer.result = answer.result.abridged
            return .returned(answer)
        case .foreignWrite(var write):
            write.key = write.key.abridged
            return .foreignWrite(write)
        case .began, .attempted, .delivered, .lost, .link, .clock, .stepped, .settings, .load, .command, .violation,
            .printed, .dropped:
            return self
        }
    }

    package var weight: Int { Event.weightMin + contentWeight }

    private var contentWeight: Int {
        switch self {
        case .command(let done): done.weight
        case .printed(let printed): printed.line.utf8.count
        case .node(_, _, .raft(.appended(let appended))): appended.entries.weight
        case .node(_, _, .started(let started)): started.entries?.weight ?? 0
        case .node(_, _, .applied(let applied)): (applied.key?.count ?? 0) + (applied.value?.count ?? 0)
        case .node(_, _, .state(let state)):
            state.store.reduce(0) { $0 + $1.key.count + $1.value.count } + 32 * state.log.count
        case .sent(let sent): sent.contentWeight + sent.foreignBytes.count
        case .called(let call): call.request.weight
        case .returned(let answer):
            if case .keys(let keys) = answer.result {
                keys.reduce(0) { $0 + 8 + $1.count }
            } else {
                answer.result.detail.count
            }
        default: 0
        }
    }
}

extension CommandDone {
    fileprivate var weight: Int {
        if case .client(let client) = command { client.request.weight } else { text.utf8.count }
    }
}

extension MessageSent {
    /// The weight of the message's entries, or of its part of a snapshot.
    var contentWeight: Int {
        // The original is much faster to read.
        switch original?.body {
        case .append(let append)?: append.entries.reduce(0) { $0 + ObservedEntry($1).weight }
        case .snapshot?, nil: (message.entries?.weight ?? 0) + (message.count ?? 0)
        default: 0
        }
    }
}

extension NodeEvent {
    fileprivate var abridged: NodeEvent {
        switch self {
        case .raft(.appended(let appended)):
            return .raft(.appended(Appended(first: appended.first, entries: appended.entries.map { $0.abridged })))
        case .applied(var applied):
            (applied.key, applied.value) = (applied.key?.abridged, applied.value?.abridged)
            return .applied(applied)
        case .started(var started):
            started.entries = started.entries?.map { $0.abridged }
            return .started(started)
        case .state(var state):
            state.wholeStore = nil
            state.store = state.store.map { NodeKeyframe.Pair(key: $0.key.abridged, value: $0.value.abridged) }
            return .state(state)
        default: return self
        }
    }
}

extension ObservedEntry {
    /// Adds 100 bytes, because each entry is a JSON object of its own.
    fileprivate var weight: Int { 100 + byteCount }

    /// The entry with long keys and values truncated, as in events over HTTP.
    package var abridged: ObservedEntry {
        byteCount > Bytes.unabridgedMax ? ObservedEntry(term: term, content: content.abridged(as: command)) : self
    }
}

extension ObservedEntry.Content {
    /// Returns the content with its long key and value truncated. `command` is the decoded content; `nil` if it can't
    /// be decoded.
    fileprivate func abridged(as command: SessionCommand?) -> ObservedEntry.Content {
        switch self {
        case .payload(.command(let bytes)):
            guard var command else { return .payload(.command(bytes.abridged)) }
            command.operation = command.operation.abridged
            return .payload(.command(command.encoded()))
        case .text(let text): return .text(text.prefix(Bytes.unabridgedMax) + "…")
        case .payload: return self
        }
    }
}

extension [ObservedEntry] {
    fileprivate var weight: Int { reduce(0) { $0 + $1.weight } }
}

extension Request {
    /// The request with long keys and values truncated.
    package var abridged: Request {
        switch self {
        case .write(let operation): .write(operation.abridged)
        case .get(let key, let mode): .get(key: key.abridged, mode)
        case .keys(let prefix, let mode, let page):
            .keys(prefix: prefix.abridged, mode, page: page.map { ListPage(after: $0.after.abridged, limit: $0.limit) })
        }
    }

    fileprivate var weight: Int {
        switch self {
        case .write(let operation): operation.bytes
        case .get(let key, _), .keys(let key, _, _): key.count
        }
    }
}

extension ClientResult {
    /// The largest number of keys in a truncated list.
    private static let keysMax = 64

    /// The result with long values and long lists of keys truncated.
    package var abridged: ClientResult {
        switch self {
        case .value(let value): return .value(value.abridged)
        case .mismatch(let value): return .mismatch(value?.abridged)
        case .keys(let keys):
            let shown = keys.prefix(ClientResult.keysMax).map { $0.abridged }
            return .keys(keys.count > shown.count ? shown + [Bytes("…[\(keys.count) keys]".utf8)] : shown)
        case .ok, .notFound, .notLeader, .unknown, .error, .refused: return self
        }
    }
}

import KeyValue
import RaftCore

// Events as a dashboard keeps and shows them. A value can have a megabyte, and appears in a dozen events. Unlike in
// ``Event/abridged``, the keys and all that a user can type stay whole.

extension Event {
    /// The event with its very long values cut (``Swift/Array/shortened``).
    package var shortened: Event {
        guard let short = kind.shortened else { return self }
        return Event(at: at, sequence: sequence, kind: short)
    }
}

extension Event.Kind {
    /// `nil` if there is nothing to cut.
    fileprivate var shortened: Event.Kind? {
        switch self {
        case .node(let node, let term, let event): return event.shortened.map { .node(node, term, $0) }
        case .sent(var sent):
            guard sent.contentWeight > Bytes.unshortenedMax else { return nil }
            // This also drops the bytes of a snapshot.
            sent.message.entries = sent.message.entries?.map { $0.shortened }
            return .sent(sent)
        case .called(var call):
            call.request = call.request.shortened
            return .called(call)
        case .returned(var answer):
            if case .value(let value) = answer.result { answer.result = .value(value.shortened) }
            if case .mismatch(let value) = answer.result { answer.result = .mismatch(value?.shortened) }
            return .returned(answer)
        default: return nil
        }
    }
}

extension NodeEvent {
    fileprivate var shortened: NodeEvent? {
        switch self {
        case .raft(.appended(let appended)) where appended.entries.contains { $0.isLong }:
            return .raft(.appended(Appended(first: appended.first, entries: appended.entries.map { $0.shortened })))
        case .applied(var applied):
            applied.value = applied.value?.shortened
            return .applied(applied)
        case .started(var started):
            started.entries = started.entries?.map { $0.shortened }
            return .started(started)
        case .state(var state):
            state.wholeStore = state.wholeStore?.shortened
            state.store = state.store.map { NodeKeyframe.Pair(key: $0.key, value: $0.value.shortened) }
            return .state(state)
        default: return nil
        }
    }
}

extension ObservedEntry {
    fileprivate var isLong: Bool { byteCount > Bytes.unshortenedMax }

    fileprivate var shortened: ObservedEntry {
        guard isLong, var command else { return self }
        command.operation = command.operation.shortened
        return ObservedEntry(term: term, content: .payload(.command(command.encoded())))
    }
}

extension Request {
    package var shortened: Request {
        if case .write(let operation) = self { .write(operation.shortened) } else { self }
    }
}

extension Operation {
    fileprivate var shortened: Operation {
        switch self {
        case .set(let key, let value): .set(key: key, value: value.shortened)
        case .setIfAbsent(let key, let value): .setIfAbsent(key: key, value: value.shortened)
        case .compareAndSet(let key, let old, let new): .compareAndSet(key: key, old: old.shortened, new: new.shortened)
        case .delete, .increment: self
        }
    }
}

import ClusterControl
import KeyValue
import RaftAudit
import RaftEvents
import Script

// The write and the read that keys and buttons offer.

extension Moment {
    private static let writtenKey = Bytes("x".utf8)

    /// The next number for the key `x`. In a task: the write of the hint on the screen, or else the first of its
    /// writes that no leader has accepted.
    package var nextWrite: (key: Bytes, value: Bytes) {
        let accepted = run.shownCalls.operations.filter {
            $0.answer.map { $0.result.isOK || $0.result == .unknown } ?? true
        }
        let wanted = activity.task?.guide.writes ?? []
        if !wanted.isEmpty, case .client(let call)? = activity.task?.hints.step?.move,
            case .write(.set(let key, let value)) = call.request
        {
            return (key, value)
        }
        let open = wanted.first { write in
            !accepted.contains { $0.call.request == .write(.set(key: write.key, value: write.value)) }
        }
        return open ?? wanted.last ?? (Self.writtenKey, Bytes("\(nextValue)".utf8))
    }

    package var nextWriteText: String { Word.quoted(nextWrite.key) + "←" + Word.quoted(nextWrite.value) }

    /// The number after the highest one that was written to the key `x`.
    package var nextValue: Int64 {
        let key = Self.writtenKey
        let sent = run.shownCalls.operations.suffix(20).compactMap { operation -> Bytes? in
            if case .write(.set(key, let value)) = operation.call.request { value } else { nil }
        }
        let values = sent + clusterState.nodes.compactMap { $0.store[key] }
        let numbers = values.compactMap { Int32(String(decoding: $0, as: UTF8.self)) }.map { Int64($0) }
        // The events of the last press may not have arrived yet.
        return max(run.lastWritten, numbers.max() ?? 0) + 1
    }

    /// Returns true if `=` or `@` has made this write, or one like it.
    package func isCountedWrite(_ request: Request) -> Bool {
        guard case .write(.set(Self.writtenKey, let value)) = request else { return false }
        return Int64(String(decoding: value, as: UTF8.self)).map { $0 >= 1 && $0 <= run.lastWritten } ?? false
    }

    /// A read of a node's own copy of the key that was written last. In a task: the read that its hints advise, or else an
    /// ordinary one of the key that is written.
    package var offeredRead: Request {
        if let task = activity.task { return task.guide.read ?? .get(key: nextWrite.key, .readindex) }
        let write = run.shownCalls.operations.last { !$0.call.request.isRead }
        return .get(key: write?.call.request.singleKey ?? Self.writtenKey, .local)
    }

    /// `read x at n1`, with a warning if Raft doesn't vouch for the answer.
    package var offeredReadText: String {
        let read = offeredRead
        let warning = read.readMode?.isLinearizable == false ? ", skipping Raft's check" : ""
        return "read \(read.singleKey.map { Word.quoted($0) } ?? "the keys") at \(run.name(of: selected))\(warning)"
    }
}

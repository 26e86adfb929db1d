import KeyValue
import OutsideView
import RaftCore
import RaftEvents

// The members' stores, and the writes that other programs make.

/// A change of a member's store.
struct StoreChange: Hashable, Sendable {
    /// The revision that the change made; `nil` if the key existed before the store was watched.
    var revision: UInt64?
    var key: Bytes
    /// The new value; `nil` for a deleted key.
    var value: Bytes?
    /// The number of keys in the store, if only some of the existing ones were read.
    var storeCount: Int?
}

extension Observer {
    mutating func handle(_ change: StoreChange, of node: NodeID) {
        guard let known = clusterState[node], known.isRunning else { return }
        let index = change.revision.flatMap { _ in entry(of: change, on: node) } ?? known.applied
        members[node, default: MemberNotes()].appliedWrite = index
        var applied = Applied(
            index: max(index, known.applied), key: change.key, value: change.value, revision: change.revision)
        applied.storeCount = change.storeCount
        emit(.node(node, term(of: node), .applied(applied)))
        if let foreign = writes.see(change) { emit(.foreignWrite(foreign)) }
    }

    /// Returns the index of the entry that made a change: the first entry after the last change seen on this member
    /// that can write this key and value. `nil` if no such entry is known.
    private func entry(of change: StoreChange, on node: NodeID) -> LogIndex? {
        let last = clusterState[node]?.log.last ?? .zero
        var index = members[node]?.appliedWrite ?? .zero
        // A transaction changes several keys.
        if case .operation(.transaction)? = entries[index]?.content, isWrite(index, change) { return index }
        while index < last {
            index = index.next
            if isWrite(index, change) { return index }
        }
        return nil
    }

    private func isWrite(_ index: LogIndex, _ change: StoreChange) -> Bool {
        entries[index]?.content.canWrite(change.key, change.value) == true
    }

    /// Handles the result of a call by this program.
    mutating func end(_ answer: ClientReturn, revision: UInt64?) {
        emit(.returned(answer))
        let foreign = writes.end(answer.call, revision: revision, isKnown: answer.result != .unknown)
        for write in foreign { emit(.foreignWrite(write)) }
    }

    /// Handles the start of a call by this program.
    mutating func begin(_ call: ClientCall) {
        if case .write(let operation) = call.request { writes.begin(call.call, operation) }
        emit(.called(call))
    }
}

/// Finds writes by other programs. A write is our own if its revision was returned to one of our clients. If no
/// response came, its key and value decide.
struct WriteAttribution: Sendable {
    private struct Write: Hashable {
        var key: Bytes
        /// The new value; `nil` for a deleted key, or if the value depends on the previous one.
        var value: Bytes?
    }

    /// The writes that wait for a response, by the number of the call.
    private var open: [UInt64: Write] = [:]
    /// Writes whose clients have given up. Each may still be applied.
    private var abandoned: Set<Write> = []
    /// The latest revisions that this program's clients made.
    private var own: Set<UInt64> = []
    /// Changes that members have reported, and that an open write may have made.
    private var undecided: [(change: Write, revision: UInt64)] = []
    /// The latest revision that any member reported, and the keys that it changed.
    private var last: (revision: UInt64, keys: Set<Bytes>) = (0, [])

    /// If more revisions or abandoned writes than this gather, all of them are forgotten.
    private static let ownMax = 20_000

    mutating func begin(_ call: UInt64, _ operation: KeyValue.Operation) {
        var write = Write(key: operation.key)
        switch operation {
        case .set(_, let value), .setIfAbsent(_, let value), .compareAndSet(_, _, let value): write.value = value
        case .delete, .increment: break
        }
        open[call] = write
    }

    /// Handles a change that a member reported. Returns each write by another program once.
    mutating func see(_ change: StoreChange) -> ForeignWrite? {
        guard let revision = change.revision, revision >= last.revision else { return nil }
        // A transaction changes several keys in one revision.
        if revision > last.revision { last = (revision, []) }
        guard last.keys.insert(change.key).inserted, !own.contains(revision) else { return nil }
        let write = Write(key: change.key, value: change.value)
        guard abandoned.remove(write) == nil else { return nil }
        guard open.values.contains(where: { $0.key == change.key }) else {
            return ForeignWrite(key: change.key, revision: revision)
        }
        undecided.append((write, revision))
        return nil
    }

    /// Handles the end of a call, with the revision that it made. Returns the writes that turn out to be by other
    /// programs.
    ///
    /// - Parameter isKnown: Whether the outcome of the call is known.
    mutating func end(_ call: UInt64, revision: UInt64?, isKnown: Bool = true) -> [ForeignWrite] {
        guard let ended = open.removeValue(forKey: call) else { return [] }
        if let revision {
            if own.count > WriteAttribution.ownMax { own = [] }
            if revision >= last.revision { own.insert(revision) }
            undecided.removeAll { $0.revision == revision }
        } else if !isKnown {
            let index = undecided.firstIndex { $0.change == ended }
            if let index { undecided.remove(at: index) } else { abandoned.insert(ended) }
            if abandoned.count > WriteAttribution.ownMax { abandoned = [] }
        }
        let decided = undecided.filter { write in !open.values.contains { $0.key == write.change.key } }
        undecided.removeAll { write in decided.contains { $0.revision == write.revision } }
        return decided.map { ForeignWrite(key: $0.change.key, revision: $0.revision) }
    }
}

import RaftCore

/// The entries observed in leaders' messages and on disks, and which of them leaders declared committed.
///
/// Disks are read late, and messages overtake one another. So the checks don't depend on the order of observation: a
/// leader of a later term than the one in which an entry was committed has that entry, and no other at its index (paper
/// §5.4).
struct SeenEntries: Sendable {
    struct Entry: Sendable {
        /// The term in which a leader appended it.
        let term: Term
        /// The term of the previous entry; `nil` if it isn't known yet.
        var previous: Term?
        /// `nil` if only the term is known yet.
        var content: Digest?
        /// The node on which it was observed first.
        let node: NodeID
        /// The latest term whose leader had it.
        var led: Term
        /// The earliest term whose leader declared it committed.
        var committed: Term?
    }

    /// Two observations that contradict each other.
    enum Conflict {
        /// Another node had a different entry with the same index and term.
        case different(on: NodeID)
        /// The leader of the same term had a different entry at this index.
        case replaced
        /// The node names a term for an entry that no message has shown so. The entry has another term.
        case misnamed(as: Term, is: Term)
        /// An entry was committed, but the leader of a later term has a different one at its index.
        case lost(committed: Entry, in: Term, leader: Entry)
    }

    /// The entries at each index.
    private var slots: Window<[Entry]>

    /// The largest number of entries of different terms that are stored for an index.
    private static let termsMax = 64

    init(size: Int) { slots = Window(size: size) }

    /// The entries observed at an index; `nil` if they were removed, or if `index` is after ``last``.
    subscript(index: LogIndex) -> [Entry]? { slots[index] }

    /// The highest observed index.
    var last: LogIndex { LogIndex(UInt64(slots.count)) }

    /// Whether the entries at `index` were removed, so they can't be judged.
    func hasForgotten(_ index: LogIndex) -> Bool { slots.hasForgotten(index) }

    /// Records that the leader of `term` has an entry, which was observed on `node`. Returns the contradiction with
    /// earlier observations, if there is one.
    mutating func note(
        _ position: LogPosition, after previous: Term?, holding content: Digest?, on node: NodeID, leaderOf term: Term
    ) -> Conflict? {
        guard position.index > .zero, !slots.hasForgotten(position.index) else { return nil }
        slots.skip(to: position.index.previous, with: [])
        if last < position.index { slots.append([]) }
        return slots.update(position.index) { slot in
            var conflict: Conflict?
            if let index = slot.firstIndex(where: { $0.term == position.term }) {
                conflict = slot[index].learn(previous, content)
                slot[index].led = max(slot[index].led, term)
            } else {
                if slot.count == SeenEntries.termsMax { slot.removeFirst() }
                slot.append(
                    Entry(term: position.term, previous: previous, content: content, node: node, led: term))
            }
            guard conflict == nil, slot.count > 1 else { return conflict }
            // Only entries themselves show what is in a log. A message can name a wrong term for the one before them.
            let isShown = content != nil || slot.contains { $0.term == position.term && $0.content != nil }
            if !isShown {
                let other = slot.first { $0.content != nil && ($0.led == term || $0.committed ?? term < term) }
                return other.map { .misnamed(as: position.term, is: $0.term) }
            }
            for other in slot where other.term != position.term {
                if other.led == term { return .replaced }
                guard let committed = other.committed, committed < term else { continue }
                let leader = Entry(term: position.term, node: node, led: term)
                return .lost(committed: other, in: committed, leader: leader)
            }
            return nil
        } ?? nil
    }

    /// Records that the leader of `term` declared the entries up to `last` committed. The entry at `last` is known from
    /// the leader's own messages. The entries before it are found by the previous term that is stored with each entry.
    ///
    /// - Returns: The highest index with a contradiction, and the contradiction; `nil` if nothing contradicts the
    ///   commit.
    mutating func commit(upTo last: LogIndex, in term: Term) -> (index: LogIndex, conflict: Conflict)? {
        var index = last
        var entry = slots[index]?.first { $0.led == term || $0.term == term }
        var found: (LogIndex, Conflict)?
        while let known = entry, known.committed.map({ $0 > term }) ?? true {
            slots.update(index) { slot in
                for offset in slot.indices {
                    if slot[offset].term == known.term {
                        slot[offset].committed = term
                    } else if slot[offset].led > term, found == nil {
                        found = (index, .lost(committed: known, in: term, leader: slot[offset]))
                    }
                }
            }
            index = index.previous
            entry = known.previous.flatMap { previous in slots[index]?.first { $0.term == previous } }
        }
        return found
    }
}

extension SeenEntries.Entry {
    /// Adds another observation of the entry. By induction, logs match if all entries with the same index and term have
    /// the same content and the same previous term.
    fileprivate mutating func learn(_ previous: Term?, _ content: Digest?) -> SeenEntries.Conflict? {
        if let previous, let known = self.previous, previous != known { return .different(on: node) }
        if let content, let known = self.content, content != known { return .different(on: node) }
        self.previous = self.previous ?? previous
        self.content = self.content ?? content
        return nil
    }
}

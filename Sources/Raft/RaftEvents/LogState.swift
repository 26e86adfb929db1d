import RaftCore

/// The known part of a node's log: the terms of all entries, and the content of the latest ones.
package struct LogState: Hashable, Sendable {
    /// The last position before the first entry. A snapshot covers everything up to it.
    package private(set) var base = LogPosition.zero
    /// The terms of the entries after ``base``.
    package private(set) var runs: [TermRun] = []
    /// The index of the last entry.
    package private(set) var last = LogIndex.zero
    /// The entries from ``firstKnown`` on; `nil` for unknown content.
    private var known: [ObservedEntry?] = []
    private var firstKnown = LogIndex(1)
    /// The content of earlier entries, in batches that copies share. An entry there is still in the log if the log has
    /// its term at its index (paper §5.3).
    private var archive: [Batch] = []

    private struct Batch: Hashable, Sendable {
        let first: LogIndex
        let entries: [ObservedEntry?]

        var end: LogIndex { first.advanced(by: entries.count) }
    }

    /// The number of entries in ``archive``, at most. By default, snapshots keep a log shorter.
    private static let archivedMax = 20_000

    /// The number of latest entries whose content is stored, at least.
    package static let knownMax = 512

    package init() {}

    /// A log with known terms. The content of entries is copied from `other` if their terms match.
    package init(runs: [TermRun], after base: LogPosition, knowing other: LogState) {
        self.runs = runs
        self.base = base
        last = base.index.advanced(by: runs.reduce(0) { $0 + $1.count })
        firstKnown = last.next
        guard last > base.index else { return }
        let latest = LogIndex(last.rawValue - min(last.rawValue, UInt64(LogState.knownMax)) + 1)
        let first = max(other.firstKnown, latest, base.index.next)
        archive = other.archive
        addToArchive(
            other.known.prefix(Int(clamping: first.rawValue - other.firstKnown.rawValue)), from: other.firstKnown)
        guard first <= last else { return }
        firstKnown = first
        known = (first.rawValue...last.rawValue).map { raw in
            guard let entry = other.entry(at: LogIndex(raw)), entry.term == term(at: LogIndex(raw)) else { return nil }
            return entry
        }
    }

    /// The term of the entry at `index`; `nil` if the log doesn't reach `index`, or a snapshot replaced the entry.
    package func term(at index: LogIndex) -> Term? {
        guard index > base.index, index <= last else { return nil }
        var end = last.rawValue
        for run in runs.reversed() {
            if index.rawValue > end - UInt64(run.count) { return run.term }
            end -= UInt64(run.count)
        }
        return nil
    }

    /// The entry at `index`; `nil` if its content is unknown.
    package func entry(at index: LogIndex) -> ObservedEntry? {
        guard index >= firstKnown, index <= last else { return nil }
        return known[firstKnown.distance(to: index)]
    }

    /// Like ``entry(at:)``, but also finds the content of an entry that is long past.
    package func recalledEntry(at index: LogIndex) -> ObservedEntry? {
        guard index < firstKnown else { return entry(at: index) }
        for batch in archive.reversed() where (batch.first..<batch.end).contains(index) {
            if let entry = batch.entries[batch.first.distance(to: index)], entry.term == term(at: index) {
                return entry
            }
        }
        return nil
    }

    /// Whether the log has such an entry after `start`; `nil` if only one with unknown content could be it.
    package func contains(after start: LogIndex = .zero, where matches: (ObservedEntry) -> Bool) -> Bool? {
        let first = max(start, base.index).next
        let firstRecalled = archive.reduce(firstKnown) { min($0, $1.first) }
        var isAllKnown = firstRecalled <= first || first > last
        for index in stride(from: last.rawValue, through: max(first, firstRecalled).rawValue, by: -1) {
            guard let entry = recalledEntry(at: LogIndex(index)) else {
                isAllKnown = false
                continue
            }
            if matches(entry) { return true }
        }
        return isAllKnown ? false : nil
    }

    private mutating func addToArchive(_ entries: ArraySlice<ObservedEntry?>, from first: LogIndex) {
        if !entries.isEmpty { archive.append(Batch(first: first, entries: Array(entries))) }
        archive.removeAll { [base] in $0.end <= base.index.next }
        while archive.reduce(0, { $0 + $1.entries.count }) > LogState.archivedMax { archive.removeFirst() }
    }

    /// The position of the last entry.
    package var end: LogPosition { LogPosition(term: term(at: last) ?? base.term, index: last) }

    /// The terms of all entries after ``base``, in order.
    package var terms: [Term] { runs.flatMap { repeatElement($0.term, count: $0.count) } }

    /// Adds the content of the last entries.
    mutating func learn(last entries: [ObservedEntry]) {
        guard entries.count <= base.index.distance(to: last) else { return }
        known = known.dropLast(entries.count) + entries.map { Optional($0) }
        firstKnown = LogIndex(last.rawValue + 1 - UInt64(known.count))
    }

    package mutating func append(_ entries: [ObservedEntry], from first: LogIndex) {
        truncate(from: first)
        // If entries before `first` are missing from the events, the next full state adds their terms.
        guard first == last.next else { return }
        for entry in entries {
            extendRuns(by: entry.term)
            known.append(entry)
        }
        last = last.advanced(by: entries.count)
        if known.count > 2 * LogState.knownMax {
            let excess = known.count - LogState.knownMax
            addToArchive(known.prefix(excess), from: firstKnown)
            known.removeFirst(excess)
            firstKnown = firstKnown.advanced(by: excess)
        }
    }

    /// Replaces one entry, and keeps the later ones.
    mutating func replace(at index: LogIndex, with entry: ObservedEntry) {
        guard index > base.index, index <= last else { return }
        var terms = terms
        terms[base.index.distance(to: index) - 1] = entry.term
        runs = []
        for term in terms { extendRuns(by: term) }
        if index >= firstKnown { known[firstKnown.distance(to: index)] = entry }
    }

    private mutating func extendRuns(by term: Term) {
        if runs.last?.term == term {
            runs[runs.count - 1].count += 1
        } else {
            runs.append(TermRun(term: term, count: 1))
        }
    }

    package mutating func truncate(from index: LogIndex) {
        guard index <= last, index > base.index else { return }
        var excess = index.distance(to: last) + 1
        known.removeLast(min(excess, known.count))
        last = index.previous
        firstKnown = min(firstKnown, last.next)
        while excess > 0, let run = runs.last {
            let taken = min(run.count, excess)
            excess -= taken
            if taken == run.count { runs.removeLast() } else { runs[runs.count - 1].count -= taken }
        }
    }

    /// Whether both logs end at the same index, and have the same terms wherever both have entries.
    package func matches(_ other: LogState) -> Bool {
        guard last == other.last else { return false }
        var (one, another) = (self, other)
        one.forget(upTo: other.base)
        another.forget(upTo: base)
        return one.runs == another.runs
    }

    /// Removes the entries up to `base`, because a snapshot covers them.
    mutating func forget(upTo base: LogPosition) {
        guard base.index > self.base.index, base.index <= last else { return }
        var excess = self.base.index.distance(to: base.index)
        while excess > 0, let run = runs.first {
            let taken = min(run.count, excess)
            excess -= taken
            if taken == run.count { runs.removeFirst() } else { runs[0].count -= taken }
        }
        if firstKnown <= base.index {
            known.removeFirst(min(known.count, firstKnown.distance(to: base.index) + 1))
            firstKnown = base.index.next
        }
        self.base = base
    }
}

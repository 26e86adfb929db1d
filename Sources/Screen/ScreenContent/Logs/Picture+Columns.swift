import RaftAudit
import RaftCore
import RaftEvents

// The columns of the logs, and the order in which they fold.
//
// The columns cover the logs without a gap. The entries near the anchor, which is the newest entry or the one that the
// user has scrolled to, have a column each. The others form bands, which end wherever a term, a log, a snapshot or a
// commit index ends. So the number of columns doesn't depend on the length of the logs.
//
// Each column names the level of folding at which it loses its words, and the level at which it joins the column
// before it. A painter chooses the lowest level that fits, so terminals and browsers fold by the same rules.

extension Picture {
    /// An entry's index, or a band of indices.
    package struct Column: Hashable, Sendable {
        package let index: LogIndex
        package let last: LogIndex
        package var narrowsAt: Int = Folding.never.level
        package var joinsAt: Int = Folding.never.level
        /// True if no band should hide the column's beginning: the logs or the commit indices begin to differ here, or
        /// the entry matters now.
        package var isLandmark: Bool = false
    }

    /// The stages of folding, by what each gives up. Within a stage, the columns far from the anchor go first.
    package enum Folding: Int, Sendable {
        case nothing, blankWords, settledEntries, unsettledWords, unsettledEntries, settledTerms
        case recentWords, recentEntries, recentTerms, urgentWords, anchorWords, differences, urgentEntries, never

        /// The stage's first level.
        package var level: Int { rawValue * 1_000 }
    }
}

/// The stages at which a column loses its words, joins a band of its term, and joins a band of several terms.
private struct Importance {
    let words: Picture.Folding
    let entries: Picture.Folding
    let terms: Picture.Folding

    /// A committed entry about which no two logs disagree.
    static let settled = Importance(words: .settledEntries, entries: .settledEntries, terms: .settledTerms)
    static let unsettled = Importance(words: .unsettledWords, entries: .unsettledEntries, terms: .recentTerms)
    /// An entry of a short repair.
    static let repaired = Importance(words: .unsettledEntries, entries: .recentEntries, terms: .recentTerms)
    /// One of the two latest commands, or the unsettled end of a log.
    static let recent = Importance(words: .recentWords, entries: .recentEntries, terms: .recentTerms)
    /// The first entry of a conflict. It may begin a band, but is the last difference to vanish in one.
    static let conflict = Importance(words: .urgentWords, entries: .anchorWords, terms: .anchorWords)
    /// The present step of a repair, or the entry of a broken property.
    static let urgent = Importance(words: .urgentWords, entries: .urgentEntries, terms: .urgentEntries)
    static let anchor = Importance(words: .anchorWords, entries: .never, terms: .never)
}

/// Divides logs into columns.
struct ColumnPlan {
    private let logs: [LogState]
    private let committed: LogIndex
    private let retries: Retries
    private let context: Picture.Context
    private let last: LogIndex
    private let anchor: LogIndex
    /// The indices at which a term begins in some log, or the entries after a snapshot.
    private var termStarts: Set<LogIndex> = []
    /// The indices at which a difference between the rows begins.
    private var differences: Set<LogIndex>
    private var conflicts: Set<LogIndex> = []
    private var repaired: Set<LogIndex> = []
    private var urgent: Set<LogIndex> = []
    private var recent: Set<LogIndex> = []

    /// The number of entries on each side of the anchor that have their own columns.
    private static let reach = 40
    /// The number of a log's latest terms that have their own bands.
    private static let termsMax = 40
    private static let shortRepairMax = 12

    init(
        _ nodes: [NodeState], committed: LogIndex, repairs: [Picture.Repair], retries: Retries,
        _ context: Picture.Context
    ) {
        self.retries = retries
        logs = nodes.map { $0.log }
        self.committed = committed
        self.context = context
        last = logs.map { $0.last }.max() ?? .zero
        anchor = min(context.chosenEntry ?? last, last)
        let conflicts = nodes.flatMap { one in nodes.compactMap { one.log.firstConflict(with: $0.log) } }
        let commits = nodes.filter { $0.isRunning }.map { $0.commit } + [committed]
        let faults = context.findings.compactMap { $0.entry }
        differences = Set((commits + logs.map { $0.last }).map { $0.next } + conflicts + faults)
        differences.formUnion(repairs.flatMap { [$0.crossedOut.lowerBound, $0.crossedOut.upperBound] })
        termStarts = Set(logs.flatMap(ColumnPlan.termStarts))
        guard context.chosenEntry == nil else { return }
        recent = Set(indices(within: ColumnPlan.reach).filter(hasCommand).suffix(2))
        self.conflicts = Set(conflicts)
        urgent = Set(faults + repairs.flatMap { $0.focus })
        recent.formUnion(logs.map { $0.last }.filter { !isSettled($0) })
        for repair in repairs where distance(of: repair.agreed) <= ColumnPlan.shortRepairMax {
            repaired.formUnion(indices(within: distance(of: repair.agreed)))
        }
    }

    var columns: [Picture.Column] {
        let singles = urgent.union(conflicts).union(recent).union(indices(within: ColumnPlan.reach)).filter { index in
            logs.contains { $0.term(at: index) != nil }
        }
        let first = first
        let starts = singles.union(singles.map { $0.next }).union(termStarts).union(differences).union([first])
            .filter { $0 >= first && $0 <= last }.sorted()
        let anchorPlace = starts.lastIndex { $0 <= anchor } ?? 0
        let importances = starts.indices.map { $0 == anchorPlace ? .anchor : importance(of: starts[$0]) }
        func level(_ stage: Picture.Folding, at place: Int) -> Int {
            stage.level + starts.count - abs(place - anchorPlace)
        }
        return starts.enumerated().map { place, index in
            var column = Picture.Column(
                index: index, last: place + 1 < starts.count ? starts[place + 1].previous : last)
            let losesWordsFirst = place != anchorPlace && isBlank(at: index)
            column.narrowsAt = level(losesWordsFirst ? .blankWords : importances[place].words, at: place)
            column.isLandmark = differences.contains(index) || urgent.contains(index) || urgent.contains(index.previous)
            guard place > 0 else { return column }
            var levels = [place - 1, place].map {
                level(termStarts.contains(index) ? importances[$0].terms : importances[$0].entries, at: $0)
            }
            if differences.contains(index) { levels.append(level(.differences, at: place)) }
            if conflicts.contains(index) { levels.append(level(.urgentEntries, at: place)) }
            column.joinsAt = levels.reduce(0, max)
            return column
        }
    }

    /// The entries before a board's first one stay out of sight, unless a log ends among them or differs there.
    private var first: LogIndex {
        let needed = urgent.union(conflicts).union(logs.map { $0.last } + [anchor]).filter { $0 > .zero }
        return needed.reduce(context.boardStart ?? LogIndex(1), min)
    }

    private func importance(of index: LogIndex) -> Importance {
        if urgent.contains(index) { return .urgent }
        if conflicts.contains(index) { return .conflict }
        if recent.contains(index) || context.boardStart != nil { return .recent }
        if repaired.contains(index) { return .repaired }
        return context.chosenEntry != nil || isSettled(index) ? .settled : .unsettled
    }

    private func isSettled(_ index: LogIndex) -> Bool {
        let terms = logs.compactMap { $0.term(at: index) }
        return index <= committed && terms.allSatisfy { $0 == terms[0] }
    }

    private func hasCommand(at index: LogIndex) -> Bool {
        logs.contains { $0.recalledEntry(at: index)?.isCommand ?? false }
    }

    /// True for no-ops, older skipped retries and settled changes of members, which give their room to commands.
    private func isBlank(at index: LogIndex) -> Bool {
        if !recent.contains(index), isSkippedRetry(at: index) { return true }
        let entries = logs.compactMap { $0.recalledEntry(at: index) }
        guard !entries.isEmpty, !entries.contains(where: { $0.isCommand }) else { return false }
        return entries.allSatisfy { $0.isNoop } || isSettled(index)
    }

    private func isSkippedRetry(at index: LogIndex) -> Bool {
        let terms = logs.compactMap { $0.term(at: index) }
        return !terms.isEmpty && terms.allSatisfy { retries.contains(LogPosition(term: $0, index: index)) }
    }

    private func distance(of index: LogIndex) -> Int { min(index, anchor).distance(to: max(index, anchor)) }

    private func indices(within distance: Int) -> [LogIndex] {
        let lowest = anchor.rawValue - min(anchor.rawValue, UInt64(distance))
        return (lowest...min(last, anchor.advanced(by: distance)).rawValue).map { LogIndex($0) }
    }

    private static func termStarts(in log: LogState) -> [LogIndex] {
        var start = log.last.next
        var starts = [log.base.index.next]
        for run in log.runs.suffix(termsMax).reversed() {
            start = LogIndex(start.rawValue - UInt64(run.count))
            starts.append(start)
        }
        return starts
    }
}

import KeyValue
import RaftAudit
import RaftCore
import RaftEvents

extension Picture {
    /// The nodes' logs as a table, like the paper's Figure 6. Of long logs, it has only the columns that matter most.
    package struct Logs: Hashable, Sendable {
        /// The columns in ascending order. There may be gaps between their indices.
        package let columns: [Column]
        /// A row for each node, in ascending order.
        package let rows: [Row]
        /// The last entry that any node has known to be committed.
        package let committed: LogIndex
        /// True for a typed board, whose entries matter more than the stores and the remarks.
        package var isBoard: Bool = false
    }

    /// The logs from before the news that is being told. Painters keep their columns, so that nothing jumps meanwhile.
    package struct HeldLogs: Sendable {
        package let logs: Logs
        /// The number of the first event with news.
        package let since: UInt64
    }

    package struct Column: Hashable, Sendable {
        package let index: LogIndex
        package let importance: Importance
        /// True from the last entry on which a log under repair agrees with its leader's.
        package var isInRepair: Bool = false
    }

    /// How much a column deserves its room.
    package enum Importance: Int, Hashable, Comparable, Sendable {
        /// All nodes agree on the entry.
        case low
        /// The logs differ here.
        case medium
        /// The end of a log, of a snapshot, or of the committed entries; or a part of a repair.
        case high
        /// The newest entry, the beginning of a conflict, the present step of a repair, or the entry of a broken property.
        case highest

        package static func < (left: Importance, right: Importance) -> Bool { left.rawValue < right.rawValue }
    }

    package struct Row: Hashable, Sendable {
        package let node: NodeID
        /// A cell for each column.
        package let cells: [Cell]
        /// The log's last index. It may be missing among the columns that a painter has room for.
        package let last: LogIndex
        /// The last entry that the node's snapshot covers.
        package let snapshot: LogIndex?
        /// `nil` if the node doesn't run: it keeps its commit index only in memory (paper, Figure 2).
        package let commit: LogIndex?
        /// `nil` if the store is unknown, or lost with the node's memory.
        package let store: Store?
        /// True if the node doesn't reveal its state now. The cells are those that were seen last.
        package let isUnknown: Bool
        package let remark: Remark?
        /// `nil` while the log agrees with its leader's.
        package let repair: Repair?

        /// The commit index, or the sign for an unknown or a lost one.
        package var commitText: String { commit.map { "\($0)" } ?? (isUnknown ? "?" : "–") }
    }

    package enum Cell: Hashable, Sendable {
        /// The log ends before this index.
        case empty
        case entry(Entry)
        /// A snapshot has replaced the entry (paper §7).
        case compacted
        /// The cluster doesn't reveal the entry.
        case unknown
    }

    package struct Entry: Hashable, Sendable {
        package let term: Term
        /// The content: `x←3`, `no-op`; `?` if it is unknown, and empty for an entry of a board.
        package let words: String
        package let kind: Kind
        /// True if this node knows that the entry is committed.
        package let isCommitted: Bool
        /// True if the entry is part of a broken property.
        package let isAtFault: Bool

        package enum Kind: Sendable {
            case command, members
            /// A no-op, or an entry whose content is unknown.
            case blank
        }
    }

    /// A remark after the end of a log.
    package enum Remark: Hashable, Sendable {
        /// The node has just removed these entries. The name is that of the last command among them.
        case removed(Range<LogIndex>, name: String?)
        /// The node has stopped before its disk confirmed the removal of these entries.
        case unsyncedRemoval(Range<LogIndex>)
        /// The share of a snapshot that has arrived, in per cent.
        case receivesSnapshot(Int)
        /// The voters that this leader knows to have its last entry, which isn't committed yet.
        case copies(Int, of: Int)
        /// The leader's nextIndex and matchIndex for this follower (paper, Figure 2).
        case progress(next: LogIndex, match: LogIndex)

        /// The remark in several lengths, the longest first.
        package var words: [String] {
            switch self {
            case .removed(let entries, let name): Remark.words(onRemoving: entries, name: name)
            case .unsyncedRemoval(let entries):
                [
                    "its disk may still have \(entries.inWords)", "may still have \(entries.inWords)", "disk unknown",
                    "?",
                ]
            case .receivesSnapshot(let share): ["snapshot \(share) %", "\(share) %"]
            case .copies(let count, let all):
                [
                    "knows of \(count)/\(all) copies", "knows of \(count)/\(all)", "knows \(count)/\(all)",
                    "\(count)/\(all)",
                ]
            case .progress(let next, let match):
                ["nextIndex \(next), matchIndex \(match)", "nextIndex \(next)", "next \(next)"]
            }
        }

        /// A remark stands where no removed entry was, so it names their indices.
        private static func words(onRemoving entries: Range<LogIndex>, name: String?) -> [String] {
            let (first, last) = (entries.lowerBound, entries.upperBound.previous)
            guard first < last else {
                let named = name.map {
                    ["removed entry \(first): \($0)", "removed \(first): \($0)", "✕ \(first): \($0)"]
                }
                return (named ?? []) + ["removed entry \(first)", "removed \(first)", "✕ \(first)"]
            }
            let named = name.map { ["removed \(first) to \(last), including \($0)"] } ?? []
            return named + ["removed \(first) to \(last)", "✕ \(first) to \(last)", "✕\(first)–\(last)"]
        }
    }
}

extension ClusterView {
    /// The number of latest entries that the table has.
    private static let latestMax: UInt64 = 32

    var logs: Picture.Logs {
        let repairs = state.nodes.map { repair(of: $0) }
        let columns = columns(showing: repairs.compactMap { $0 })
        let contents = contents(of: state.nodes, in: columns)
        let differing = state.differingKeys(limit: ClusterView.pairsMax)
        let rows = zip(state.nodes, repairs).map { node, repair in
            row(of: node, columns, contents, differing: differing, remark: remark(on: node, repair), repair: repair)
        }
        return Picture.Logs(
            columns: columns, rows: rows, committed: recent.committed(in: state), isBoard: context.boardStart != nil)
    }

    /// Returns a table with one node's log, which depends on no other node.
    func ownLog(of node: NodeState) -> Picture.Logs {
        let last = node.log.last.rawValue
        let first = max(node.log.base.index.rawValue, last - min(last, ClusterView.latestMax) + 1, 1)
        let columns = (first..<max(first, last + 1)).map { raw in
            let isCommit = raw == node.commit.rawValue
            return Picture.Column(index: LogIndex(raw), importance: raw == last ? .highest : isCommit ? .high : .low)
        }
        let remark = node.standing == .leader ? remark(on: node, nil) : nil
        let row = row(of: node, columns, contents(of: [node], in: columns), differing: [], remark: remark)
        return Picture.Logs(columns: columns, rows: [row], committed: node.commit)
    }

    private typealias Contents = [LogPosition: (words: String, kind: Picture.Entry.Kind)]

    /// Returns the content of each entry that any of the nodes has revealed. Entries with the same index and term are
    /// equal (paper §5.3).
    private func contents(of nodes: [NodeState], in columns: [Picture.Column]) -> Contents {
        var contents: Contents = [:]
        for node in nodes {
            for column in columns {
                guard let entry = node.log.entry(at: column.index) else { continue }
                let position = LogPosition(term: entry.term, index: column.index)
                guard contents[position] == nil else { continue }
                contents[position] = (
                    recent.retries.contains(position) ? "retry: skipped" : state.name(of: entry) ?? "", entry.kind
                )
            }
        }
        return contents
    }

    private func row(
        of node: NodeState, _ columns: [Picture.Column], _ contents: Contents, differing: [Bytes],
        remark: Picture.Remark?, repair: Picture.Repair? = nil
    ) -> Picture.Row {
        Picture.Row(
            node: node.id, cells: columns.map { cell(of: node, at: $0.index, contents) }, last: node.log.last,
            snapshot: node.snapshot?.index, commit: node.isRunning ? node.commit : nil,
            store: store(of: node, differing: differing),
            isUnknown: node.isUnseen, remark: remark, repair: repair)
    }

    private func columns(showing repairs: [Picture.Repair]) -> [Picture.Column] {
        guard let longest = state.nodes.max(by: { $0.log.last < $1.log.last })?.log, longest.last > .zero else {
            return []
        }
        let reference = state.leaders.first?.log ?? longest
        let conflicts = state.nodes.compactMap { $0.log.firstConflict(with: reference) }
        let peaks = Set(
            context.findings.compactMap { $0.entry } + conflicts + [longest.last] + repairs.flatMap { $0.focus })
        let agreed = repairs.map { $0.agreed }.min()
        let landmarks = peaks.union(state.nodes.map { $0.log.last } + [recent.committed(in: state)])
        let first = longest.last.rawValue - min(longest.last.rawValue, ClusterView.latestMax) + 1
        let latest = (first...longest.last.rawValue).map { LogIndex($0) }
        // One column stands for each snapshot, unless it is long past.
        let bases = state.nodes.map { $0.log.base.index }.filter { base in landmarks.contains { $0 <= base } }
        // The entries before a board's first one stay out of sight, unless a log ends among them or differs there.
        let start =
            (peaks.union(state.nodes.map { $0.log.last }).filter { $0 > .zero } + [context.boardStart ?? LogIndex(1)])
            .min()
        return landmarks.union(latest).union(bases).filter { $0 >= start ?? .zero && $0 <= longest.last }.sorted().map {
            index in
            let isInRepair = agreed.map { index >= $0 } ?? false
            if peaks.contains(index) {
                return Picture.Column(index: index, importance: .highest, isInRepair: isInRepair)
            }
            if isInRepair || context.boardStart != nil || landmarks.contains(index) || bases.contains(index) {
                return Picture.Column(index: index, importance: .high, isInRepair: isInRepair)
            }
            let terms = Set(state.nodes.filter { $0.log.base.index < index }.map { $0.log.term(at: index) })
            return Picture.Column(index: index, importance: terms.count > 1 ? .medium : .low)
        }
    }

    private func cell(of node: NodeState, at index: LogIndex, _ contents: Contents) -> Picture.Cell {
        guard index <= node.log.last else { return .empty }
        guard let term = node.log.term(at: index) else { return node.snapshot == nil ? .unknown : .compacted }
        var content = contents[LogPosition(term: term, index: index)]
        // With a broken property, or after a salvage, two entries at the same position may differ.
        if !context.findings.isEmpty || recent.hasSalvage {
            content = node.log.entry(at: index).map { (state.name(of: $0) ?? "", $0.kind) }
        }
        return .entry(
            Picture.Entry(
                term: term, words: content?.words ?? "?", kind: content?.kind ?? .blank,
                isCommitted: node.isRunning && index <= node.commit,
                isAtFault: context.findings.contains { $0.entry == index && $0.nodes.contains(node.id) }))
    }

    private func remark(on node: NodeState, _ repair: Picture.Repair?) -> Picture.Remark? {
        if !node.isRunning, let removal = recent.removals[node.id], node.isRemovalUnsynced {
            return .unsyncedRemoval(removal.entries)
        }
        if let removal = recentRemoval(by: node.id) {
            return .removed(removal.entries, name: removal.entry.flatMap { $0.isCommand ? $0.words : nil })
        }
        if let incoming = node.incoming {
            return .receivesSnapshot(Int(Int64(incoming.received) * 100 / Int64(max(1, incoming.size))))
        }
        guard !state.isOnlyAsked else { return nil }
        if node.standing == .leader {
            let voters = members(accordingTo: node).electorate.count
            let copies = node.commit < node.log.last ? state.copies(of: node.log.last, knownTo: node) : 0
            // The leader's own copy counts once it is on disk, an instant after its box has appeared.
            return copies > 0 || node.commit < node.log.last && node.disk != .ok ? .copies(copies, of: voters) : nil
        }
        return repair.map { .progress(next: $0.next, match: $0.match) }
    }

    /// Returns the entries that a node has just removed.
    func recentRemoval(by node: NodeID) -> RecentEvents.Removal? {
        guard let removal = recent.removals[node], removal.index >= context.firstIndex else { return nil }
        guard let since = context.removalsSince else { return context.now - removal.at < heartbeat * 8 ? removal : nil }
        return removal.index > since && context.now - removal.at < heartbeat * 16 ? removal : nil
    }
}

extension ObservedEntry {
    fileprivate var kind: Picture.Entry.Kind { isCommand ? .command : isNoop ? .blank : .members }
}

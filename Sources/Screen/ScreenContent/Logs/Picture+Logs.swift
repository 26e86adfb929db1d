import KeyValue
import RaftAudit
import RaftCore
import RaftEvents

extension Picture {
    /// The nodes' logs as a table, like the paper's Figure 6. Their stores are beside them.
    package struct Logs: Hashable, Sendable {
        /// The columns in ascending order. Each begins where the one before ends.
        package let columns: [Column]
        /// A row for each node, in ascending order.
        package let rows: [Row]
        /// The last entry that any node has known to be committed.
        package let committed: LogIndex
        /// True for a typed board, whose entries matter more than the stores and the remarks.
        package var isBoard: Bool = false
        /// The stores' keys, the most recently changed first.
        package var keys: [StoreKey] = []
        /// The entry that the user has scrolled to.
        package var chosen: LogIndex?
        /// True under traffic. Each log is then one band, with its ``Lag`` as the remark.
        package var isSteady: Bool = false
    }

    /// The logs from before the news that is being told. Painters keep their columns, so that nothing jumps meanwhile.
    package struct HeldLogs: Sendable {
        package let logs: Logs
        /// The number of the first event with news.
        package let since: UInt64
    }

    package struct Row: Hashable, Sendable {
        package let node: NodeID
        /// A cell for each column.
        package let cells: [Cell]
        package let last: LogIndex
        /// The last entry that the node's snapshot covers.
        package let snapshot: LogIndex?
        /// `nil` if the node doesn't run: it keeps its commit index only in memory (paper, Figure 2).
        package let commit: LogIndex?
        /// `nil` if the store is unknown, or lost with the node's memory.
        package var store: Store?
        /// True if the node doesn't reveal its state now. The cells are those that were seen last.
        package let isUnknown: Bool
        package var remark: Remark?
        /// `nil` while the log agrees with its leader's.
        package var repair: Repair?

        /// The commit index, or the sign for an unknown or a lost one.
        package var commitText: String { commit.map { "\($0)" } ?? (isUnknown ? "?" : "–") }

        /// The sign for a store that is lost or unknown.
        package var missingStoreText: String { commit == nil ? commitText : "?" }

        /// Returns the cell of a band of columns.
        package func cell(folding places: ClosedRange<Int>) -> Cell {
            places.count == 1
                ? cells[places.lowerBound] : Cell(from: cells[places.lowerBound], to: cells[places.upperBound])
        }
    }

    package enum Cell: Hashable, Sendable {
        /// The log ends before this index.
        case empty
        case entry(Entry)
        /// A snapshot has replaced the entry (paper §7).
        case compacted
        /// The cluster doesn't reveal the entry.
        case unknown
        /// A band within which the log, its snapshot or its committed part ends.
        case mixed

        package var entry: Entry? { if case .entry(let entry) = self { entry } else { nil } }

        /// The cell of a band with these ends.
        init(from first: Cell, to last: Cell) {
            guard let one = first.entry, let other = last.entry, one.isCommitted == other.isCommitted else {
                self = first == last ? first : .mixed
                return
            }
            self = .entry(Entry(firstTerm: one.firstTerm, term: other.term, kind: .band, isCommitted: one.isCommitted))
        }
    }

    /// An entry, or a band of entries.
    package struct Entry: Hashable, Sendable {
        /// The terms of the first and the last entry.
        package let firstTerm: Term
        package let term: Term
        /// The content: `x←3`, `no-op`; `?` if it is unknown, and empty for an entry of a board.
        package var words: String = ""
        package var kind: Kind
        /// True if this node knows that the entry is committed.
        package let isCommitted: Bool
        /// True if the entry is part of a broken property.
        package var isAtFault: Bool = false

        /// `nil` for an entry whose effect has no condition.
        package var condition: Condition?

        package enum Condition: Sendable {
            /// A `setnx` or a `cas` whose box needs room for a ``failureSign``.
            case mayFail
            case hasFailed
        }

        /// The sign before the words of a write that has changed nothing, because its condition didn't hold.
        package static let failureSign: String = "✗ "

        /// The text before the words: `t2`; for a band, `t2 …` or `t2–5`.
        package var terms: String {
            guard firstTerm == term else { return "t\(firstTerm)–\(term)" }
            return kind == .band ? "t\(term) …" : "t\(term)"
        }

        package enum Kind: Sendable {
            case command, members, band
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
        case copies(Tally)
        /// The leader's nextIndex and matchIndex for this follower (paper, Figure 2).
        case progress(next: LogIndex, match: LogIndex)
        /// The entry that this leader's request compares with a follower's (paper §5.3).
        case compares(LogIndex)
        case lag(Lag)

        /// The remark in several lengths, the longest first.
        package var words: [String] {
            switch self {
            case .removed(let entries, let name): Remark.words(onRemoving: entries, name: name)
            case .unsyncedRemoval(let entries):
                [
                    "its disk may still have \(entries.inWords)", "may still have \(entries.inWords)", "disk unknown",
                    "?",
                ]
            case .lag(let lag): lag.words
            case .compares(let index): ["compares ‹entry \(index)›", "compares ‹\(index)›"]
            case .receivesSnapshot(let share): ["snapshot \(share) %", "\(share) %"]
            case .copies(let tally): tally.words(after: "copies")
            case .progress(let next, let match):
                ["nextIndex \(next), matchIndex \(match)", "nextIndex \(next)", "next \(next)"]
            }
        }

        /// A remark stands where no removed entry was, so it names their indices.
        private static func words(onRemoving entries: Range<LogIndex>, name: String?) -> [String] {
            let (first, last) = (entries.lowerBound, entries.upperBound.previous)
            guard first < last else {
                let named = name.map {
                    ["removed entry \(first): \($0)", "removed \(first): \($0)", "removed \($0)"]
                }
                return (named ?? []) + ["removed entry \(first)", "removed \(first)", "\(first) gone"]
            }
            let named = name.map { ["removed \(first) to \(last), including \($0)"] } ?? []
            return named + ["removed \(first) to \(last)", "removed \(first)–\(last)", "\(first)–\(last) gone"]
        }
    }
}

extension Picture.Logs {
    /// A part of the logs with a column for each entry, and without remarks or stores.
    package init(_ indices: Range<UInt64>, _ state: ClusterState, _ recent: RecentEvents, _ context: Picture.Context) {
        let columns = indices.map { Picture.Column(index: LogIndex($0), last: LogIndex($0)) }
        let rows = ClusterView(state: state, recent: recent, context: context).rows(of: state.nodes, in: columns)
        self.init(columns: columns, rows: rows, committed: recent.committed(in: state), chosen: context.chosenEntry)
    }
}

extension ClusterView {
    var logs: Picture.Logs { isUnderTraffic ? steadyLogs : logs(of: state.nodes, isOwn: false) }

    /// Returns a table with one node's log, which depends on no other node.
    func ownLog(of node: NodeState) -> Picture.Logs { logs(of: [node], isOwn: true) }

    private func logs(of nodes: [NodeState], isOwn: Bool) -> Picture.Logs {
        let committed = isOwn ? nodes[0].commit : recent.committed(in: state)
        let repairs = nodes.map { isOwn ? nil : repair(of: $0) }
        let columns = ColumnPlan(
            nodes, committed: committed, repairs: repairs.compactMap { $0 }, retries: recent.retries, context
        ).columns
        // The order must not reveal a change that the node hasn't applied.
        let knowsOrder = !isOwn || nodes[0].applied >= recent.changedKeys.latest
        let changed = knowsOrder ? recent.changedKeys : ChangedKeys()
        let stores = StoreComparison(nodes, in: state, recent, committed: committed, changed: changed)
        let keys = stores.firstKeys
        var rows = rows(of: nodes, in: columns)
        for (place, node) in nodes.enumerated() {
            rows[place].store = stores.store(of: node, keys: keys)
            rows[place].repair = repairs[place]
            if !isOwn || node.standing == .leader { rows[place].remark = remark(on: node, repairs[place]) }
            let compared = Set(repairs.compactMap { $0?.leader == node.id ? $0?.check?.index : nil })
            if rows[place].remark == nil, compared.count == 1 {
                rows[place].remark = compared.first.map { .compares($0) }
            }
        }
        return Picture.Logs(
            columns: columns, rows: rows, committed: committed, isBoard: context.boardStart != nil,
            keys: stores.columns(of: keys), chosen: context.chosenEntry)
    }

    private typealias Contents = [LogPosition: (
        words: String, kind: Picture.Entry.Kind, condition: Picture.Entry.Condition?
    )]

    /// Returns the content of each entry that any of the nodes has revealed. Entries with the same index and term are
    /// equal (paper §5.3).
    private func contents(of nodes: [NodeState], in columns: [Picture.Column]) -> Contents {
        var contents: Contents = [:]
        for node in nodes {
            for column in columns where column.index == column.last {
                guard let entry = node.log.recalledEntry(at: column.index) else { continue }
                let position = LogPosition(term: entry.term, index: column.index)
                guard contents[position] == nil else { continue }
                var condition: Picture.Entry.Condition? = entry.isConditional ? .mayFail : nil
                if recent.failedWrites.contains(position) { condition = .hasFailed }
                contents[position] = (words(of: entry, at: position), entry.kind, condition)
            }
        }
        return contents
    }

    private func words(of entry: ObservedEntry, at position: LogPosition) -> String {
        if recent.retries.contains(position) {
            return position.index <= recent.committed(in: state) ? "retry: skipped" : "retry: to skip"
        }
        let words = state.name(of: entry) ?? ""
        return recent.failedWrites.contains(position) ? Picture.Entry.failureSign + words : words
    }

    fileprivate func rows(of nodes: [NodeState], in columns: [Picture.Column]) -> [Picture.Row] {
        let contents = contents(of: nodes, in: columns)
        return nodes.map { node in
            let cells = columns.map { column in
                let first = cell(of: node, at: column.index, contents)
                return column.index == column.last
                    ? first : Picture.Cell(from: first, to: cell(of: node, at: column.last, [:]))
            }
            return Picture.Row(
                node: node.id, cells: cells, last: node.log.last, snapshot: node.snapshot?.index,
                commit: node.isRunning ? node.commit : nil, isUnknown: node.isUnseen)
        }
    }

    private func cell(of node: NodeState, at index: LogIndex, _ contents: Contents) -> Picture.Cell {
        guard index <= node.log.last else { return .empty }
        guard let term = node.log.term(at: index) else { return node.snapshot == nil ? .unknown : .compacted }
        var content = contents[LogPosition(term: term, index: index)]
        // With a broken property, or after a salvage, two entries at the same position may differ.
        if !context.findings.isEmpty || recent.hasSalvage {
            content = node.log.recalledEntry(at: index).map { (state.name(of: $0) ?? "", $0.kind, nil) }
        }
        return .entry(
            Picture.Entry(
                firstTerm: term, term: term, words: content?.words ?? "?", kind: content?.kind ?? .blank,
                isCommitted: node.isRunning && index <= node.commit,
                isAtFault: context.findings.contains { $0.entry == index && $0.nodes.contains(node.id) },
                condition: content?.condition))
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
        guard state.shows(.messages) else { return nil }
        if node.standing == .leader { return copies(knownTo: node).map { .copies($0) } }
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

    fileprivate var isConditional: Bool {
        switch abridged.command?.operation {
        case .setIfAbsent?, .compareAndSet?: true
        default: false
        }
    }
}

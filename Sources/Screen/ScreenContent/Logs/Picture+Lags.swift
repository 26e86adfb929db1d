import KeyValue
import RaftAudit
import RaftCore
import RaftEvents

// The logs and stores under traffic. Single entries and values would change in every frame, so each log is one band, the
// stores keep their keys, and each row says how far its node is behind.

extension Picture {
    /// The distance of a log from the entries that are committed in the cluster.
    package struct Lag: Hashable, Sendable {
        /// The committed entries that the log lacks, and its entries that aren't committed.
        package let missing: Int
        package let uncommitted: Int
        /// The number of entries that are on their way at any time, and so are no sign of trouble.
        package let usual: Int
        var isAwake = true

        /// The lag in several lengths, the longest first.
        package var words: [String] {
            let open = uncommitted > usual ? "\(uncommitted) uncommitted" : nil
            guard missing > (isAwake ? usual : 0) else {
                return open.map { [$0, "\(uncommitted) open"] } ?? [""]
            }
            return (open.map { ["\(missing) behind, \($0)"] } ?? []) + ["\(missing) behind", "-\(missing)"]
        }

        package var isUsual: Bool { missing <= usual && uncommitted <= usual }
    }
}

extension Picture.Logs {
    /// Creates the logs as one bar each, whatever the traffic.
    package init(barsOf state: ClusterState, _ recent: RecentEvents, _ context: Picture.Context) {
        self = ClusterView(state: state, recent: recent, context: context).steadyLogs
    }
}

extension ClusterView {
    /// True while entries come too fast to be read.
    var isUnderTraffic: Bool {
        !context.isStill && context.chosenEntry == nil && context.findings.isEmpty && context.isFast
            && recent.demand.hasTraffic(at: context.now)
    }

    var steadyLogs: Picture.Logs {
        let committed = recent.committed(in: state)
        let newest = state.nodes.max { ($0.commit, $0.log.end) < ($1.commit, $1.log.end) }?.log ?? LogState()
        let usual = max(2, context.callsPerSecond / 4)
        let stores = StoreComparison(state, recent)
        let (keys, keyColumns) = stores.steadyColumns(after: recent.calls.typedKeys)
        let rows = state.nodes.map { node in
            let agreed = min(node.log.firstConflict(with: newest)?.previous ?? node.log.last, committed)
            let lag = Picture.Lag(
                missing: agreed.distance(to: committed), uncommitted: agreed.distance(to: node.log.last), usual: usual,
                isAwake: node.isAwake)
            let band = Picture.Entry(
                firstTerm: node.log.end.term, term: node.log.end.term, kind: .band,
                isCommitted: node.isRunning && lag.uncommitted <= usual)
            var row = Picture.Row(
                node: node.id, cells: [node.log.last > .zero ? .entry(band) : .empty], last: node.log.last,
                snapshot: node.snapshot?.index, commit: node.isRunning ? node.commit : nil, isUnknown: node.isUnseen)
            if !node.isUnseen { row.remark = .lag(lag) }
            row.store = stores.store(of: node, keys: keys).map { store in
                // A follower learns of a commit one message later than of the entry.
                let behind = Picture.Lag(
                    missing: node.applied.distance(to: max(node.applied, committed)), uncommitted: 0, usual: 2 * usual,
                    isAwake: node.isAwake
                )
                let values = store.values.map { Picture.Value(text: $0.text, isBehind: $0.isBehind && !behind.isUsual) }
                return Picture.Store(values: values, size: behind.words[0])
            }
            return row
        }
        let last = max(LogIndex(1), state.nodes.map { $0.log.last }.max() ?? .zero)
        return Picture.Logs(
            columns: [Picture.Column(index: LogIndex(1), last: last)], rows: rows, committed: committed,
            keys: keyColumns, isSteady: true)
    }
}

extension RecentCalls {
    /// The keys that the user has written lately, in ascending order.
    fileprivate var typedKeys: [Bytes] {
        let writes = records.filter { $0.call.client.httpNode == nil && !$0.call.request.isRead }
        return Set(writes.compactMap { $0.call.request.singleKey }).sorted { $0.lexicographicallyPrecedes($1) }
    }
}

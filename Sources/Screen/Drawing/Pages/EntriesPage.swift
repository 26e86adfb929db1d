import Canvas
import DashboardState
import Explanations
import RaftCore
import RaftEvents
import ScreenContent
import TextColumns

/// The entries, from the chosen or the latest one backwards: which nodes store an entry, and which know that it is
/// committed. If logs differ at an index, each entry there has its own line.
struct EntriesPage: View {
    let moment: Moment

    var lines: [Page.Line] {
        let last = min(viewport.chosenEntry?.rawValue ?? .max, moment.run.longestLog)
        let first = clusterState.nodes.map { $0.log.base.index.rawValue }.min() ?? 0
        let compacted = first > 0 ? [Page.Line("Snapshots have replaced the entries up to \(first).", .faint)] : []
        guard last > first else { return compacted }
        let shown = max(first + 1, last > Self.entriesMax ? last - Self.entriesMax + 1 : 1)
        var lines = [
            Page.Line(
                "index".padded(to: 8) + "term".padded(to: 6)
                    + (clusterState.shows(.disks) ? "on disk at" : "in the log of").padded(to: 22)
                    + "committed at".padded(to: 22) + "command", .faint)
        ]
        for raw in (shown...last).reversed() { lines += variants(at: LogIndex(raw)) }
        return lines + (shown == first + 1 ? compacted : [])
    }

    private static let entriesMax: UInt64 = 200

    private func variants(at index: LogIndex) -> [Page.Line] {
        let terms = Set(clusterState.nodes.compactMap { $0.log.term(at: index) })
        return terms.sorted(by: >).map { term in
            let holders = clusterState.nodes.filter { $0.log.term(at: index) == term }
            let entry = holders.lazy.compactMap { $0.log.recalledEntry(at: index) }.first
            let remark = moment.run.shownRecent.remark(on: LogPosition(term: term, index: index)).map { " (\($0))" }
            let what = (entry.map { clusterState.name(of: $0) == nil ? "" : $0.summary } ?? "?") + (remark ?? "")
            let waiting = clusterState.shows(.disks) ? holders.filter { $0.durable < index } : []
            let committed = holders.filter { $0.isRunning && $0.commit >= index }
            let style =
                clusterState.nodes.contains { moment.isAtFault(index, of: $0.id) }
                ? .fault.filled.underlined
                : Style(Ink(term)).filled(if: !committed.isEmpty)
            let stored =
                names(clusterState.shows(.disks) ? holders.filter { $0.durable >= index } : holders)
                + (waiting.isEmpty ? "" : " (+\(waiting.count) not yet)")
            return Page.Line([
                ("\(index)".padded(to: 8, gap: 1), .plain), (" \(term) ", style), ("   ", .plain),
                (stored.padded(to: 22, gap: 1), .plain),
                ((committed.isEmpty ? "none" : names(committed)).padded(to: 22, gap: 1), .plain),
                (what, committed.isEmpty ? .plain : .plain.bold),
            ])
        }
    }

    private func names(_ nodes: [NodeState]) -> String {
        let typed = moment.run.spokenNames
        if !typed.isEmpty, !nodes.isEmpty { return typed.put(into: "\(NodeSet(nodes.map { $0.id }))") + " " }
        return nodes.isEmpty ? "none" : "n" + nodes.map { "\($0.id.rawValue)" }.joined(separator: ",")
    }
}

import Canvas
import DashboardState
import KeyValue
import RaftCore
import RaftEvents
import ScreenContent
import TextColumns

/// A key and its value on each node. Long ones wrap instead of being cut.
struct ValuePage: View {
    let moment: Moment
    let key: Bytes
    let columns: Int

    var lines: [Page.Line] {
        let name = wrapped(Word.shown(key), .plain.bold)
        if let clientStore = clusterState.clientStore {
            return name + [.heading("As clients have seen it last")] + lines(of: clientStore, among: [])
        }
        let stores = StoreComparison(clusterState, moment.run.shownRecent)
        let texts = clusterState.nodes.compactMap { $0.store[key].map(Word.shown) }
        let groups = clusterState.nodeGroups {
            $0.store[key] == $1.store[key] && $0.store.knows(key) == $1.store.knows(key)
        }
        return name
            + groups.flatMap { nodes -> [Page.Line] in
                let names = nodes.map { moment.run.spokenNames.put(into: "\($0.id)") }.joined(separator: ", ")
                let isBehind = stores.store(of: nodes[0], keys: [key])?.values[0].isBehind == true
                var heading = Page.Line.heading(names + (isBehind ? ": stale" : ""))
                heading.link = .open(.node(nodes.first { $0.id == viewport.selected }?.id ?? nodes[0].id))
                let absence = Page.Line(nodes[0].isUnseen ? "unknown" : "not running", .faint)
                return [heading] + (nodes[0].isRunning ? lines(of: nodes[0].store, among: texts) : [absence])
            }
    }

    private func lines(of store: StoreState, among texts: [String]) -> [Page.Line] {
        guard let value = store[key] else { return [Page.Line(store.knows(key) ? "no such key" : "unknown", .faint)] }
        return wrapped(Word.shown(value).spelledOut(among: texts), .plain)
    }

    /// Breaks the text wherever a line is full, so that it keeps all its spaces.
    private func wrapped(_ text: String, _ style: Style) -> [Page.Line] {
        Glyph.pieces(of: text, columns: columns).map { Page.Line($0, style) }
    }
}

extension ClusterState {
    /// Groups the nodes that haven't left: running nodes if they are alike, and the others by whether they can be seen.
    fileprivate func nodeGroups(by areAlike: (NodeState, NodeState) -> Bool) -> [[NodeState]] {
        var groups: [[NodeState]] = []
        for node in nodes where !node.hasLeft {
            let index = groups.firstIndex { group in
                guard node.isRunning, group[0].isRunning else {
                    return node.isRunning == group[0].isRunning && node.isUnseen == group[0].isUnseen
                }
                return areAlike(node, group[0])
            }
            if let index { groups[index].append(node) } else { groups.append([node]) }
        }
        return groups
    }
}

import Canvas
import RaftCore
import RaftEvents

// The marks of links that are cut or held, and their direction.

extension ClusterPane {
    /// Returns the legend of the cluster pane: the signs of messages and of marked links. If there isn't enough room
    /// for both, returns only the signs of links.
    func clusterLegend(columns: Int) -> String {
        guard !clusterState.isOnlyAsked else { return columns < 40 ? "" : "messages can't be seen from outside" }
        let links = clusterState.links.values
        let isOneWay = links.contains { $0.isCut && !clusterState.link(from: $0.to, to: $0.from).isCut }
        let marks = [
            links.contains { $0.isCut } ? "\(symbols.cut) cut" : nil,
            isOneWay ? "\(symbols.cut)1>2 one way" : nil,
            links.contains { $0.isHeld && !$0.isCut } ? "\(symbols.held) held" : nil,
        ].compactMap { $0 }
        let all = ([symbols.legend] + marks).joined(separator: " ")
        return marks.isEmpty || Glyph.width(of: all) <= columns ? all : marks.joined(separator: " ")
    }

    /// Marks cut links in the middle, or near the node that can't send if only one direction is cut. Marks held links
    /// near the sender, where the messages wait. A mark for one direction has a label, as in commands: `1>2`. Returns
    /// the cells that the marks and the nodes' names cover.
    func drawLinkMarks(_ ring: NodePositions, on canvas: inout Canvas) -> Set<[Int]> {
        var taken = Set<[Int]>()
        for node in clusterState.nodes {
            guard let name = name(of: node, ring) else { continue }
            taken.formUnion((0..<Glyph.width(of: name.text)).map { [name.row, name.column + $0] })
        }
        let links = clusterState.links.values.sorted { ($0.from, $0.to) < ($1.from, $1.to) }
        for state in links where state.isCut || state.isHeld {
            let other = clusterState.link(from: state.to, to: state.from)
            let isBothWays = state.isCut ? other.isCut : other.isHeld && !other.isCut
            // A held message is drawn between its sender and the mark.
            let share = !state.isCut ? 0.2 : isBothWays ? 0.5 : 0.22
            guard let point = ring.point(from: state.from, to: state.to, share: share) else { continue }
            let style = Style(state.isCut ? .red : .purple, isBold: true)
            let (row, column) = (1 + point.row, 1 + point.column)
            canvas.write(state.isCut ? symbols.cut : symbols.held, row: row, column: column, style: style)
            taken.insert([row, column])
            guard !isBothWays, !ring.isSmall || state.isCut else { continue }
            let label = "\(state.from.rawValue)>\(state.to.rawValue)"
            let starts = [column + 1, column - label.count]
            let start = starts.first { start in
                start > 0 && start + label.count < canvas.size.columns
                    && (start..<start + label.count).allSatisfy { !taken.contains([row, $0]) }
            }
            guard let start else { continue }
            canvas.write(label, row: row, column: start, style: style)
            taken.formUnion((start..<start + label.count).map { [row, $0] })
        }
        return taken
    }
}

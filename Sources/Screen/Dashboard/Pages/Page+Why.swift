import Canvas
import Explanations
import RaftAudit
import RaftCore
import RaftEvents

// The page that explains an event: the event, and the chain of its causes, back to a command if possible.

extension Model {
    /// Explains the last event in the events pane, at its current scroll position.
    mutating func explain() {
        let lines = shownLines
        let upToChosen = lines.dropLast(min(viewport.eventsBack, max(0, lines.count - 1)))
        // Printed lines have no cause, so explain the last event before them.
        let last = upToChosen.last { line in
            guard !line.isAside, chronicle.timeline.indices.contains(line.index) else { return false }
            if case .printed = chronicle.timeline[line.index].kind { return false }
            return true
        }
        let chosen = viewport.eventsBack > 0 ? upToChosen.last : last ?? upToChosen.last
        guard let chosen, chronicle.timeline.indices.contains(chosen.index) else {
            notice = Notice("no events yet")
            return
        }
        open(.why(causes(of: chosen.index)))
    }

    func whyLines(_ indices: [Int], columns: Int) -> [Page.Line] {
        var lines: [Page.Line] = []
        let event = indices.first.flatMap { chronicle.timeline.indices.contains($0) ? chronicle.timeline[$0] : nil }
        for finding in audit.findings where finding.sequence == event?.sequence {
            for text in Glyph.wrapped("\(finding)", columns: columns) {
                lines.append(Page.Line(text, Style(.red, isBold: true)))
            }
        }
        for (step, index) in indices.enumerated() where chronicle.timeline.indices.contains(index) {
            let event = chronicle.timeline[index]
            let head = event.at.clockText + (step == 0 ? "  " : "  because ")
            let style: Style = event.isCommand ? Style(.green, isBold: true) : step == 0 ? .plain.bold : .plain
            let room = max(20, columns - Glyph.width(of: head))
            for (number, text) in Glyph.wrapped(event.screenLine, columns: room).enumerated() {
                let start = number == 0 ? head : String(repeating: " ", count: Glyph.width(of: head))
                lines.append(Page.Line([(start, .faint), (text, style)], action: .showMoment(index)))
            }
            if step == 0, event.isDecision { lines += checkLines(at: index, columns: columns) }
        }
        if clusterState.isForeign, let first = indices.last, chronicle.timeline.indices.contains(first),
            chronicle.timeline[first].hasCause
        {
            lines.append(Page.Line("what led to this is not visible from outside", .faint))
        }
        return lines
    }

    /// Returns the timeline indices of an event and of its causes, the latest first.
    func causes(of index: Int) -> [Int] {
        // The search reads many events, which is faster in one array than in the timeline's chapters.
        let row = Array(chronicle.timeline[..<index])
        let chain = chronicle.timeline[index].chain(among: row, limit: Model.causesMax, isForeign: present.isForeign)
        return chain.dropFirst().reduce(into: [index]) { indices, cause in
            if let found = row.lastIndex(where: { $0.sequence == cause.sequence && $0.kind == cause.kind }) {
                indices.append(chronicle.timeline.startIndex + found)
            }
        }
    }

    private static let causesMax = 40
}

extension Event {
    /// Whether the event is the result of checks, and not just in the same turn.
    fileprivate var isDecision: Bool {
        guard case .node(_, _, .raft(let report)) = kind else { return false }
        switch report {
        case .voteCast, .appendRejected, .truncated, .committed, .heldBack, .skipped: return true
        default: return false
        }
    }

    fileprivate var isCommand: Bool { if case .command = kind { true } else { false } }
}

import Canvas
import DashboardState
import Explanations
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import TextColumns

/// An event, and the chain of its causes, back to a command if possible.
package struct WhyPage: View {
    package let moment: Moment

    package init(_ moment: Moment) { self.moment = moment }

    /// The timeline index of the last event in the events pane, at its current scroll position.
    package var lastEvent: Int? {
        let lines = moment.run.scrolledLines
        // Printed lines have no cause, so explain the last event before them.
        let last = lines.last { line in
            guard !line.isAside, timeline.indices.contains(line.index) else { return false }
            if case .printed = timeline[line.index].kind { return false }
            return true
        }
        let chosen = viewport.eventsBack > 0 ? lines.last : last ?? lines.last
        return chosen.flatMap { timeline.indices.contains($0.index) ? $0.index : nil }
    }

    /// - Parameter line: The line of the history that the first event has caused; `nil` to show the events themselves.
    func lines(of indices: [Int], columns: Int, explaining line: History.Line? = nil) -> [Page.Line] {
        var lines: [Page.Line] = []
        let event = indices.first.flatMap { timeline.indices.contains($0) ? timeline[$0] : nil }
        for finding in audit.findings where finding.sequence == event?.sequence {
            for text in Glyph.wrapped("\(finding)", columns: columns) {
                lines.append(Page.Line(text, .fault))
            }
        }
        for (step, index) in indices.enumerated() where timeline.indices.contains(index) {
            let event = timeline[index]
            guard let words = words(at: step, of: indices, explaining: line) else { continue }
            let head = event.at.historyTime + (step == 0 ? "  " : "  because ")
            let style: Style = event.isCommand || step == 0 ? .plain.bold : .plain
            let room = max(20, columns - Glyph.width(of: head))
            for (number, text) in Glyph.wrapped(words, columns: room).enumerated() {
                let start = number == 0 ? head : String(repeating: " ", count: Glyph.width(of: head))
                lines.append(Page.Line([(start, .faint), (text, style)], link: .showMoment(index)))
            }
            if step == (line?.news.lostElections == nil ? 0 : 1), event.isDecision {
                lines += checkLines(at: index, columns: columns)
            }
        }
        if !clusterState.shows(.decisions), let first = indices.last, timeline.indices.contains(first),
            timeline[first].hasCause
        {
            lines.append(Page.Line("what led to this is not visible from outside", .faint))
        }
        return lines
    }

    /// Returns the text of one event of a chain; `nil` if the text before it says as much.
    private func words(at step: Int, of indices: [Int], explaining line: History.Line?) -> String? {
        let event = timeline[indices[step]]
        guard let line else { return event.screenLine(given: clusterState) }
        guard step > 0 else { return moment.history.text(of: line) }
        // A key gives a client's command, which the user has never typed. The call after it says the same.
        if case .command(let done) = event.kind, case .client? = done.command { return nil }
        if event.isImplied(by: timeline[indices[step - 1]]) { return nil }
        let cause = indices.dropFirst(step + 1).first.flatMap { timeline.indices.contains($0) ? timeline[$0] : nil }
        // The sentence continues after "because".
        func continued(_ sentence: String) -> String { sentence.prefix(1).lowercased() + sentence.dropFirst() }
        guard let sentence = event.sentence(after: cause) else {
            return continued(event.screenLine(given: clusterState))
        }
        return moment.run.spokenNames.put(into: continued(sentence), keeping: event.quotes + (cause?.quotes ?? []))
    }

    /// Returns the timeline indices of a line's event and of its causes, back to a command or to the last election.
    package func causes(of line: History.Line) -> [Int] {
        var chain = causes(of: line.index)
        // A lost election gets its line only at a later event, which isn't the reason for it.
        if let lost = line.news.lostElections {
            let reason = (timeline.startIndex..<line.index).last { lost.includes(timeline[$0]) }
            chain = [line.index] + (reason.map { causes(of: $0) } ?? [])
        }
        let end = chain.dropFirst().firstIndex { timeline[$0].isVictory }
        return end.map { Array(chain[...$0]) } ?? chain
    }

    /// Returns the timeline indices of an event and of its causes, the latest first.
    package func causes(of index: Int) -> [Int] {
        // The search reads many events, which is faster in one array than in the timeline's chapters.
        let searched = timeline.indices.clamped(to: index - Self.searchedMax..<index)
        let row = Array(timeline[searched])
        let showsDecisions = moment.run.present.shows(.decisions)
        let chain = timeline[index].chain(among: row, limit: Self.causesMax, showsDecisions: showsDecisions)
        return chain.dropFirst().reduce(into: [index]) { indices, cause in
            if let found = row.lastIndex(where: { $0.sequence == cause.sequence && $0.kind == cause.kind }) {
                indices.append(searched.lowerBound + found)
            }
        }
    }

    private static let causesMax = 40
    /// The number of events before an event among which its causes are looked for, so that no key waits.
    private static let searchedMax = 50_000

    /// Returns the checks to which the event at `index` belongs, if there are any.
    func checkLines(at index: Int, columns: Int) -> [Page.Line] {
        guard let checks = moment.run.checks(at: index) else { return [] }
        return ChecksPainter.blocks(of: checks, columns: columns).flatMap { block in
            block.map { Page.Line($0, link: .showChecks(index)) }
        }
    }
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

import Canvas
import KeyValue
import Moment
import Painter
import Picture
import RaftAudit
import RaftCore
import RaftEvents

/// The pane Clients: the chart of the service, with the audit's verdict in its title. Enlarged, it also lists the calls.
package struct ClientsPane: View {
    package let moment: Moment
    /// The pane with its title.
    private let place: Rect
    private let isFramed: Bool
    private let painter: ChartPainter
    /// `nil` unless the pane is enlarged.
    package let calls: CallList?

    init?(_ moment: Moment, _ layout: Layout, _ options: Painter.Options) {
        guard let place = layout.panes[.clients], var area = layout.inside(.clients) else { return nil }
        self.moment = moment
        self.place = place
        isFramed = layout.isFramed
        if !isFramed { _ = area.takeTop(1) }
        let run = moment.run
        let nodes = run.present.nodes.map { $0.id }
        var chartRows = area.size.rows
        if layout.enlarged != nil {
            let listRows = min(1 + max(1, run.shownCalls.operations.count), max(4, area.size.rows * 2 / 5))
            chartRows = max(0, min(area.size.rows - listRows, nodes.count + 17))
        }
        let chartArea = area.takeTop(chartRows)
        calls = layout.enlarged == nil ? nil : CallList(moment: moment, area: area)
        let width = ChartPainter.width(in: moment.size, isFramed: isFramed)
        let chart = ServiceChart(
            run.chronicle.service, run.chronicle.recent, now: run.presentNow, shown: run.past?.now,
            width: width, zoom: run.viewport.chartZoom)
        var painter = ChartPainter(chart, nodes: nodes, in: chartArea, width: width, options)
        painter.shown = run.past?.now
        painter.firstKept = run.chronicle.firstMoment ?? .zero
        self.painter = painter
    }

    /// Draws the pane over its frame.
    func draw(name: StyledText, on canvas: inout Canvas) {
        if !isFramed { canvas.drawRule(titled: "", above: place) }
        let columns = place.columns.dropFirst(isFramed ? 1 : 0).dropLast(isFramed ? 2 : 0)

        let extras = extras
        let titles = summaries.flatMap { summary in
            (0...extras.count).reversed().map { name + summary + extras.prefix($0) }
        }
        let title = titles.first { $0.width <= columns.count } ?? titles[titles.count - 1]
        canvas.write(title, row: place.row, column: columns.lowerBound, limit: columns.count, cutMark: "…")
        // The chart would give away the answer to a lesson's question, unless the lesson is about the chart.
        guard !moment.hidesWords || presentation?.showsClients == true else { return }
        painter.draw(on: &canvas)
        calls?.draw(on: &canvas)
        guard isFramed, viewport.focus != .clients else { return }
        canvas.write(" ◐ campaigning  ↑ above the scale ", row: place.rows.upperBound - 1, column: 2, style: .faint)
    }

    func target(row: Int, column: Int) -> MouseTarget? {
        if let position = calls?.position(atRow: row) { return .call(position) }
        if let node = painter.node(row: row, column: column) { return .node(node, .clients) }
        return painter.time(row: row, column: column).map { .time($0) }
    }

    // MARK: - The title

    /// The acknowledged writes and the verdict in several lengths, the longest first.
    private var summaries: [StyledText] {
        let count = clusterState.acknowledgedWrites
        let writes = "\(count.grouped) \(count == 1 ? "write" : "writes")"
        let (verdicts, style) = verdict
        return verdicts.map { [(" \(writes) acknowledged, ", .plain), ($0 + " ", style)] }
            + verdicts.suffix(1).map { [(" \(writes), ", .plain), ($0 + " ", style)] }
            + verdicts.suffix(1).map { [(" \($0) ", style)] }
    }

    private var verdict: (words: [String], style: Style) {
        if let first = audit.findings.filter(moment.isShown).min(by: { $0.sequence < $1.sequence }) {
            let broken = "BROKEN: \(first.property.title)"
            let loss = first.property == .leaderCompleteness ? ["a committed entry is LOST (\(broken))"] : []
            return (loss + [broken], .fault)
        }
        if moment.run.shownRecent.peaks.lostCommit(in: clusterState) != nil {
            return (["a committed entry is LOST", "COMMIT LOST"], .fault)
        }
        let unchecked = [(audit.safety.unchecked, "step", "steps"), (audit.clients.unchecked, "call", "calls")]
            .filter { $0.0 > 0 }.map { $0.0.of($0.1, $0.2) }.joined(separator: " and ")
        if clusterState.isOnlyAsked || !audit.isJudged(.leaderCompleteness) { return (["not checked"], .plain.bold) }
        guard unchecked.isEmpty else {
            let hasOldEntries = audit.safety.unchecked > 0 && !audit.isMidway && !clusterState.isForeign
            let reason = clusterState.droppedEvents > 0 ? "events were dropped" : hasOldEntries ? "old entries" : nil
            let cause = reason.map { ["\(unchecked) not checked: \($0)"] } ?? []
            return (cause + ["\(unchecked) not checked", "not all checked"], .plain.bold)
        }
        return ([audit.isMidway ? "no loss seen" : "none lost"], .plain.bold)
    }

    /// The present service and the chaos, as far as the title has room for them.
    private var extras: StyledText {
        var extras: StyledText = []
        let second = moment.run.chronicle.service.lastSecond(before: now)
        if moment.classroom.stage.hasChaos { extras.append((" chaos on ", .fault)) }
        if let outage = moment.run.shownRecent.demand.outage(at: now), outage.end == now {
            extras.append((" no answer for \(outage.lengthText) ", .fault))
        } else if let wait = second.wait, moment.run.shownRecent.demand.hasTraffic(at: now) {
            let time = wait < 1 ? "under 1 ms" : Interval.milliseconds(Int64(wait.rounded())).inWords
            extras.append((" now \(second.answered.grouped)/s, wait \(time) ", .faint))
        }
        return extras
    }
}

extension Moment {
    /// The target rate of the load (steady writes by clients) and its actual rate, unless the pane Clients is open.
    package var loadNote: String {
        guard let load = clusterState.load, !run.viewport.showsClients else { return "" }
        return
            "load \(load.rate.grouped)/s: \(run.chronicle.service.lastSecond(before: run.now).answered.grouped)/s done"
    }
}

extension Int {
    /// The number with separated thousands: `10,000`.
    fileprivate var grouped: String {
        self < 1_000 ? "\(self)" : (self / 1_000).grouped + "," + String("\(1_000 + self % 1_000)".dropFirst())
    }
}

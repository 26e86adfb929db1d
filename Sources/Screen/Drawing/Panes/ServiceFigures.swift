import Basics
import Canvas
import DashboardState
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import TextColumns

/// The numbers beside the chart and the notes in its title, for the moment on the screen. The zoom changes none of them.
struct ServiceFigures: View {
    let moment: Moment

    private struct Figure {
        var number = ""
        /// The words in several lengths, the longest first.
        let words: [String]
        var isTrouble = false
    }

    /// The room for a number, so that the words stay where they are while it grows.
    private static let numberWidth = 3

    func draw(in place: ChartPlace, on canvas: inout Canvas) {
        let second = moment.run.derived.service.lastSecond(before: now)
        let wait = second.wait.map { $0 < 1 ? "<1" : Int($0.rounded()).grouped }
        let waitFigure = Figure(number: wait ?? "–", words: ["ms wait", "ms"])
        let noun = second.answered.word("answer", "answers")
        // After the traffic, slow motion stretches its last second, and a rate would seem to go on.
        let hasEnded = second.answered > 0 && !moment.run.shownRecent.demand.hasTraffic(at: now)
        let words = (hasEnded ? ["\(noun) in the last 1 s"] : []) + ["\(noun)/s", "/s"]
        let rate = Figure(number: second.answered.grouped, words: words)
        var rows = Array(zip(place.answers, [rate, writes, losses] + outages))
        let freeRow = place.answers.dropFirst(rows.count).last
        if let row = place.wait.first ?? freeRow { rows.append((row, waitFigure)) }
        let width = rows.reduce(ServiceFigures.numberWidth) { max($0, $1.1.number.width) }
        for (row, figure) in rows { draw(figure, row: row, in: place.figures, numberWidth: width, on: &canvas) }
    }

    private func draw(_ figure: Figure, row: Int, in columns: Range<Int>, numberWidth: Int, on canvas: inout Canvas) {
        let numberEnd = columns.lowerBound + 1 + numberWidth
        // A number of the scale may be at the row's end.
        let end = columns.dropFirst().first { canvas[row, $0] != .blank } ?? columns.upperBound
        let start = figure.number.isEmpty ? columns.lowerBound + 1 : numberEnd + 1
        guard let words = figure.words.fitting(end - start - 1) else { return }
        canvas.writeRight(figure.number, row: row, before: numberEnd, style: figure.isTrouble ? .fault : .plain.bold)
        canvas.write(words, row: row, column: start, style: figure.isTrouble ? .fault : .faint)
    }

    private var writes: Figure {
        let count = clusterState.acknowledgedWrites
        let noun = count.word("write", "writes")
        return Figure(number: count.grouped, words: ["\(noun) acknowledged", "acknowledged", noun])
    }

    private var outages: [Figure] {
        let total = moment.run.shownRecent.demand.outageTotal(at: now)
        guard total.count > 0 else { return [Figure(number: "0", words: ["outages"])] }
        let length = total.length.outageText
        let words = total.count == 1 ? ["outage of \(length)", "outage"] : ["outages, \(length) in all", "outages"]
        return [Figure(number: total.count.grouped, words: words)]
    }

    // MARK: - The verdict

    private var losses: Figure {
        if !alarm.isEmpty { return Figure(words: alarm.suffix(1) + ["BROKEN"], isTrouble: true) }
        if !gaps.isEmpty { return Figure(number: "?", words: ["lost"]) }
        return audit.isMidway ? Figure(words: ["no loss seen"]) : Figure(number: "0", words: ["lost"])
    }

    /// The broken property in several lengths, the longest first; empty if there is none.
    private var alarm: [String] {
        if let first = audit.findings.filter(moment.isShown).min(by: { $0.sequence < $1.sequence }) {
            let broken = "BROKEN: \(first.property.title)"
            let loss = first.property == .leaderCompleteness ? ["a committed entry is LOST (\(broken))"] : []
            return loss + [broken]
        }
        let hasLostCommit = moment.run.shownRecent.peaks.lostCommit(in: clusterState) != nil
        return hasLostCommit ? ["a committed entry is LOST", "COMMIT LOST"] : []
    }

    /// The part that the audit hasn't checked, in several lengths; empty if it has checked everything.
    private var gaps: [String] {
        if !clusterState.shows(.messages) || !audit.isJudged(.leaderCompleteness) { return ["not checked"] }
        let unchecked = [(audit.safety.unchecked, "step", "steps"), (audit.clients.unchecked, "call", "calls")]
            .filter { $0.0 > 0 }.map { $0.0.of($0.1, $0.2) }.joined(separator: " and ")
        guard !unchecked.isEmpty else { return [] }
        let words = "\(unchecked) not checked"
        let hasOldEntries = audit.safety.unchecked > 0 && !audit.isMidway && clusterState.shows(.decisions)
        if clusterState.droppedEvents > 0 { return ["\(words): events were dropped", words, "not all checked"] }
        return (hasOldEntries ? ["\(words): old entries"] : []) + [words, "not all checked"]
    }

    /// The title's note in several lengths, the longest first.
    var notes: [StyledText] {
        guard alarm.isEmpty else { return alarm.map { [(" \($0) ", .fault)] } }
        let shortfalls = moment.loadShortfall?.words ?? []
        let both = shortfalls.flatMap { shortfall in gaps.map { "\(shortfall); \($0)" } }
        return (both + (shortfalls.isEmpty ? gaps : shortfalls)).map { [(" \($0) ", .plain.bold)] }
    }
}

extension Moment {
    /// The reason why the load misses its rate; `nil` if it reaches it.
    var loadShortfall: LoadShortfall? { LoadShortfall(clusterState, run.shownRecent, run.derived.service, at: now) }

    /// The target rate of the load (steady writes by clients) and its actual rate, unless the pane Clients is open.
    package var loadNote: String {
        guard let load = clusterState.load, !run.viewport.showsClients else { return "" }
        let done = run.derived.service.lastSecond(before: now).answered
        return "load \(load.rate.grouped)/s: \(done.grouped)/s done" + (loadShortfall.map { ", \($0.reason)" } ?? "")
    }

    private var now: Instant { run.now }
}

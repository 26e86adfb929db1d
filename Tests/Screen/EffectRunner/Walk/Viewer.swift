import Canvas
import Dashboard
import DashboardState
import EffectRunner
import KeyValue
import RaftCore
import RaftEvents
import RaftSimulator
import ScreenContent
import ScreenSupport

@testable import Drawing

/// Watches a session, and collects what is untidy.
final class Viewer {
    /// The first screen with each flaw.
    private(set) var flaws: [String: String] = [:]
    private(set) var sentenceCount: Int = 0
    private var sentence: String?
    /// The real time of the next frame, in nanoseconds.
    private var nextFrame: Int64 = 0
    /// The row of the log's indices when the present write or election was first told, with the log's length.
    private var heading: (text: String, length: UInt64, size: Size)?
    /// The length of the longest log in the previous frame, and the number of the latest write.
    private var lastLength: UInt64 = 0
    private var lastWrite: UInt64 = 0
    private var lastRepairs = 0
    private var lastHold: UInt64?
    private let commitLabel: Regex<(Substring, Substring?)> = /committed( up to \d+|: \d+)?/

    func look(at session: SimulatedSession) {
        guard let cluster = session.cluster else { return }
        let newest = session.model.run.clusterState.openCalls.last { !$0.request.isRead }?.call ?? 0
        if newest > lastWrite { (lastWrite, heading) = (newest, nil) }
        guard session.time >= nextFrame, cluster.isSettled else { return }
        nextFrame = session.time + 50_000_000
        let moment = session.model.moment
        let view = BodyView(moment).picture
        let painter = view.painter
        let picture = painter.picture
        var found = (NetworkFrame(painter)?.flaws ?? []) + flaws(inMessagesOf: picture, at: moment)
        if haveColumnsJumped(in: painter, length: moment.run.longestLog) { found.append("the log's columns jump") }
        if hidesRepair(painter) { found.append("a column of a repair is hidden") }
        if picture.clients.count(where: { $0.outcome == .waiting }) > moment.clusterState.openCalls.count {
            found.append("a client is in two places")
        }
        if let claim = moment.subtitle, claim != sentence {
            sentence = claim
            sentenceCount += 1
        }
        for flaw in found + flaws(inFirstLineOf: moment) where flaws[flaw] == nil { flaws[flaw] = session.screen }
    }

    /// Messages with words must all be about votes, or none of them, and have one node in common.
    private func flaws(inMessagesOf picture: Picture, at moment: Moment) -> [String] {
        let worded = picture.messages.filter { if case .words = $0.content { true } else { false } }
        let text = moment.historyLines.suffix(3).joined() + moment.headlineText
        let hasHub = picture.cards.contains { card in worded.allSatisfy { $0.from == card.id || $0.to == card.id } }
        let isAboutVotes = ["vote", "won", "refused", "take over", "election", "win", "lost"].contains {
            text.contains($0)
        }
        let isAstray = !hasHub || !isAboutVotes && worded.contains { $0.content == .words(["vote?"]) }
        return isAstray ? ["a message has words, but the sentence isn't about it"] : []
    }

    private func flaws(inFirstLineOf moment: Moment) -> [String] {
        var canvas = Canvas(Size(rows: 1, columns: moment.size.columns))
        StatusLine(moment).draw(on: &canvas)
        let (state, line) = (moment.clusterState, canvas.text)
        let facts = [
            "leaders": state.leaders.count > 1, "no majority": !state.hasMajority,
            // In a full line, the mode gives way to trouble.
            "extensions": state.settings?.mode == .production
                && (line.contains("extensions")
                    || !line.contains(/leaders|begun|paused|replaced|majority|stale|STALE|LOST/))
                ,
        ]
        return facts.filter { line.contains($0.key) != $0.value }.map { "the first line is wrong about '\($0.key)'" }
    }

    private func hidesRepair(_ painter: Painter) -> Bool {
        let repairs = painter.picture.logs.rows.compactMap(\.repair)
        guard !repairs.isEmpty else { return false }
        let heading = painter.paint().row(painter.logs.row).prefix(painter.logs.size.columns).map(\.text).joined()
        let shown = heading.prefix(upTo: heading.firstRange(of: "commit")?.lowerBound ?? heading.endIndex)
            .matches(of: /\d+/).map { String($0.0) }
        let needed = repairs.flatMap { [$0.check?.index, $0.crossedOut.isEmpty ? nil : $0.crossedOut.lowerBound] }
        return !needed.compactMap { $0 }.allSatisfy { shown.contains("\($0)") }
    }

    /// While news is told and at most one entry is added, each index and each title must stay in its column.
    private func haveColumnsJumped(in painter: Painter, length: UInt64) -> Bool {
        defer { lastLength = length }
        // A repair borrows columns that were hidden or narrow, and returns them.
        let repairs = painter.picture.logs.rows.count { $0.repair != nil }
        if repairs != lastRepairs { heading = nil }
        lastRepairs = repairs
        defer { lastHold = painter.picture.heldLogs?.since }
        if painter.picture.heldLogs?.since != lastHold { heading = nil }
        guard painter.picture.heldLogs != nil else {
            heading = nil
            return false
        }
        let size = painter.layout.window
        let text = painter.paint().row(painter.logs.row).prefix(painter.logs.size.columns).map(\.text).joined()
            .replacing(commitLabel) { String(repeating: " ", count: $0.0.count) }
        guard let before = heading, before.size == size else {
            heading = (text, heading?.length ?? lastLength, size)
            return false
        }
        // Two writes in a row may need more room than the logs keep.
        let base = min(before.length, painter.picture.heldLogs?.logs.columns.last?.index.rawValue ?? .max)
        guard length >= before.length, length <= base + 1 else { return false }
        return zip(before.text, text).contains { ($0.isNumber || $0.isLetter) && $0 != $1 }
    }
}

extension Painter {
    fileprivate var logs: Rect { layout.inside(.logs) ?? layout.network }
}

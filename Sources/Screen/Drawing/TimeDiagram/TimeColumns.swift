import Canvas
import RaftCore
import ScreenContent
import TextColumns

/// The columns of a time diagram's steps. They keep the order, but not the scale of time: each label gets room for its
/// words, and idle time only a mark.
package struct TimeColumns {
    /// A row that has labels.
    package enum Track: Hashable {
        case faults
        case node(NodeID)
        /// The row below a node.
        case tallies(NodeID)
        /// A client's row. Calls of one client that overlap need several.
        case client(String, row: Int)
    }

    package struct Label {
        package let column: Int
        /// The words in several lengths, the longest first.
        package let words: [String]
        package let isFault: Bool
        /// The most columns that it may take; `nil` if it may reach the next label.
        var room: Int?
        /// The term of the request that it names.
        var term: Term?
    }

    /// The columns of events, by their timeline indices.
    private var columns: [Int: Int] = [:]
    /// The labels of each track, from left to right.
    package private(set) var labels: [Track: [Label]] = [:]
    /// The track of each call, by the timeline index of its start.
    package private(set) var tracks: [Int: Track] = [:]
    package private(set) var idleTimes: [(column: Int, length: Interval)] = []
    /// The column after everything.
    package private(set) var end = 0
    /// The columns at which the diagram can be cut without cutting a round.
    private(set) var cuts: [Int] = []

    /// The first column for the next step.
    private var cursor = 0
    /// The first column of each track that has no label or call yet.
    private var free: [Track: Int] = [:]
    /// The first column at which no lane has a label.
    private var freeOnLanes = 0
    /// For each node, the answers that no tally has counted yet, in the order of their arrival.
    private var uncounted: [NodeID: [TimeDiagram.Arrow]] = [:]
    private let isRoomy: Bool

    /// The widest label for which room is made.
    private static let labelMax = 36

    /// - Parameter isRoomy: True to make room for each label's longest words, and false for its shortest.
    package init(_ diagram: TimeDiagram, isRoomy: Bool) {
        self.isRoomy = isRoomy
        let answers = diagram.arrows.filter { $0.tally != nil }.sorted { $0.end?.index ?? 0 < $1.end?.index ?? 0 }
        for answer in answers { uncounted[answer.to, default: []].append(answer) }
        for call in diagram.calls where call.start.index < diagram.start { occupyTrack(by: call) }
        for step in TimeSteps(diagram).all { place(step) }
        end = max(end, cursor + 1)
    }

    /// Returns the column of a moment. A moment before the diagram is left of column 0.
    package subscript(moment: TimeDiagram.Moment) -> Int { columns[moment.index] ?? -1 }

    /// Returns a lane's phases that are drawn, each with its first column.
    package func phases(of lane: TimeDiagram.Lane) -> [(phase: TimeDiagram.Phase, column: Int)] {
        lane.markedPhases.map { ($0, self[$0.start]) }
    }

    private mutating func place(_ step: TimeSteps.Step) {
        switch step {
        case .round(let round): place(round)
        case .phase(let node, let phase):
            advance(past: .node(node))
            columns[phase.start.index] = cursor
            if !phase.words.isEmpty { label(phase.words, on: .node(node), isFault: phase.role.isFault) }
        case .mark(let mark):
            let track = mark.node.map { Track.node($0) } ?? .faults
            advance(past: track)
            columns[mark.moment.index] = cursor
            let sign = mark.isFault ? "■ " : "□ "
            label(mark.node == nil ? mark.words.map { sign + $0 } : mark.words, on: track, isFault: mark.isFault)
            if mark.node == nil { cursor += 1 }
        case .called(let call):
            advance(past: track(for: call))
            occupyTrack(by: call)
            columns[call.start.index] = cursor
            end = max(end, cursor + call.leastWidth + (call.end == nil ? " waits".count : 0))
            cursor += 1
        case .returned(let call):
            guard let track = tracks[call.start.index], let moment = call.end else { break }
            cursor = max(cursor, self[call.start] + call.leastWidth)
            columns[moment.index] = cursor
            free[track] = cursor + 1
            label(call.answerWords, on: track, isFault: call.hasFailed)
            cursor += 1
        case .idle(let length):
            advanceOnLanes()
            idleTimes.append((column: cursor, length: length))
            cursor += 2
        }
    }

    /// Places the requests' stroke, the labels of all its lanes beside it, and the answers' stroke after them.
    private mutating func place(_ round: TimeSteps.Round) {
        advanceOnLanes()
        for moment in round.sent.map({ $0.start }) + round.ended.compactMap({ $0.end }) + round.phases {
            columns[moment.index] = cursor
        }
        let start = round.sent.isEmpty && round.ended.isEmpty ? cursor : cursor + 2
        let texts = texts(of: round, tally: takeTally(after: round), at: start)
        let room = texts.map { width(of: $0.label.words) }.max() ?? 0
        for (track, var label) in texts {
            label.room = room
            labels[track, default: []].append(label)
        }
        // An answer that doesn't arrive with the others leaves before their stroke.
        let apart = round.answers.filter { answer in
            !round.endedAnswers.contains { $0.start == answer.start && !$0.isLost }
        }
        let afterLabels = room > 0 ? start + room + 1 : start
        let stroke = apart.isEmpty ? afterLabels : afterLabels + 1
        for answer in round.answers { columns[answer.start.index] = stroke }
        for answer in apart { columns[answer.start.index] = stroke - 1 }
        for answer in round.endedAnswers {
            let isLostAtOnce = answer.isLost && round.answers.contains(answer)
            if let moment = answer.end { columns[moment.index] = isLostAtOnce ? stroke - 1 : stroke }
        }
        cursor = round.answers.isEmpty && round.endedAnswers.isEmpty ? stroke : stroke + 2
    }

    /// Returns the asker's latest tally that counts no answer which is drawn further right.
    private mutating func takeTally(after round: TimeSteps.Round) -> [String]? {
        let drawn = (uncounted[round.asker] ?? []).prefix { answer in
            round.endedAnswers.contains(answer) || answer.end.map { self[$0] >= 0 } == true
        }
        uncounted[round.asker]?.removeFirst(drawn.count)
        return drawn.last?.tally?.words
    }

    /// Returns a round's labels: the request and the tally at the asker, and at each other node what it did and said.
    private func texts(of round: TimeSteps.Round, tally: [String]?, at column: Int) -> [(track: Track, label: Label)] {
        var texts: [(track: Track, label: Label)] = []
        if let request = round.sent.first {
            texts.append(
                (.node(round.asker), Label(column: column, words: request.words, isFault: false, term: request.term)))
        }
        if let tally {
            texts.append((.tallies(round.asker), Label(column: column, words: tally, isFault: false)))
        }
        for node in NodeSet(round.marks.compactMap { $0.node } + round.answers.map { $0.from }) {
            let marks = round.marks.filter { $0.node == node }
            let parts = marks.map { $0.words } + round.answers.filter { $0.from == node }.map { $0.words }
            let words = [parts.compactMap { $0.first }, parts.compactMap { $0.last }].map { $0.joined(separator: ", ") }
            texts.append((.node(node), Label(column: column, words: words, isFault: marks.contains { $0.isFault })))
        }
        return texts
    }

    private func width(of words: [String]) -> Int {
        min(TimeColumns.labelMax, (isRoomy ? words.first : words.last)?.width ?? 0)
    }

    private mutating func advance(past track: Track) {
        cursor = max(cursor, free[track] ?? 0)
        if cursor >= freeOnLanes { cuts.append(cursor) }
    }

    private mutating func advanceOnLanes() {
        cursor = max(cursor, freeOnLanes)
        cuts.append(cursor)
    }

    private mutating func label(_ words: [String], on track: Track, isFault: Bool) {
        let column = max(cursor, free[track] ?? 0)
        var label = Label(column: column, words: words, isFault: isFault)
        let after = column + width(of: words) + 1
        if case .node = track {
            label.room = width(of: words)
            freeOnLanes = max(freeOnLanes, after)
        }
        labels[track, default: []].append(label)
        // Labels have spaces, so one isn't enough to part them.
        free[track] = after + 1
        end = max(end, after)
    }

    /// Returns the client's first row that has no open call.
    private func track(for call: TimeDiagram.Call) -> Track {
        var row = 0
        while free[.client(call.client, row: row)] == .max { row += 1 }
        return .client(call.client, row: row)
    }

    private mutating func occupyTrack(by call: TimeDiagram.Call) {
        let track = track(for: call)
        tracks[call.start.index] = track
        free[track] = .max
    }
}

extension TimeDiagram.Role {
    var isFault: Bool { self == .down || self == .paused || self == .halted }
}

extension TimeDiagram.Call {
    /// The words on its bar, the longest first. A read always names its node, because that decides the answer.
    package var words: [String] {
        let request = request.cut(to: 20)
        guard let node else { return [request] }
        return ["\(request) at \(node)"] + (isRead ? [] : [request])
    }

    /// The name of its row. The dashboard numbers its own clients, which says nothing.
    package var clientName: String { client.first == "c" && Int(client.dropFirst()) != nil ? "client" : client }

    package var isStale: Bool { if case .stale = outcome { true } else { false } }

    fileprivate var leastWidth: Int { (words.last?.width ?? 0) + 2 }

    fileprivate var hasFailed: Bool {
        switch outcome {
        case .answered, .redirected: false
        case .waiting, .stale, .failed: true
        }
    }

    fileprivate var answerWords: [String] {
        switch outcome {
        case .waiting: []
        case .answered(let answer): ["→ \(answer.cut(to: 12))"]
        case .stale(let answer): ["→ \(answer.cut(to: 12)): STALE"]
        case .redirected(let reason), .failed(let reason): ["→ \(reason)", "→ \(reason.cut(to: 14))"]
        }
    }
}

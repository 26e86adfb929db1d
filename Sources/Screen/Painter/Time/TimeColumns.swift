import Canvas
import Picture
import RaftCore

/// The columns of a time diagram's parts. They keep the order of events, but not the scale of time: each message gets
/// room for its slant, each label for its shortest form, and idle time only a mark.
package struct TimeColumns {
    /// A row that has labels.
    package enum Track: Hashable {
        case faults
        case node(NodeID)
        /// A client's row. Calls of one client that overlap need several.
        case client(String, row: Int)
    }

    package struct Label {
        package let column: Int
        /// The words in several lengths, the longest first.
        package let words: [String]
        package let isFault: Bool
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

    /// The column of the latest event, and its time.
    private var cursor = 0
    private var time: Instant?
    /// The first column of each track that has no label or call yet.
    private var free: [Track: Int] = [:]
    /// The message that each node has sent last, and its column. Its copies to other nodes share its label.
    private var lastSent: [NodeID: (arrow: TimeDiagram.Arrow, column: Int)] = [:]
    /// The nodes whose last label is that of a new phase.
    private var changed = NodeSet()
    private let slant: Int
    private let idleTime: Interval

    /// The widest label for which room is made.
    static let labelMax = 36

    private enum Point {
        case phase(NodeID, TimeDiagram.Phase)
        case sent(TimeDiagram.Arrow)
        case ended(TimeDiagram.Arrow)
        case mark(TimeDiagram.Mark)
        case called(TimeDiagram.Call)
        case returned(TimeDiagram.Call)
    }

    /// - Parameter slant: The least number of columns between a message's two ends.
    package init(_ diagram: TimeDiagram, slant: Int) {
        self.slant = slant
        idleTime = diagram.idleTime
        for (moment, point) in TimeColumns.points(of: diagram) {
            if moment.index < diagram.start {
                if case .called(let call) = point { occupyTrack(by: call) }
                continue
            }
            pass(to: moment.at)
            columns[moment.index] = place(point)
        }
        pass(to: diagram.now)
        end = max(end, cursor + 2)
    }

    /// Returns the column of a moment. A moment before the diagram is left of column 0.
    package subscript(moment: TimeDiagram.Moment) -> Int { columns[moment.index] ?? -1 }

    private static func points(of diagram: TimeDiagram) -> [(moment: TimeDiagram.Moment, point: Point)] {
        var points: [(moment: TimeDiagram.Moment, point: Point)] = []
        func add(_ moment: TimeDiagram.Moment?, _ point: Point) {
            if let moment { points.append((moment: moment, point: point)) }
        }
        for lane in diagram.lanes { for phase in lane.phases { add(phase.start, .phase(lane.node, phase)) } }
        for arrow in diagram.arrows {
            add(arrow.start, .sent(arrow))
            add(arrow.end, .ended(arrow))
        }
        for call in diagram.calls {
            add(call.start, .called(call))
            add(call.end, .returned(call))
        }
        for mark in diagram.marks { add(mark.moment, .mark(mark)) }
        return points.sorted { $0.moment.index < $1.moment.index }
    }

    /// Marks the time up to `moment` if it is idle.
    private mutating func pass(to moment: Instant) {
        defer { time = max(time ?? moment, moment) }
        guard let time, moment - time > idleTime else { return }
        idleTimes.append((column: max(end, cursor + 1), length: moment - time))
        cursor = max(end, cursor + 1) + 2
        changed = []
    }

    /// Returns the point's column.
    private mutating func place(_ point: Point) -> Int {
        switch point {
        case .phase(let node, let phase):
            advance(past: .node(node))
            label([phase.label], on: .node(node), isFault: phase.role.isFault, gap: 1)
            changed.insert(node)
        case .sent(let arrow):
            if let last = lastSent[arrow.from], last.column == cursor, arrow.isCopy(of: last.arrow) {
                return last.column
            }
            // A message leaves at the beginning of the phase that has caused it.
            if !changed.contains(arrow.from) { advance(past: .node(arrow.from)) }
            label(arrow.words, on: .node(arrow.from), isFault: false)
            changed = changed.without(arrow.from)
            lastSent[arrow.from] = (arrow: arrow, column: cursor)
        case .ended(let arrow):
            let column = max(cursor, self[arrow.start] + slant)
            end = max(end, column + 2)
            // Nothing follows from a loss, so later events needn't wait for it.
            if arrow.isLost { return column }
            cursor = column
            changed = changed.without(arrow.to)
        case .mark(let mark):
            let track = mark.node.map { Track.node($0) } ?? .faults
            advance(past: track)
            label(mark.node == nil ? mark.words.map { "▼ " + $0 } : mark.words, on: track, isFault: mark.isFault)
        case .called(let call):
            cursor += 1
            advance(past: track(for: call))
            occupyTrack(by: call)
            end = max(end, cursor + call.leastWidth + (call.end == nil ? " waits".count : 0))
        case .returned(let call):
            guard let track = tracks[call.start.index] else { break }
            cursor = max(cursor + 1, self[call.start] + call.leastWidth)
            free[track] = cursor + 1
            label(call.answerWords, on: track, isFault: call.hasFailed)
        }
        return cursor
    }

    private mutating func advance(past track: Track) { cursor = max(cursor, free[track] ?? 0) }

    /// - Parameter gap: The free columns after the label. Labels have spaces, so one isn't enough to part them.
    private mutating func label(_ words: [String], on track: Track, isFault: Bool, gap: Int = 2) {
        guard let shortest = words.last?.cut(to: TimeColumns.labelMax), !shortest.isEmpty else { return }
        let column = max(cursor, free[track] ?? 0)
        labels[track, default: []].append(Label(column: column, words: words.dropLast() + [shortest], isFault: isFault))
        free[track] = column + shortest.width + gap
        end = max(end, column + shortest.width + 1)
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

extension TimeDiagram.Arrow {
    /// Whether the sender has sent both messages in one go. Other programs send each from a thread of its own.
    fileprivate func isCopy(of other: TimeDiagram.Arrow) -> Bool {
        words == other.words && term == other.term && start.at - other.start.at < .milliseconds(5)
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

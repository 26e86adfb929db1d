import RaftCore
import ScreenContent

/// The parts of a time diagram from left to right, with its messages grouped into rounds.
///
/// A request that goes to several nodes is one stroke, and their answers are another. A message stays in its round only
/// while that keeps the order on its receiver's lane. Otherwise it ends in a later step, as a late one does. A request keeps
/// its order with everything on that lane but answers. An answer keeps its order with the other answers. It also keeps its
/// order with the receiver's actions, unless the receiver already had a majority.
struct TimeSteps {
    typealias Arrow = TimeDiagram.Arrow

    enum Step {
        case round(Round)
        case phase(NodeID, TimeDiagram.Phase)
        case mark(TimeDiagram.Mark)
        case called(TimeDiagram.Call)
        case returned(TimeDiagram.Call)
        case idle(Interval)
    }

    /// A column for requests, and one for answers. A round that continues an earlier one has only its later parts.
    struct Round {
        /// The node that sends the requests, and gets the answers.
        let asker: NodeID
        var sent: [Arrow] = []
        /// The requests that arrive or get lost here.
        var ended: [Arrow] = []
        /// The beginnings of the phases that these have caused, and their other effects.
        var phases: [TimeDiagram.Moment] = []
        var marks: [TimeDiagram.Mark] = []
        var answers: [Arrow] = []
        /// The answers that arrive or get lost here.
        var endedAnswers: [Arrow] = []
    }

    private enum Point {
        case sent(Arrow)
        case ended(Arrow)
        case other(Step)
    }

    private(set) var all: [Step] = []
    /// The position of the last step on each lane, and of the last one that concerns all lanes.
    private var last: [NodeID: Int] = [:]
    private var lastForAll = -1
    /// The position of the last step in which each node has done more than to answer.
    private var lastDeed: [NodeID: Int] = [:]
    /// The position of the last step in which answers reach each node.
    private var lastAnswered: [NodeID: Int] = [:]
    /// The position of the step in which each message leaves, by the timeline index of its start.
    private var origins: [Int: Int] = [:]
    private let diagram: TimeDiagram

    /// The longest time between things that a node does in one go. Other programs send each message from its own thread.
    private static let instant = Interval.milliseconds(5)
    /// A message is late if it takes so many times as long as the fastest of its round, and this much more.
    private static let lateness = (factor: Int64(3), margin: Interval.milliseconds(10))

    init(_ diagram: TimeDiagram) {
        self.diagram = diagram
        var time: Instant?
        for (moment, point) in TimeSteps.points(of: diagram) where moment.index >= diagram.start {
            defer { time = max(time ?? moment.at, moment.at) }
            if join(point, at: moment) { continue }
            if let time { pass(moment.at - time) }
            append(point)
        }
        if let time { pass(diagram.now - time) }
    }

    /// Adds a step for a time without events, if it is long.
    private mutating func pass(_ length: Interval) {
        guard length > diagram.idleTime else { return }
        guard case .idle(let before)? = all.last else { return all.append(.idle(length)) }
        all[all.count - 1] = .idle(before + length)
    }

    private static func points(of diagram: TimeDiagram) -> [(moment: TimeDiagram.Moment, point: Point)] {
        var points: [(moment: TimeDiagram.Moment, point: Point)] = []
        func add(_ moment: TimeDiagram.Moment?, _ point: Point) {
            if let moment { points.append((moment: moment, point: point)) }
        }
        for lane in diagram.lanes {
            for phase in lane.markedPhases { add(phase.start, .other(.phase(lane.node, phase))) }
        }
        for arrow in diagram.arrows {
            add(arrow.start, .sent(arrow))
            add(arrow.end, .ended(arrow))
        }
        for call in diagram.calls {
            add(call.start, .other(.called(call)))
            add(call.end, .other(.returned(call)))
        }
        for mark in diagram.marks { add(mark.moment, .other(.mark(mark))) }
        return points.sorted { $0.moment.index < $1.moment.index }
    }

    // MARK: - A step of its own

    private mutating func append(_ point: Point) {
        switch point {
        case .sent(let arrow), .ended(let arrow):
            all.append(.round(Round(asker: arrow.isAnswer ? arrow.to : arrow.from)))
            add(point, toRoundAt: all.count - 1)
        case .other(.phase(let node, let phase)) where canPrecedeLatestRound(node):
            insertBeforeLatestRound(.phase(node, phase), of: node)
        case .other(let step):
            switch step {
            case .phase(let node, _): noteDeed(of: node, at: all.count)
            case .mark(let mark):
                if let node = mark.node { noteDeed(of: node, at: all.count) } else { lastForAll = all.count }
            case .called(let call), .returned(let call): if let node = call.node { noteDeed(of: node, at: all.count) }
            case .round, .idle: break
            }
            all.append(step)
        }
    }

    /// Whether the latest step is another node's round of which nothing has arrived yet. Two candidates that begin together
    /// then begin in the same column.
    private func canPrecedeLatestRound(_ node: NodeID) -> Bool {
        guard let latest = round(at: all.indices.last), latest.asker != node else { return false }
        return latest.ended.allSatisfy { $0.isLost } && latest.answers.isEmpty && latest.endedAnswers.isEmpty
    }

    private mutating func insertBeforeLatestRound(_ step: Step, of node: NodeID) {
        guard let latest = round(at: all.indices.last) else { return }
        let position = all.count - 1
        all.insert(step, at: position)
        noteDeed(of: node, at: position)
        if !latest.sent.isEmpty { noteDeed(of: latest.asker, at: position + 1) }
        for arrow in latest.sent { origins[arrow.start.index] = position + 1 }
    }

    private mutating func noteDeed(of node: NodeID, at position: Int) {
        (last[node], lastDeed[node]) = (position, position)
    }

    // MARK: - A part of a round

    private func round(at position: Int?) -> Round? {
        guard let position, position > lastForAll, case .round(let round) = all[position] else { return nil }
        return round
    }

    /// Adds a point to an earlier round. Returns false if it belongs to none.
    private mutating func join(_ point: Point, at moment: TimeDiagram.Moment) -> Bool {
        let position: Int? =
            switch point {
            case .sent(let arrow): arrow.isAnswer ? roundFor(answer: arrow) : roundFor(copy: arrow)
            case .ended(let arrow): roundFor(endOf: arrow)
            case .other(.phase(let node, let phase))
            where phase.role == .follower && lastAnswered[node] ?? -1 < last[node] ?? -1:
                unansweredRound(of: node, at: moment, within: TimeSteps.instant)
            case .other(.mark(let mark)):
                mark.node.flatMap { unansweredRound(of: $0, at: moment, within: TimeSteps.instant) }
            case .other: nil
            }
        if let position { add(point, toRoundAt: position) }
        return position != nil
    }

    private mutating func add(_ point: Point, toRoundAt position: Int) {
        guard case .round(var round) = all[position] else { return }
        switch point {
        case .sent(let arrow):
            if arrow.isAnswer { round.answers.append(arrow) } else { round.sent.append(arrow) }
            origins[arrow.start.index] = position
            if !arrow.isAnswer { noteDeed(of: arrow.from, at: position) } else { last[arrow.from] = position }
        case .ended(let arrow):
            if arrow.isAnswer { round.endedAnswers.append(arrow) } else { round.ended.append(arrow) }
            guard !arrow.isLost else { break }
            if arrow.isAnswer {
                lastAnswered[arrow.to] = max(position, lastAnswered[arrow.to] ?? -1)
            } else {
                last[arrow.to] = position
            }
        case .other(.phase(let node, let phase)):
            round.phases.append(phase.start)
            noteDeed(of: node, at: position)
        case .other(.mark(let mark)): round.marks.append(mark)
        case .other: break
        }
        all[position] = .round(round)
    }

    /// Returns the round in which the sender has just sent the same to another node.
    private func roundFor(copy arrow: Arrow) -> Int? {
        guard let round = round(at: last[arrow.from]), round.asker == arrow.from, let first = round.sent.first else {
            return nil
        }
        let isSame = arrow.words == first.words && arrow.term == first.term
        let isAnswered = lastAnswered[arrow.from] ?? -1 >= last[arrow.from] ?? -1
        let isInOneGo = arrow.start.at - first.start.at < TimeSteps.instant && !isAnswered
        return isSame && isInOneGo && !round.sent.contains { $0.to == arrow.to } ? last[arrow.from] : nil
    }

    /// Returns the round whose request is the last thing on a node's lane.
    private func unansweredRound(of node: NodeID, at moment: TimeDiagram.Moment, within time: Interval) -> Int? {
        guard let round = round(at: last[node]), let arrival = round.ended.first(where: { $0.to == node })?.end else {
            return nil
        }
        return moment.at - arrival.at <= time && !round.answers.contains { $0.from == node } ? last[node] : nil
    }

    private func roundFor(answer: Arrow) -> Int? {
        let position = unansweredRound(of: answer.from, at: answer.start, within: diagram.idleTime)
        if round(at: position)?.asker == answer.to { return position }
        // Answers without a request of their own share a stroke, too.
        guard let latest = round(at: all.indices.last), latest.asker == answer.to, let first = latest.answers.first
        else { return nil }
        let isFree = latest.sent.isEmpty && latest.ended.isEmpty && last[answer.from] != all.indices.last
        return isFree && answer.start.at - first.start.at <= diagram.idleTime ? all.indices.last : nil
    }

    private func roundFor(endOf arrow: Arrow) -> Int? {
        if let origin = origins[arrow.start.index], let own = round(at: origin), isPrompt(arrow, in: own, at: origin) {
            if arrow.isLost || keepsOrder(arrow, in: own, at: origin) { return origin }
        }
        // Late messages of one round share a stroke.
        guard let latest = round(at: all.indices.last), latest.sent.isEmpty,
            let other = arrow.isAnswer ? latest.endedAnswers.first : latest.ended.first
        else { return nil }
        let isTogether = (arrow.end?.at ?? .zero) - (other.end?.at ?? .zero) <= diagram.idleTime
        if arrow.isAnswer { return isTogether && latest.asker == arrow.to ? all.indices.last : nil }
        return isTogether && origins[other.start.index] == origins[arrow.start.index] ? all.indices.last : nil
    }

    private func keepsOrder(_ arrow: Arrow, in round: Round, at position: Int) -> Bool {
        guard arrow.isAnswer else { return last[arrow.to] ?? -1 < position }
        guard lastAnswered[arrow.to] ?? -1 <= position else { return false }
        return lastDeed[arrow.to] ?? -1 <= position || isSurplus(arrow, in: round)
    }

    private func isPrompt(_ arrow: Arrow, in round: Round, at position: Int) -> Bool {
        let others = (arrow.isAnswer ? round.endedAnswers : round.ended).filter { !$0.isLost }
        guard let fastest = others.map({ $0.duration }).min() else {
            return position == all.count - 1 || arrow.duration <= diagram.idleTime
        }
        return arrow.duration <= fastest * TimeSteps.lateness.factor + TimeSteps.lateness.margin
    }

    /// Whether an answer comes after a majority has said yes, and names no later term.
    private func isSurplus(_ arrow: Arrow, in round: Round) -> Bool {
        let agreeing = 1 + round.endedAnswers.count { !$0.isLost && !$0.isRefusal }
        let mayDepose = arrow.isRefusal && arrow.term > round.sent.first?.term ?? .zero
        // The answers for a read have no tally.
        let hadMajority = arrow.tally?.hadMajority ?? (2 * agreeing > diagram.lanes.count)
        return !mayDepose && hadMajority
    }
}

extension TimeDiagram.Arrow {
    fileprivate var duration: Interval { (end?.at ?? start.at) - start.at }
}

extension TimeDiagram.Lane {
    /// The phases without those in which a follower only enters another term.
    var markedPhases: [TimeDiagram.Phase] {
        phases.indices.filter { $0 == 0 || phases[$0].role != .follower || phases[$0 - 1].role != .follower }.map {
            phases[$0]
        }
    }
}

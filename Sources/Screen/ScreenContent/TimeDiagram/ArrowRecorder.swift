import Explanations
import RaftCore
import RaftEvents

/// Chooses the messages of the time diagram. A heartbeat, its answer, and a repetition of the message before are left
/// out, unless they change something, or are the first to be lost on their link.
struct ArrowRecorder: Sendable {
    private typealias Arrow = TimeDiagram.Arrow

    /// One direction between two nodes.
    private struct Link: Sendable {
        /// The content of the last message of each kind that isn't routine.
        var contents: [RecordedMessage.Kind: Content] = [:]
        var isLosing = false
        /// True if a request that is shown has arrived, and no answer to it is shown yet.
        var isAnswerDue = false
        /// The last message that has arrived, if it isn't shown.
        var hidden: Arrow?
        /// The highest index that was acknowledged in the latest term.
        var match = LogPosition.zero
        /// The reason for the sender's next refusal.
        var refusal: String?
        /// The round of read confirmation that the next heartbeat or answer carries.
        var round: ReadRound?
    }

    /// The fields that distinguish a new message from a repeated one.
    private struct Content: Hashable, Sendable {
        let term: Term
        let position: LogPosition?
        let context: UInt64?
        let isPreVote: Bool?
        let words: [String]
    }

    private var arrows: [Arrow] = []
    private var underway: [UInt64: (arrow: Arrow, isShown: Bool, message: RecordedMessage)] = [:]
    private var answers = AnswerCount()
    private var links: [ClusterState.LinkID: Link] = [:]

    /// The number of messages on their way at which all are forgotten, because their ends must have been dropped.
    private static let underwayMax = 4_096

    private subscript(from: NodeID, to: NodeID) -> Link {
        get { links[ClusterState.LinkID(from: from, to: to)] ?? Link() }
        set { links[ClusterState.LinkID(from: from, to: to)] = newValue }
    }

    func isShown(_ number: UInt64) -> Bool { underway[number]?.isShown == true }

    /// Returns the last messages that were known to matter by the event at `index`, as they were then.
    func latest(_ count: Int, upTo index: Int) -> [TimeDiagram.Arrow] {
        arrows.reversed().lazy.filter { $0.shownFrom <= index }.prefix(count).reversed().map { arrow in
            guard let end = arrow.end, end.index > index else { return arrow }
            var earlier = arrow
            earlier.end = nil
            earlier.isLost = false
            earlier.tally = nil
            return earlier
        }
    }

    mutating func forget(before first: Int) { arrows.removeFirst(arrows.prefix { $0.start.index < first }.count) }

    mutating func apply(_ event: Event, at moment: TimeDiagram.Moment, given state: ClusterState) {
        switch event.kind {
        case .began:
            links = [:]
            underway = [:]
            answers = AnswerCount()
        case .sent(let sent): send(sent, at: moment, given: state)
        case .delivered(let delivered): end(delivered.number, isLost: false, at: moment, given: state)
        case .lost(let lost): end(lost.number, isLost: true, at: moment, given: state)
        case .node(let node, let term, .raft(let report)): note(report, of: node, in: term, at: moment)
        default: break
        }
    }

    private mutating func note(_ report: Observation, of node: NodeID, in term: Term, at moment: TimeDiagram.Moment) {
        switch report {
        case .termChanged(let change): if let peer = change.peer { reveal(from: peer, to: node, at: moment) }
        case .roleChanged(let change): if let peer = change.peer { reveal(from: peer, to: node, at: moment) }
        case .voteCast(let cast) where cast.reason != nil:
            self[node, cast.candidate].refusal = cast.reasonInWords(of: node, in: term)
        case .appendRejected(let rejected):
            self[node, rejected.leader].refusal = rejected.reasonInWords(of: node, in: term)
        case .readRound(let step) where step.peer == nil && !step.isConfirmed:
            for link in links.keys where link.from == node || link.to == node { links[link]?.round = step.round }
        default: break
        }
    }

    private mutating func send(_ sent: MessageSent, at moment: TimeDiagram.Moment, given state: ClusterState) {
        let message = sent.message
        var link = self[message.from, message.to]
        var words = MessageWording(message, in: state).diagramWords
        var isShown = false
        if message.isRejection, let reason = link.refusal {
            words = ["no: \(reason)", "no"]
            link.refusal = nil
        }
        if !message.isRoutine, !message.isHeartbeat, message.kind != .snapshotResponse {
            let content = Content(
                term: message.term, position: message.previous ?? message.last,
                context: message.context, isPreVote: message.isPreVote, words: words)
            isShown = link.contents.updateValue(content, forKey: message.kind) != content
        } else if let match = message.match, LogPosition(term: message.term, index: match) > link.match, match > .zero {
            link.match = LogPosition(term: message.term, index: match)
            isShown = true
        } else if let round = link.round, message.round ?? .zero >= round {
            words = message.isFromLeader ? MessageWording.readQuestion : ["yes"]
            link.round = nil
            isShown = true
        }
        self[message.from, message.to] = link
        // A question for a pre-vote names a term that hasn't begun.
        let isAhead = message.kind == .voteRequest && message.isPreVote == true && message.term > .zero
        let arrow = Arrow(
            number: sent.number, from: message.from, to: message.to,
            term: isAhead ? Term(message.term.rawValue - 1) : message.term, isAnswer: message.isAnswer,
            isRefusal: message.isRejection || message.isGranted == false, words: words, start: moment)
        if underway.count >= ArrowRecorder.underwayMax { underway = [:] }
        underway[sent.number] = (arrow, isShown, message)
        answers.noteSending(of: message, at: moment.at)
        guard isShown else { return }
        if message.isAnswer {
            // An answer needs its request.
            if !self[message.to, message.from].isAnswerDue { reveal(from: message.to, to: message.from, at: moment) }
            self[message.to, message.from].isAnswerDue = false
        }
        show(arrow, at: moment)
    }

    private mutating func end(_ number: UInt64, isLost: Bool, at moment: TimeDiagram.Moment, given state: ClusterState)
    {
        guard let (sent, isShown, message) = underway.removeValue(forKey: number) else { return }
        var arrow = sent
        arrow.end = moment
        arrow.isLost = isLost
        if !isLost, arrow.isAnswer { arrow.tally = answers.count(message, in: state) }
        var link = self[arrow.from, arrow.to]
        let isNews = isLost != link.isLosing && (isLost || link.contents.values.contains { $0.words == arrow.words })
        if isShown, let index = arrows.lastIndex(where: { $0.number == number }) {
            arrows[index].end = moment
            arrows[index].isLost = isLost
            arrows[index].tally = arrow.tally
        } else if isNews {
            show(arrow, at: moment)
        }
        link.isLosing = isLost
        if !isLost {
            link.hidden = isShown || isNews ? nil : arrow
            if isShown || isNews, !arrow.isAnswer { link.isAnswerDue = true }
        }
        self[arrow.from, arrow.to] = link
    }

    /// Shows the last message that has arrived on a link, because it has had an effect.
    private mutating func reveal(from: NodeID, to: NodeID, at moment: TimeDiagram.Moment) {
        guard let arrow = self[from, to].hidden else { return }
        self[from, to].hidden = nil
        self[from, to].isAnswerDue = !arrow.isAnswer
        show(arrow, at: moment)
    }

    private mutating func show(_ arrow: Arrow, at moment: TimeDiagram.Moment) {
        var arrow = arrow
        arrow.shownFrom = moment.index
        let place = arrows.lastIndex { $0.start.index < arrow.start.index }.map { $0 + 1 } ?? 0
        arrows.insert(arrow, at: place)
    }
}

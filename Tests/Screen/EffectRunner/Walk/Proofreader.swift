import Canvas
import DashboardState
import Drawing
import Futures
import KeyValue
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport

/// Reads the characters on the screen, and compares their English with the events up to the moment that they show.
struct Proofreader {
    private let moment: Moment
    private let picture: Picture
    private let rows: [String]
    private let events: [Event]

    /// - Parameter screen: A screen on which nothing covers the picture.
    init(_ screen: String, at moment: Moment, after events: [Event]) {
        self.moment = moment
        self.events = events
        picture = moment.picture
        rows = screen.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    }

    private var state: ClusterState { moment.clusterState }
    private var sentence: String { picture.headline.claims.map(\.text).joined(separator: " ") }

    var flaws: [String] {
        [firstLine, numbers, words, board].flatMap { checks in checks.filter { $0.value }.map { $0.key } }
    }

    /// Flaws, each with whether the screen has it.
    private typealias Checks = KeyValuePairs<String, Bool>

    private func observed<Value>(_ value: (NodeID, Term, Observation) -> Value?) -> [Value] {
        events.compactMap {
            if case .node(let id, let term, .raft(let seen)) = $0.kind { value(id, term, seen) } else { nil }
        }
    }

    private func node(_ digit: Substring) -> NodeState? { Int(digit).flatMap { state[NodeID($0)] } }

    private var highestTerm: Term {
        events.reduce(.zero) { if case .node(_, let term, _) = $1.kind { max($0, term) } else { $0 } }
    }

    private var firstLine: Checks {
        let commit = observed { if case .committed(let committed) = $2 { committed.to } else { nil } }.max() ?? .zero
        let won = observed { if case .roleChanged(let change) = $2, change.role == .leader { $1 } else { nil } }.max()
        let shown = rows[0].firstMatch(of: /term (\d+)\W+commit (\d+)\s/)
        let leader = rows[0].firstMatch(of: /leader n(\d)/).flatMap { node($0.1) }
        return [
            "the first line has another term than its leader's, or else the highest":
                shown?.1 != "\(rows[0].contains("★") ? state.leaders.map(\.term).max() ?? .zero : highestTerm)",
            "the first line lacks the highest commit index": shown?.2 != "\(commit)",
            "a replaced leader heads the first line": leader.map { $0.term < won ?? .zero } ?? false,
            "the first line is cut": rows[0].contains("…"),
        ]
    }

    private var timeline: String {
        var canvas = Canvas(Size(rows: 1, columns: moment.size.columns))
        TimelineBar(moment).draw(row: 0, on: &canvas)
        return canvas.text
    }

    private var numbers: Checks {
        let terms = timeline.split { !$0.isNumber }.compactMap { UInt64($0) }
        return [
            "the timeline runs terms together": !moment.isPast && terms.contains { $0 > highestTerm.rawValue },
            "a number is cut short": rows.contains { $0.contains("…") && $0.contains(/\d…(?!\d)/) },
            "a remark touches a commit index": rows.contains { $0.contains("Index") && $0.contains(/Index \d+ \d/) },
        ]
    }

    private var words: Checks {
        let text =
            sentence
            + (moment.hasConsole && !moment.isPast
                ? moment.run.consoleEntries.map(\.detail).joined(separator: ".") : "")
        let unreaching = text.firstMatch(of: /n(\d) [^.]*?(?:reaches no|can't reach a) majority/).flatMap { node($0.1) }
        return [
            "the newest line of the history is out of sight": hidesNewestLine,
            "a node is said to reach no majority, but its messages do": unreaching.map(reachesMajority) ?? false,
            "a node that refused nothing is given as a reason": blamesBystander,
            "the past shows a later line as its own": moment.history.lines.contains {
                $0.index > moment.run.shownIndex
            },
        ]
    }

    private var hidesNewestLine: Bool {
        guard let line = moment.history.lines.last, moment.layout.hasHistory else { return false }
        guard moment.run.viewport.chosenLine == nil else { return false }
        let sign = HistoryPainter.sign(of: moment.history.tone(of: line)).text
        let start = "\(line.time) \(sign) \(moment.history.text(of: line).prefix { $0 != " " })"
        // A long answer in the console covers it. So does a notice, a node's keys or a lesson's last answer, if it has
        // only one row.
        let hasRival =
            !moment.run.notice.text.isEmpty || moment.run.showsNodeActions
            || moment.isFrozen && moment.answerOfLesson != nil
        let sharesRow = moment.layout.strip.size.rows == 1 && hasRival
        return !rows.contains { $0.contains(start) } && !moment.hasConsole && !sharesRow
    }

    private func reachesMajority(_ sender: NodeState) -> Bool {
        let reached = state.workingNodes.filter { !state.link(from: sender.id, to: $0).isCut }
        return sender.members == state.members && state.members.isMajority(NodeSet(reached))
    }

    private var blamesBystander: Bool {
        guard case .waitsForUser(let defeat?, _)? = picture.headline.claims.first else { return false }
        let refusers: [NodeID] = observed { voter, _, observation in
            guard case .voteCast(let cast) = observation, !cast.isGranted else { return nil }
            return cast.candidate == defeat.candidate && cast.forTerm == defeat.term ? voter : nil
        }
        return !defeat.refusers.allSatisfy(refusers.contains)
    }

    private var board: Checks {
        guard let activeLesson = moment.activeLesson, let typed = activeLesson.typed, activeLesson.ending != nil else {
            return [:]
        }
        let last = typed.given.logs.joined().max() ?? .zero
        let isNoop = picture.logs.rows.flatMap(\.cells).contains {
            if case .entry(let entry) = $0 { entry.term <= last && entry.words == "no-op" } else { false }
        }
        let spoken =
            (rows.prefix(2) + moment.historyLines.suffix(1)).filter { !$0.contains(/[gs]et\s/) }
            + (moment.run.notice.isTrouble || moment.run.notice.text.hasPrefix("set ") ? [] : [moment.run.notice.text])
        return [
            "a typed entry is called no-op": isNoop,
            "a node lacks its typed name": moment.run.names.keys.contains { id in
                spoken.contains { $0.contains("\(id)") && !$0.contains("\(id) S") && !$0.contains("←n") }
            },
            "the board's unseen history has left marks": activeLesson.interference == .none && timeline.contains("■"),
            "the marks and the label are about different requests": picture.messages.contains(where: isMarkedElsewhere),
        ]
    }

    private func isMarkedElsewhere(_ message: Picture.Message) -> Bool {
        guard message.isLatest, let previous = state.inFlight[message.number]?.sent.message.previous,
            !picture.messages.contains(where: { $0.number > message.number && [$0.from, $0.to].contains(message.to) }),
            let repair = picture.logs.rows.first(where: { $0.node == message.to })?.repair,
            repair.leader == message.from
        else { return false }
        return repair.check.map { $0.index != previous.index } ?? false
    }
}

import KeyValue
import RaftAudit
import RaftCore
import RaftEvents

/// The parts of the time diagram and the nodes' decisions, for the events around the moment on the screen. It exists only
/// while a view needs it.
package struct DiagramLog: Sendable {
    /// A step in which a node has decided something that isn't routine.
    package struct Decision: Hashable, Sendable {
        package let index: Int
        package let node: NodeID
    }

    /// The timeline indices of the first event and of the next one.
    package let startIndex: Int
    package private(set) var endIndex: Int
    package private(set) var decisions: [Decision] = []
    /// The nodes' state. Messages and writes to the stores aren't applied to it.
    private var state: ClusterState
    private var arrows = ArrowRecorder()
    private var phases: [NodeID: [TimeDiagram.Phase]] = [:]
    private var marks: [TimeDiagram.Mark] = []
    private var calls: [TimeDiagram.Call] = []
    /// The timeline indices at which a new cluster began.
    private var beginnings: [Int] = []
    /// The rules that have a mark since the settings last changed.
    private var skippedRules: Set<String> = []

    /// The time of each node's last change of term, until it reports its role in that term.
    private var termChanges: [NodeID: Instant] = [:]

    /// The time of the last `timer` command, until the next election is won. Votes are labelled with the time since then.
    private var stopwatch: Instant?

    /// The number of messages, of marks and of calls in a diagram. They fill the widest screen.
    private static let partsMax = 400

    /// Begins with the state after the event at `index`.
    package init(after index: Int, _ state: ClusterState) {
        startIndex = index + 1
        endIndex = startIndex
        self.state = state
        for node in state.nodes { notePhase(of: node.id, at: TimeDiagram.Moment(index: index, at: state.now)) }
    }

    /// Leaves out events that change nothing, up to the one at `index`. `state` is the cluster's state before that one.
    package mutating func skip(to index: Int, _ state: ClusterState) {
        endIndex = index
        self.state = state
    }

    /// Adds the events that are new in `events`, and forgets what is older than they are.
    package mutating func catchUp(with events: EventWindow, findings: [Finding]) {
        var broken: [UInt64: Property] = [:]
        for finding in findings.reversed() { broken[finding.sequence] = finding.property }
        while endIndex < events.indices.upperBound {
            let event = events[endIndex]
            let moment = TimeDiagram.Moment(index: endIndex, at: event.at)
            apply(event, at: moment)
            if let property = broken[event.sequence], !event.isClock {
                mark(["BROKEN: \(property.title)", "BROKEN"], isFault: true, at: moment)
            }
            endIndex += 1
        }
        forget(before: events.indices.lowerBound)
    }

    private mutating func apply(_ event: Event, at moment: TimeDiagram.Moment) {
        arrows.apply(event, at: moment, given: state)
        markTime(of: event, at: moment)
        switch event.kind {
        case .sent(let sent):
            guard !state.shows(.decisions), arrows.isShown(sent.number) else { break }
            let message = sent.message
            if message.kind == .voteResponse || message.isAnswerToAppend {
                decisions.append(Decision(index: moment.index, node: message.from))
            }
        case .began:
            state.apply(event)
            beginnings.append(moment.index)
            skippedRules = []
            for node in state.nodes { notePhase(of: node.id, at: moment, isForced: true) }
        case .node(_, _, .applied): break
        case .node(let node, _, let nodeEvent):
            state.apply(event)
            notePhase(of: node, after: nodeEvent, at: moment)
            if case .raft(let report) = nodeEvent { note(report, of: node, at: moment) }
        case .settings: skippedRules = []
        case .command(let command) where command.isOnDiagram(in: state):
            mark(command.words(in: state), isFault: command.isFault || command.name == .rule, at: moment)
        case .printed(let printed) where printed.reportsFailure: mark(["the test fails"], isFault: true, at: moment)
        case .dropped where marks.last?.words != DiagramLog.gap: mark(DiagramLog.gap, isFault: false, at: moment)
        case .called(let call) where call.owner == .user:
            calls.append(
                TimeDiagram.Call(
                    number: call.call, client: call.client, isRead: call.request.isRead,
                    request: call.request.abridged.line, node: call.via, start: moment))
        case .returned(let answer) where answer.owner == .user: end(answer, at: moment)
        default: break
        }
    }

    private mutating func markTime(of event: Event, at moment: TimeDiagram.Moment) {
        if case .command(let command) = event.kind, command.name == .timer { stopwatch = event.at }
        guard let start = stopwatch, case .node(let node, _, .raft(let report)) = event.kind else { return }
        let deed: String
        switch report {
        case .voteCast(let cast) where cast.isGranted && !cast.isPreVote: deed = "votes \(cast.candidate)"
        case .roleChanged(let change) where change.role == .candidate: deed = "asks"
        case .roleChanged(let change) where change.role == .leader: (deed, stopwatch) = ("wins", nil)
        default: return
        }
        let time = "\((event.at - start).nanoseconds / 1_000_000) ms"
        mark(["\(deed) at \(time)", time], on: node, isFault: false, at: moment)
    }

    private static let gap = ["some events are missing", "gap"]

    private mutating func notePhase(of id: NodeID, after event: NodeEvent, at moment: TimeDiagram.Moment) {
        var start = moment
        switch event {
        case .raft(.termChanged): termChanges[id] = moment.at
        // A node reports its new term and its role in it one after the other. They are one phase.
        case .raft(.roleChanged):
            guard termChanges.removeValue(forKey: id) == moment.at else { break }
            start = phases[id]?.popLast()?.start ?? moment
        case .raft: break
        default: termChanges[id] = nil
        }
        notePhase(of: id, at: start)
    }

    private mutating func notePhase(of id: NodeID, at moment: TimeDiagram.Moment, isForced: Bool = false) {
        guard let node = state[id] else { return }
        // A node that ran before the cluster's first event isn't down: it only hasn't reported yet.
        let isYetToReport = !state.shows(.start) && node.standing == .down && node.term == .zero
        let role = isYetToReport ? .unknown : TimeDiagram.Role(node)
        let phase = TimeDiagram.Phase(start: moment, role: role, term: node.term)
        if let last = phases[id]?.last, last.role == phase.role, last.term == phase.term, !isForced { return }
        phases[id, default: []].append(phase)
    }

    private mutating func note(_ report: Observation, of node: NodeID, at moment: TimeDiagram.Moment) {
        switch report {
        case .committed(let committed) where state[node]?.role == .leader:
            mark(["commit \(committed.to)"], on: node, isFault: false, at: moment)
            return decisions.append(Decision(index: moment.index, node: node))
        case .heldBack(let held):
            let words = ["no commit: entry \(held.index) is of term \(held.entryTerm)"]
            mark(words, on: node, isFault: false, at: moment)
        case .truncated(let truncated):
            let indices = truncated.count > 1 ? "\(truncated.first) to \(truncated.last)" : "\(truncated.first)"
            let words = ["removes \(truncated.range.inWords)", "removes \(indices)"]
            mark(words, on: node, isFault: false, at: moment)
        case .skipped(let skipped):
            guard skippedRules.insert(skipped.rule).inserted else { break }
            mark(["SKIPS a rule"], on: node, isFault: true, at: moment)
        case .appended where state[node]?.role != .leader, .voteCast, .voteCounted, .appendRejected: break
        case .termChanged(let change) where change.peer != nil: break
        default: return
        }
        if state.shows(.decisions) { decisions.append(Decision(index: moment.index, node: node)) }
    }

    private mutating func mark(_ words: [String], on node: NodeID? = nil, isFault: Bool, at moment: TimeDiagram.Moment)
    {
        marks.append(TimeDiagram.Mark(node: node, words: words, isFault: isFault, moment: moment))
    }

    private mutating func end(_ answer: ClientReturn, at moment: TimeDiagram.Moment) {
        guard let index = calls.lastIndex(where: { $0.number == answer.call && $0.end == nil }) else { return }
        calls[index].end = moment
        calls[index].node = answer.node ?? calls[index].node
        calls[index].outcome = answer.result.outcome(isOfRead: calls[index].isRead)
    }

    private mutating func forget(before first: Int) {
        arrows.forget(before: first)
        decisions.removeFirst(decisions.prefix { $0.index < first }.count)
        marks.removeFirst(marks.prefix { $0.moment.index < first }.count)
        calls.removeFirst(calls.prefix { $0.start.index < first }.count)
        beginnings.removeAll { $0 < first }
        for (node, own) in phases where own.count > 1 && own[1].start.index < first {
            phases[node] = Array(own.dropFirst(own.prefix { $0.start.index < first }.count - 1))
        }
    }

    /// Returns the diagram that ends after the event at `index`. `state` is the cluster's state then.
    package func diagram(upTo index: Int, _ state: ClusterState, now: Instant, staleReads: [UInt64]) -> TimeDiagram {
        let shown = arrows.latest(DiagramLog.partsMax, upTo: index)
        let marks = Array(marks.prefix { $0.moment.index <= index }.suffix(DiagramLog.partsMax))
        let beginning = beginnings.last { $0 <= index } ?? 0
        let start = max(
            beginning, shown.count < DiagramLog.partsMax ? 0 : shown[0].start.index,
            marks.count < DiagramLog.partsMax ? 0 : marks[0].moment.index)
        let lanes = state.nodes.map { node in
            let past = (phases[node.id] ?? []).filter { $0.start.index >= beginning && $0.start.index <= index }
            let first = past.lastIndex { $0.start.index <= start } ?? 0
            return TimeDiagram.Lane(node: node.id, phases: Array(past[first...].suffix(DiagramLog.partsMax)))
        }
        let calls = calls.filter { $0.start.index >= beginning && $0.start.index <= index }
            .filter { $0.end?.index ?? .max >= start }.suffix(DiagramLog.partsMax)
        let heartbeat = state.settings?.heartbeat ?? .milliseconds(50)
        return TimeDiagram(
            lanes: lanes,
            // A message whose end is among the missing events is left out.
            arrows: shown.filter { $0.start.index >= start && ($0.end != nil || state.inFlight[$0.number] != nil) },
            marks: marks.filter { $0.moment.index >= start },
            calls: calls.map { $0.known(upTo: index, isStale: staleReads.contains($0.number)) }, start: start, now: now,
            idleTime: heartbeat * 2)
    }
}

extension TimeDiagram.Call {
    fileprivate func known(upTo index: Int, isStale: Bool) -> TimeDiagram.Call {
        var call = self
        if let end, end.index > index {
            call.end = nil
            call.outcome = .waiting
        }
        if isStale, case .answered(let answer) = call.outcome { call.outcome = .stale(answer) }
        return call
    }
}

extension TimeDiagram.Role {
    fileprivate init(_ node: NodeState) {
        self =
            switch node.standing {
            case .down: node.isUnseen ? .unknown : .down
            case .starting: .unknown
            case .halted: .halted
            case _ where node.isPaused: .paused
            case .leader: .leader
            case .candidate: .candidate
            case .follower, .precandidate, .learner: .follower
            }
    }
}

extension CommandDone {
    /// The command in the words of the history, if that has any, in several lengths.
    fileprivate func words(in state: ClusterState) -> [String] {
        if let label = news(in: state)?.label { return label.count > 1 ? label.dropLast() : label }
        return [text, text.count > 20 ? String(text.prefix { $0 != " " }) : text]
    }

    private func news(in state: ClusterState) -> FaultNews? {
        func nodes(_ references: [NodeReference]) -> NodeSet? {
            let found = references.compactMap { state.node($0) }
            return found.count == references.count && !found.isEmpty ? NodeSet(found) : nil
        }
        func stop(_ references: [NodeReference], _ how: CrashKind) -> FaultNews? {
            nodes(references).map { .stopped($0, how, wasLeader: $0 == state.leader.map { [$0.id] }) }
        }
        return switch command {
        case .nodes(.kill, let references): stop(references, .kill)
        case .nodes(.power, let references): stop(references, .power)
        case .nodes(.wipe, let references): stop(references, .wipe)
        case .nodes(.pause, let references): nodes(references).map { .paused($0) }
        case .isolate(let reference): state.node(reference).map { .isolated($0) }
        case .links(.heal, []): .healed
        default: nil
        }
    }

    /// Whether the command causes a fault, or changes links, members, disks or rules.
    fileprivate func isOnDiagram(in state: ClusterState) -> Bool {
        switch command {
        // A remark says that etcd replaces a member. On a cluster that runs already, it only says "done".
        case nil: state.shows(.messages)
        case .disk, .rule: true
        case .reset: false
        case let command?: command.isFault || command.has(.changesLinks) || command.has(.changesMembers)
        }
    }
}

extension Event {
    /// A replay's clock repeats the sequence number of the event before.
    fileprivate var isClock: Bool {
        switch kind {
        case .clock, .stepped: true
        default: false
        }
    }
}

import Basics
import KeyValue
import RaftCore
import RaftEvents

/// An event in one sentence, with the numbers that decided it and the section of the paper or thesis that it follows.
package struct Explanation: Hashable, Sendable {
    /// The nodes involved, starting with the one on which the event happened.
    package private(set) var nodes: [NodeID]
    /// What happened. The subject is the first of ``nodes`` and isn't part of the sentence.
    package let sentence: String
    /// The section that contains the rule, like `§5.4.1`.
    package let section: String?
    /// The event's importance. The screen's event log leaves out routine events (``Weight/background``).
    package fileprivate(set) var weight: Weight

    package enum Weight: Int, Hashable, Sendable, Comparable {
        /// Routine that happens all the time.
        case background
        /// A normal step.
        case normal
        /// A turning point, like an election or a fault.
        case important
        /// Something is broken.
        case alarming

        package static func < (left: Weight, right: Weight) -> Bool { left.rawValue < right.rawValue }
    }

    /// An explanation without a subject. `other` is the other node involved, if there is one.
    init(_ sentence: String, _ section: String? = nil, _ weight: Weight = .normal, with other: NodeID? = nil) {
        nodes = other.map { [$0] } ?? []
        (self.sentence, self.section, self.weight) = (sentence, section, weight)
    }

    fileprivate func of(_ node: NodeID) -> Explanation {
        var explanation = self
        explanation.nodes.insert(node, at: 0)
        return explanation
    }

    /// The whole sentence with its subject and section: `n4 doesn't vote for n2 in term 8: … (§5.4.1)`.
    package var line: String {
        let subject = nodes.first.map { "\($0) " } ?? ""
        return subject + sentence + (section.map { " (\($0))" } ?? "")
    }
}

extension Event {
    package var explanation: Explanation {
        var explanation = kind.explanation
        if isFrequent { explanation.weight = .background }
        return explanation
    }

    /// Whether the event is routine, and so frequent under load that creating its ``explanation`` would be most of the
    /// screen's work.
    package var isFrequent: Bool {
        switch kind {
        case .delivered, .node(_, _, .raft(.persisted)): true
        case .node(_, _, .applied(let applied)): !applied.isDuplicate
        case .called(let call): call.owner == .traffic
        case .returned(let answer): answer.owner == .traffic
        default: false
        }
    }
}

extension Event.Kind {
    fileprivate var explanation: Explanation {
        switch self {
        case .began(let began):
            Explanation(
                (began.running != nil ? "watching a running cluster of " : began.engine == nil ? "new cluster: " : "")
                    + began.nodes.of("node", "nodes")
                    + (began.engine.map { " of \($0)" } ?? (began.running == nil ? ", seed \(began.seed)" : "")), nil,
                .important)
        case .node(let node, let term, let event): event.explanation(on: node, term: term).of(node)
        case .sent(let sent): sent.message.explanation(number: sent.number).of(sent.message.from)
        case .delivered(let delivered):
            Explanation("receives #\(delivered.number) from \(delivered.from)", nil, .background, with: delivered.from)
                .of(delivered.to)
        case .lost(let lost): lost.explanation.of(lost.from)
        case .link(let state): state.explanation.of(state.from)
        case .clock(let rate): Explanation(RateText.sentence(of: rate), nil, .important)
        case .stepped(let step): step.explanation
        case .settings(let settings): Explanation(settings.sentence, nil, .important)
        case .load(let load):
            Explanation(
                load.map { "load on: \($0.clients.of("client", "clients")), \($0.rate) writes/s" } ?? "load off", nil,
                .important)
        case .called(let call): call.explanation
        case .attempted(let attempt):
            Explanation(
                "\(attempt.client) asks \(attempt.to)"
                    + (attempt.redirectedBy.map { ", to which \($0) has sent it" } ?? ""), nil, .background)
        case .returned(let answer):
            Explanation("\(answer.client): \(answer.result)", nil, answer.result.isOK ? .normal : .important)
        case .foreignWrite(let write):
            Explanation("another client changes \(Word.quoted(write.key)) (revision \(write.revision))")
        case .command(let command):
            Explanation("» \(command.text)" + (command.takesBack.map { ": reverts \($0)" } ?? ""), nil, .important)
        case .violation(let property, let sentence): Explanation("\(property): \(sentence)", nil, .alarming)
        case .printed(let printed):
            printed.node.map { Explanation("prints \(printed.line)", nil, .normal).of($0) }
                ?? Explanation("the test prints \(printed.line)")
        case .dropped(_, let reason?): Explanation("not understood: \(reason)", nil, .important)
        case .dropped(let count, nil):
            Explanation(count.of("event", "events") + " missing: too many at once, or not understood", nil, .important)
        }
    }
}

extension NodeEvent {
    func explanation(on node: NodeID, term: Term) -> Explanation {
        switch self {
        case .raft(let observation): observation.explanation(on: node, term: term)
        case .started(let started): Explanation(started.sentence(term), "§5.2", .important)
        case .stopped(let stopped): Explanation(stopped.sentence, nil, .important)
        case .unwiped: Explanation("has its old disk back", nil, .important)
        case .salvaged: Explanation("is the only member of a new cluster, which starts with its log", nil, .important)
        case .excluded(.removed): Explanation("learns that it was removed from the cluster", nil, .important)
        case .excluded(let reason?): Explanation("is kept out: \(reason.sentence(of: node))", nil, .alarming)
        case .excluded(nil): Explanation("is part of the cluster again", nil, .important)
        case .ignores(let peer):
            Explanation("ignores \(peer), whose disk is from a cluster that was founded separately", nil, .important)
        case .paused: Explanation("is paused: it doesn't answer", nil, .important)
        case .resumed: Explanation("resumes after its pause", nil, .important)
        case .timerHeld: Explanation("can't start an election: its timer is held", nil, .important)
        case .timerFreed: Explanation("can start elections again: its timer runs", nil, .important)
        case .disk(let condition): Explanation(condition.sentence, nil, .important)
        case .failed(let reason): Explanation("fails: \(reason)", nil, .alarming)
        case .hungUp(let reason): Explanation("closes a connection: \(reason)", nil, .important)
        case .applied(let applied): applied.explanation
        case .snapshot(let step): step.explanation
        case .reported(let report): report.explanation
        case .state: Explanation("reports its full state", nil, .background)
        }
    }
}

extension NodeStarted {
    fileprivate func sentence(_ term: Term) -> String {
        let count = log.reduce(0) { $0 + $1.count }
        if isSeenAgain == true {
            return "is reachable again: term \(term)" + (log.isEmpty ? "" : ", \(count.of("entry", "entries"))")
        }
        let snapshot = snapshot.map { "a snapshot up to \($0.index), " } ?? ""
        let disk =
            incarnation == .first
            ? "its disk" : count == 0 && self.snapshot == nil ? "an empty disk" : "its replaced disk"
        let repair = repairs.isEmpty ? "" : "; " + repairs.joined(separator: "; ")
        return "starts from \(disk): term \(term), \(snapshot)\(count.of("entry", "entries"))\(repair)"
    }
}

extension NodeStopped {
    fileprivate var sentence: String {
        if let unreachable, isUnseen == true { return "runs, but can't be watched: \(unreachable)" }
        if let unreachable { return "is unreachable, shown as down: \(unreachable)" }
        if hasLeft == true { return "stops: it was removed from the cluster" }
        return switch how {
        case .kill: "is killed: it loses its memory and keeps its disk"
        case .power: "loses power: writes that were not synced are lost"
        case .wipe: "loses its disk: term, vote and log are gone"
        }
    }
}

extension Applied {
    fileprivate var explanation: Explanation {
        guard let key else { return Explanation("applies entry \(index): no change", "§8", .background) }
        if isDuplicate {
            return Explanation(
                "skips entry \(index): write \(sequence ?? 0) of \(client ?? "a client") is already applied", "§8")
        }
        let effect = value.map { "= \(Word.quoted($0))" } ?? "deleted"
        return Explanation("applies entry \(index): \(Word.quoted(key)) \(effect)", "§5.3", .background)
    }
}

extension MessageLost {
    fileprivate var explanation: Explanation {
        let why =
            switch reason {
            case .cut: "the link is cut"
            case .chance: "random loss on the link"
            case .unreachable: "\(to) is unreachable"
            case .senderStopped: "\(from) stopped"
            case .full: "the queue to \(to) is full"
            case .dropped: "dropped by a command"
            }
        return Explanation("→ \(to) #\(number) is lost: \(why)", nil, .background, with: to)
    }
}

extension LinkState {
    fileprivate var explanation: Explanation {
        // The other faults of a cut link have no effect.
        guard !isCut else { return Explanation("→ \(to) is cut", nil, .background, with: to) }
        var words: [String] = []
        if isHeld { words.append("holds its messages") }
        if latencyMax > .zero { words.append("latency \(Interval.text(of: latencyMin, latencyMax))") }
        if loss > 0 { words.append("loss \(RateText.plain((loss * 1_000).rounded() / 10)) %") }
        return Explanation(
            "→ \(to) " + (words.isEmpty ? "works" : words.joined(separator: ", ")), nil, .background, with: to)
    }
}

extension ClientCall {
    fileprivate var explanation: Explanation {
        Explanation("\(client): \(request.line)" + (via.map { " via \($0)" } ?? "") + (isRetry ? " (retry)" : ""))
    }
}

extension ClockStepped {
    /// The effect of this step, in a sentence.
    package var sentence: String {
        guard let from else { return "nothing can happen: no timer runs, and no message can arrive" }
        guard let to, let message else { return "the clock advances to the next action of \(from)" }
        return "the clock advances until #\(message) from \(from) reaches \(to)"
    }

    fileprivate var explanation: Explanation { Explanation(sentence, nil, from == nil ? .important : .background) }
}

extension RateText {
    fileprivate static func sentence(of rate: Double) -> String {
        switch rate {
        case 0: "the clock is frozen"
        case 1: "the clock runs at normal speed"
        case ..<1: "the clock runs at \(text(of: rate)) of normal speed"
        default: "the clock runs at \(text(of: rate)) times normal speed"
        }
    }
}

extension SettingsChanged {
    fileprivate var sentence: String {
        let rules = rulesOff.isEmpty ? "all rules on" : "rules off: \(rulesOff.joined(separator: ", "))"
        let options = options.isEmpty ? "none" : options.joined(separator: ", ")
        let timeout = Interval.text(of: electionTimeout.first ?? .zero, electionTimeout.last ?? .zero)
        let snapshots = snapshotEvery.map { "snapshot every \($0.of("entry", "entries"))" } ?? "no snapshots"
        return "\(rules); options on: \(options); election timeout \(timeout), "
            + "heartbeat \(Interval.text(of: heartbeat, heartbeat)), \(snapshots)"
    }
}

extension DiskCondition {
    fileprivate var sentence: String {
        switch self {
        case .ok: "has a working disk again"
        case .stall: "has a stalled disk: no write completes"
        case .full: "has a full disk: writes fail"
        case .fail: "has a failing disk: writes fail"
        }
    }
}

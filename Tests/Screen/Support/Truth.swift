import Explanations
import KeyValue
import RaftEvents
import RaftStorage

@testable import ClusterTime
@testable import RaftCore
@testable import RaftReplica
@testable import RaftSimulator
@testable import ScreenContent

/// The state of the simulated nodes, read from their memory.
package struct Truth {
    let replicas: [NodeID: Replica]
    private let events: [Event]
    private let now: Instant
    /// The time at which a typed board was set up.
    private let start: Instant?

    package init(_ cluster: SimulatedCluster, events: [Event], start: Instant? = nil, at time: Instant? = nil) {
        self.start = start
        replicas = Dictionary(uniqueKeysWithValues: cluster.world.servers.map { ($0.id, $0.replica) })
        self.events = events
        now = time ?? cluster.now
    }

    /// Each node's term, log and faults.
    package var summary: [String] {
        let nodes = replicas.keys.sorted()
        return nodes.map { node in
            let memory = raft(node).map { "\($0.role.name) \($0.currentTerm) \($0.log.last) \($0.settings)" }
            return "\(memory ?? "down") \(isAwake(node)) \(nodes.filter { isCut(node, $0) })"
        }
    }

    func raft(_ node: NodeID) -> Raft? { replicas[node]?.memory.node?.raft }

    func isAwake(_ node: NodeID) -> Bool { raft(node) != nil && replicas[node]?.memory.isPaused == false }

    func isCut(_ from: NodeID, _ to: NodeID) -> Bool { replicas[from]?.links[to].isCut == true }

    func leads(_ node: NodeID, _ term: Term) -> Bool {
        raft(node)?.role.name == .leader && raft(node)?.currentTerm == term
    }

    /// The latest term in which a node was elected.
    var latestLedTerm: Term {
        // Without `stepDownOnLaterTerm`, a node also leads terms in which it wasn't elected.
        events.reduce(leaders.map(\.currentTerm).max() ?? .zero) { latest, event in
            guard case .node(_, let term, .raft(.roleChanged(let change))) = event.kind, change.role == .leader else {
                return latest
            }
            return max(latest, term)
        }
    }

    var leaders: [Raft] {
        replicas.keys.compactMap(raft).filter { $0.role.name == .leader && $0.violation == nil }
    }

    /// The configurations that running nodes have. An observer must use one of them.
    var configurations: [Configuration] {
        let logged = events.compactMap { event -> Configuration? in
            switch event.kind {
            case .node(_, _, .raft(.configured(let configured))): configured.members
            case .node(_, _, .started(let started)): started.members
            default: nil
            }
        }
        let known = replicas.values.map { $0.memory.node?.raft.configuration ?? $0.identity.configuration }
        // The disk of a node that is down may have any that was logged.
        return known + (replicas.keys.allSatisfy { raft($0) != nil } ? [] : logged)
    }

    func working(_ members: Configuration) -> NodeSet {
        let working = members.electorate.filter { node in
            guard let raft = raft(node), isAwake(node), raft.violation == nil, replicas[node]?.disk == .ok else {
                return false
            }
            return raft.incarnation == members.incarnation(of: node) || !raft.settings.rules[.rememberIdentity]
        }
        return NodeSet(working)
    }

    func reachesMajority(_ node: NodeID) -> Bool {
        guard let leader = raft(node) else { return false }
        let reached = working(leader.configuration).filter { other in
            areLinked(node, other) && replicas[other]?.term ?? .zero <= leader.currentTerm
        }
        return leader.configuration.isMajority(NodeSet(reached))
    }

    func copies(of index: LogIndex, _ leader: Raft) -> NodeSet {
        guard case .leader(let leadership) = leader.role else { return [] }
        let followers = leadership.peers.filter {
            $0.match >= index && $0.incarnation == leader.configuration.incarnation(of: $0.peer)
        }
        let nodes = followers.map(\.peer) + (leader.durableIndex >= index ? [leader.id] : [])
        return NodeSet(nodes).intersection(leader.configuration.electorate)
    }

    package func falsehoods(in picture: Picture) -> [String] {
        var wrong = picture.cards.filter { !holds($0) }.map { "\($0)" }
        wrong += picture.logs.rows.filter { !holds($0, picture.logs) }.map { "\($0)" }
        wrong += picture.sides.filter { !picture.isPreview && !holds($0) }.map { "\($0)" }
        wrong += picture.links.filter { !picture.isPreview && !holds($0) }.map { "\($0)" }
        wrong += picture.messages.filter { !holds($0) }.map { "\($0)" }
        wrong += picture.headline.claims.filter { !holds($0, picture) }.map(\.text)
        let commits = events.map { event -> LogIndex in
            if case .node(_, _, .raft(.committed(let committed))) = event.kind { committed.to } else { .zero }
        }
        if picture.logs.committed != commits.max() ?? .zero {
            wrong.append("committed up to \(picture.logs.committed)")
        }
        return wrong
    }

    // MARK: - Cards and logs

    private func holds(_ card: Picture.Card) -> Bool {
        guard let raft = raft(card.id) else { return [.down, .removed, .starting].contains(card.role) }
        let members = raft.configuration
        let role: Picture.Role =
            switch raft.role.name {
            case _ where !isAwake(card.id): .paused
            case _ where raft.violation != nil: .halted
            case .leader: .leader
            case .candidate: .candidate
            case .follower, .precandidate:
                members.learners.contains(card.id) ? .learner : members.contains(card.id) ? .follower : .outsider
            }
        let isMissed = card.missedTerm.map { term in
            term > raft.currentTerm && term == latestLedTerm
        }
        let share = raft.electionTimer.map {
            Double(($0.deadline - now).nanoseconds) / Double(card.timerLength.nanoseconds)
        }
        // A node that gets shorter timeouts restarts its timer without an event.
        let isShortened = card.timerLength > raft.settings.timing.electionTimeout.upperBound
        guard card.last == raft.log.lastIndex, card.commit == raft.commitIndex else { return false }
        return card.role == role && card.term == raft.currentTerm && isMissed != false
            && (card.timer == nil || isShortened || role == .leader && raft.settings.options.lease
                || card.timer == share.map { min(1, max(0, $0)) })
            && [card.fact, card.condition].allSatisfy { $0.map { holds($0, of: raft) } ?? true }
    }

    private func holds(_ fact: Picture.Fact, of raft: Raft) -> Bool {
        switch fact {
        case .heard(let tally):
            if let start, now - start <= raft.settings.timing.heartbeat * 2 {
                return tally.counts(tally.yes, in: raft.configuration)
            }
            // A node that was paused reads its messages when it resumes.
            let recent = events.reversed().prefix { event in
                if case .node(raft.id, _, .started) = event.kind {
                    false
                } else {
                    now - event.at <= raft.settings.timing.heartbeat * 2
                }
            }
            guard !recent.contains(where: { $0.kind == .node(raft.id, raft.currentTerm, .resumed) }) else {
                return true
            }
            // Once a node has answered with a new disk, its earlier answers no longer count.
            var wiped = NodeSet()
            // A message of an earlier term says nothing about this leader's contact with its sender.
            let senders = recent.compactMap { event -> NodeID? in
                guard case .delivered(let delivered) = event.kind, delivered.to == raft.id,
                    let message = message(numbered: delivered.number)
                else { return nil }
                if !raft.isCounted(message.from, message.incarnation) { wiped.insert(message.from) }
                let isCounted = !wiped.contains(message.from)
                return message.term >= raft.currentTerm && message.isPreVote != true && isCounted ? delivered.from : nil
            }
            return tally.counts(NodeSet(senders).with(raft.id), in: raft.configuration)
        case .votes(let tally): return raft.role.name == .candidate && isBallot(tally, of: raft)
        case .asks(let tally): return raft.role.name == .precandidate && isBallot(tally, of: raft)
        case .confirmed(let tally): return isRound(tally, of: raft)
        case .copies(let tally):
            return tally.counts(copies(of: raft.log.lastIndex, raft), in: raft.configuration)
                && raft.commitIndex < raft.log.lastIndex
        case .handsOver(let target):
            return if case .leader(let leadership) = raft.role { leadership.transfer?.target == target } else { false }
        case .votedFor(let candidate): return raft.votedFor == candidate
        case .refused(let candidate):
            return raft.votedFor == nil
                && events.contains { event in
                    guard case .sent(let sent) = event.kind else { return false }
                    return (sent.message.kind, sent.message.from, sent.message.term) == (
                        .voteRequest, candidate, raft.currentTerm
                    )
                }
        case .follows(let leader): return raft.leader == leader
        case .mayNotVote: return raft.configuration.incarnation(of: raft.id) != raft.incarnation
        case .disk(let condition): return replicas[raft.id]?.disk == condition
        case .excluded(let reason): return replicas[raft.id]?.exclusion == reason
        case .pausedAs(let role): return raft.role.name == role
        case .timerHeld: return replicas[raft.id]?.isTimerHeld == true
        case .silent, .timerUnknown, .wiped, .failed: return false
        }
    }

    private func holds(_ row: Picture.Row, _ logs: Picture.Logs) -> Bool {
        guard let node = replicas[row.node]?.memory.node else {
            let isFilled = row.cells.contains { if case .entry(let entry) = $0 { entry.isCommitted } else { false } }
            return row.commit == nil && row.store == nil && !isFilled
        }
        let raft = node.raft
        if logs.isSteady {
            let areValuesTrue = zip(logs.keys, row.store?.values ?? []).allSatisfy { key, value in
                node.machine.store[Array(key.name.utf8)].map { Word.shown($0) } ?? "–" == value.text
            }
            return areValuesTrue && row.last == raft.log.lastIndex && row.commit == raft.commitIndex
                && row.cells[0].entry?.term ?? .zero == raft.log.last.term
                && row.remark.map { holds($0, of: raft) } == true
        }
        let areCellsTrue = zip(logs.columns, row.cells).allSatisfy { column, cell in
            switch cell {
            case .empty: return column.index > raft.log.lastIndex
            case .compacted: return column.last < raft.log.firstIndex
            case .unknown, .mixed: return false
            case .entry(let band) where band.kind == .band:
                return raft.log.term(at: column.index) == band.firstTerm && raft.log.term(at: column.last) == band.term
                    && (band.isCommitted ? column.last <= raft.commitIndex : column.index > raft.commitIndex)
            case .entry(let shown):
                guard raft.log.term(at: column.index) == shown.term,
                    let entry = raft.log.entries(from: column.index, maxCount: 1).first
                else { return false }
                // A write without a session can't be a retry.
                let write = ObservedEntry(entry).command.flatMap { $0.client.isEmpty ? nil : $0 }
                let first = raft.log.entries(from: raft.log.firstIndex).firstIndex {
                    ObservedEntry($0).command.map { $0.client == write?.client && $0.sequence == write?.sequence }
                        ?? false
                }
                let isRetry = first.map { raft.log.firstIndex.advanced(by: $0) < column.index } ?? false
                // The first entry of a write may be in the snapshot.
                let mayBeRetry = isRetry || write != nil && raft.log.firstIndex > LogIndex(1)
                let words =
                    entry.payload == .noop && shown.words.isEmpty && wasNoopOff ? "" : ObservedEntry(entry).words
                // A node that starts reports the content of only its latest entries.
                let isOld = shown.words == "?" && column.index.distance(to: raft.log.lastIndex) > 32
                let hasFailed = shown.words == Picture.Entry.failureSign + words && words.contains(/^nx |→|[+-]\d+$/)
                let isNamed = isOld || (shown.words == words || hasFailed) && (!isRetry || !areAllRulesKept)
                return (shown.words.hasPrefix("retry: ") ? mayBeRetry : isNamed)
                    && shown.isCommitted == (column.index <= raft.commitIndex)
            }
        }
        let store = node.machine.store
        let pairs = (store.keys() ?? []).map { "\(Word.shown($0))=\(Word.shown(store[$0] ?? []))" }
        let areValuesTrue = zip(logs.keys, row.store?.values ?? []).allSatisfy { key, value in
            value.text == "–"
                ? !pairs.contains { $0.hasPrefix(key.name + "=") } : pairs.contains("\(key.name)=\(value.text)")
        }
        let hasAllKeys = row.store?.values.count { $0.text != "–" } == pairs.count || logs.keys.count >= 12
        return areCellsTrue && row.commit == raft.commitIndex && areValuesTrue && hasAllKeys
            && row.remark.map { holds($0, of: raft) } ?? true && row.repair.map { holds($0, of: raft) } ?? true
    }

    private func holds(_ repair: Picture.Repair, of follower: Raft) -> Bool {
        guard let leader = raft(repair.leader), case .leader(let leadership) = leader.role,
            leadership.peers.contains(where: { $0.peer == follower.id && $0.next == repair.next })
        else { return false }
        let isCheckTrue = repair.check.map { check in
            let own = follower.log.term(at: check.index)
            return check.outcome
                == (own == nil ? .missing : own == leader.log.term(at: check.index) ? .same : .different)
        }
        let first = repair.crossedOut.lowerBound
        let isConflict = follower.log.term(at: first).map { $0 != leader.log.term(at: first) } ?? false
        return isCheckTrue != false && (repair.crossedOut.isEmpty || isConflict)
            && (follower.log.last != leader.log.last || !areAllRulesKept)
    }

    private func holds(_ remark: Picture.Remark, of raft: Raft) -> Bool {
        switch remark {
        case .copies(let tally):
            tally.counts(copies(of: raft.log.lastIndex, raft), in: raft.configuration)
                && raft.commitIndex < raft.log.lastIndex
        case .progress(let next, let match):
            leaders.contains { leader in
                guard case .leader(let leadership) = leader.role else { return false }
                return leadership.peers.contains { $0.peer == raft.id && $0.next == next && $0.match == match }
            }
        case .lag(let lag):
            // The committed entries that the log has, and its other entries, make up the whole log.
            replicas.values.compactMap { $0.memory.node?.raft.commitIndex }.allSatisfy {
                Int($0.rawValue) - lag.missing <= Int(raft.log.lastIndex.rawValue) - lag.uncommitted
            }
        case .compares(let index): raft.role.name == .leader && index <= raft.log.lastIndex
        case .receivesSnapshot: raft.incoming != nil
        case .unsyncedRemoval: false
        case .removed(let entries, _):
            // ``EventWitness`` compares the event with the log.
            events.contains { event in
                guard case .node(raft.id, _, .raft(.truncated(let truncated))) = event.kind else { return false }
                return entries == truncated.first..<truncated.last.next
            }
        }
    }

    // MARK: - The network

    private func holds(_ side: Picture.Side) -> Bool {
        let others = NodeSet(replicas.keys).subtracting(side.nodes)
        let isWalled = side.nodes.allSatisfy { node in others.allSatisfy { isCut(node, $0) && isCut($0, node) } }
        return isWalled
            && configurations.contains { members in
                // A node that is cut off by loss may lack its mark.
                let lossy = side.nodes.filter { node in
                    side.nodes.contains { replicas[node]?.links[$0].loss == 1 || replicas[$0]?.links[node].loss == 1 }
                }
                let unreached = NodeSet(lossy).subtracting(side.tally.yes).subtracting(side.tally.no)
                let own = working(members).intersection(side.nodes).subtracting(unreached)
                return side.tally.counts(
                    own.subtracting(side.tally.no), no: side.tally.no.intersection(own), in: members)
                    && side.hasMajority != !side.tally.isMajority
            }
    }

    private func holds(_ link: Picture.Link) -> Bool {
        func passage(_ from: NodeID, _ to: NodeID) -> Picture.Passage {
            isCut(from, to) ? .cut : replicas[from]?.links[to].isHeld == true ? .held : .open
        }
        return link.there == passage(link.one, link.other) && link.back == passage(link.other, link.one)
    }

    private func message(numbered number: UInt64) -> RecordedMessage? {
        events.reversed().lazy.compactMap { event -> RecordedMessage? in
            if case .sent(let sent) = event.kind, sent.number == number { sent.message } else { nil }
        }.first
    }

    private func holds(_ message: Picture.Message) -> Bool {
        guard let sent = self.message(numbered: message.number),
            (sent.from, sent.to, sent.term) == (message.from, message.to, message.term)
        else { return false }
        if case .words(let words) = message.content {
            if words == ["yes"], sent.isGranted != true, sent.round == nil || sent.isRejection { return false }
            if words == ["no"], !sent.isRejection, sent.kind != .readIndexResponse { return false }
        }
        return switch message.progress {
        case .travelling: !isCut(message.from, message.to)
        case .held: replicas[message.from]?.links[message.to].isHeld == true
        case .blocked: isCut(message.from, message.to)
        case .undeliverable: raft(message.to) == nil
        case .dropped:
            events.contains { if case .lost(let lost) = $0.kind { lost.number == message.number } else { false } }
        }
    }

    /// False if a rule is off, or was off before.
    var areAllRulesKept: Bool {
        !events.contains { if case .settings(let settings) = $0.kind { !settings.rulesOff.isEmpty } else { false } }
    }

    func hasHad(_ name: CommandName) -> Bool {
        events.contains { if case .command(let command) = $0.kind { command.name == name } else { false } }
    }

    var openCallCount: Int {
        events.reduce(0) { count, event in
            switch event.kind {
            case .called(let call) where call.owner == .user: count + 1
            case .returned(let answer) where answer.owner == .user: count - 1
            default: count
            }
        }
    }

    private var wasNoopOff: Bool {
        events.contains {
            if case .settings(let settings) = $0.kind { !settings.options.contains("noop") } else { false }
        }
    }
}

import Dashboard
import EffectRunner
import Moment
import Picture
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import ScreenSupport

/// Watches a session, and collects every statement that the nodes contradict, at once or by what they do next.
final class FactChecker {
    /// The first screen with each falsehood.
    private(set) var falsehoods: [String: String] = [:]
    /// The kinds of statements that were checked, such as `side` and the names of claims.
    private(set) var kinds: Set<String> = []
    private var events: [Event] = []
    private var clusterNumber: Int?
    private var eventWitness = EventWitness()
    private var newsWitness = NewsWitness()
    private var sentence: Picture.Claim?
    private var announced: Set<LogPosition> = []
    private var reportedFindings = 0
    /// The nodes that were said to have no majority since the last command, and the first time of that.
    private var denied: [NodeID: Instant] = [:]
    /// The real time of the next look at the whole picture, in nanoseconds.
    private var nextFrame: Int64 = 0
    private var settledAt: Int64 = 0

    func look(at session: SimulatedSession) {
        guard let cluster = (session.stage.cluster as? SteppedCluster)?.cluster else { return }
        let moment = session.model.moment
        if clusterNumber != moment.classroom.clusterNumber { begin(moment.classroom.clusterNumber) }
        let new = Array(moment.run.chronicle.timeline[events.count...])
        events += new
        newsWitness.observe(cluster)
        var found = eventWitness.falsehoods(among: new, in: cluster).map { "event \($0)" }
        found += new.compactMap { brokenPromise(in: $0, moment.clusterState) }
        found += falseFindings(of: moment)
        // The sentence waits for the effects of a command, for less than a frame.
        if new.contains(where: { if case .command = $0.kind { true } else { false } }) {
            settledAt = session.time + 50_000_000
        }
        if cluster.isSettled, session.time >= settledAt,
            session.time >= nextFrame || moment.run.pace.subtitle != sentence
        {
            nextFrame = session.time + 250_000_000
            found += falsehoods(in: moment.picture, Truth(cluster, events: events), at: cluster.now)
        }
        report(found, in: session)
    }

    /// Enters a line in the console, and checks its answer.
    func enter(_ line: String, in session: SimulatedSession) {
        guard let cluster = (session.stage.cluster as? SteppedCluster)?.cluster else { return }
        let witness = AnswerWitness(cluster, wiped: NodeSet(session.present.nodes.filter(\.isWiped).map(\.id)))
        if !session.model.moment.hasConsole { session.type(">") }
        session.type(line + "\n")
        guard let answer = session.model.run.console.entries.last, answer.line == line, !answer.isTrouble else {
            return
        }
        kinds.insert("answer to " + line.prefix { $0 != " " })
        report(witness.falsehoods(in: answer.result, cluster).map { "answer \($0)" }, in: session)
    }

    private func begin(_ number: Int) {
        clusterNumber = number
        events = []
        eventWitness = EventWitness()
        announced = []
        denied = [:]
        reportedFindings = 0
    }

    private func report(_ found: [String], in session: SimulatedSession) {
        for falsehood in found where falsehoods[falsehood] == nil { falsehoods[falsehood] = session.screen }
    }

    private func falsehoods(in picture: Picture, _ truth: Truth, at now: Instant) -> [String] {
        for node in picture.sides.filter({ $0.hasMajority == false }).flatMap(\.nodes) {
            denied[node] = denied[node] ?? now
            kinds.insert("side")
        }
        var found = truth.falsehoods(in: picture)
        defer { sentence = picture.claims.first }
        guard let claim = picture.claims.first, claim != sentence else { return found }
        guard case .news(let news) = claim else {
            kinds.insert(String("\(claim)".prefix { $0 != "(" }))
            return found
        }
        kinds.insert(String("\(news)".prefix { $0 != "(" }))
        if case .committed(_, let entry, _, _, _) = news, !announced.insert(entry).inserted {
            found.append("an entry is announced as committed twice")
        }
        return found + (newsWitness.hasSeen(news) ? [] : [claim.text])
    }

    /// Without a command, a side that has no majority can't elect a leader. Votes that were on their way still count.
    private func brokenPromise(in event: Event, _ state: ClusterState) -> String? {
        if case .command = event.kind { denied = [:] }
        guard case .node(let node, _, .raft(.roleChanged(let change))) = event.kind, change.role == .leader,
            let since = denied[node], event.at - since > .milliseconds(60), state.settings?.rulesOff.isEmpty == true
        else { return nil }
        return "a side had no majority, and then elected \(node)"
    }

    /// A violation must name only nodes, entries and terms that have existed.
    private func falseFindings(of moment: Moment) -> [String] {
        let findings = moment.run.audit.findings.dropFirst(reportedFindings)
        reportedFindings += findings.count
        let state = moment.clusterState
        return findings.filter { finding in
            kinds.insert("finding")
            let nodes = finding.sentence.matches(of: /\bn(\d)\b/).compactMap { Int($0.1).map { NodeID($0) } }
            let entries = finding.sentence.matches(of: /entry (\d+) of term (\d+)/).compactMap { match in
                UInt64(match.1).flatMap { index in
                    UInt64(match.2).map { LogPosition(term: Term($0), index: LogIndex(index)) }
                }
            }
            let isPairTrue = finding.sentence.firstMatch(of: /n(\d) and n(\d) both(?: lead in term (\d+))?/).map {
                pair in
                pair.1 != pair.2 && pair.3.map { hasLed(pair.1, in: $0) && hasLed(pair.2, in: $0) } ?? true
            }
            return !(nodes + finding.nodes).allSatisfy { state[$0] != nil } || !entries.allSatisfy(hasExisted)
                || isPairTrue == false
        }.map { "finding \($0.sentence)" }
    }

    private func hasLed(_ node: Substring, in term: Substring) -> Bool {
        events.contains { event in
            guard case .node(let id, let own, .raft(.roleChanged(let change))) = event.kind else { return false }
            return change.role == .leader && "\(id.rawValue)" == node && "\(own)" == term
        }
    }

    private func hasExisted(_ entry: LogPosition) -> Bool {
        events.contains { event in
            switch event.kind {
            case .node(_, _, .raft(.appended(let appended))) where appended.first <= entry.index:
                appended.entries.dropFirst(appended.first.distance(to: entry.index)).first?.term == entry.term
            case .node(_, _, .started(let started)):
                LogState(runs: started.log, after: started.base ?? .zero, knowing: LogState()).term(at: entry.index)
                    == entry.term
            default: false
            }
        }
    }
}

import Canvas
import Drawing
import EffectRunner
import Homework
import Lessons
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import ScreenSupport

@testable import Dashboard
@testable import DashboardState
@testable import ScreenContent

/// Watches a session, and collects every statement that the nodes contradict, at once or by what they do next.
final class FactChecker {
    /// For each kind of falsehood, the first one with its screen.
    private(set) var falsehoods: [String: String] = [:]
    private(set) var sightings: Sightings = Sightings()
    /// The events since the cluster's start, and the timeline index of the next one.
    private var events: [Event] = []
    private var nextIndex = 0
    private var clusterNumber: Int?
    private var eventWitness = EventWitness()
    private var newsWitness = NewsWitness()
    private var claims: [Claim] = []
    private var newestLine: History.Line?
    /// True if events have come since the headline was last compared.
    private var hasNews = false
    /// The timeline index of the latest line of the history that was checked.
    private var checkedIndex = -1
    private var announced: Set<LogPosition> = []
    private var reportedFindings = 0
    /// The nodes that were said to have no majority since the last command, and the first time of that.
    private var denied: [NodeID: Instant] = [:]
    /// The leaders that were said to commit nothing since the last command.
    private var barred: [NodeID: Term] = [:]
    /// The real time of the next look at the whole picture, in nanoseconds.
    private var nextFrame: Int64 = 0
    /// The name and the script of each dead end that the screen has announced.
    private var deadEnds: Set<String> = []
    private var settledAt: Int64 = 0

    /// Checks the new events, each new headline and line of the history, and one picture a second.
    func look(at session: SimulatedSession) {
        guard let cluster = session.cluster else { return }
        let run = session.model.run
        if clusterNumber != session.model.run.number {
            clusterNumber = session.model.run.number
            nextIndex = 0
            checkedIndex = -1
        }
        var new = Array(run.derived.timeline[nextIndex...])
        nextIndex += new.count
        if let start = new.lastIndex(where: { if case .began = $0.kind { true } else { false } }) {
            new.removeFirst(start)
            begin()
        }
        if !new.isEmpty {
            events += new
            newsWitness.observe(cluster)
            // A script gives its next command before the events are read, so the nodes are a step ahead of them.
            if run.activity.isScript, run.activeLesson?.ending == nil { skipTurns() }
            report(eventWitness.falsehoods(among: new, in: cluster).map { "event \($0)" }, in: session)
            report(new.compactMap { brokenPromise(in: $0, run.present) } + falseFindings(of: run), in: session)
            checkNewLines(in: session)
            hasNews = true
        }
        // A command's parts take less than two frames. In slow motion, a node starts some frames after its command.
        if new.contains(where: { $0.command != nil }) { settledAt = session.time + 100_000_000 }
        for case .node(_, _, .started) in new.map(\.kind) { settledAt = session.time + 100_000_000 }
        guard cluster.isSettled, session.time >= settledAt else { return }
        let moment = session.model.moment
        let isNew = moment.history.lines.last != newestLine || hasNews && moment.headline.claims != claims
        hasNews = false
        guard isNew || session.time >= nextFrame else { return }
        nextFrame = session.time + 1_000_000_000
        check(session, against: cluster)
        guard isNew else { return }
        newestLine = moment.history.lines.last
        claims = moment.headline.claims
        read(session)
    }

    /// Checks the lines that the latest events have added to the history.
    private func checkNewLines(in session: SimulatedSession) {
        let derived = session.model.run.derived
        // The lines from before a branch were checked on other nodes.
        let first = checkedIndex < 0 ? derived.timeline.endIndex : checkedIndex + 1
        checkedIndex = derived.timeline.endIndex - 1
        for line in derived.historyBuilder.history.lines.suffix(8) where line.index >= first {
            report(falsehoods(in: line.news), in: session)
        }
    }

    /// Checks the whole screen after a move.
    func lookClosely(at session: SimulatedSession) {
        report(signsLostInASCII(in: session.model), in: session)
        if session.task != nil { return lookAtTask(in: session) }
        guard let cluster = session.cluster, cluster.isSettled, session.time >= settledAt else { return }
        check(session, against: cluster)
        read(session)
        report(HistoryWitness.omissions(in: session.model.run.derived.historyBuilder.history, of: events), in: session)
    }

    /// Compares a task's screen with its whole script, played from the start, and with `grade`.
    private func lookAtTask(in session: SimulatedSession) {
        session.awaitMove()
        session.wait(0.3)
        guard let taskDriver = session.clusterManager.taskDriver, let task = session.task else { return }
        let own = (try? taskDriver.draft.script()).map { taskDriver.assignment.attempt($0) }
        guard var whole = task.showing == nil ? own : taskDriver.attempt.with(seed: 1) else { return }
        clusterNumber = nil
        events = []
        whole.play { events.append($0) }
        if events != Array(session.model.run.derived.timeline[0...]) {
            report(["the moves have other events than the whole script"], in: session)
        }
        check(session, against: whole.cluster)
        read(session)
        report(HistoryWitness.omissions(in: session.model.run.derived.historyBuilder.history, of: events), in: session)
        guard task.showing == nil else { return }
        if task.isDeadEnd { deadEnds.insert(task.name + task.script) }
        if whole.isPassed, deadEnds.contains(where: (task.name + task.script).hasPrefix) {
            report(["a dead end was solved"], in: session)
        }
        guard task.kind == .task, task.isSolved || whole.isPassed else { return }
        if task.isSolved != (try? Assessment(of: whole.script, by: taskDriver.assignment.task))?.isPassed {
            report(["the screen and grade disagree"], in: session)
        }
    }

    /// A walk types only ASCII, so each other character is one of the dashboard's signs.
    private func signsLostInASCII(in model: Model) -> [String] {
        var model = model
        model.setup.isASCII = true
        return model.screen.drawWithAllSigns().signsLostInASCII.map { "ASCII has a question mark for \($0)" }
    }

    /// Notes that the next events span several turns, so that the nodes' memory can't confirm each.
    func skipTurns() { eventWitness = EventWitness() }

    private func begin() {
        events = []
        eventWitness = EventWitness()
        announced = []
        denied = [:]
        barred = [:]
        reportedFindings = 0
    }

    func report(_ found: [String], in session: SimulatedSession) {
        for falsehood in found {
            let kind = String(falsehood.prefix { $0 != "(" }.filter { !$0.isNumber })
            if falsehoods[kind] == nil { falsehoods[kind] = falsehood + "\n" + session.screen }
        }
    }

    /// Compares the picture's data with the nodes' memory, which has only the present.
    private func check(_ session: SimulatedSession, against cluster: SimulatedCluster) {
        guard !session.model.moment.isPast else { return }
        let picture = session.model.moment.picture
        for node in picture.sides.filter({ $0.hasMajority == false }).flatMap(\.nodes) where !picture.isPreview {
            denied[node] = denied[node] ?? cluster.now
        }
        let run = session.model.run
        let start = run.prologueEnd > 0 ? run.derived.firstMoment : nil
        let truth = Truth(cluster, events: events, start: start, at: run.now)
        report(truth.falsehoods(in: picture) + unnamed(truth.absentVoters, in: session), in: session)
        for claim in picture.headline.claims { noteDenial(in: claim, run.present) }
    }

    /// The headline must name each voter that can't take part, or the screen must say that there is more.
    private func unnamed(_ voters: NodeSet, in session: SimulatedSession) -> [String] {
        let moment = session.model.moment
        guard !voters.isEmpty, moment.plannedSide == nil, !moment.hidesWords else { return [] }
        var named = NodeSet()
        for case .absent(let absences, _) in moment.headline.claims { named = NodeSet(absences.flatMap(\.nodes)) }
        guard voters.subtracting(named).isEmpty else { return ["the headline lacks a voter (\(voters))"] }
        guard moment.showsPicture, session.model.overlays.visible == nil, moment.isLargeEnough else { return [] }
        let picture = BodyView(moment).picture
        let canvas = session.model.view()
        let rows = picture.layout.headline.rows.map { canvas.row($0) }
        let line = rows.map { $0.map(\.text).joined() }.joined()
        let isWhole = voters.allSatisfy { line.contains(moment.run.spokenNames.put(into: "\($0)")) }
        let saysMore = line.contains(/\+\d+\s+more|…/)
        return rows.isEmpty || isWhole || saysMore ? [] : ["the second line hides a voter (\(voters))"]
    }

    private func noteDenial(in claim: Claim, _ state: ClusterState) {
        switch claim {
        case .absent(_, .cannotCommit(.all)):
            for leader in state.leaders { barred[leader.id] = leader.term }
        case .leaders(let leaders):
            for leader in leaders where [.cannotCommit(.all), .outdated(.all)].contains(leader.ability) {
                barred[leader.node] = leader.term
            }
        default: break
        }
    }

    /// Reads the screen's words, if it shows the picture at a usual size.
    private func read(_ session: SimulatedSession) {
        let moment = session.model.moment
        let screen = session.screen
        let state = moment.clusterState
        guard moment.showsPicture, session.model.overlays.visible == nil, moment.size.columns >= 80,
            moment.size.rows >= 24,
            let first = events.first, state.sequence > first.sequence
        else { return }
        let events = moment.isPast ? events.filter { $0.sequence <= state.sequence } : events
        report(Proofreader(screen, at: moment, after: events).flaws, in: session)
        let commands = events.compactMap(\.command).filter { !$0.has(.changesClock) }.suffix(8).map(\.text)
        let traits =
            state.nodes.map { "\($0.standing) \($0.isPaused)" } + (state.settings?.options ?? []) + [
                "\(state.nodes.count) nodes", "\(state.leaders.count) leaders", "\(state.groups.count) groups",
                "cut \(moment.hasCutLink)", "past \(moment.isPast)", "frozen \(moment.isFrozen)",
                "calls \(state.openCalls.count)", "task \(moment.activity.isTask)",
            ]
        let words = screen.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        func sight(_ value: Any, as forms: [String]) {
            guard let text = forms.first(where: { words.contains($0.prefix(22)) }) else { return }
            let traits = Set(traits + text.split { !$0.isLetter }.map(String.init))
            sightings.add(.init(sentence: text, screen: screen, commands: commands, traits: traits), of: value)
        }
        for claim in moment.headline.claims {
            sight(claim, as: claim.forms.map { moment.run.spokenNames.put(into: $0) })
        }
        for line in moment.history.lines.suffix(2) { sight(line.news, as: [moment.history.text(of: line)]) }
    }

    private func falsehoods(in news: News) -> [String] {
        switch news {
        case .committed(_, let entry, _, _, _), .committedOlder(_, let entry, _):
            if !announced.insert(entry).inserted { return ["an entry is announced as committed twice"] }
        default: break
        }
        return newsWitness.hasSeen(news) ? [] : [news.text]
    }

    /// Without a command, a leader that "can't commit" commits nothing, and a side that has no majority elects no leader.
    /// Votes that were on their way still count.
    private func brokenPromise(in event: Event, _ state: ClusterState) -> String? {
        if case .command = event.kind {
            denied = [:]
            barred = [:]
        }
        if case .node(let node, let term, .raft(.committed(let commit))) = event.kind, commit.stored != nil,
            barred[node] == term
        {
            return "\(node) was said to commit nothing, and then committed"
        }
        guard case .node(let node, _, .raft(.roleChanged(let change))) = event.kind, change.role == .leader,
            let since = denied[node], event.at - since > .milliseconds(60), state.settings?.rulesOff.isEmpty == true
        else { return nil }
        return "a side had no majority, and then elected \(node)"
    }

    /// A violation must name only nodes, entries and terms that have existed.
    private func falseFindings(of run: Run) -> [String] {
        let findings = run.audit.findings.dropFirst(reportedFindings)
        reportedFindings += findings.count
        let state = run.present
        return findings.filter { finding in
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

extension Event {
    fileprivate var command: CommandDone? { if case .command(let command) = kind { command } else { nil } }
}

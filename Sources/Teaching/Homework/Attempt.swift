import ClusterControl
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import ScriptPlayer

/// A student's script on simulated nodes with one seed. `grade` and the screen both play it through this value.
///
/// It can be played in parts, and lines can be added after its end. Neither changes its events.
package struct Attempt {
    private let task: Script
    /// `nil` if no hints are needed.
    private let guide: Guide?
    private let seed: UInt64
    /// True if a broken property of Raft doesn't stop the task's checks.
    private let mayBreakRaft: Bool
    /// Copies of this value share the cluster until one of them plays.
    package private(set) var cluster: SimulatedCluster
    private var scriptSimulation: ScriptSimulation
    private var milestones: Milestones
    /// The first dead end that a command has found. Its condition may be false later, for example after a restart.
    private var earlierDeadEnd: Hint?
    /// `nil` while lines are left to play.
    package private(set) var outcome: Player.Outcome?

    package init(_ student: Script, at task: Script, seed: UInt64, guide: Guide? = nil, mayBreakRaft: Bool = false) {
        self.task = task
        self.guide = guide
        self.seed = seed
        self.mayBreakRaft = mayBreakRaft
        cluster = SimulatedCluster(.init(nodes: student.nodes ?? task.nodes ?? Script.defaultNodes, seed: seed))
        scriptSimulation = ScriptSimulation(student)
        milestones = Milestones(of: task)
    }

    package var script: Script { scriptSimulation.player.script }
    package var state: ClusterState { scriptSimulation.auditedState.clusterState }

    /// Returns the same script at its beginning, with another seed.
    package func with(seed: UInt64) -> Attempt { Attempt(script, at: task, seed: seed, mayBreakRaft: mayBreakRaft) }

    // MARK: - Playing

    /// Adds lines. Returns false if the whole script must be played again, because they change how the nodes start.
    @discardableResult
    package mutating func add(_ statements: [Statement]) -> Bool {
        guard failure == nil, scriptSimulation.add(statements) else {
            let longer = Script(script.statements + statements)
            self = Attempt(longer, at: task, seed: seed, guide: guide, mayBreakRaft: mayBreakRaft)
            return false
        }
        outcome = nil
        return true
    }

    /// Plays to the script's end, or for a number of the simulator's turns, and passes on each event.
    package mutating func play(turns: Int = .max, _ handle: (Event) -> Void = { _ in }) {
        guard outcome == nil else { return }
        if !isKnownUniquelyReferenced(&cluster) { cluster = cluster.copy() }
        var milestones = milestones
        var deadEnd = earlierDeadEnd
        outcome = scriptSimulation.play(on: cluster, turns: turns) { [guide] event, state in
            milestones.apply(event, state)
            if case .began = event.kind { deadEnd = nil }
            if case .command = event.kind, deadEnd == nil {
                deadEnd = guide?.hint(.deadEnd, for: state, milestones: milestones.areMet)
            }
            handle(event)
        }
        self.milestones = milestones
        earlierDeadEnd = deadEnd
    }

    /// Returns why the cluster has refused a command from this line on; `nil` if it has refused none.
    package func refusal(fromLine line: Int) -> CommandError? {
        scriptSimulation.player.omissions.last { $0.line >= line }?.refusal
    }

    // MARK: - Results

    /// For each `once` line, the number of the event that made it true; `nil` if none has.
    package var milestoneEvents: [UInt64?] { milestones.events }

    /// Returns the hint of a kind for the script's end.
    package func hint(_ alert: Hint.Alert) -> Hint? {
        if alert == .deadEnd, let earlierDeadEnd { return earlierDeadEnd }
        return guide?.hint(alert, for: scriptSimulation.auditedState, milestones: milestones.areMet)
    }

    /// The dead end or the warning at the script's end.
    package var alert: Hint? { hint(.deadEnd) ?? hint(.warning) }

    /// Returns a guide's step for the script's end.
    func step(by guide: Guide) -> Hint? {
        guide.hint(nil, for: scriptSimulation.auditedState, milestones: milestones.areMet)
    }

    /// Why the script has stopped before its end.
    package var failure: String? {
        switch outcome {
        case nil, .passed?: nil
        case .failed(let line, let reason)?: "the script stopped at line \(line): \(reason)"
        case .unstartable(let reason)?: "the script can't be played: \(reason)"
        }
    }

    /// The script's own `expect` lines that were false, and its failure.
    package var errors: [String] {
        let wrong = scriptSimulation.player.checks.compactMap { check in
            check.actual.map { "line \(check.line): you expect that \(check.condition.sentence), but \($0)" }
        }
        return wrong + (failure.map { [$0] } ?? [])
    }

    /// True if the script has been played to its end, and fulfils the task.
    package var isPassed: Bool { !milestones.areMet.contains(false) && (try? grade())?.isPassed == true }

    /// False if the task's first check fails. This is much quicker than ``isPassed``, which may simulate seconds.
    var meetsFirstCheck: Bool {
        guard case .expect(let condition)? = task.checks.statements.first?.kind else { return true }
        return condition.holds(for: scriptSimulation.auditedState)
    }

    /// Plays the task's checks on a copy of the cluster. The script must have been played.
    ///
    /// - Throws: ``CommandError`` if the task itself can't be played.
    package func grade() throws(CommandError) -> Grade {
        var grade = Grade(errors: errors, hints: scriptSimulation.player.hints, nodes: state.table)
        guard case .passed? = outcome else { return grade }
        var checks = ScriptSimulation(task.checks, given: scriptSimulation.auditedState, mayBreakRaft: mayBreakRaft)
        let ending = checks.play(on: cluster.copy())
        grade.verdicts = milestones.verdicts
        grade.verdicts += checks.player.checks.map { Grade.Verdict(sentence: $0.condition.sentence, actual: $0.actual) }
        switch ending {
        case .passed: break
        case .failed(let line, let reason):
            grade.verdicts.append(.init(sentence: "the task's line \(line) can be played", actual: reason))
        case .unstartable(let reason): throw CommandError(reason)
        }
        return grade
    }
}

/// The conditions that must have been true at some time.
private struct Milestones {
    private let conditions: [Condition]
    private(set) var events: [UInt64?]
    private var searches = LogSearches()

    init(of task: Script) {
        conditions = task.milestones
        events = conditions.map { _ in nil }
    }

    var areMet: [Bool] { events.map { $0 != nil } }

    mutating func apply(_ event: Event, _ auditedState: AuditedState) {
        searches.apply(event)
        // The states of a cluster before its reset don't count.
        if case .began = event.kind { events = conditions.map { _ in nil } }
        for index in conditions.indices where events[index] == nil && conditions[index].mayChange(at: event) {
            if conditions[index].truth(for: auditedState, &searches) == true { events[index] = event.sequence }
        }
    }

    var verdicts: [Grade.Verdict] {
        zip(conditions, areMet).map {
            Grade.Verdict(sentence: "at some time, \($0.sentence)", actual: $1 ? nil : "this was never true")
        }
    }
}

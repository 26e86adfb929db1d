import Basics
import ClusterControl
import Explanations
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import Script

/// Plays a script on a cluster, step by step.
///
/// Its host (the dashboard, or `raft-tui run`) passes the cluster's events to ``handle(_:)`` and calls ``advance(on:)``
/// until the script is finished. The nodes start at the first line that needs them.
package struct Player {
    package typealias Step = LoopStep<Outcome>

    /// The result of a script.
    package enum Outcome: Hashable, Sendable {
        /// All expectations were met.
        case passed(expectations: Int)
        /// The script failed at this line, for this reason.
        case failed(line: Int, String)
        /// The script or a node can't start, for this reason.
        case unstartable(String)
    }

    /// A command of the script that wasn't carried out.
    package struct Omission: Sendable {
        /// The rejected command; `nil` for a `when` line that never ran, and for a short form.
        package var rejected: Command?
        package var sentence: String
        /// The line, and the cluster's reason; 0 and `nil` for a `when` line.
        package var line: Int = 0
        package var refusal: CommandError?
    }

    /// The result of an `expect` line.
    package struct Check {
        package var line: Int
        package var condition: Condition
        /// The actual state as a sentence; `nil` if the condition was true.
        package var actual: String?
    }

    /// Whether the script continues after a failed `expect`.
    var continuesAfterFailures = false
    /// True if the script fails when a fault is refused, or when a call gets no answer and no line expects that.
    package var requiresEffects: Bool = false
    /// The first such failure.
    var missedEffect: Outcome?
    /// The results of the `expect` lines so far.
    package internal(set) var checks: [Check] = []
    /// Rejected commands, and `when` lines that never ran.
    package internal(set) var omissions: [Omission] = []
    /// The same, a sentence each.
    package var hints: [String] { omissions.map { $0.sentence } }
    /// Whether ``scenes`` are kept.
    var keepsScenes = false
    /// The cluster's state at each sentence and question; empty unless ``keepsScenes`` is true.
    package internal(set) var scenes: [ClusterState] = []

    /// The steps shown and the pace; `nil` without a presenter. A presented script waits for its presenter after each
    /// sentence and question, and while the clock is frozen.
    package var pacing: PlayerPacing?
    /// Whether the script has frozen the clock.
    var hasFrozenClock = false
    /// The clock's rate while it isn't frozen.
    var speed = 1.0
    /// The latest sentence or question for the audience.
    package var slide: Slide? { pacing?.slides.last }
    /// The cluster's state and the audit of its events so far.
    package private(set) var auditedState = AuditedState()
    /// The output lines since the last ``takeLines()``.
    var lines: [String] = []
    /// Those of them that report a rejected command.
    package internal(set) var refusals: [String] = []
    /// Those of them that report impossible disks.
    package private(set) var warnings: [String] = []
    var flaws = Flaws()
    package private(set) var openCommands: OpenCommands = OpenCommands()
    package private(set) var script: Script
    var index = 0
    var expectations = 0
    var state = State.ready
    var armed = ArmedLines()
    /// The player caches its searches of the logs, for the conditions of `wait`, `expect` and `when`.
    var searches = LogSearches()
    var chaos = Chaos()
    /// The command that the audience has chosen, until it is carried out.
    var chosen: Command?
    var tolerated: Set<Property> = []

    enum State {
        /// The next line can begin.
        case ready
        /// The nodes are starting.
        case starting
        /// A command is taking effect.
        case settling(String)
        /// A client waits for its response.
        case awaiting(call: UInt64, String)
        /// The script waits for a condition.
        case waiting(Condition, since: Instant, until: Instant)
        case sleeping(until: Instant)
        /// The script waits for its presenter.
        case presenting
    }

    /// A player at the beginning of a script.
    package init(_ script: Script, pacing: PlayerPacing? = nil) {
        self.script = script
        self.pacing = pacing
    }

    /// Adds lines, also after the script's end. Returns false, and adds none, if they belong before the nodes' start.
    mutating func add(_ statements: [Statement]) -> Bool {
        let isPrologue = statements.first?.kind.mayPrecedeStart == true
        if isPrologue, script.statements.allSatisfy({ $0.kind.mayPrecedeStart }) { return false }
        script.statements += statements
        // Armed lines can still run.
        omissions.removeAll { $0.refusal == nil }
        return true
    }

    private var isPresented: Bool { pacing != nil }
    /// True if a dashboard plays the commands that its user has saved.
    var repeatsUser: Bool { isPresented && script.isSavedSession && script.isSilent }

    /// The condition or client's response that the script waits for, in words; empty if it waits for neither. `nil`
    /// before the first line, and while the script waits for the presenter.
    package var work: String? {
        switch state {
        case .presenting: nil
        case .waiting(.violation(let property), _, _): "until \(property.title) is broken"
        case .waiting(let condition, _, _): "until \(condition.sentence)"
        case .awaiting: "until the client is answered"
        case .ready, .starting, .settling, .sleeping: index > 0 ? "" : nil
        }
    }

    /// The share of the lines that have begun.
    package var percent: Int { 100 * index / max(1, script.statements.count) }

    /// `nil` unless the present line is a `sleep`.
    package var endOfSleep: Instant? { if case .sleeping(let end) = state { end } else { nil } }

    package var clusterState: ClusterState { auditedState.clusterState }

    /// Processes the cluster's events.
    package mutating func handle(_ events: [Event]) {
        chaos.handle(events)
        for event in events {
            auditedState.apply(event)
            pacing?.apply(event)
            searches.apply(event)
            noteAnswer(event)
            for outcome in openCommands.apply(event, given: clusterState) where outcome.isFailure {
                lines.append("\(outcome.command) → \(outcome.text)")
                flaws.failedCommands += 1
            }
            armed.check(auditedState, after: event, &searches)
        }
    }

    /// Processes the cluster's events for a host that has an audited state of its own. The player doesn't keep a second
    /// one, to save memory.
    ///
    /// - Parameter auditedState: The host's state before these events.
    package mutating func handle(_ events: [Event], after auditedState: @autoclosure () -> AuditedState) {
        guard !armed.waiting.isEmpty else {
            chaos.handle(events)
            for event in events {
                pacing?.apply(event)
                searches.apply(event)
                noteAnswer(event)
            }
            return
        }
        self.auditedState = auditedState()
        handle(events)
        self.auditedState = AuditedState()
    }

    /// Plays as far as possible now, with the host's audited state.
    package mutating func advance(on cluster: any Cluster, given auditedState: AuditedState) -> Step {
        self.auditedState = auditedState
        defer { self.auditedState = AuditedState() }
        return advance(on: cluster)
    }

    /// Ends the script: reports armed lines that never ran, and ends the audit, which then also judges client calls
    /// that are still open. Returns a failure if a property is broken.
    private mutating func finish() -> Outcome? {
        for trigger in armed.waiting {
            let line = "when \(trigger.condition) do \(trigger.command)"
            lines.append("\(line) → never happened")
            omissions.append(Omission(sentence: "\(line) never happened"))
        }
        auditedState.finish()
        return auditedState.audit.firstFinding(besides: tolerated).map { .failed(line: max(1, line), "\($0)") }
    }

    /// Returns the output lines since the last call.
    package mutating func takeLines() -> [String] {
        defer { (lines, refusals, warnings) = ([], [], []) }
        return lines
    }

    /// Plays as far as possible now.
    package mutating func advance(on cluster: any Cluster) -> Step {
        while true {
            if let finding = auditedState.audit.firstFinding(besides: tolerated) {
                return .finished(.failed(line: max(1, line), "\(finding)"))
            }
            if let end = ownEnd ?? missedEffect { return .finished(end) }
            // Nodes needn't wait for the player once no line is armed and all triggered commands have taken effect.
            if cluster.holdsTurns, armed.isEmpty, cluster.isSettled { cluster.holdsTurns = false }
            fire(on: cluster)
            direct(cluster)
            if chaos.isOn {
                let state = auditedState
                chaos.advance(on: cluster, given: state.clusterState, isBroken: state.audit.firstFinding != nil)
            }
            if let step = advanceOnce(on: cluster) { return stirred(step, on: cluster) }
        }
    }

    /// Ends a wait in time for the next random fault. Chaos ends with the script.
    private mutating func stirred(_ step: Step, on cluster: any Cluster) -> Step {
        guard let deadline = chaos.deadline else { return step }
        switch step {
        case .waiting(let moment):
            return clusterState.rate > 0 ? .waiting(until: min(moment ?? deadline, deadline)) : step
        case .finished(let outcome):
            if case .passed = outcome { chaos.end(on: cluster, given: auditedState.clusterState) }
            return step
        }
    }

    /// The outcome if a node of the user's own program has ended by itself.
    private var ownEnd: Outcome? {
        guard clusterState.kind == .program, let node = clusterState.nodes.first(where: { $0.failure != nil }) else {
            return nil
        }
        let reason = "\(node.id): \(node.failure ?? "")"
        let hasWorked = clusterState.nodes.contains { $0.term > .zero }
        return hasWorked ? .failed(line: max(1, line), reason) : .unstartable(reason)
    }

    /// Number of the current line.
    var line: Int { index > 0 ? script.statements[index - 1].line : 0 }

    /// Advances by one step. Returns what to wait for, or `nil` if the next step is possible now.
    private mutating func advanceOnce(on cluster: any Cluster) -> Step? {
        switch state {
        case .ready: return advanceReady(on: cluster)
        case .presenting: return .waiting(until: nil)
        case .starting:
            guard cluster.isSettled else { return .waiting(until: nil) }
            if let failure = clusterState.nodes.compactMap({ $0.failure }).first {
                return .finished(.unstartable(failure))
            }
            state = .ready
            armed.areServersUp = true
            armed.check(auditedState, &searches)
        case .settling(let text):
            guard cluster.isSettled else { return .waiting(until: nil) }
            lines.append(text)
            state = .ready
        case .awaiting: return clusterState.rate == 0 ? standstill : .waiting(until: nil)
        case .waiting(let condition, let since, let deadline):
            if condition.truth(for: auditedState, &searches) == true {
                let length = Interval.milliseconds((cluster.now - since).nanoseconds / 1_000_000)
                lines.append("wait \(condition) → after \(DurationText.text(of: length))")
                endElection(on: cluster)
                state = .ready
            } else if cluster.now >= deadline, repeatsUser, condition == .leader {
                // The later commands matter more. The comparison at the end reports any difference.
                state = .ready
            } else if cluster.now >= deadline {
                return .finished(
                    .failed(line: line, "waited for \(condition), but \(condition.actual(for: auditedState))"))
            } else {
                return clusterState.rate == 0 ? standstill : .waiting(until: deadline)
            }
        case .sleeping(let moment):
            if cluster.now < moment { return clusterState.rate == 0 ? standstill : .waiting(until: moment) }
            state = .ready
        }
        return nil
    }

    private mutating func advanceReady(on cluster: any Cluster) -> Step? {
        guard cluster.isSettled else { return .waiting(until: nil) }
        if let command = chosen {
            chosen = nil
            begin(command, on: cluster)
            return nil
        }
        if index == 0, let refusal = script.refusal(by: cluster.refusal) { return .finished(.unstartable(refusal)) }
        let next = index < script.statements.count ? script.statements[index] : nil
        // If the script begins with `freeze`, the clock stands still while the nodes start, so that no timer fires
        // early.
        if !cluster.hasStarted, next?.kind.mayPrecedeStart != true || clusterState.rate == 0 {
            if let warning = script.bootWarning(nodes: clusterState.nodes.count) {
                lines.append(warning)
                warnings.append(warning)
                flaws.warnings += 1
            }
            cluster.start()
            state = .starting
            return nil
        }
        guard let next else { return .finished(finish() ?? .passed(expectations: expectations)) }
        // Wait until the presenter lets the clock run again.
        let takesTime = repeatsUser && hasFrozenClock ? needsClock(next.kind) : next.kind.takesTime
        if isPresented, clusterState.rate == 0, takesTime { return .waiting(until: nil) }
        if clusterState.rate == 0, needsClock(next.kind), isFrozenByTypedLogs {
            begin(.thaw, on: cluster)
            return nil
        }
        index += 1
        return begin(next, on: cluster).map { .finished($0) }
    }

    /// True if the last `freeze` is one of the statements that a line `futures … leader=1` stands for.
    private var isFrozenByTypedLogs: Bool {
        let played = script.statements.prefix(index)
        guard hasFrozenClock, let last = played.lastIndex(where: { $0.kind == .command(.freeze) }), last > 0 else {
            return false
        }
        return played[last - 1].line == played[last].line
    }

    private func needsClock(_ kind: Statement.Kind) -> Bool {
        if case .wait(let condition, _) = kind { !condition.holds(for: auditedState) } else { kind.takesTime }
    }

    /// The next step if an armed line or the presenter has frozen the clock during a wait.
    private var standstill: Step {
        isPresented ? .waiting(until: nil) : .finished(.failed(line: line, Player.frozen))
    }

    static let frozen = "the clock is frozen, so this would wait forever: run thaw first"
}

extension Statement.Kind {
    fileprivate var mayPrecedeStart: Bool { isPrologue || self == .command(.freeze) }
}

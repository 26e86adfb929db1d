import ClusterControl
import Dashboard
import KeyValue
import Moment
import RaftAudit
import RaftCore
import RaftEvents
import Script
import ScriptPlayer

/// A session that carries out the dashboard's effects. The terminal and the browser supply only what differs between
/// them: new clusters, scripts, files and the screen.
package protocol EffectRunner: AnyObject {
    var stage: Stage { get set }
    /// The cluster's current state, and the audit of its events.
    var auditedState: AuditedState { get }
    /// The dashboard's state; `nil` without a screen.
    var dashboard: Model? { get }
    /// The pace of lessons; `nil` if they don't control the clock.
    var pace: Double? { get }
    /// True if lessons have slow motion on the current cluster.
    var hasSlowMotion: Bool { get }

    /// Shows a message. Returns the effects that it has.
    func show(_ message: DashboardMessage) -> [Effect]
    /// Shows the cluster's new events.
    func readEvents()
    /// Shows events until all commands have taken effect, as far as the session can wait for that.
    func settle()
    func script(ofLesson name: String) throws(CommandError) -> Script
    /// Returns a new cluster whose nodes haven't started.
    func openCluster(nodes: Int?, for purpose: ClusterPurpose) throws(CommandError) -> any RunningCluster
    /// Connects the session to the cluster that is now on the stage: a new one, or one that has returned.
    func adoptCluster(after former: (any RunningCluster)?)
    /// Returns the script with which the student has left a built-in task; `nil` if there is none.
    func keptScript(ofTask name: String) -> String?
    /// Returns false if the script can't be kept.
    func keep(_ script: String, ofTask name: String) -> Bool
    func carryOut(_ effect: SessionEffect) throws(CommandError)
}

extension EffectRunner {
    package var present: ClusterState { auditedState.clusterState }

    /// Shows a message, and carries out its effects.
    package func update(_ message: DashboardMessage) {
        finishMove(before: message)
        for effect in show(message) { execute(effect) }
        if case .events = message { reportForgotten() } else { reportObstacle() }
    }

    /// Brings the dashboard's knowledge of the clusters up to date.
    func reportStage() {
        let summary = stage.summary
        if let known = dashboard?.classroom.stage, known != summary { update(.stage(summary)) }
    }

    /// Carries out an effect, or shows why it has failed.
    package func execute(_ effect: Effect) {
        defer { reportStage() }
        do throws(CommandError) {
            switch effect {
            case .perform(let command): try perform(command)
            case .start(let start): try begin(start)
            case .turnPage: stage.presenter?.turnPage()
            case .hurry: stage.presenter?.hurry()
            case .choose(let number): stage.presenter?.choose(number)
            case .endLesson: stage.endLesson(given: present)
            case .restore: stage.cluster?.restore(given: present)
            case .newCluster(let nodes): try resize(to: nodes)
            case .revert(let faults, let onlyRepairs): revert(to: faults, onlyRepairs: onlyRepairs)
            case .bringBack(let slot): try bringBack(from: slot)
            case .discard(let slot): stage.put(nil, in: slot)
            case .branch(let request): try branch(request)
            case .task(let order): try carryOut(order)
            case .session(let effect): try carryOut(effect)
            }
        } catch {
            update(.refused(error))
        }
    }

    func perform(_ command: Command) throws(CommandError) {
        if command == .reset, dashboard?.run.isWhatIf == true { return try resetRealNodes() }
        guard let cluster = stage.cluster else { return try carryOut(.move([command])) }
        if command == .reset, try resetByReplacing() { return }
        if case .chaos(let isOn) = command {
            return try stage.chaos.turn(
                on: isOn, cluster, given: present, isBroken: auditedState.audit.firstFinding != nil)
        }
        let mayUndoReset = dashboard?.run.activity.isFreeUse == true && cluster.chaosFault.isEmpty
        if command == .undo, mayUndoReset, let slot = stage.slotToUndo { return try bringBack(from: slot) }
        if case .speed(let rate) = command, stage.presenter?.play(at: rate) == true { return }
        let timeout = stage.presenter?.subject.callTimeout ?? Client.callTimeout
        if let call = try cluster.perform(
            command.withClient(timeout: timeout, isPatient: dashboard != nil), given: present)
        {
            update(.called(call, by: command))
        }
    }

    /// Starts a script on the cluster, which must be new.
    package func present(_ script: Script, _ start: Start) {
        let start = dashboard?.classroom.plan.continuing(start, of: script) ?? start
        update(.presenting(script, start))
        // If the same lesson is presented again, the same nodes should win its elections.
        let before = stage.presenter?.subject == start.subject ? stage.presenter : nil
        var performance = Performance(
            pace: pace, slowsDown: hasSlowMotion, from: start.step, leaders: before?.leaders ?? [:])
        performance.choices = before?.choices ?? [:]
        performance.isHurried = start.subject.isRestoring
        performance.callTimeout = start.subject.callTimeout
        stage.presenter = Presenter(script, about: start.subject, performance)
    }

    /// Returns the cluster's new events, after passing them to the lesson.
    package func takeEvents() -> [Event] {
        let events = stage.cluster?.takeEvents() ?? []
        stage.presenter?.handle(events, after: auditedState)
        stage.chaos.handle(events)
        return events
    }

    /// Plays the lesson as far as possible, and causes the random fault or repair that is due.
    package func advanceLesson() {
        guard let cluster = stage.cluster else { return }
        if stage.chaos.deadline != nil {
            stage.chaos.advance(on: cluster, given: present, isBroken: auditedState.audit.firstFinding != nil)
            if !stage.chaos.isOn { reportStage() }
        }
        let messages = stage.presenter?.advance(on: cluster, given: auditedState) ?? []
        for message in messages { update(message) }
        // The dashboard may have turned the page, and no event follows while the clock is frozen.
        if !messages.isEmpty, stage.cluster === cluster { advanceLesson() }
    }
}

import ClusterControl
import Dashboard
import DashboardState
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import Script
import ScriptPlayer

/// A session that carries out the dashboard's effects. The terminal and the browser supply only what differs between
/// them: new clusters, scripts, files and the screen.
///
/// It can't see the model. An effect has all that is needed to carry it out, and messages report the results.
package protocol EffectRunner: AnyObject {
    var clusterManager: ClusterManager { get set }
    /// The cluster's current state, and the audit of its events.
    var auditedState: AuditedState { get }
    /// The latest events; `nil` without a screen. Don't store it, because the next event would copy it.
    var timeline: Timeline? { get }
    /// True if lessons have slow motion on the current cluster.
    var hasSlowMotion: Bool { get }

    /// Shows a message. Returns the effects that it has.
    func show(_ message: DashboardMessage) -> [Effect]
    /// Shows the cluster's new events.
    func readEvents()
    /// Shows events until all commands have taken effect, as far as the session can wait for that.
    func settle()
    func script(ofLesson name: String, for replacement: Replacement) throws(CommandError) -> Script
    /// Returns a new cluster whose nodes haven't started.
    func openCluster(nodes: Int?, for replacement: Replacement) throws(CommandError) -> any RunningCluster
    /// Connects the session to the cluster that is now on the screen: a new one, or one that has returned.
    func adoptCluster(isBesideOwn: Bool)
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
        reportChanges()
    }

    /// Carries out an effect, or shows why it has failed.
    package func execute(_ effect: Effect) {
        do { try apply(effect) } catch { update(.refused(error)) }
        reportChanges()
    }

    /// Carries out an effect whose failure ends the session.
    package func apply(_ effect: Effect) throws(CommandError) {
        switch effect {
        case .perform(let command): try perform(command)
        case .stepToChange: try stepToChange()
        case .replace(let replacement): try replace(replacement)
        case .close(let number): clusterManager.take(numbered: number)?.occupant.cluster?.close()
        case .play(let script, let start, let pace): play(script, from: start, at: pace)
        case .turnPage: clusterManager.lessonDriver?.turnPage()
        case .hurry: clusterManager.lessonDriver?.hurry()
        case .choose(let number): clusterManager.lessonDriver?.choose(number)
        case .endLesson: clusterManager.endLesson(given: present)
        case .restore: clusterManager.cluster?.restore(given: present)
        case .revert(let faults, let onlyRepairs): revert(to: faults, onlyRepairs: onlyRepairs)
        case .holdMoment(let sequence, let first): holdMoment(after: sequence, lookingFrom: first)
        case .releaseMoment: clusterManager.cluster?.past?.shown = nil
        case .task(let order): try carryOut(order)
        case .session(let effect): try carryOut(effect)
        }
    }

    /// Reports the changes of the cluster that have no event.
    private func reportChanges() {
        guard let cluster = clusterManager.cluster else { return }
        // The timeline drops the moments that the cluster has dropped, so that a branch can begin at all others.
        if let forgotten = cluster.past?.forgotten, forgotten != clusterManager.forgotten {
            clusterManager.forgotten = forgotten
            update(.forgot(upTo: forgotten))
        }
        let control = FaultControl(canUndo: cluster.canUndo, hasChaos: clusterManager.chaos.isOn)
        guard control != clusterManager.faultControl else { return }
        clusterManager.faultControl = control
        update(.faultControl(control))
    }

    private func holdMoment(after sequence: UInt64, lookingFrom first: UInt64) {
        guard let past = clusterManager.cluster?.past else { return }
        past.shown = sequence
        update(.obstacle(past.obstacle(at: sequence, lookingFrom: first)))
    }

    // MARK: - Commands

    private func perform(_ command: Command) throws(CommandError) {
        guard let cluster = clusterManager.cluster else { return try carryOut(.move([command])) }
        if case .chaos(let isOn) = command {
            return try clusterManager.chaos.turn(
                on: isOn, cluster, given: present, isBroken: auditedState.audit.firstFinding != nil)
        }
        if case .speed(let rate) = command, clusterManager.lessonDriver?.play(at: rate) == true { return }
        let timeout = clusterManager.lessonDriver?.subject.callTimeout ?? Client.callTimeout
        if let call = try cluster.perform(
            command.withClient(timeout: timeout, isPatient: clusterManager.hasPatientClients), given: present)
        {
            update(.called(call, by: command))
        }
    }

    private func stepToChange() throws(CommandError) {
        // A round of heartbeats among nine nodes has 17 steps, or about 100 events of a trace.
        let stepsMax = 200
        settle()
        let before = timeline?.lastChange
        for _ in 1...stepsMax {
            try perform(.step(1))
            // Nodes that wait for a lesson's script after each turn wouldn't settle.
            guard let cluster = clusterManager.cluster, !cluster.holdsTurns else { return }
            settle()
            guard cluster.isSettled, let timeline else { return }
            let isMidTurn = cluster.nextEvent.map(timeline.isContinued) ?? false
            if timeline.lastChange != before, !isMidTurn { return }
        }
    }

    /// Returns the user's faults and the options to an earlier state. The fault of chaos is left to chaos.
    ///
    /// - Parameter onlyRepairs: True to leave out the faults that have ended since.
    package func revert(to faults: Faults, onlyRepairs: Bool = false) {
        settle()
        var now = present.userFaults
        // A node that seems to be down may be starting, because its first event comes later.
        for node in faults.downNodes where now[node].isDown && !now[node].isWiped { now.apply(.start, to: node) }
        attempt(faults.commands(from: now).filter { !onlyRepairs || !$0.isFault })
    }

    /// Carries out commands that fail only if their effect is there already.
    func attempt(_ commands: [Command]) {
        for command in commands { _ = try? clusterManager.cluster?.perform(command, given: present) }
    }

    // MARK: - Lessons

    private func play(_ script: Script, from start: ActivityStart, at pace: Double?) {
        // If the same lesson is presented again, the same nodes should win its elections.
        let before = clusterManager.lessonDriver?.subject == start.subject ? clusterManager.lessonDriver : nil
        var pacing = PlayerPacing(
            pace: pace, slowsDown: hasSlowMotion, from: start.step, leaders: before?.leaders ?? [:])
        pacing.choices = before?.choices ?? [:]
        pacing.isHurried = start.subject.isRestoring
        pacing.callTimeout = start.subject.callTimeout
        clusterManager.lessonDriver = LessonDriver(script, about: start.subject, pacing)
    }

    /// Returns the cluster's new events, after passing them to the lesson.
    package func takeEvents() -> [Event] {
        let events = clusterManager.cluster?.takeEvents() ?? []
        clusterManager.lessonDriver?.handle(events, after: auditedState)
        clusterManager.chaos.handle(events)
        return events
    }

    /// Plays the lesson as far as possible, and causes the random fault or repair that is due.
    package func advanceLesson() {
        guard let cluster = clusterManager.cluster else { return }
        if clusterManager.chaos.deadline != nil {
            clusterManager.chaos.advance(on: cluster, given: present, isBroken: auditedState.audit.firstFinding != nil)
            reportChanges()
        }
        let messages = clusterManager.lessonDriver?.advance(on: cluster, given: auditedState) ?? []
        for message in messages { update(message) }
        // The dashboard may have turned the page, and no event follows while the clock is frozen.
        if !messages.isEmpty, clusterManager.cluster === cluster { advanceLesson() }
    }
}

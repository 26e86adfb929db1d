import ClusterControl
import Dashboard
import Moment
import RaftAudit
import RaftCore
import RaftEvents
import Script
import ScriptPlayer

/// A session that carries out the dashboard's effects. The terminal and the browser supply only what differs between
/// them: new clusters, scripts, files and the screen.
package protocol Conductor: AnyObject {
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
    func adoptCluster(after former: any RunningCluster)
    /// Adds a command to a task's script instead of running it. Returns false if there is no task.
    func addToTask(_ command: Command) throws(CommandError) -> Bool
    func carryOut(_ effect: SessionEffect) throws(CommandError)
}

extension Conductor {
    package var present: ClusterState { auditedState.clusterState }

    /// Shows a message, and carries out its effects.
    package func update(_ message: DashboardMessage) { for effect in show(message) { conduct(effect) } }

    /// Carries out an effect, or shows why it has failed.
    package func conduct(_ effect: Effect) {
        do throws(CommandError) {
            switch effect {
            case .perform(let command): try perform(command)
            case .lesson(let name, let step): try begin(name, from: step)
            case .turnPage: stage.presenter?.turnPage()
            case .hurry: stage.presenter?.hurry()
            case .choose(let number): stage.presenter?.choose(number)
            case .endLesson: stage.endLesson(given: present)
            case .restore: stage.cluster.restore(given: present)
            case .newCluster(let nodes): try resize(to: nodes)
            case .revert(let faults): revert(to: faults)
            case .bringBack(let shelf): try bringBack(from: shelf)
            case .discard(let shelf): stage.put(nil, on: shelf)
            case .branch(let sequence, let restores, let command):
                try branch(after: sequence, restoring: restores, then: command)
            case .session(let effect): try carryOut(effect)
            }
        } catch {
            update(.refused(error.description))
        }
    }

    private func perform(_ command: Command) throws(CommandError) {
        if try addToTask(command) { return }
        if command == .reset, resetByReplacing() { return }
        if case .speed(let rate) = command, stage.presenter?.play(at: rate) == true { return }
        if let call = try stage.cluster.perform(dashboard == nil ? command : command.withPatientClient, given: present)
        {
            update(.called(call, line: command.description))
        }
    }

    /// Starts a script on the cluster, which must be new.
    package func present(_ script: Script, named name: String, from step: Int) {
        update(.presenting(script, name: name, step: step))
        // If the same lesson is presented again, the same nodes should win its elections.
        let before = stage.presenter?.name == name ? stage.presenter : nil
        var performance = Performance(pace: pace, slowsDown: hasSlowMotion, from: step, leaders: before?.leaders ?? [:])
        performance.choices = before?.choices ?? [:]
        performance.isHurried = name == Lecture.resumedName
        stage.presenter = Presenter(script, named: name, performance)
    }

    /// Returns the cluster's new events, after passing them to the lesson.
    package func takeEvents() -> [Event] {
        let events = stage.cluster.takeEvents()
        stage.presenter?.handle(events, after: auditedState)
        return events
    }

    /// Plays the lesson as far as possible.
    package func advanceLesson() {
        let cluster = stage.cluster
        let messages = stage.presenter?.advance(on: cluster, given: auditedState) ?? []
        for message in messages { update(message) }
        // The dashboard may have turned the page, and no event follows while the clock is frozen.
        if !messages.isEmpty, stage.cluster === cluster { advanceLesson() }
    }
}

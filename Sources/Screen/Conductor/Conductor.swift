import ClusterControl
import Dashboard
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
    /// The pace of lessons; `nil` if they don't control the clock.
    var pace: Double? { get }
    /// True if lessons have slow motion on the current cluster.
    var hasSlowMotion: Bool { get }

    /// Shows a message. Returns the effects that it has.
    func show(_ message: DashboardMessage) -> [Effect]
    /// Puts a new cluster for free use on the stage. If that fails, the current one continues.
    func replaceCluster(nodes: Int) throws(CommandError)
    /// Puts a new cluster for a lesson on the stage. Returns the lesson's script.
    func replaceCluster(forLesson name: String) throws(CommandError) -> Script
    /// Returns the cluster that goes back in time, with its state at the moment on the screen.
    func branchPoint() throws(CommandError) -> (cluster: any BranchingCluster, state: ClusterState)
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
            case .newCluster(let nodes):
                try replaceCluster(nodes: nodes)
                stage.endLesson(given: present)
                update(.newCluster(limits: stage.cluster.limits))
                stage.cluster.start()
            case .branch(let sequence, let restores, let command):
                let (cluster, state) = try branchPoint()
                let call = try cluster.branch(after: sequence, restoring: restores, then: command, given: state)
                stage.presenter = nil
                update(.branched)
                if let call { update(.called(call, line: command.description)) }
            case .session(let effect): try carryOut(effect)
            }
        } catch {
            update(.refused(error.description))
        }
    }

    private func perform(_ command: Command) throws(CommandError) {
        if try addToTask(command) { return }
        if case .speed(let rate) = command, stage.presenter?.play(at: rate) == true { return }
        if let call = try stage.cluster.perform(command, given: present) {
            update(.called(call, line: command.description))
        }
    }

    /// Presents a lesson from this step on, on a new cluster.
    package func begin(_ name: String, from step: Int) throws(CommandError) {
        let script = try replaceCluster(forLesson: name)
        present(script, named: name, from: min(step, max(1, script.slideCount)))
    }

    /// Starts a script on the cluster, which must be new.
    package func present(_ script: Script, named name: String, from step: Int) {
        update(.presenting(script, name: name, step: step))
        // If the same lesson is presented again, the same nodes should win its elections.
        let before = stage.presenter?.name == name ? stage.presenter : nil
        var performance = Performance(pace: pace, slowsDown: hasSlowMotion, from: step, leaders: before?.leaders ?? [:])
        performance.choices = before?.choices ?? [:]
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
    }
}

import ClusterControl
import Dashboard
import RaftAudit
import RaftCore
import RaftEvents
import Script

/// A cluster with the lesson that plays on it. It carries out the dashboard's effects, in the terminal and in the
/// browser, and returns messages for the dashboard.
package struct Conductor {
    package private(set) var cluster: any RunningCluster
    package private(set) var presenter: Presenter?
    /// The number by which slow motion divides the clock's rate.
    package var slowdown: Int = 1 {
        didSet { if slowdown != oldValue { cluster.slowDown(by: slowdown) } }
    }

    /// The latency of links in a dashboard, at which messages can be seen.
    package static let latency = Interval.milliseconds(10) ... .milliseconds(30)
    /// The time that a client waits for its response in a lesson: a day, because the presenter may talk meanwhile.
    package static let callTimeout = Interval.seconds(86_400)

    package init(_ cluster: any RunningCluster) { self.cluster = cluster }

    /// Nanoseconds until the cluster or the lesson is due, at this rate of the clock; `nil` if neither will be.
    package func delay(at rate: Double) -> Int64? {
        [cluster.delay, presenter?.delay(at: cluster.now, rate: rate / Double(slowdown))].compactMap { $0 }.min()
    }

    /// Returns the cluster's new events, after passing them to the lesson.
    package mutating func takeEvents(after auditedState: @autoclosure () -> AuditedState) -> [Event] {
        let events = cluster.takeEvents()
        presenter?.handle(events, after: auditedState())
        return events
    }

    /// Plays the lesson as far as possible.
    package mutating func advance(given auditedState: @autoclosure () -> AuditedState) -> [DashboardMessage] {
        presenter?.advance(on: cluster, given: auditedState()) ?? []
    }

    package mutating func perform(
        _ command: Command, given present: ClusterState
    ) throws(CommandError) -> [DashboardMessage] {
        if case .speed(let rate) = command, presenter?.play(at: rate) == true { return [] }
        return messages(about: try cluster.perform(command, given: present), of: command)
    }

    /// Ends the lesson, because the cluster has returned to an earlier moment and carried out a command there.
    package mutating func noteBranch(with command: Command, call: UInt64?) -> [DashboardMessage] {
        presenter = nil
        return [.branched] + messages(about: call, of: command)
    }

    private func messages(about call: UInt64?, of command: Command) -> [DashboardMessage] {
        call.map { [.called($0, line: command.description)] } ?? []
    }

    // MARK: - Lessons

    /// Closes the cluster, and continues with a new one.
    package mutating func replace(by fresh: any RunningCluster) {
        cluster.close()
        cluster = fresh
        slowdown = 1
    }

    /// Starts a script on the cluster, which must be new.
    ///
    /// - Parameter pace: The speed of the clock; `nil` if the script doesn't control it.
    package mutating func present(
        _ script: Script, named name: String, from step: Int, pace: Double?, slowsDown: Bool
    ) {
        // If the same lesson is presented again, the same nodes should win its elections.
        let before = presenter?.name == name ? presenter : nil
        var performance = Performance(pace: pace, slowsDown: slowsDown, from: step, leaders: before?.leaders ?? [:])
        performance.choices = before?.choices ?? [:]
        presenter = Presenter(script, named: name, performance)
    }

    package mutating func turnPage() { presenter?.turnPage() }

    package mutating func hurry() { presenter?.hurry() }

    package mutating func choose(_ number: Int) { presenter?.choose(number) }

    package mutating func endLesson() {
        presenter = nil
        // For the lesson's `when` lines, nodes have paused after each step. These lines are gone now.
        cluster.isWatched = false
    }
}

import ClusterControl
import Dashboard
import DashboardState
import RaftAudit
import RaftCore
import RaftEvents
import Script
import ScriptPlayer

/// Plays a script for an audience, and reports its progress to the dashboard.
package struct LessonDriver {
    package let subject: ActivitySubject
    private var player: Player
    private var reported = LessonProgress(slides: [], .playing(awaiting: ""))
    /// Whether the script has ended.
    package private(set) var isOver = false
    /// The cluster time at which the script continues even without an event.
    private var wake: Instant?

    init(_ script: Script, about subject: ActivitySubject, _ pacing: PlayerPacing) {
        self.subject = subject
        player = Player(subject.isRestoring ? script.withBriefTraffic : script, pacing: pacing)
    }

    /// The leader after each line that was played so far, by the line's number.
    var leaders: [Int: NodeID] { player.pacing?.leaders ?? [:] }

    /// The audience's choices of commands, by the number of the step.
    var choices: [Int: Int] { player.pacing?.choices ?? [:] }

    /// Sets the choice for the open question.
    mutating func choose(_ number: Int) {
        guard let step = player.pacing?.slides.count else { return }
        player.pacing?.choices[step] = number
    }

    /// Whether the script waits until the presenter goes to the next step.
    package var isWaiting: Bool { !isOver && player.slide != nil && player.work == nil }

    /// True while the nodes of a typed board aren't ready for the user's commands.
    package var isSettingUp: Bool { if case .givenLogs = subject { !isOver } else { false } }

    /// True while a script without slides is skipped to its end.
    package var isSkipping: Bool { !isOver && player.pacing?.isHurried == true && player.script.isSilent }

    /// Nanoseconds of real time until the script can continue, at this rate of the clock; `nil` if only an event or the
    /// presenter can continue it.
    func delay(at now: Instant, rate: Double) -> Int64? {
        guard let wake, rate > 0 else { return nil }
        return Int64(min(max(0, Double((wake - now).nanoseconds) / rate), LessonDriver.delayMax))
    }

    /// Returns the time that can pass before the script must look at the cluster again; `nil` unless it restores a run.
    func skippableTime(at now: Instant) -> Interval? {
        guard subject.isRestoring, !isOver else { return nil }
        return player.endOfSleep.map { min(max(.zero, $0 - now), LessonDriver.skipInSleep) } ?? LessonDriver.skipInWait
    }

    /// A longer time would have so many events that a key waits.
    private static let skipInSleep = Interval.milliseconds(200)
    /// The script goes on at most this long after its condition has become true.
    private static let skipInWait = Interval.milliseconds(2)

    /// The longest delay: twelve days. A longer wait is split into several.
    private static let delayMax = 1e15

    /// Processes events.
    ///
    /// - Parameter auditedState: The state before these events.
    mutating func handle(_ events: [Event], after auditedState: @autoclosure () -> AuditedState) {
        player.handle(events, after: auditedState())
    }

    /// Continues a script that waits for the presenter.
    mutating func turnPage() { player.next() }

    /// Plays the rest of the step at full speed.
    mutating func hurry() { if !isWaiting { player.pacing?.isHurried = true } }

    /// Sets the clock's pace. Slow motion changes in proportion. Returns false if the lesson doesn't control the
    /// clock, or has ended.
    mutating func play(at pace: Double) -> Bool {
        guard !isOver, player.pacing?.pace != nil else { return false }
        player.pacing?.pace = pace
        return true
    }

    /// Plays as far as possible now. Returns messages for the dashboard.
    mutating func advance(on cluster: any RunningCluster, given auditedState: AuditedState) -> [DashboardMessage] {
        guard !isOver else { return [] }
        let step = player.advance(on: cluster, given: auditedState)
        cluster.releaseTurns()
        var messages = (player.warnings + player.refusals).map { DashboardMessage.refused(CommandError($0)) }
        // The screen shows events in the place of the other lines.
        _ = player.takeLines()
        let work = subject.isRestoring ? "repeating your commands: \(player.percent) %" : player.work ?? ""
        var phase: LessonState.Phase = isWaiting ? .waitingForPresenter : .playing(awaiting: work)
        switch step {
        case .waiting(let moment): wake = moment
        case .finished(let outcome):
            (isOver, wake) = (true, nil)
            // For the script's `when` lines, nodes have paused after each step. These lines are gone now.
            cluster.holdsTurns = false
            // After a failure, freeze the clock so that its cause stays visible.
            if case .passed = outcome {} else { _ = try? cluster.perform(.freeze, given: auditedState.clusterState) }
            if let pace = player.pacing?.pace {
                _ = try? cluster.perform(.speed(pace), given: auditedState.clusterState)
            }
            phase = LessonDriver.phase(after: outcome)
        }
        var progress = LessonProgress(slides: player.pacing?.slides ?? [], phase)
        progress.allowsSlowMotion = player.allowsSlowMotion
        if progress != reported { messages.append(.progress(progress)) }
        reported = progress
        return messages
    }

    private static func phase(after outcome: Player.Outcome) -> LessonState.Phase {
        switch outcome {
        case .passed: .passed
        case .failed(let line, let reason): .failed("The lesson stopped at line \(line): \(reason).")
        case .unstartable(let reason): .failed(reason)
        }
    }
}

import ClusterControl
import DashboardState
import Drawing
import KeyValue
import RaftEvents
import ScreenContent
import Script
import ScriptPlayer

// The user's commands.

/// The outcome of a user's command.
enum OrderOutcome {
    /// It goes to the cluster on the screen.
    case accepted
    /// It goes nowhere. A notice or a question says why, unless its effect is there already.
    case refused
    /// It goes to other nodes, which continue from the earlier moment on the screen.
    case branched
}

extension Model {
    /// Carries out a line whose command depends on the cluster's state.
    mutating func order(_ shorthand: Shorthand) {
        if shorthand == .automaticPace { return resumeAutomaticPace() }
        do { order(try shorthand.command(in: run.clusterState, speed: speed.rate)) } catch { reject(error) }
    }

    /// Carries out a command. The console, and a screen without a history, show its effect.
    ///
    /// - Parameter message: The number of the message that the user has pointed at. The clock then stays frozen.
    @discardableResult
    mutating func order(_ command: Command, about message: UInt64? = nil) -> OrderOutcome {
        if case .speed(let rate) = command, takesSpeed { choose(rate: rate) }
        if command == .thaw, run.activity.isTask {
            say(moment.noticeOfWait)
            return dispatch(command, about: nil)
        }
        let effect = command.effect(in: run.clusterState).map { run.spokenNames.put(into: $0) }
        let echo = command.description + (effect.map { " \(moment.symbols.arrow) \($0)" } ?? "")
        // A command has the nodes' numbers, which would seem to contradict names such as S0.
        let notice = run.spokenNames.isEmpty ? echo : effect ?? echo
        if command != .reset || !deletesData(reset) {
            let isToldElsewhere = showsHistory && !command.needsRemark(in: run.clusterState)
            say(overlays.hasConsole ? effect ?? "accepted" : isToldElsewhere ? "" : notice)
        }
        if command == .chaos(isOn: true), let hint = moment.hintOnChaos { show(Notice(hint: hint)) }
        if command == .links(.heal, []), let hint = moment.hintAfterHealing { show(Notice(hint: hint)) }
        if OpenCommands.names.contains(command.name) {
            run.awaitedCommands[command] = min(run.awaitedCommands[command] ?? .max, run.clusterState.sequence)
            if overlays.hasConsole { run.console.awaitOutcome(of: command) }
        }
        return dispatch(command, about: message)
    }

    /// Carries out a command at the moment on the screen, without a remark.
    mutating func perform(_ command: Command) { _ = dispatch(command, about: nil) }

    /// Commands for the clock's rate and for chaos act on the present.
    private mutating func dispatch(_ command: Command, about message: UInt64?) -> OrderOutcome {
        if run.past != nil, !command.isOfPresent { return performInPast([command], about: message) }
        guard admit(command, runsClock: message == nil) else { return .refused }
        switch command {
        case .reset: replaceCluster(by: reset)
        case .undo where moment.undoesReplacement: bringBack(.replaced)
        default: effects.append(.perform(command))
        }
        return .accepted
    }

    private var reset: Successor { .reset(endsWhatIf: run.isWhatIf) }

    /// Runs steps of the frozen clock until the picture changes.
    mutating func stepToChange() { if admit(.step(1), runsClock: false) { effects.append(.stepToChange) } }

    /// Carries out the commands of one key. In the past, they share one branch.
    mutating func perform(all commands: [Command]) {
        if run.past == nil { for command in commands { perform(command) } } else { performInPast(commands) }
    }

    /// Starts the clock if it is frozen.
    mutating func runClock() { if present.rate == 0 { requestOnce(.perform(.thaw)) } }

    /// Prepares the activity for a command of the user. Returns false if the command must not be carried out.
    private mutating func admit(_ command: Command, runsClock: Bool) -> Bool {
        if command.name == .freeTimer { run.hasFreedTimers = true }
        // Other programs take long to start, so their lesson continues until a line fails.
        let passesTime = (command == .thaw || command.capability == .steps) && present.shows(.algorithm)
        run.activeLesson?.state.apply(.interfered(passesTime ? .timePassed : .touched))
        let changesCluster =
            ![.clock, .steps].contains(command.capability) && (present.leader != nil || !command.needsLeader)
        guard changesCluster else { return true }
        guard let activeLesson = run.activeLesson, !run.activity.savesCluster else {
            // A mere look at a new cluster must not replace the last run.
            run.isUsed = run.isUsed || command.leavesMark
            return true
        }
        guard activeLesson.phase == .passed else {
            return activeLesson.isSilent || disturb(activeLesson, by: command, runsClock: runsClock)
        }
        guard !run.isUsed else { return true }
        // The cluster may not work with the finished lesson's faults. While the user's own cluster waits, the lesson's last
        // words stay and name the way back.
        if moment.hasOwnCluster || activeLesson.subject.isDemonstration {
            undoLessonFaults(runsClock: runsClock)
        } else {
            beginFreeUse(runsClock: runsClock)
        }
        run.isUsed = true
        return activeLesson.isSilent || !command.isDoneByRestoring
    }

    /// Lets the clock run for a command during a lesson. The next step then needs a fresh cluster.
    private mutating func disturb(_ activeLesson: ActiveLesson, by command: Command, runsClock: Bool) -> Bool {
        guard !activeLesson.isPreparing else {
            reject("wait a moment: the lesson prepares step \(activeLesson.start.step)")
            return false
        }
        run.activeLesson?.state.apply(.interfered(.changed))
        if runsClock, !command.actsOnMessages { runClock() }
        // After a fault, the audience wants to see an election. Timers that the lesson holds would prevent it.
        if command.isFault, present.nodes.contains(where: { $0.isTimerHeld }) {
            requestOnce(.perform(.nodes(.freeTimer, [])))
        }
        return true
    }
}

extension Command {
    /// Whether the command changes the clock's rate. Such a command acts on the present, whatever moment is on the
    /// screen.
    package var isOfClock: Bool { capability == .clock }

    /// Whether the command never begins a what-if.
    fileprivate var isOfPresent: Bool { isOfClock || name == .chaos }

    var actsOnMessages: Bool { if case .messages = self { true } else { false } }

    /// False for commands after which a new cluster is still as good as new.
    var leavesMark: Bool {
        if case .client(let client) = self { return !client.request.isRead }
        return !isOfClock && !isDoneByRestoring && self != .undo && self != .reset
    }
}

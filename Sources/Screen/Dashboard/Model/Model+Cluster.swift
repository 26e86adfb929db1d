import ClusterControl
import KeyValue
import Moment
import Picture
import RaftEvents
import Script
import ScriptPlayer
import Views

// The user's commands.

extension Model {
    /// Carries out a line whose command depends on the cluster's state.
    mutating func order(_ shorthand: Shorthand) {
        if shorthand == .automaticPace { return resumeAutomaticPace() }
        do { order(try shorthand.command(in: run.clusterState, speed: speed.rate)) } catch { reject(error) }
    }

    /// Carries out a command. The console, and a screen without a history, show its effect.
    mutating func order(_ command: Command) {
        if case .speed(let rate) = command, !run.activity.isTask { choose(rate: rate) }
        if command == .thaw, run.activity.isTask {
            say(moment.noticeOfWait)
            return perform(command)
        }
        let effect = command.effect(in: run.clusterState).map { run.spokenNames.put(into: $0) }
        let echo = command.description + (effect.map { " \(moment.symbols.arrow) \($0)" } ?? "")
        // A command has the nodes' numbers, which would seem to contradict names such as S0.
        let notice = run.spokenNames.isEmpty ? echo : effect ?? echo
        if !deletesData(.perform(command)) {
            let isToldElsewhere = showsHistory && !command.needsRemark(in: run.clusterState)
            say(overlays.hasConsole ? effect ?? "accepted" : isToldElsewhere ? "" : notice)
        }
        if command == .chaos(isOn: true), let hint = moment.hintOnChaos { show(Notice(hint: hint)) }
        if command == .links(.heal, []), let hint = moment.hintAfterHealing { show(Notice(hint: hint)) }
        if OpenCommands.names.contains(command.name) {
            run.awaitedCommands[command] = min(run.awaitedCommands[command] ?? .max, run.clusterState.sequence)
            if overlays.hasConsole { run.console.awaitOutcome(of: command) }
        }
        perform(command)
    }

    /// Carries out a command at the moment on the screen. Those for the clock's rate and for chaos act on the present.
    mutating func perform(_ command: Command) {
        if run.past != nil, !command.isOfPresent { return performInPast(command) }
        if admit(command) { effects.append(.perform(command)) }
    }

    /// Prepares the activity for a command of the user. Returns false if the command must not be carried out.
    private mutating func admit(_ command: Command) -> Bool {
        run.presentation?.isTouched = true
        // Other programs take long to start, so their lesson continues until a line fails.
        let passesTime = command == .thaw || command.capability == .steps
        if passesTime, !present.isForeign, run.presentation?.isPresenting == true { run.presentation?.wasThawed = true }
        let changesCluster =
            ![.clock, .steps].contains(command.capability) && (present.leader != nil || !command.needsLeader)
        guard changesCluster else { return true }
        guard let presentation = run.presentation, !run.activity.savesCluster else {
            // A mere look at a new cluster must not replace the last run.
            run.isUsed = run.isUsed || command.leavesMark
            return true
        }
        guard presentation.ending?.isTrouble == false else {
            return presentation.isSilent || disturb(presentation, by: command)
        }
        guard !run.isUsed else { return true }
        // The cluster may not work with the finished lesson's faults. While the user's own cluster waits, the lesson's last
        // words stay and name the way back.
        if moment.hasOwnCluster || presentation.subject.isDemonstration { undoLessonFaults() } else { leaveActivity() }
        run.isUsed = true
        return presentation.isSilent || !command.isDoneByRestoring
    }

    /// Lets the clock run for a command during a lesson. The next step then needs a fresh cluster.
    private mutating func disturb(_ presentation: Presentation, by command: Command) -> Bool {
        guard !presentation.isPreparing else {
            reject("wait a moment: the lesson prepares step \(presentation.start.step)")
            return false
        }
        run.presentation?.isDisturbed = true
        var needed: [Effect] = present.rate == 0 && !command.actsOnMessages ? [.perform(.thaw)] : []
        // After a fault, the audience wants to see an election. Timers that the lesson holds would prevent it.
        if command.isFault, present.nodes.contains(where: { $0.isTimerHeld }) {
            needed.append(.perform(.nodes(.freeTimer, [])))
        }
        effects += needed.filter { !effects.contains($0) }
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

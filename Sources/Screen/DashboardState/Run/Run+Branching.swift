import ClusterControl
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import ScriptPlayer

// Acting in the past. Simulated nodes return to the moment on the screen. Real nodes can't, so they are set aside, and a
// simulated copy continues: a what-if.
extension Run {
    package var isWhatIf: Bool { whatIfStart != nil }

    /// True if the moment on the screen belongs to the real nodes that wait behind this what-if.
    package var showsRealPast: Bool { whatIfStart.map { shownIndex < $0.index } ?? false }

    /// Goes back past a command at the moment on the screen. The picture doesn't show its effect yet, so a branch must
    /// not have that effect.
    package mutating func goBeforeUnseenCommand() {
        guard let shown = past, shown.index > derived.firstIndex, case .command = derived.timeline[shown.index].kind
        else { return }
        past = derived.timeline.moment(after: shown.index - 1)
        past?.now = shown.now
    }

    /// Discards the events after the moment on the screen, because other nodes continue from there.
    package mutating func branch(startsWhatIf: Bool) {
        guard let moment = past else { return }
        if startsWhatIf || showsRealPast { whatIfStart = moment }
        lessonEnd = min(lessonEnd, moment.index + 1)
        scriptedEnd = min(scriptedEnd, moment.index + 1)
        openCommands = OpenCommands()
        past = nil
        pace = Pace()
        pace.follow(derived.rewind(to: moment, isInLesson: activity.isScript))
        pace.begin(with: derived.historyBuilder.history)
        presentNow = moment.now
        staleReads = staleReads.filter { $0.sequence <= present.sequence }
        reportedFindings = audit.findings.count
        unseenSkip = unseenSkip.flatMap { $0 <= moment.index ? $0 : nil }
        activeLesson?.state.apply(.interfered(.touched))
        isUsed = true
        reopenCalls()
    }

    /// The calls that were open at that moment get their answers again.
    private mutating func reopenCalls() {
        let calls = present.openCalls.filter { $0.owner == .user }.map { call in
            (call: call.call, line: call.request.abridged.line + (call.via.map { " via \($0.rawValue)" } ?? ""))
        }
        let note =
            isWhatIf
            ? "what if: simulated nodes continue from an earlier moment"
            : "back at an earlier moment: what happened after it is undone"
        console.noteBranch(note, reopening: calls)
        openCall = calls.last.map { ($0.call, $0.line, nil) }
    }
}

extension Moment {
    /// Whether the cluster itself returns to an earlier moment, because its nodes are simulated.
    package var canBranch: Bool { run.limits[.goingBack] == nil && !activity.isTask }

    /// True if simulated nodes can have the state of these nodes. That is impossible for another program's nodes.
    package var hasCopyableNodes: Bool {
        if canBranch { return true }
        let hasNodesInProcess = hasOwnNodes && hasLessons && !activity.isTask
        return hasNodesInProcess && !run.traits.hasPhones
    }

    /// True if a command in the past plays the lesson's step again on new nodes.
    package var repeatsStepInPast: Bool {
        activeLesson.map { $0.typed == nil || $0.phase != .passed } ?? false
    }

    /// True if the screen shows an earlier moment from which a command can continue.
    package var isOpenPast: Bool { isPast && pastRefusal == nil }

    /// Why the cluster can't continue from the earlier moment on the screen; `nil` if it may, or in the present.
    package var pastRefusal: String? { refusalOfAnyPast ?? run.past?.obstacle?.reason.error.description }

    /// The same, if no other earlier moment would do either.
    package var refusalOfAnyPast: String? {
        guard isPast else { return nil }
        if activity.isTask || activity.isTrace || repeatsStepInPast { return Run.pastNotice }
        guard hasCopyableNodes else { return CommandError.foreignPast.description }
        return setup.isTraced ? "a what-if can't begin while --trace records: End returns to now" : nil
    }
}

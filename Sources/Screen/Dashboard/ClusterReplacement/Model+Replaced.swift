import ClusterControl
import DashboardState
import RaftAudit
import RaftEvents
import ScreenContent
import Script
import ScriptPlayer

// Continuing on the cluster that has replaced the one on the screen.

extension Model {
    /// Takes the reply to ``Effect/replace(_:)``.
    mutating func complete(_ replacement: Replacement, _ traits: ClusterTraits?, faults: Faults) {
        if let slot = replacement.suspension?.slot { setAside(with: faults, in: slot, before: replacement.successor) }
        // A task has no cluster. Its keys and its help are those of the cluster before it.
        let traits = traits ?? ClusterTraits(limits: run.limits)
        switch replacement.successor {
        case .bringBack(let number): adoptRun(numbered: number, then: replacement.sequel)
        case .branch(let branch): adopt(branch, on: traits)
        case .start, .newCluster, .reset, .phones:
            let former = run
            run = Run(traits, number: classroom.countCluster())
            if let start = replacement.start { prepare(start, after: former) } else { continueFreely(after: former) }
            if traits.hasPhones { discard(.replaced) }
            if replacement.start == nil { advise(greeting(of: replacement.successor)) }
        }
    }

    private mutating func setAside(with faults: Faults, in slot: SuspensionSlot, before successor: Successor) {
        if slot != .replaced { discard(slot) }
        var item = SuspendedRuns.Item(run, with: faults, rate: speed.rate, in: slot)
        if case .branch = successor { item.run.console.noteWhatIf() }
        classroom.suspendedRuns.add(item)
    }

    // MARK: - New clusters

    /// Makes room for a script or a task, which follows. A browser has a task's text beside the screen.
    private mutating func prepare(_ start: ActivityStart, after former: Run) {
        closeViewsOfFormerCluster()
        if case .givenLogs = start.subject, former.viewport.lens == .futures { run.show(.futures) }
        guard start.subject.isTask, !setup.display.hasButtons else { return }
        if overlays.top == nil || overlays.hasConsole { overlays.push(TaskSheet()) }
    }

    /// Keeps the user's view. Like the first cluster, a new one slows down when it has a leader.
    private mutating func continueFreely(after former: Run) {
        run.inheritView(of: former)
        guard run.speedOverride == nil, run.limits[.clock] == nil else { return }
        run.speedOverride = SpeedOverride(for: .firstElection, setup.speed)
    }

    private func greeting(of successor: Successor) -> Advice {
        switch successor {
        case .phones: return "five seats are open on the audience's page (A): a node without a phone is paused"
        case .reset(endsWhatIf: true): return "\(Model.realNodesWereReset): until the next write, undo brings them back"
        default:
            guard classroom.suspendedRuns.runs(in: .replaced).contains(where: { $0.isUsed || $0.hasData }) else {
                return ""
            }
            let undo: Advice = setup.display.hasButtons ? "undo" : "\(moment.recipe(for: .oldCluster))"
            return "a new cluster: until the next write, \(undo) brings the old one back"
        }
    }

    private static let realNodesWereReset = "the real nodes were reset"

    private mutating func closeViewsOfFormerCluster() {
        keyboard.forgetScreen()
        overlays.closeAllButPrompt()
    }

    // MARK: - Clusters that return

    private mutating func adoptRun(numbered number: Int, then sequel: Successor?) {
        guard let item = classroom.suspendedRuns.item(numbered: number) else { return }
        classroom.suspendedRuns.remove(numbered: number)
        let former = run
        run = item.run
        if let view = viewBeforeLetters, view.clusterNumber == number {
            viewBeforeLetters = nil
            view.restoreView(of: &run)
        } else if item.slot == .own, let left = former.activeLesson {
            let isLesson = if case .lesson = left.subject { true } else { false }
            if isLesson || classroom.plan.origin != nil { run.ended = EndedLesson(left) }
        } else if item.slot == .real, run.past != nil {
            if sequel == nil { run.past = former.whatIfStart } else { run.returnToPresent() }
        } else if item.slot == .replaced {
            run.ended = former.ended
        }
        run.pace = Pace()
        run.console.endAnswer()
        closeViewsOfFormerCluster()
        advise(greeting(from: item.slot))
        if !run.activity.isTask {
            // The user may have chosen another speed meanwhile.
            if item.rate != speed.rate { effects.append(.perform(.speed(speed.rate))) }
            effects.append(.revert(item.faults, onlyRepairs: false))
        }
        guard let sequel else { return }
        if case .reset = sequel { say(Model.realNodesWereReset) }
        request(sequel)
    }

    private func greeting(from slot: SuspensionSlot) -> Advice {
        switch slot {
        case .real where run.past != nil:
            "these are the real nodes at the same moment; \(moment.recipe(for: .present)) returns to the present"
        case .own, .replaced: "your cluster is back\(wayToLesson)"
        case .typing, .questioned, .real: ""
        }
    }

    /// Continues with the cluster of an earlier session.
    mutating func resume(_ earlier: Resumption) {
        run.derived.transcript.origin.look = run.look ?? earlier.look
        (run.console, run.ended) = (earlier.console, earlier.ended)
        (run.hasOwnWrite, run.hasChosenValue) = (earlier.hasOwnWrite, earlier.hasChosenValue)
        guard !run.activity.isScript else { return run.verdictBeforeReplay = earlier.verdict }
        run.derived.inherit(earlier.verdict)
        run.isUsed = true
        // The faults that were just restored are no news.
        run.derived.endResume()
        run.pace = Pace()
        let notice = run.notice
        defer { if notice.isTrouble { run.notice = notice } }
        // The clock would otherwise slow down only for a leader.
        if !present.hasMajority, run.awaitsFirstLeader { order(.speed(setup.speed.rate)) }
        advise("your cluster is back; \(remark(after: earlier.verdict))\(wayToLesson)")
    }

    private func remark(after verdict: EarlierVerdict) -> String {
        if let breach = verdict.breaches.first { return "it has broken \(breach.property.title)" }
        if run.audit.safety.unchecked > 0 { return "the audit can't check the entries in its snapshots" }
        return "for Raft, its nodes have restarted"
    }

    private var wayToLesson: Advice? {
        setup.display.hasButtons ? nil : moment.continuation.map { "; \(moment.recipe(for: .nextLesson)): \($0.title)" }
    }
}

import Canvas
import ClusterControl
import Moment
import Picture
import RaftAudit
import RaftEvents

// Replacing the cluster by another one, setting it aside, and bringing it back.

extension Model {
    /// Starts a new cluster of this size, after asking if that deletes data. Without a size, asks for one.
    mutating func resize(to count: Int?) {
        if let resizeRefusal = moment.resizeRefusal { return reject(resizeRefusal) }
        guard let count, !run.hasData, !run.activity.isScript, !run.isWhatIf else {
            return overlays.show(SizeChoice(offering: count))
        }
        startCluster(of: count)
    }

    /// Replaces the user's own cluster, even if it is set aside, so that undo brings that one back.
    mutating func startCluster(of count: Int) {
        if moment.hasOwnCluster { effects.append(.bringBack(.own)) }
        effects.append(.newCluster(count))
    }

    /// Continues on a new cluster of ordinary nodes. Like the first one, it slows down when it has a leader.
    mutating func adoptNewCluster(limits: [Capability: String]) {
        replaceNodes(byPhones: false, limits: limits)
        (run.isUsed, run.hasOwnWrite) = (false, false)
        if limits[.clock] == nil { run.speedOverride = SpeedOverride(for: .firstElection, speed) }
        let undo: Advice = setup.display.hasButtons ? "undo" : "\(moment.recipe(for: .oldCluster))"
        let isWorthIt = classroom.stage.replaced.contains { classroom.stage.suspended[$0]?.isWorthKeeping == true }
        advise(isWorthIt ? "a new cluster: until the next write, \(undo) brings the old one back" : "")
    }

    /// Continues on a new cluster. Phones run in real time, because their timeouts are long enough to watch.
    mutating func replaceNodes(byPhones: Bool, limits: [Capability: String]) {
        run.number = classroom.countCluster()
        closePresentation(at: 0)
        run.traits = ClusterTraits(limits: limits, hasPhones: byPhones)
        run.speedOverride = byPhones ? SpeedOverride(for: .phones) : nil
        run.restart(as: .freeUse)
        guard byPhones else { return }
        discardReplaced()
        say("five seats are open on the audience's page (A): a node without a phone is paused")
    }

    // MARK: - Clusters that are set aside

    /// True if the last input was a letter, which may turn out to begin a command.
    package var isAfterLetter: Bool { !keyboard.letters.isEmpty }

    /// The slot for the cluster after a reset or a change of size. Undo skips a cluster that was never used.
    package var slotAfterReplacement: SuspensionSlot? {
        let count = classroom.stage.replaced.count
        return moment.canSetAside && !run.activity.isTask && (count == 0 || run.isUsed) && count < Model.replacedMax
            ? .replaced(count) : nil
    }

    static let offerOfOldCluster: String = "press u again to bring the old cluster back"

    /// Carries out the key for undo. Two presses undo a reset, whatever chaos does before or between them.
    mutating func undo() {
        guard moment.canUndoReplacement, !isSecondPress else { return bringBackReplaced() }
        // The first press has no warning to show while it can end a fault of chaos.
        order(.undo)
        say(Model.offerOfOldCluster)
        keyboard.unconfirmed = .character("u")
    }

    mutating func bringBackReplaced() {
        guard moment.canUndoReplacement, let slot = classroom.stage.replaced.last else {
            order(.undo)
            return
        }
        effects.append(.bringBack(slot))
    }

    /// Real nodes keep their threads and files while they are set aside.
    private static let replacedMax = 4

    mutating func bringBack(_ suspended: SuspendedRun, from slot: SuspensionSlot) {
        var ended = suspended.run.ended
        if slot == .own, viewBeforeLetters == nil, let left = run.presentation {
            let isLesson = if case .lesson = left.subject { true } else { false }
            if isLesson || classroom.plan.origin != nil { ended = EndedLesson(left) }
        }
        let start = slot == .real && suspended.run.past != nil ? run.whatIfStart : nil
        run = suspended.run
        if let start { run.past = start }
        run.ended = ended
        viewBeforeLetters?.restoreView(of: &run)
        viewBeforeLetters = nil
        run.pace = Pace()
        run.console.endAnswer()
        keyboard.forgetScreen()
        overlays.closeAllButPrompt()
        switch slot {
        case .typing, .questioned: say("")
        case .real:
            let hint: Advice =
                "these are the real nodes at the same moment; \(moment.recipe(for: .present)) returns to the present"
            advise(run.past == nil ? "" : hint)
        case .own, .replaced: advise("your cluster is back\(wayToLesson)")
        }
    }

    /// Continues with the cluster of an earlier run.
    mutating func resume(with console: ConsoleLog, after ended: EndedLesson?) {
        (run.console, run.ended) = (console, ended)
        guard !run.activity.isScript else { return }
        run.isUsed = true
        // The faults that were just restored are no news.
        run.chronicle.endResume()
        run.pace = Pace()
        let notice = run.notice
        defer { if notice.isTrouble { run.notice = notice } }
        // The clock would otherwise slow down only for a leader.
        if !present.hasMajority, run.awaitsFirstLeader { order(.speed(setup.speed.rate)) }
        let hasGap = run.audit.safety.unchecked > 0
        let remark =
            hasGap ? "the audit can't check the entries in its snapshots" : "for Raft, its nodes have restarted"
        advise("your cluster is back; \(remark)\(wayToLesson)")
    }

    private var wayToLesson: Advice? {
        setup.display.hasButtons ? nil : moment.continuation.map { "; \(moment.recipe(for: .nextLesson)): \($0.title)" }
    }

    mutating func discardReplaced() {
        for slot in classroom.stage.replaced.reversed() { requestOnce(.discard(slot)) }
    }
}

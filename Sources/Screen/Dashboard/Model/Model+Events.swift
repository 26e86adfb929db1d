import Canvas
import ClusterControl
import DashboardState
import Drawing
import Explanations
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import TextColumns

// The cluster's events, and the notices that they cause.

extension Model {
    mutating func apply(_ events: [Event], at now: Instant) {
        run.presentNow = now
        run.console.endAnswer()
        for whole in events {
            let event = whole.shortened
            // A replay has returned to the start of the trace: discard what was derived from its events.
            if run.activity.isTrace, case .began = event.kind {
                (run.derived, run.past) = (run.derived.restarted, nil)
            }
            run.fold(event)
            note(event)
            followSpeed(at: event)
            for outcome in run.openCommands.apply(event, given: present) { note(outcome) }
            if run.activeLesson?.isPreparing == false { classroom.plan.story.apply(event) }
        }
        run.noteStaleReads(among: events)
        run.followTraffic()
        offerFirstKeys()
        if run.audit.findings.count > run.reportedFindings { return reportFindings() }
        run.reportedFindings = run.audit.findings.count
        run.viewport.selectExisting(among: run.clusterState.nodes)
        slowDownForLeader()
    }

    /// Names the first keys, once there is a leader and no other notice.
    private mutating func offerFirstKeys() {
        guard setup.offersFirstKeys, present.leader != nil, run.notice.text.isEmpty, overlays.top == nil else { return }
        setup.offersFirstKeys = false
        guard run.activity.isFreeUse else { return }
        say(
            "press \(ActionID.write.key) to write, \(ActionID.killLeader.key) to kill the leader, "
                + "or \(ActionID.again.key) to see the election again")
    }

    /// Reports new violations. Freezes the cluster if possible, so that they can be examined.
    private mutating func reportFindings() {
        for finding in run.audit.findings[run.reportedFindings...] {
            // A replay's clock has no events of its own in the trace, and uses the number of the event before.
            let index = run.derived.timeline.lastIndex { $0.sequence == finding.sequence && !$0.isAboutClock }
            run.derived.log.add("\(finding)", at: run.presentNow, weight: .alarming, index: index)
            run.derived.bar.addViolation(at: run.presentNow)
            run.derived.service.markViolation(at: present.now)
            if run.activity.isScript {
                classroom.plan.story.apply(finding, isRuleOff: present.settings?.rulesOff.isEmpty == false)
            }
        }
        if let first = run.audit.findings[run.reportedFindings...].min(by: { $0.sequence < $1.sequence }) {
            // In a task, the headline is enough, and the keys must stay in sight.
            if !run.activity.isTask { reject(run.spokenNames.put(into: "\(first)", keeping: run.latestRequests)) }
            if first.entry != nil { run.viewport.chosenEntry = nil }
        }
        run.reportedFindings = run.audit.findings.count
        // A cluster that is only watched can't be frozen, and a lesson or a task stops by itself.
        if present.rate > 0, !run.audit.isMidway, !run.activity.isScript, !run.activity.isTask {
            effects.append(.perform(.freeze))
        }
    }

    /// Updates the notice with the result of the last typed command or the failure of a node.
    private mutating func note(_ event: Event) {
        switch event.kind {
        case .returned(let answer):
            noteOwnWrite(answeredBy: answer)
            guard let call = run.openCall, call.call == answer.call else { return }
            run.openCall = nil
            let isInHistory = call.hint == nil && answer.result.fitsIntoHistory && showsHistory
            guard !overlays.hasConsole, !isInHistory else { return }
            let hint = call.hint.map { " (\($0))" } ?? ""
            let words =
                answer.result.isAnswer
                ? answer.result.description
                : run.spokenNames.put(into: answer.result.wordsWithLeader(for: present.lastAnswered))
            let isStale = run.audit.clients.staleRead == answer.call
            let overlap = CallReport.overlap(of: answer, run.derived.recent) ?? ""
            let isTrouble = isStale || !answer.result.isOK && !answer.result.isRedirect
            show(Notice(words + (isStale ? ": STALE" : overlap) + hint, isTrouble: isTrouble), asEndOf: call.line)
            showKeys(answer.result)
        case .called(let call) where call.owner == .user && !call.request.isRead:
            noteOwnWrite(call.request, via: call.via)
        case .node(let node, _, .raft(.skipped(let skipped))): noteSkip(skipped, of: node)
        case .node(let node, _, .failed(let reason)):
            reject("\(run.name(of: node)): \(reason)")
        // The picture has no room for the reason.
        case .node(_, _, .stopped(let stopped)) where stopped.isUnseen == true:
            reject(run.spokenNames.put(into: event.explanation.line))
        case .node(_, _, .raft(.roleChanged(let change))) where change.role == .leader:
            if run.notice.awaitsLeader { say("") }
        case .command(let command) where command.takesOverChaos:
            say("this fault is yours now, so chaos won't repair it")
        case .command(let command):
            guard let before = command.takesBack, overlays.hasConsole || !isAtPrompt && !showsHistory else { return }
            say("\(command.text): reverts \(before)")
        case .stepped(let step):
            // The history has no steps of traffic, or of other programs' nodes.
            let isForeign = !present.shows(.decisions) && step.message == nil
            guard !showsHistory || isForeign || run.hasTraffic else { return }
            guard !overlays.hasConsole, overlays.top?.traits.pick == nil, run.activeLesson?.isWorking != true else {
                return
            }
            say("\(event.at.historyTime) " + run.spokenNames.put(into: step.sentence))
        case .began:
            // A violation of the earlier cluster must not seem to be one of the new cluster.
            if run.reportedFindings > 0, run.notice.isTrouble { say("") }
            run.reportedFindings = 0
            run.openCall = nil
            run.staleReads = []
            run.unseenSkip = nil
            run.lastWritten = 0
        default: break
        }
    }

    /// Makes the cluster the one to save, in preference to those of earlier runs and resets.
    private mutating func noteOwnWrite(_ request: Request, via node: NodeID?) {
        guard run.activity.savesCluster, !run.isWhatIf else { return }
        run.isUsed = true
        // A node that doesn't lead rejects the write, which must not cost the user an earlier cluster.
        if let node, !present.leaders.contains(where: { $0.id == node }) { return }
        run.hasOwnWrite = true
        if !run.hasChosenValue { run.hasChosenValue = !moment.isCountedWrite(request) }
        if run.activity.isFreeUse { discard(.replaced) }
    }

    /// A node that didn't lead at the time of the call may have forwarded the write, or have won an election since.
    private mutating func noteOwnWrite(answeredBy answer: ClientReturn) {
        guard answer.owner == .user, answer.result.isOK, let request = present.lastAnswered else { return }
        if !request.isRead { noteOwnWrite(request, via: nil) }
    }

    private mutating func note(_ outcome: OpenCommands.Outcome) {
        guard let start = run.awaitedCommands[outcome.command], outcome.sequence > start else { return }
        run.awaitedCommands[outcome.command] = nil
        let notice = Notice(run.spokenNames.put(into: outcome.text), isTrouble: outcome.isFailure)
        run.console.end(outcome.command, with: notice)
        if !overlays.hasConsole { show(notice, asEndOf: outcome.command.description) }
    }

    /// Shows the result of an earlier line above the keys.
    private mutating func show(_ result: Notice, asEndOf line: String) {
        let text = "\(moment.isPast ? "in the present: " : "")\(line) \(moment.symbols.arrow) \(result.text)"
        run.notice = Notice(text, isTrouble: result.isTrouble)
    }

    /// Points to the first step in which a rule that is off has made a difference.
    private mutating func noteSkip(_ skipped: Skipped, of node: NodeID) {
        let index = run.derived.timeline.endIndex - 1
        guard run.derived.recent.rules.firstSkips[skipped.rule]?.index == index else { return }
        guard !run.activity.isScript else { return }
        run.unseenSkip = index
        guard moment.lens?.hidesCluster != true else { return }
        // The answer to the command that has led here would replace the notice at once.
        run.openCall = nil
        let way: Advice = setup.display.hasButtons ? "Checks" : "\(moment.recipe(for: .checks))"
        // An exercise describes its rule, and doesn't name it.
        let isNameless = run.activity.task?.hasRuleOff == true
        let deed = isNameless ? "has skipped the rule" : "skips the rule \(skipped.rule) for the first time"
        reject(with: "\(run.name(of: node)) \(deed): \(way) shows it")
    }

    /// Opens the page of keys if the notice is too short for them.
    private mutating func showKeys(_ result: ClientResult) {
        guard case .keys = result, Glyph.width(of: run.notice.text) > setup.size.columns else { return }
        if overlays.top == nil || overlays.top?.traits.page == .keys { overlays.replaceTop(by: PageOverlay(.keys)) }
    }
}

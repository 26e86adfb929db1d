import Canvas
import ClusterControl
import Explanations
import KeyValue
import Picture
import RaftAudit
import RaftCore
import RaftEvents
import Script

// How messages change the model.

extension Model {
    /// Processes a message. Returns the actions for the program to carry out.
    package mutating func update(_ message: DashboardMessage) -> [Effect] {
        effects = []
        switch message {
        case .key(let key):
            endKeys()
            act(key)
        case .pointed(let input):
            endKeys()
            act { $0.handle(input) }
        case .typed(let key, let time): receive(key, at: time)
        case .silence: endKeys()
        case .newCluster(let limits): adoptNewCluster(limits: limits)
        case .events(let events, let now): apply(events, at: now)
        case .resized(let size): self.size = size
        case .called(let call, let line):
            // The prompt runs every command in the background, so the notice omits the `&`.
            let line = line.hasSuffix(" &") ? String(line.dropLast(2)) : line
            openCall = (call, line)
            notice = Notice("\(line) …")
        case .done(let sentence): notice = Notice(sentence)
        case .branched: branch()
        case .restarted: restart()
        case .phones(let isOn, let limits): replaceNodes(byPhones: isOn, limits: limits)
        case .audience(let status):
            audience = status
            recordVotes()
        case .planned(let plan): self.plan = plan
        case .presenting(let script, let name, let step): begin(script, named: name, from: step)
        case .progress(let progress): apply(progress)
        case .refused(let reason):
            if lecture?.isRestoring != true { whatIf = nil }
            reject(reason)
            chronicle.log.add(reason, at: presentNow, weight: .normal)
        }
        updateLens()
        return effects
    }

    /// Discards all events.
    mutating func restart() {
        (chronicle, past, openCall, reportedFindings, viewport.eventsBack) = (Chronicle(), nil, nil, 0, 0)
    }

    private mutating func apply(_ events: [Event], at now: Instant) {
        presentNow = now
        for event in events {
            // A replay has returned to the start of the trace: discard what was derived from its events.
            if isReplay, case .began = event.kind { (chronicle, past) = (chronicle.restarted, nil) }
            pace.apply(event, before: present, chronicle.recent)
            chronicle.fold(event, isInLesson: lecture != nil)
            note(event)
            if lecture?.promises != nil {
                let (index, state) = (chronicle.timeline.endIndex - 1, present)
                lecture?.promises?.apply(event, index: index, given: state)
            }
            if lecture?.isRestoring == false { plan.story.apply(event) }
        }
        noteStaleRead(among: events)
        if audit.findings.count > reportedFindings { return reportFindings() }
        reportedFindings = audit.findings.count
        viewport.selectExisting(among: clusterState.nodes)
        guard let slower = slowsTo, lecture == nil, present.leader != nil else { return }
        // The first leader is elected. Slow down, so that events can be followed by eye.
        (slowsTo, speed) = (nil, slower)
        // The first election is over, so slow motion would only delay the start.
        pace = Pace()
        effects.append(.perform(.speed(slower)))
    }

    private mutating func noteStaleRead(among events: [Event]) {
        guard let last = events.last(where: { $0.answeredCall != nil }), let read = audit.clients.staleRead,
            !staleReads.contains(where: { $0.call == read })
        else { return }
        if staleReads.count > 8 { staleReads.remove(at: 1) }
        staleReads.append((read, (events.first { $0.answeredCall == read } ?? last).sequence))
    }

    /// Reports new violations. Freezes the cluster if possible, so that they can be examined.
    private mutating func reportFindings() {
        for finding in audit.findings[reportedFindings...] {
            // A replay's clock has no events of its own in the trace, and uses the number of the event before.
            let index = chronicle.timeline.lastIndex { $0.sequence == finding.sequence && !$0.isAboutClock }
            chronicle.log.add("\(finding)", at: presentNow, weight: .alarming, index: index)
            chronicle.bar.addViolation(at: presentNow)
            if lecture != nil { plan.story.apply(finding, isRuleOff: present.settings?.rulesOff.isEmpty == false) }
        }
        if let first = audit.findings[reportedFindings...].min(by: { $0.sequence < $1.sequence }) {
            notice = Notice("\(first)", isTrouble: true)
            if let entry = first.entry, display.showsDetails { showEntry(entry) }
        }
        reportedFindings = audit.findings.count
        // A cluster that is only watched can't be frozen, and a lesson stops at its next sentence.
        if present.rate > 0, !audit.isMidway, lecture == nil { effects.append(.perform(.freeze)) }
    }

    /// Updates the notice with the result of the last typed command or the failure of a node, and updates ``speed``.
    private mutating func note(_ event: Event) {
        switch event.kind {
        case .returned(let answer):
            guard let call = openCall, call.call == answer.call else { return }
            let words = answer.result.isAnswer ? answer.result.description : answer.result.wordsWithLeader
            notice = Notice("\(call.line) \(symbols.arrow) \(words)", isTrouble: !answer.result.isOK)
            openCall = nil
            showKeys(answer.result)
        case .node(let node, _, .raft(.skipped(let skipped))): noteSkip(skipped, of: node)
        case .node(let node, _, .failed(let reason)):
            notice = Notice("\(node): \(reason)", isTrouble: true)
        // The picture has no room for the reason.
        case .node(_, _, .stopped(let stopped)) where stopped.isUnseen == true:
            notice = Notice(event.explanation.line, isTrouble: true)
        case .node(let node, _, .raft(.roleChanged(let change)))
        where change.reason == .majorityLost && canKeepTwoLeaders && present.groups.count > 1 && !isTyping:
            notice = Notice(
                display.hasButtons
                    ? "\(node) heard no majority, and stepped down. A partition offers \"Keep two leaders\"."
                    : "CheckQuorum made \(node) step down. For two leaders: press M, and partition again.")
            // The failure of a write at that node would replace the advice at once.
            openCall = nil
        case .command(let command):
            guard let before = command.takesBack else { return }
            notice = Notice("\(command.text): reverts \(before)")
        case .began:
            openCall = nil
            staleReads = []
            unseenSkip = nil
            lastWritten = 0
            // After a reset, slow motion begins with the first leader, as at the start.
            if hasAutomaticPace, lecture == nil, !isReplay, !present.isForeign, !display.isWriting {
                slowsTo = slowsTo ?? speed
            }
        // In a replay, this is the replay's rate, not the recorded one. A lesson changes the rate by itself, so keep
        // the user's choice.
        case .clock(let rate) where rate > 0 && lecture == nil: speed = rate
        default: break
        }
    }
}

extension Event {
    /// The number of the call that has ended; `nil` for other events, and for the calls of a load.
    fileprivate var answeredCall: UInt64? {
        if case .returned(let answer) = kind, Load.number(of: answer.client) == nil { answer.call } else { nil }
    }
}

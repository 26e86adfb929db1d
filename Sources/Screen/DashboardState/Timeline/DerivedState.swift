import Explanations
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import ScriptPlayer

/// Everything that the dashboard derives from the cluster's events.
package struct DerivedState: Sendable {
    /// The cluster's current state, and the audit of its events.
    package private(set) var auditedState: AuditedState = AuditedState()
    /// The audits of the clusters that resets have ended, each with the timeline index of its reset.
    private var endedAudits: [(endIndex: Int, audit: Audit)] = []
    /// The lines of the events pane, before filtering.
    package var log: EventLog = EventLog()
    /// The latest events, from which earlier states can be rebuilt.
    package private(set) var timeline: Timeline = Timeline()
    /// The latest calls of clients, without those of a load.
    private(set) var calls = CallHistory()
    /// What the picture needs to know of the past.
    package private(set) var recent: RecentEvents = RecentEvents()
    private(set) var historyBuilder = HistoryBuilder()
    private(set) var stops = HistoryStops()
    /// The last use of each protocol rule.
    package private(set) var rulesAtWork: RulesAtWork = RulesAtWork()
    package var bar: TimelineMarks = TimelineMarks()
    /// The commands since the cluster's start or last reset, as a script that repeats them.
    package var transcript: Transcript = Transcript()
    /// The source of the chart in the pane Clients.
    @Indirect package var service: ServiceLog = ServiceLog()
    /// The parts of the time diagram, and the nodes' decisions; `nil` while no view needs them.
    private(set) var diagramLog: DiagramLog?
    /// The number of findings that ``diagramLog`` has.
    private var markedFindings = 0

    /// The timeline index at which the script that has set up a typed board had ended; otherwise 0.
    private(set) var prologueEnd = 0
    /// The timeline index at which a resumed cluster had its faults back; otherwise 0.
    package private(set) var resumeEnd: Int = 0
    /// The timeline index just before the user's last fault, repair or write, or else that of the cluster's start.
    private(set) var beforeLastMove: Int?
    /// The verdict on the cluster's earlier runs, and the timeline index from which it applies; `nil` for a new cluster.
    private var inherited: (verdict: EarlierVerdict, index: Int)?
    package var earlierVerdict: EarlierVerdict? { inherited?.verdict }

    package init() {}

    init(bytesMax: Int, chapterBytes: Int? = nil) {
        timeline = Timeline(bytesMax: bytesMax, chapterBytes: chapterBytes)
    }

    /// The approximate memory that a checkpoint adds. Of the parts that it doesn't share, only two can be large.
    var bytesOfCopy: Int { 400_000 + log.lines.capacity * MemoryLayout<EventLog.Line>.stride + transcript.bytesOfCopy }

    private var checkpoint: DerivedState {
        var copy = self
        copy.timeline = Timeline()
        copy.diagramLog = nil
        return copy
    }

    /// The audit of the present cluster, with its earlier runs.
    package var wholeAudit: Audit { auditedState.audit.including(earlierVerdict) }

    /// Returns the audit of the cluster that ran at a timeline index.
    func audit(at index: Int) -> Audit { endedAudits.first { index < $0.endIndex }?.audit ?? wholeAudit }

    /// The verdict that a later run takes over.
    package var verdict: EarlierVerdict {
        var verdict = EarlierVerdict(of: wholeAudit)
        verdict.overwrittenEntry = recent.peaks.overwritten
        if verdict.overwrittenEntry == nil {
            verdict.missingEntry = recent.peaks.lostCommit(in: auditedState.clusterState)
        }
        return verdict
    }

    package mutating func inherit(_ verdict: EarlierVerdict) {
        inherited = (verdict, timeline.endIndex)
        recent.resume(after: verdict, in: auditedState.clusterState)
    }

    /// Drops the events up to the one with this number.
    package mutating func forget(upTo sequence: UInt64) { timeline.forget(upTo: sequence) }

    /// Discards the events after an earlier moment. Returns the latest lines of the history by then.
    mutating func rewind(to moment: PastMoment, isInLesson: Bool) -> [History.Line] {
        let later = self
        self = moment.chapter.before
        timeline = later.timeline
        timeline.drop(from: moment.chapter)
        var lines: [History.Line] = []
        for event in moment.chapter.events[...(moment.index - moment.chapter.first)] {
            let news = narrate(event)
            fold(event, with: news, isInLesson: isInLesson)
            lines += news
            if timeline.endIndex == later.prologueEnd { endPrologue() }
            if timeline.endIndex == later.resumeEnd { endResume() }
            if let earlier = later.inherited, timeline.endIndex == earlier.index { inherit(earlier.verdict) }
        }
        transcript.origin = later.transcript.origin
        transcript.noteBranch(after: moment.clusterState.sequence)
        return lines
    }

    /// The index of the first event to which the user can go back.
    package var firstIndex: Int { max(timeline.startIndex, prologueEnd - 1, resumeEnd - 1) }
    /// The time of that event; `nil` if there is none.
    package var firstMoment: Instant? { timeline.isEmpty ? nil : timeline[firstIndex].at }

    /// Removes the marks of the events so far, which have only set up a typed board.
    package mutating func endPrologue() {
        prologueEnd = timeline.endIndex
        log = EventLog()
        log.add("the nodes have the typed logs", at: auditedState.clusterState.now, weight: .normal, index: firstIndex)
        stops = HistoryStops()
        bar.restart(at: auditedState.clusterState.now)
        calls = CallHistory()
        diagramLog = nil
    }

    /// Removes the marks of the faults so far. They belong to the earlier run, and were only restored.
    package mutating func endResume() {
        resumeEnd = timeline.endIndex
        stops = HistoryStops()
        bar.restart(at: auditedState.clusterState.now)
        service.removeMarks()
    }

    /// An empty value with the same audited state, for a replay that returns to the start of its trace.
    package var restarted: DerivedState {
        var derived = DerivedState()
        derived.auditedState = auditedState
        return derived
    }

    /// Brings ``diagramLog`` up to date for the moment after the event at `index`.
    mutating func updateDiagramLog(around index: Int) {
        guard !timeline.isEmpty else { return }
        let findings = auditedState.audit.findings
        let chapters = timeline.busyChapters(around: max(index, firstIndex)).filter { $0.end > firstIndex }
        guard let earliest = chapters.first else { return }
        let start = max(earliest.first, firstIndex + 1)
        let hasStart = diagramLog.map { ($0.startIndex...$0.endIndex).contains(start) } ?? false
        // A finding may be about an earlier event.
        if !hasStart || findings.count != markedFindings {
            let state = start == earliest.first ? earliest.stateBefore : timeline.moment(after: firstIndex).clusterState
            diagramLog = DiagramLog(after: start - 1, state)
        }
        markedFindings = findings.count
        for chapter in chapters {
            if chapter.first > diagramLog?.endIndex ?? .max { diagramLog?.skip(to: chapter.first, chapter.stateBefore) }
            diagramLog?.catchUp(with: timeline.window(upTo: chapter.end), findings: findings)
        }
    }

    mutating func discardDiagramLog() { diagramLog = nil }

    /// Adds the event that is folded next to the history. Returns its lines.
    mutating func narrate(_ event: Event) -> [History.Line] {
        // Store no copy of the cluster's state in a variable here. With a copy, each event would copy the whole state
        // before it changes it.
        if timeline.isChapterFull { timeline.beginChapter(after: checkpoint) }
        let lines = historyBuilder.apply(event, index: timeline.endIndex, before: auditedState.clusterState, recent)
        guard !lines.isEmpty else { return [] }
        let skipsCalls = recent.demand.hasLastingHTTPTraffic(at: event.at)
        stops.add(lines, before: auditedState.clusterState, skipsCalls: skipsCalls)
        service.mark(lines)
        return lines
    }

    /// Adds an event after ``narrate(_:)``. Events about the clock aren't logged in a lesson, because it freezes the
    /// clock at every step.
    mutating func fold(_ event: Event, with lines: [History.Line], isInLesson: Bool) {
        let index = timeline.append(event, isChange: event.isChange(with: lines, before: auditedState.clusterState))
        if event.isMove { beforeLastMove = index - 1 }
        if case .began = event.kind {
            beforeLastMove = index
            endedAudits.append((index, wholeAudit))
            inherited = nil
            endedAudits = endedAudits.filter { $0.endIndex > timeline.startIndex }
        }
        service.apply(event, index: index, before: recent)
        recent.apply(event, index: index, before: auditedState.clusterState)
        auditedState.apply(event)
        transcript.apply(event, given: auditedState.clusterState)
        calls.apply(event, index: index)
        if !isInLesson || !event.isAboutClock { log.apply(event, index: index, given: auditedState.clusterState) }
        rulesAtWork.apply(event, index: index)
        service.noteNodes(in: auditedState.clusterState, recent, after: event)
        bar.apply(event)
    }
}

extension Event {
    /// True for the start of something that an audience may want to see again.
    fileprivate var isMove: Bool {
        switch kind {
        case .load(_?): true
        case .called(let call): call.owner == .user && !call.request.isRead
        case .command(let done): done.changesCluster && done.name != .option
        default: false
        }
    }
}

import ClusterControl
import Dashboard
import DashboardState
import Explanations
import Futures
import Lessons
import NodeForHTTP
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import Script
import ScriptPlayer

/// The `--plain` mode: events and typed commands as lines of text, for screen readers and other programs.
///
/// An error begins with `! `, a lesson's sentence with `» `, and its question with `? `.
package struct Plain: Sendable {
    package private(set) var auditedState: AuditedState = AuditedState()
    /// The commands since the cluster's start or last reset, as a script that repeats them.
    package private(set) var transcript: Transcript = Transcript()
    /// The verdict on the cluster's earlier runs; `nil` for a new cluster.
    var earlierVerdict: EarlierVerdict?
    /// True if the user has written to this cluster, also before a resume.
    var hasOwnWrite = false
    private(set) var openCommands = OpenCommands()
    private var reportedFindings = 0
    /// The properties that the running lesson breaks on purpose. Their violations aren't errors.
    private var tolerated: Set<Property> = []
    private var votersOnOtherDisks = NodeSet()
    private var preVoteRepeats = PreVoteRepeats()
    private var slide: Slide?
    private var look: BoardLook? { transcript.origin.look }
    /// The script that elects the leader of a typed board, while it plays.
    private var prologue: Script?
    /// The clock's rate while it isn't frozen.
    private var speed = 1.0
    /// Whether a lesson has ended but its faults still stand. The next command undoes them first, unless it is
    /// `freeze`, `thaw` or `speed`.
    private var isLessonOver = false

    /// The lessons that the cluster can play.
    private let lessons: [Lesson]

    package init(lessons: [Lesson] = Lesson.all) { self.lessons = lessons }

    /// The cluster's current state.
    package var clusterState: ClusterState { auditedState.clusterState }
    /// The audit of Raft's safety properties and of the clients' results.
    package var audit: Audit { auditedState.audit }

    // MARK: - Events

    /// Processes new events. Returns the lines to print.
    package mutating func apply(_ events: [Event]) -> [String] {
        var lines: [String] = []
        for event in events {
            if case .began = event.kind, clusterState.began != nil { (earlierVerdict, hasOwnWrite) = (nil, false) }
            auditedState.apply(event)
            transcript.apply(event, given: clusterState)
            if case .clock(let rate) = event.kind, rate > 0 { speed = rate }
            if !preVoteRepeats.apply(event), Plain.isPrinted(event) {
                lines.append("\(event.at.clockText)  \(event.explanation.line)")
            }
            for outcome in openCommands.apply(event, given: clusterState) where outcome.isFailure {
                lines.append(Plain.error("\(outcome.command): \(outcome.text)"))
            }
            let findings = audit.findings
            for finding in findings.dropFirst(reportedFindings) {
                let isIntended = tolerated.contains(finding.property) && !isLessonOver
                lines.append(isIntended ? "\(event.at.clockText)  \(finding)" : Plain.error("\(finding)"))
            }
            reportedFindings = findings.count
        }
        return events.isEmpty ? lines : lines + reportOtherDisks()
    }

    /// Returns a line for each watched voter that has just turned out to run on a disk that doesn't count. It isn't an error,
    /// because a script with `--strict` may be about to repair that.
    private mutating func reportOtherDisks() -> [String] {
        let known = votersOnOtherDisks
        votersOnOtherDisks = clusterState.votersOnOtherDisks
        let remedy = clusterState.leaders.isEmpty ? NodeProblem.remedyWithoutLeader : NodeProblem.remedy
        return votersOnOtherDisks.subtracting(known).map {
            "\(clusterState.now.clockText)  \($0) has no vote, because its disk doesn't count: "
                + "restart it on the right disk, or \(remedy($0))"
        }
    }

    /// Whether to print an event. Routine events are skipped, and so are vote responses and violations: the voter's own
    /// event and this program's audit report them.
    private static func isPrinted(_ event: Event) -> Bool {
        switch event.kind {
        case .violation: return false
        case .sent(let sent): if sent.message.kind == .voteResponse { return false }
        default: break
        }
        return !event.isFrequent && event.explanation.weight >= .normal
    }

    /// Discards the state of the previous cluster, because a script starts on a fresh one. Returns the lines to print.
    package mutating func begin(_ script: Script, named name: String) -> [String] {
        restart()
        transcript.origin = Transcript.Origin(script)
        if lessons.contains(where: { $0.name == name }) {
            for case .tolerate(let property) in script.statements.lazy.map(\.kind) { tolerated.insert(property) }
        }
        let board = Board(line: name).map { StagedBoard($0) }
        if board?.isLed == true { prologue = script }
        let introduction = board.map { [$0.introduction] } ?? []
        return ["\(script.title ?? name): send an empty line to continue"] + introduction
    }

    /// Discards the state of the previous cluster.
    package mutating func restart() { self = Plain(lessons: lessons) }

    /// Updates the progress of the script. Returns the lines to print.
    package mutating func apply(_ progress: LessonProgress) -> [String] {
        var lines: [String] = []
        if progress.slides.last != slide {
            slide = progress.slides.last
            lines += slide.map(Plain.lines) ?? []
        }
        if progress.phase == .passed, let script = prologue.take() { transcript.endPrologue(script) }
        isLessonOver = progress.phase.hasEnded && slide != nil
        if let ending = progress.phase.ending {
            lines.append(ending.isTrouble ? Plain.error(ending.text) : ending.text)
        }
        return lines
    }

    private static func lines(of slide: Slide) -> [String] {
        switch slide {
        case .sentence(let sentence): ["» \(sentence)"]
        case .question(let question, isAnswered: false):
            ["? \(question.sentence)"] + question.lines.map { "    \($0)" }
        case .question(let question, isAnswered: true): ["  answer: \(question.solution)"]
        }
    }

    /// Returns the line to print for an error.
    package static func error(_ sentence: String) -> String { "! \(sentence)" }

    /// Whether a line reports an error, or an expectation that doesn't hold.
    static func isProblem(_ line: String) -> Bool { line.hasPrefix("! ") || line.hasPrefix("no: ") }

    // MARK: - Input

    /// Handles a line of input. An empty line continues the lesson. Returns the lines to print and the actions to carry
    /// out.
    package mutating func enter(_ text: String) -> (lines: [String], effects: [Effect]) {
        do throws(ScriptError) {
            guard let line = try meaning(of: text) else { return ([], text.contains("#") ? [] : [.turnPage]) }
            return carryOut(line)
        } catch {
            return ([Plain.error(error.description)], [])
        }
    }

    /// Returns `nil` for an empty line or a comment.
    func meaning(of text: String) throws(ScriptError) -> PromptLine? {
        try PromptLine(parsing: text, nodes: clusterState.highestNodeNumber, names: look?.nodeNames ?? [:])
    }

    private mutating func carryOut(_ line: PromptLine) -> (lines: [String], effects: [Effect]) {
        switch line {
        case .command(let command): perform(command)
        case .shorthand(let shorthand): perform(shorthand)
        case .status: (clusterState.table, [])
        case .store: (clusterState.storeLines(isForScript: true) { "\($0)" }, [])
        case .nodes(let count):
            clusterState.hasUserData
                ? ([Plain.error("a new cluster deletes all data: run reset first")], [])
                : replace(by: .newCluster(count))
        case .expect(let condition): ([condition.answer(for: auditedState.including(earlierVerdict))], [])
        case .say(let sentence): (["» \(sentence)"], [])
        case .lesson(let name?): replace(by: .lesson(name, step: Lesson.firstStep(of: name)))
        case .lesson(nil): (lessons.map { "\($0.name)  \($0.title)" }, [])
        case .faq(let words): (FrequentQuestion.matching(words).map { "lesson \($0.answer.name)  \($0.text)" }, [])
        case .futures(let board): replace(by: .lesson(board.lineWithNames, step: 1))
        case .display(.futures): (futures, [])
        case .next: ([], [.turnPage])
        case .save(let path): ([], [.session(.save(path))])
        case .help(let filter): (Plain.help(matching: filter), [])
        case .quit: ([], [.quit])
        case .log, .why, .hint, .display, .previous, .hands, .presenter, .summary, .back, .live, .screenshot, .record,
            .clear:
            ([Plain.error("this needs a screen: start raft-tui without --plain")], [])
        }
    }

    /// Returns the effect that leads to a cluster. Without a screen, none is set aside.
    static func effect(for successor: Successor) throws(CommandError) -> Effect {
        if case .start(let start) = successor { try start.check(at: nil) }
        return .replace(Replacement(by: successor))
    }

    private func replace(by successor: Successor) -> (lines: [String], effects: [Effect]) {
        do { return ([], [try Plain.effect(for: successor)]) } catch { return ([Plain.error(error.description)], []) }
    }

    private var futures: [String] {
        guard auditedState.audit.safety.findings.isEmpty else {
            return [Plain.error("no verdict: a safety property was broken")]
        }
        do { return Outlook(try Board(disksOf: clusterState, from: look?.first ?? 1)).lines } catch {
            return [Plain.error("no verdict: \(error)")]
        }
    }

    private mutating func perform(_ shorthand: Shorthand) -> (lines: [String], effects: [Effect]) {
        do { return perform(try shorthand.command(in: clusterState, speed: speed)) } catch {
            return ([Plain.error(error.description)], [])
        }
    }

    private mutating func perform(_ command: Command) -> (lines: [String], effects: [Effect]) {
        guard isLessonOver, !command.isOfClock else { return ([], [.perform(command)]) }
        isLessonOver = false
        return (
            [ActiveLesson.farewell(clusterState)],
            [.endLesson, .restore] + (command.isDoneByRestoring ? [] : [.perform(command)])
        )
    }

    private static func help(matching filter: String) -> [String] {
        let wanted = filter.lowercased()
        let entries = (Catalogue.commands + [Catalogue.suffixes, Catalogue.prompt, Catalogue.conditions]).flatMap(
            { $0.entries })
        let lines = entries.map { "\($0.form)  \($0.sentence)" }.filter {
            wanted.isEmpty || $0.lowercased().contains(wanted)
        }
        return lines.isEmpty ? [error("no such command")] : lines
    }
}

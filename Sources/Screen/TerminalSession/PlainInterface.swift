import Basics
import ClusterControl
import CommandLineIO
import Dashboard
import DashboardState
import EffectRunner
import KeyValue
import Platform
import RaftAudit
import RaftCore
import RaftEvents
import Script
import ScriptPlayer

/// Prints each event as a line, and runs commands from standard input. It needs no terminal.
///
/// The session ends at `quit`, or at the end of the input, when all client calls have their responses and the lesson
/// can't continue by itself. If the input is a terminal, lines run at once, because the user sees the events. Otherwise
/// each line waits for the response to the client call before it, as in a script.
final class PlainInterface: UserInterface {
    private var plain: Plain
    private let signals: SignalPipe
    private var input = InputLines()
    /// Lines that were read, but not run yet; `nil` for one that is too long or not UTF-8.
    private var lines: [String?] = []
    /// The client call for whose response the next line waits.
    private var openCall: UInt64?
    /// True if the next line waits for the response to the client call that was entered last.
    private var awaitsCall = false
    /// The members before a change for which the next line waits, and the real time at which it stops waiting.
    private var openChange: (before: Configuration?, deadline: Int64)?
    /// The real time until which the end of the input waits for the outcome of a command, in order to count it.
    private var outcomeDeadline: Int64?
    private let waitsForResponses = isatty(STDIN_FILENO) == 0
    /// Number of steps that the user has requested, and that the lesson hasn't begun yet.
    private var requestedSteps = 0
    private var isReading = false
    /// Whether the last ``takeInput(_:in:)`` did something, after which it may be able to continue.
    private var mayContinue = false

    /// The user's calls that have no result yet.
    private var ownCalls: Set<UInt64> = []
    /// The number of lines that begin with `!`, and of the user's calls and expectations that have failed.
    private var problemCount = 0
    /// Whether the last line has that number. Other scripts rely on their last answer being the last line.
    private let endsWithCount: Bool
    private let isStrict: Bool
    private var missedEffects = MissedEffects()
    /// The line that was answered with a question, and runs if it is entered again.
    private var unconfirmed: String?

    /// While the lesson is this many steps behind, no input is read. Each empty line requests a step.
    private static let requestedStepsMax = 1_000
    private static let changeWaitMaxNanoseconds: Int64 = 10_000_000_000

    init(_ options: TerminalSession.Options, _ signals: SignalPipe) {
        endsWithCount = options.countsProblems
        isStrict = options.isStrict
        plain = Plain(lessons: options.lessons)
        self.signals = signals
    }

    var auditedState: AuditedState { plain.auditedState }
    var clusterState: ClusterState { plain.clusterState }
    var transcript: Transcript { plain.transcript }
    var dashboard: Model? { nil }
    var audiencePort: Int? { nil }
    var attendedPlain: Plain? { waitsForResponses ? nil : plain }

    func effect(for successor: Successor) throws(CommandError) -> Effect { try Plain.effect(for: successor) }
    func keepPace() -> Int { 1 }
    var writeError: WriteError? { nil }

    var descriptors: [Int32] { [isReading ? STDIN_FILENO : -1, signals.descriptor] }
    var delay: Int64? { mayContinue ? 0 : (openChange?.deadline ?? outcomeDeadline).map { max(0, $0 - RealTime.now) } }

    func finish() -> Bool {
        if endsWithCount, problemCount > 0 {
            Console.print("ended with \(problemCount.of("refusal or problem", "refusals or problems"))")
        }
        guard waitsForResponses, let failure = missedEffects.failure else { return isStrict && problemCount > 0 }
        Console.report("failed: \(failure)")
        return true
    }

    func close() {}

    // MARK: - Output

    func update(_ message: DashboardMessage) -> [Effect] {
        switch message {
        case .events(let events, _):
            print(plain.apply(events))
            for case .returned(let answer) in events.lazy.map(\.kind) where ownCalls.remove(answer.call) != nil {
                if !answer.result.isAnswer { problemCount += 1 }
                missedEffects.note(answer)
            }
            if hasResponse(in: events) { openCall = nil }
        case .refused(let error):
            print([Plain.error(error.description)])
            missedEffects.noteRefusal(error.description)
            openChange = nil
        case .done(let sentence): Console.print(sentence)
        case .called(let call, let command):
            if case .client(let client) = command, !client.request.isRead { plain.hasOwnWrite = true }
            if awaitsCall { missedEffects.noteCall(call) }
            ownCalls.insert(call)
            openCall = awaitsCall ? call : nil
        case .presenting(let script, let start):
            requestedSteps = 0
            Console.print(plain.begin(script, named: start.subject.name ?? ""))
            return [.play(script, start, pace: nil)]
        case .progress(let progress): print(plain.apply(progress))
        case .replaced: plain.restart()
        case .resumed(let earlier): (plain.earlierVerdict, plain.hasOwnWrite) = (earlier.verdict, earlier.hasOwnWrite)
        case .foundDisks: plain.earlierVerdict = .unknown
        case .key, .action, .pointed, .typed, .silence, .resized, .restarted, .foundMoves, .forgot, .obstacle,
            .faultControl, .audience, .planned, .task, .skipped, .jumped:
            break
        }
        return []
    }

    private func print(_ lines: [String]) {
        problemCount += lines.count(where: Plain.isProblem)
        Console.print(lines)
    }

    private func hasResponse(in events: [Event]) -> Bool {
        // While the clock is frozen, no client gets a response, so the next line must not wait for one.
        clusterState.rate == 0
            || events.contains { event in
                switch event.kind {
                case .returned(let answer): answer.call == openCall
                case .began: true
                default: false
                }
            }
    }

    func show() throws { try Console.flush() }

    /// Does nothing: there is no screen.
    func carryOut(_ effect: ScreenEffect) {}

    // MARK: - Input

    /// Each line is taken alone, after a look at the signals.
    func takeSignals() -> [UserInput] { [] }

    /// Returns a requested step of the lesson, or the effects of one line. The results are printed before the next one.
    func takeInput(_ standardInput: Int16, in situation: InputContext) throws -> [UserInput] {
        try signals.check()
        if standardInput != 0 { lines += input.takeLines() }
        var effects: [Effect] = []
        mayContinue = true
        if let openChange, hasChanged(from: openChange.before) || RealTime.now >= openChange.deadline {
            if !hasChanged(from: openChange.before) {
                print([Plain.error("the change of members hasn't finished in 10 s: check it with raft-tui status")])
            }
            self.openChange = nil
        }
        if requestedSteps > 0, situation.lessonDriver?.isWaiting == true {
            requestedSteps -= 1
            effects = [.turnPage]
        } else if isDone(situation), !awaitsOutcome() {
            effects = [.quit]
        } else if openCall == nil, openChange == nil, !lines.isEmpty, situation.lessonDriver?.isSettingUp != true {
            effects = enter(lines.removeFirst(), isInLesson: situation.lessonDriver != nil)
            // Where scripts work, they have `wait` for this.
            if waitsForResponses, situation.cluster?.refusal(of: .armedCommands) != nil { awaitChange(in: effects) }
        } else {
            mayContinue = false
        }
        if situation.lessonDriver?.isOver ?? true { requestedSteps = 0 }
        isReading =
            !input.isAtEnd && lines.isEmpty && !situation.isStarting
            && requestedSteps < PlainInterface.requestedStepsMax
        return effects.map(UserInput.effect)
    }

    private func enter(_ line: String?, isInLesson: Bool) -> [Effect] {
        guard let line else {
            print([Plain.error("this line is longer than 4 MiB, or isn't valid UTF-8")])
            return []
        }
        do {
            if let meaning = try plain.meaning(of: line) {
                missedEffects.begin(line, meaning: meaning, in: auditedState)
            }
        } catch {
            missedEffects.begin(line, failure: error)
        }
        let (answers, effects) = plain.enter(line)
        print(answers)
        // A script can't answer a question.
        if unconfirmed.take() != line, !waitsForResponses, !isInLesson, clusterState.hasUserData,
            effects.contains(where: \.discardsCluster)
        {
            unconfirmed = line
            Console.print("? That deletes your cluster's data for good. To go on, enter the line again.")
            return []
        }
        requestedSteps += effects.count { $0 == .turnPage }
        for case .perform(.client(let client)) in effects { awaitsCall = waitsForResponses && !client.isBackground }
        return effects.filter { $0 != .turnPage }
    }

    /// Returns true while a command such as `transfer` may still be the first to fail.
    private func awaitsOutcome() -> Bool {
        guard endsWithCount, problemCount == 0, let command = plain.openCommands.commands.first, clusterState.rate > 0
        else { return false }
        let deadline = outcomeDeadline ?? RealTime.now + PlainInterface.changeWaitMaxNanoseconds
        outcomeDeadline = deadline
        if RealTime.now < deadline { return true }
        print([Plain.error("\(command) hasn't finished in 10 s: check it with status")])
        return false
    }

    private func awaitChange(in effects: [Effect]) {
        for case .perform(.members) in effects {
            openChange = (clusterState.leader?.members, RealTime.now + PlainInterface.changeWaitMaxNanoseconds)
        }
    }

    /// Returns true if the leader has completed a change, and can begin the next.
    private func hasChanged(from before: Configuration?) -> Bool {
        guard let leader = clusterState.leader, let members = leader.members else { return false }
        return members != before && members.isSettled && members.contains(leader.id)
            && leader.membersIndex <= leader.commit && leader.commitTerm == leader.term
    }

    /// Whether the input has ended, and nothing more can come of it: all client calls have their responses, and the
    /// lesson has ended or waits for a line. While the clock is frozen, neither can change.
    private func isDone(_ situation: InputContext) -> Bool {
        guard input.isAtEnd, lines.isEmpty, openChange == nil, !situation.isStarting,
            situation.cluster?.isSettled != false
        else {
            return false
        }
        let isPlaying = situation.lessonDriver.map { !$0.isOver && !$0.isWaiting } ?? false
        // The calls of a `load` don't count, because it never ends by itself.
        let isAnswered = clusterState.openCalls.allSatisfy { $0.owner == .traffic }
        return clusterState.rate == 0 || isAnswered && !isPlaying
    }
}

extension Effect {
    fileprivate var discardsCluster: Bool { if case .start? = successor { true } else { self == .perform(.reset) } }
}

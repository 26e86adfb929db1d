import Essentials
import OutsideView
import ProgramCluster
import RaftAudit
import RaftCore
import RaftEvents
import Script
import Terminal

/// The exam of one program.
struct Examination {
    let command: ProgramCommand
    let signals: SignalPipe
    let folder: ExamFolder
    private var pace: ExamPace
    /// Whether any node has asked for votes.
    private var hasWorked = false
    /// The rules that a calm cluster of the program seems to break, too. It is played once something seems to be wrong.
    private var misread: [[Rule]: String]?

    /// A correct node may miss the situation that a scenario is about, above all on a busy machine.
    private static let attemptsMax = 3

    /// - Parameter seed: The seed of simulated time; `nil` for real time.
    init(command: ProgramCommand, signals: SignalPipe, folder: ExamFolder, seed: UInt64?) {
        (self.command, self.signals, self.folder) = (command, signals, folder)
        pace = ExamPace(seed: seed)
    }

    /// Plays a scenario, again if it says nothing yet. On a busy machine, each attempt has a slower clock.
    mutating func ask(_ question: ExamQuestion) throws -> ExamResult {
        var (attempt, slowdown) = (1, 1.0)
        while true {
            let before = pace
            let text = Patience.text(question.text, times: pace.slowness)
            let run = try ExamRun(text, command, signals, pace: &pace, attempt: attempt, slowdown: slowdown)
            var verdict = ExamVerdict(on: run, of: question.mistake)
            hasWorked = hasWorked || !run.asksForNoVotes
            if case .unstartable(let reason) = run.outcome, !hasWorked { throw Exam.Unstartable(reason: reason) }
            if verdict.name == .notReached, !hasWorked {
                throw Exam.Unstartable(
                    reason: run.trace.gap
                        ?? "its nodes ask for no votes: write elections first (§5.2), with timers that need no message")
            }
            if verdict.name != .held { try learn(from: run, &verdict) }
            // What was learned since can change any verdict.
            let hasLearned = pace.reader.lateKnowledge != before.reader.lateKnowledge
            let isUnclear = [.notReached, .suspected].contains(verdict.name)
            let canLearn =
                verdict.isMissed || pace.slowness > 1.5 * before.slowness || pace.speed < before.speed
            let lag = ExamLag(in: run.trace, slowness: pace.slowness)
            let isDisturbed = verdict.dependsOnTime && lag.isNoticeable && slowdown < pace.speed
            let canChange = isDisturbed || verdict.name != .held && (hasLearned || isUnclear && canLearn)
            guard canChange, attempt < Examination.attemptsMax else {
                return try result(of: question, verdict.considering(lag), run)
            }
            if isDisturbed { slowdown *= 2 }
            attempt += 1
        }
    }

    /// Compares a run with a calm cluster: what breaks a rule there, too, in nearly every message, is misunderstood.
    private mutating func learn(from run: ExamRun, _ verdict: inout ExamVerdict) throws {
        pace.slowness = max(pace.slowness, Patience.slowness(in: run.trace))
        if misread == nil {
            let calm = try ExamRun(ExamRun.calm, command, signals, pace: &pace)
            misread = calm.player.auditedState.audit.safety.misread
            if calm.hasOwnClock { pace.keep() }
        }
        if run.hasOwnClock { pace.keep() }
        if let rules = verdict.finding?.rules, let reason = misread?[rules] { verdict = .notReached(reason) }
    }

    private func result(of question: ExamQuestion, _ verdict: ExamVerdict, _ run: ExamRun) throws -> ExamResult {
        var result = ExamResult(
            program: command.text, name: question.name, title: run.player.script.title ?? question.name,
            verdict: verdict.name, reason: verdict.reason, version: command.version, seed: pace.seed)
        result.rules = verdict.finding.map(ExamResult.rules) ?? []
        if [.broken, .suspected].contains(verdict.name) {
            let files = try folder.files(for: question, of: command)
            let writer = try TraceWriter(path: "\(files).jsonl")
            try writer.write(run.trace, run.player.auditedState.audit)
            try writer.close()
            try Files.write(run.text, to: "\(files).raft")
            let time = run.seed.map { "--simulated --seed \($0) " } ?? ""
            result.commands = [
                "\(Console.programName) replay \(files).jsonl",
                "\(Console.programName) run --on \(command.quoted) \(time)\(files).raft",
            ]
        }
        return result
    }
}

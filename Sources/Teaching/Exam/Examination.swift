import CommandLineIO
import Essentials
import Explanations
import OutsideView
import Platform
import ProgramCluster
import RaftAudit
import RaftCore
import RaftEvents
import Script
import ScriptPlayer
import TraceFiles

/// The exam of one program.
package struct Examination {
    private let command: ProgramCommand
    /// The program's version before the first scenario.
    private let version: String?
    private let signals: SignalPipe
    private let folder: ExamFolder
    private let given: GivenDialect
    private var pace: ExamPace
    /// The rules that a calm cluster of the program seems to break; `nil` until it was played.
    private var misread: [[Rule]: String]?
    /// The reason why that cluster had no leader.
    private var noLeader: String?

    private static let electionsFirst =
        "its nodes ask for no votes: write elections first (§5.2), and start them with a timer"
    private static let votesFirst =
        "its nodes never elect a leader: make them grant votes, and make the winner send AppendEntries (§5.2)"
    /// A correct node may miss the situation that a scenario is about, above all on a busy machine.
    private static let attemptsMax = 3

    /// - Parameter seed: The seed of simulated time; `nil` for real time.
    package init(
        _ command: ProgramCommand, _ signals: SignalPipe, _ folder: ExamFolder, seed: UInt64?, _ given: GivenDialect
    ) {
        self.command = command
        version = folder.keepsResults ? command.version : nil
        self.signals = signals
        self.folder = folder
        self.given = given
        pace = ExamPace(seed: seed, given.corrections)
    }

    /// Plays a cluster without faults, which isn't judged. It shows the program's dialect and its timeouts. Whatever
    /// breaks a rule there in nearly every message is misunderstood.
    ///
    /// - Returns: The dialect's lines, and a comment on what isn't understood.
    @discardableResult
    package mutating func learnDialect() throws -> [String] {
        var calm = try ExamRun(ExamRun.calm, command, signals, pace: &pace, givesUp: true)
        if calm.hasOwnClock { pace.keep() }
        pace.reader = calm.reader
        if calm.asksForNoVotes {
            if case .unstartable(let reason) = calm.outcome { throw Unstartable(reason: reason) }
        } else if !calm.hadLeader {
            // A busy machine can spoil the elections of a correct program while its clock runs fast.
            calm = try ExamRun(
                ExamRun.calm, command, signals, pace: &pace, attempt: 2, slowdown: pace.speed, givesUp: true)
        } else if calm.reader.misreading != nil, calm.reader.dialect.numbering.conflict == nil {
            // Its audit has ended early, and can't show what is misunderstood.
            calm = try ExamRun(ExamRun.calm, command, signals, pace: &pace)
        }
        pace.slowness = max(pace.slowness, ElectionSlowness.slowness(in: calm.trace))
        misread = calm.player.auditedState.audit.safety.misread
        noLeader = calm.asksForNoVotes || !calm.hadLeader ? Examination.whyNoLeader(in: calm) : nil
        given.report(unused: pace.reader.dialect.unusedCorrections)
        return pace.reader.dialect.lines + (calm.trace.gap.map { ["# Not understood: \($0)."] } ?? [])
    }

    private static func whyNoLeader(in run: ExamRun) -> String {
        if let gap = run.trace.gap { return "\(gap): see --print-dialect" }
        if let end = run.player.clusterState.nodes.compactMap(\.failure).first { return end }
        return run.asksForNoVotes ? electionsFirst : votesFirst
    }

    /// Plays a scenario, again if it says nothing yet. On a busy machine, each attempt has a slower clock.
    package mutating func ask(_ question: ExamQuestion) throws -> ExamResult {
        if misread == nil { try learnDialect() }
        if let noLeader { throw Unstartable(reason: noLeader) }
        var attempt = 1
        var slowdown = 1.0
        while true {
            let before = pace
            let text = ElectionSlowness.text(question.text, times: pace.slowness)
            let run = try ExamRun(text, command, signals, pace: &pace, attempt: attempt, slowdown: slowdown)
            let outcome = judge(run, of: question.mistake)
            let lag = ExamLag(in: run.trace, slowness: pace.slowness)
            let isDisturbed = outcome.dependsOnTime(in: question.mistake) && lag.isNoticeable && slowdown < pace.speed
            let isSlower = pace.slowness > 1.5 * before.slowness || pace.speed < before.speed
            let isUnclear = [.notReached, .suspected].contains(outcome.verdict)
            let canChange = isDisturbed || outcome.canDifferNextTime || isUnclear && isSlower
            guard canChange, attempt < Examination.attemptsMax else {
                return try result(of: question, outcome.considering(lag, in: question.mistake), run)
            }
            if isDisturbed { slowdown *= 2 }
            attempt += 1
        }
    }

    /// Returns the outcome of a run, and learns from it for the next ones.
    private mutating func judge(_ run: ExamRun, of mistake: Mistake?) -> ExamOutcome {
        // A node's mistake can make its messages contradict each other. That must not end the later checks.
        if run.reader.dialect.numbering.conflict == nil { pace.reader = run.reader }
        let outcome = ExamOutcome(of: run, mistake)
        guard outcome.verdict != .held else { return outcome }
        pace.slowness = max(pace.slowness, ElectionSlowness.slowness(in: run.trace))
        if run.hasOwnClock { pace.keep() }
        if case .broken(let finding) = outcome, let reason = misread?[finding.rules] { return .unread(reason) }
        return outcome
    }

    private func result(of question: ExamQuestion, _ outcome: ExamOutcome, _ run: ExamRun) throws -> ExamResult {
        var result = ExamResult(
            program: command.text, name: question.name, title: run.player.script.title ?? question.name,
            verdict: outcome.verdict, reason: outcome.reason, version: version, seed: pace.seed,
            dialect: given.text)
        if case .broken(let finding) = outcome { result.rules = finding.ruleSentences }
        guard outcome.verdict != .held else { return result }
        let files = try folder.files(for: question, of: command)
        let writer = try TraceWriter(path: "\(files).jsonl")
        try writer.write(run.trace, run.player.auditedState.audit)
        try writer.close()
        try Files.write(run.text, to: "\(files).raft")
        let time = run.seed.map { "--simulated --seed \($0) " } ?? ""
        let dialect = given.path.map { "--dialect \($0.contains(" ") ? "'\($0)'" : $0) " } ?? ""
        let repetition = "\(Console.programName) run --on \(command.quoted) \(time)\(dialect)\(files).raft"
        // The repetition would run the program outside its sandbox.
        result.commands =
            ["\(Console.programName) replay \(files).jsonl"] + (command.sandbox == nil ? [repetition] : [])
        return result
    }
}

/// A program with which no scenario can be played.
package struct Unstartable: Error {
    package var reason: String
}

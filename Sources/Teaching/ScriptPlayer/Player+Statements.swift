import Basics
import ClusterControl
import Explanations
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import Script

// Carries out single lines of a script, and records their results.

extension Player {
    /// Starts a line. Returns an outcome if the script ends at it.
    mutating func begin(_ statement: Statement, on cluster: any Cluster) -> Outcome? {
        switch statement.kind {
        case .title, .source, .cluster: lines.append("\(statement.kind)")
        case .display, .move: break
        case .say(let sentence):
            lines.append("» \(sentence)")
            if keepsScenes { scenes.append(clusterState) }
            present(.sentence(sentence))
        case .ask(let question):
            lines.append("? \(question.sentence)")
            if keepsScenes { scenes.append(clusterState) }
            lines += question.lines.map { "    \($0)" }
            if question.isPrediction { lines.append("  answer: \(question.solution)") }
            if pacing == nil { chosen = question.commands.first }
            present(.question(question, isAnswered: false))
        case .forbid, .once, .guidance:
            return .unstartable(
                "line \(line): this line is for tasks: raft-tui grade TASK FILE checks a script with a task")
        case .boot(let boot):
            do throws(CommandError) {
                try cluster.prepare(boot)
                state = .settling("\(boot)")
            } catch {
                return .unstartable("line \(line): \(error)")
            }
        case .tolerate(let property):
            tolerated.insert(property)
            lines.append("\(statement.kind)")
        case .when(let condition, let command):
            armed.arm(command, when: condition)
            cluster.holdsTurns = true
            lines.append("\(statement.kind)")
            armed.check(auditedState, &searches)
        case .sleep where clusterState.rate == 0: return .failed(line: line, Player.frozen)
        case .wait(let condition, _) where clusterState.rate == 0 && !condition.holds(for: auditedState):
            return .failed(line: line, "\(condition) is false, and " + Player.frozen)
        case .command(.client(let command)) where clusterState.rate == 0 && !command.isBackground:
            return .failed(line: line, Player.frozen + ", or end the line with &")
        case .sleep(let length):
            lines.append("\(statement.kind)")
            state = .sleeping(until: cluster.now + shortened(length))
        case .wait(let condition, let timeout):
            let now = cluster.now
            state = .waiting(condition, since: now, until: now + timeout)
            repeatElection(on: cluster)
        case .expect(let condition):
            let isTrue = condition.truth(for: auditedState, &searches) == true
            let actual = isTrue ? nil : condition.actual(for: auditedState)
            checks.append(Check(line: line, condition: condition, actual: actual))
            if let actual {
                return continuesAfterFailures
                    ? nil : .failed(line: line, "expected \(condition), but \(actual)".abridged(to: 2_000))
            }
            expectations += 1
            lines.append("\(statement.kind) → yes")
        case .command(let command): begin(command, on: cluster)
        case .shorthand(.automaticPace):
            pacing?.wantedSpeed = nil
            lines.append("\(statement.kind)")
        case .shorthand(let shorthand):
            let speed = pacing?.pace == nil ? speed : pacing?.wantedSpeed ?? PlayerPacing.defaultPace
            do throws(CommandError) {
                begin(try shorthand.command(in: clusterState, speed: speed), on: cluster)
            } catch {
                refuse("\(shorthand)", for: error)
            }
        }
        return nil
    }

    mutating func begin(_ command: Command, on cluster: any Cluster) {
        // The presenter's pace scales the speed that the script asks for.
        if case .speed(let rate) = command, pacing?.pace != nil {
            pacing?.wantedSpeed = rate
            return lines.append("\(command)")
        }
        do throws(CommandError) {
            let call = try order(command, on: cluster)
            if case .client(let client) = command, let call {
                if client.isBackground {
                    lines.append("\(command)")
                } else {
                    state = .awaiting(call: call, "\(command)")
                }
            } else {
                state = .settling("\(command)")
            }
        } catch {
            refuse("\(command)", command, for: error)
        }
    }

    private mutating func refuse(_ text: String, _ command: Command? = nil, for refusal: CommandError) {
        note(refusal, of: text, command)
        let sentence = "line \(line): \(text) was refused: \(refusal)"
        omissions.append(Omission(rejected: command, sentence: sentence, line: line, refusal: refusal))
    }

    private mutating func note(_ refusal: CommandError, of text: String, _ command: Command?) {
        refusals.append("\(text) → refused: \(refusal)")
        lines += refusals.suffix(1)
        flaws.refusals += 1
        if command?.name.isRequiredFault == true { miss(MissedEffect.refused(text, because: "\(refusal)")) }
    }

    /// Counts a command that the cluster has accepted at first, and refused later.
    package mutating func noteLate(_ refusal: CommandError) {
        lines.append("refused: \(refusal)")
        flaws.refusals += 1
    }

    private mutating func miss(_ reason: String) {
        if requiresEffects, missedEffect == nil { missedEffect = .failed(line: max(1, line), reason) }
    }

    /// True if the next line checks the result of the last call.
    private var isResultChecked: Bool {
        switch script.statements.dropFirst(index).first?.kind {
        case .expect(let condition)?, .wait(let condition, _)?: condition.checksResult
        default: false
        }
    }

    /// Runs a command of the script, and notes whether the script has frozen the clock.
    @discardableResult
    private mutating func order(_ command: Command, on cluster: any Cluster) throws(CommandError) -> UInt64? {
        if case .chaos(let isOn) = command {
            let isBroken = auditedState.audit.firstFinding != nil
            try chaos.turn(on: isOn, cluster, given: auditedState.clusterState, isBroken: isBroken)
            return nil
        }
        // Before `perform`, which throws if the presenter has thawed the clock already.
        if command == .thaw { hasFrozenClock = false }
        let given =
            repeatsUser
            ? command.withClient(timeout: Client.callTimeout)
            : command.withClient(timeout: pacing?.callTimeout, isPatient: false)
        let call = try cluster.perform(given, given: clusterState)
        if case .speed(let rate) = command { speed = rate }
        if command == .freeze {
            hasFrozenClock = true
            pacing?.orderedRate = nil
            // If the presenter thaws the clock by hand, it must run at the lesson's pace.
            if let pace = pacing?.pace { _ = try? cluster.perform(.speed(pace), given: clusterState) }
        }
        return call
    }

    /// Adds a command's result to its output line, and ends the wait for a client's response.
    mutating func noteAnswer(_ event: Event) {
        if case .clock(let rate) = event.kind, rate > 0 { speed = rate }
        if case .settling(let text) = state, case .stepped(let step) = event.kind, step.from == nil {
            state = .settling("\(text) → \(step.sentence)")
        }
        guard case .awaiting(let call, let text) = state else { return }
        if case .began = event.kind {
            lines.append("\(text) → no answer: the cluster was reset")
            state = .ready
        }
        guard case .returned(let answer) = event.kind, answer.call == call else { return }
        lines.append("\(text) → \(answer.result)")
        state = .ready
        guard !answer.result.isAnswer else { return }
        flaws.failedCalls += 1
        guard !isResultChecked else { return }
        flaws.uncheckedFailedCalls += 1
        if answer.result == .unknown { miss(MissedEffect.unanswered(text)) }
    }

    /// Runs the commands of triggered lines before the nodes continue.
    mutating func fire(on cluster: any Cluster) {
        for trigger in armed.takeDue() {
            let line = "when \(trigger.condition): \(trigger.command)"
            do throws(CommandError) {
                try order(trigger.command, on: cluster)
                lines.append(line)
            } catch {
                note(error, of: line, trigger.command)
            }
        }
    }
}

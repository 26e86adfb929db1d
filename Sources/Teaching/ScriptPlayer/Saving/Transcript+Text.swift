import ClusterControl
import Futures
import RaftAudit
import RaftCore
import RaftEvents
import Script

// Writes a transcript as a script that plays back unattended, also on simulated nodes.
//
// - Time: `sleep` covers the cluster time that passed, in steps of 10 ms. `speed` is left out, because it is chosen
//   when the script is played: a demo shown at 1/1000 would take a headless run a thousand times as long. `freeze` and
//   `thaw` stand only around the commands that were given while the clock was frozen, and nothing between them waits.
// - Clients: a line waits for its response if that came before the next command. Otherwise it ends in `&`.
//   A timeout is no response. The pause that follows is long enough for the call to time out again.
// - Leaders: `leader` stays `leader`, because that is what was meant, and `wait leader` precedes it. But other lines
//   name nodes by number (`kill leader`, then `revive 3`, then `partition 1,2 | 3,4,5`). They fit only if the same
//   nodes win the elections, so the other nodes' timers are held meanwhile. This fails if the winner's log has fallen
//   behind. The timers are therefore released before anything waits for a leader, and then any leader will do. Only the
//   first election can't fail, because all logs are the same. If the original commands held timers or transferred
//   leadership, they decide who leads, and the script only leaves time for it.
// - What-ifs and dropped messages: in a file, a ``Pin`` takes the place of their pause.

extension Transcript {
    /// Returns the script for a file. It has the file's name as its title, and tolerates the audit's findings.
    ///
    /// - Parameter isPinned: True for a script that fails unless a what-if ends in the same way. The script of a link
    ///   must go on instead.
    package func text(for path: String, savedAt time: String, endingIn state: AuditedState, isPinned: Bool) -> String {
        let ending = isPinned ? ending(in: state.clusterState) : []
        let outcome = outcome(in: state.clusterState, with: Faults(state.clusterState))
        return text(for: path, savedAt: time, endingIn: state, isPinned: isPinned, ending: ending + outcome)
    }

    /// Returns the script for `--resume` and reloads. It ends without traffic, and with only the user's faults.
    package func textToResume(for path: String, savedAt time: String, endingIn state: AuditedState) -> String {
        let ending = cleanup.map { $0.description }
        let outcome = outcome(in: state.clusterState, with: state.clusterState.userFaults)
        return text(for: path, savedAt: time, endingIn: state, isPinned: false, ending: ending + outcome)
    }

    private func text(
        for path: String, savedAt time: String, endingIn state: AuditedState, isPinned: Bool, ending: [String]
    ) -> String {
        if let whole = origin.wholeScript { return "\(Script.savedMark), \(time).\n" + whole }
        let name = path.split { $0 == "/" }.last.map { String($0) } ?? path
        let broken = Set(state.audit.findings.map { $0.property }).sorted { $0.rawValue < $1.rawValue }
        let title = name.hasSuffix(".raft") ? String(name.dropLast(5)) : name
        return text(titled: title, savedAt: time, breaking: broken, isPinned: isPinned)
            + ending.map { $0 + "\n" }.joined()
            + (origin.look.map { $0.comment + "\n" } ?? "")
    }

    /// Returns the script.
    ///
    /// - Parameters:
    ///   - title: The script's title.
    ///   - time: The time of saving, for the first line.
    ///   - broken: The properties that were broken. The script tolerates them, because it may break them again.
    package func text(
        titled title: String, savedAt time: String, breaking broken: [Property] = [], isPinned: Bool = false
    ) -> String {
        var writer = TranscriptWriter(origin.prologue.map(dropping) ?? self, isPinned: isPinned)
        writer.write(titled: title, savedAt: time, breaking: broken)
        return writer.lines.map { $0 + "\n" }.joined()
    }
}

/// Writes a transcript line by line.
private struct TranscriptWriter {
    private(set) var lines: [String] = []
    private var boots: [Boot] { transcript.hadDisks ? transcript.origin.boots : [] }
    private let transcript: Transcript
    private let steps: [Transcript.Step]
    private let elections: [Int: RepeatedElections.Election]
    private let pins: [Pin]
    /// True if the script must not fail for lack of a leader. Under traffic, other logs are ahead in each replay, and the
    /// only node that reaches a majority may be behind. A script that restores a session tolerates that by itself.
    private let mayLackLeader: Bool
    /// The nodes whose timers the script holds for an election.
    private var heldTimers: [NodeID] = []
    /// Time that has passed and that no `sleep` covers yet.
    private var owed = Interval.zero
    /// Number of the freeze that is being written; `nil` if the clock is running.
    private var freeze: Int?

    init(_ transcript: Transcript, isPinned: Bool) {
        self.transcript = transcript
        steps = transcript.steps
        pins = isPinned ? transcript.pins : []
        mayLackLeader = isPinned && steps.contains { $0.command.name == .load }
        elections = RepeatedElections(in: transcript, around: pins).elections
    }

    mutating func write(titled title: String, savedAt time: String, breaking broken: [Property]) {
        lines.append("\(Script.savedMark), \(time). You can edit the lines below.")
        if transcript.hadDisks, boots.isEmpty {
            lines.append("# The disks were not empty at the start. In this script they are.")
        }
        write(.title(title))
        if let prologue = transcript.origin.prologue {
            for statement in prologue.script.statements { write(statement.kind) }
            freeze = prologue.freeze
        } else if let began = transcript.began {
            writeBeginning(began)
        }
        for property in broken { write(.tolerate(property)) }
        if elections.values.contains(where: { !$0.held.isEmpty }) {
            lines.append("# Held timers make the same node win each election.")
        }
        holdTimers(of: elections[-1]?.held ?? [])
        var next = 0
        for pin in pins {
            for index in next..<pin.steps.lowerBound { write(steps[index], at: index) }
            write(pin)
            next = pin.steps.upperBound + 1
        }
        for index in next..<steps.count { write(steps[index], at: index) }
        writeGap(before: steps.count)
        if transcript.omitted > 0 { lines.append("# \(transcript.omitted) more commands were dropped.") }
    }

    private mutating func write(_ kind: Statement.Kind) { lines.append(kind.description) }

    private mutating func write(_ command: Command) { write(.command(command)) }

    // MARK: - The beginning

    /// Writes the settings that must be in place before the nodes start.
    private mutating func writeBeginning(_ began: ClusterBegan) {
        write(.cluster(began.nodes))
        for boot in boots { write(.boot(boot)) }
        if transcript.latency.upperBound > .zero { write(.links(.latency(transcript.latency), [])) }
        // etcd reads its settings when it starts.
        guard began.engine == nil else { return }
        for command in began.settings.commands(changing: SettingsChanged(Settings())) { write(command) }
    }

    // MARK: - Elections

    /// Holds the timers of these nodes, and releases the others that the script has held.
    private mutating func holdTimers(of nodes: [NodeID]) {
        let added = nodes.filter { !heldTimers.contains($0) }
        let removed = heldTimers.filter { !nodes.contains($0) }
        if !added.isEmpty { write(.nodes(.holdTimer, added.references)) }
        if !removed.isEmpty { write(.nodes(.freeTimer, removed.references)) }
        heldTimers = nodes
    }

    // MARK: - Steps

    private mutating func write(_ pin: Pin) {
        let last = pin.steps.upperBound
        writeGap(before: pin.steps.lowerBound, isPinned: pin.election != nil)
        if pin.startsRound, freeze != nil {
            write(.thaw)
            freeze = nil
        }
        if pin.startsRound { lines.append("# Held links and waits repeat the moment that was on the screen.") }
        // A held link must not start an election. A timer that has expired must stay held until after the action.
        let later = elections[last]?.held ?? (pin.election == nil ? heldTimers : [])
        holdTimers(of: heldTimers + later.filter { !heldTimers.contains($0) })
        for line in pin.approach { write(line) }
        var action = pin.action
        let nextFreeze = last + 1 < steps.count ? steps[last + 1].freeze : transcript.frozen
        if freeze == nil, nextFreeze != nil, nextFreeze == steps[last].freeze {
            if action.last == .command(.thaw) { action.removeLast() } else { write(.freeze) }
            freeze = nextFreeze
        }
        for line in action { write(line) }
        holdTimers(of: later)
    }

    private mutating func write(_ step: Transcript.Step, at index: Int) {
        writeGap(before: index)
        if let election = elections[index] { holdTimers(of: election.held) }
        // The end of a lesson releases all timers at once. The winner of the next election gets a head start.
        if step.command == .nodes(.freeTimer, []), step.freeze == nil, step.leader == nil, step.areAllTimersHeld,
            let winner = elections.values.first(where: { $0.end == index + 1 })?.winner
        {
            write(.nodes(.freeTimer, [.node(winner)]))
            sleep(.zero, atLeast: step.timeout + step.timeout)
        }
        if step.freeze != freeze, step.freeze != nil {
            write(.freeze)
            freeze = step.freeze
        }
        if step.index > 1 { lines.append("# This message was number \(step.index) on its link.") }
        guard case .client(var client) = step.command else { return write(step.command) }
        // No line may wait for a response while the clock is frozen.
        client.isBackground = !isWaitedFor(step)
        write(.client(client))
    }

    /// Writes the time that passed before a step, or before the end, and the election in that time.
    ///
    /// - Parameter isPinned: True if a pin will start the election of the step's leader.
    private mutating func writeGap(before index: Int, isPinned: Bool = false) {
        let next = index < steps.count ? steps[index] : nil
        let election = elections.values.first { $0.end == index && $0.winner != nil }
        if let freeze {
            // Nothing may wait while the clock is frozen.
            if (next == nil ? transcript.frozen : next?.freeze) == freeze {
                if election != nil { holdTimers(of: []) }
                return
            }
            write(.thaw)
            self.freeze = nil
        }
        var since = transcript.start ?? transcript.now
        if index > 0 {
            let last = steps[index - 1]
            let waited = isWaitedFor(last) ? last.answered : nil
            since = max(since, waited ?? last.at)
        }
        let until = next?.at ?? transcript.now
        if election != nil, elections[-1]?.end == index {
            waitForLeader()
            holdTimers(of: [])
            sleep(until - max(since, transcript.firstElection ?? since))
        } else if let election {
            // Leave time for the intended winner's election. Leave less if no other timers are held, because one might
            // fire.
            let timeout = index > 0 ? steps[index - 1].timeout : .zero
            let half = Interval(nanoseconds: timeout.nanoseconds / 2)
            sleep(until - since, atLeast: election.held.isEmpty ? half : timeout + timeout)
            holdTimers(of: [])
            if !election.held.isEmpty {
                if mayLackLeader { sleep(timeout) } else { waitForLeader() }
            }
        } else {
            sleep(until - since)
        }
        // A new leader refuses a change of members until it has committed an entry.
        if election != nil, case .members = next?.command { sleep(.zero, atLeast: .milliseconds(200)) }
        if let next, next.command.meaning.namesLeader, !isPinned { waitForLeader() }
    }

    private mutating func waitForLeader() {
        let line = Statement.Kind.wait(.leader, within: Statement.defaultTimeout).description
        if lines.last != line { lines.append(line) }
    }

    private func isWaitedFor(_ step: Transcript.Step) -> Bool {
        step.answered != nil && step.freeze == nil
    }

    private static let grain: Int64 = 10_000_000
    private static let least = Interval.milliseconds(20)
    /// The longest `sleep` that a script may have.
    private static let most = Interval.seconds(86_400)

    /// Writes a `sleep`. A very short time is added to the next one.
    private mutating func sleep(_ length: Interval, atLeast least: Interval = .zero) {
        owed = owed + max(.zero, length)
        guard max(owed, least) >= TranscriptWriter.least else { return }
        let grains = (max(owed, least).nanoseconds + TranscriptWriter.grain / 2) / TranscriptWriter.grain
        let written = min(Interval(nanoseconds: grains * TranscriptWriter.grain), TranscriptWriter.most)
        write(.sleep(written))
        owed = .zero
    }
}

extension [NodeID] {
    fileprivate var references: [NodeReference] { map { .node($0) } }
}

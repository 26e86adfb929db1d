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

extension Transcript {
    /// Returns the script for a file. It has the file's name as its title, and tolerates the audit's findings.
    ///
    /// `save`, `--resume`, links and reloads all use it.
    package func text(for path: String, savedAt time: String, endingIn state: AuditedState) -> String {
        if let whole = origin.wholeScript { return "\(Script.savedMark), \(time).\n" + whole }
        let name = path.split { $0 == "/" }.last.map { String($0) } ?? path
        let broken = Set(state.audit.findings.map { $0.property }).sorted { $0.rawValue < $1.rawValue }
        return text(titled: name.hasSuffix(".raft") ? String(name.dropLast(5)) : name, savedAt: time, breaking: broken)
            + outcome(in: state.clusterState).map { Script.outcomeMark + $0 + "\n" }.joined()
            + (origin.look.map { $0.comment + "\n" } ?? "")
    }

    /// Returns the script.
    ///
    /// - Parameters:
    ///   - title: The script's title.
    ///   - time: The time of saving, for the first line.
    ///   - broken: The properties that were broken. The script tolerates them, because it may break them again.
    package func text(titled title: String, savedAt time: String, breaking broken: [Property] = []) -> String {
        var writer = TranscriptWriter(origin.prologue.map(dropping) ?? self)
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
    /// Elections that must have the same winner, by the index of the step before them; -1 for the beginning.
    private var elections: [Int: Election] = [:]
    /// Time that has passed and that no `sleep` covers yet.
    private var owed = Interval.zero
    /// Number of the freeze that is being written; `nil` if the clock is running.
    private var freeze: Int?

    /// An election that ended before step `end` of the transcript. To let `winner` win again, the script holds the
    /// election timers of the nodes in `held`.
    private struct Election {
        var end: Int
        var winner: NodeID
        var held: [NodeID]
    }

    init(_ transcript: Transcript) {
        self.transcript = transcript
        steps = transcript.steps
        elections = findElections()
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
        if let first = elections[-1], !first.held.isEmpty { write(.nodes(.holdTimer, first.held.references)) }
        for index in steps.indices { write(steps[index], at: index) }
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

    /// Finds the elections and the steps around them. No timers are held where the original commands decided who leads.
    private func findElections() -> [Int: Election] {
        var elections: [Int: Election] = [:]
        // The step after which the leader may have been lost, and the leader then.
        var (begin, former) = (-1, NodeID?.none)
        for end in 0...steps.count {
            guard let winner = end < steps.count ? steps[end].leader : transcript.leader else { continue }
            let between = steps[max(0, begin)..<end]
            // A leader that was lost and came back was elected, too.
            if winner != former || between.contains(where: { $0.leader == nil }) {
                let hasHeldTimers = end < steps.count ? steps[end].hasHeldTimers : transcript.hasHeldTimers
                let isFree =
                    transcript.began?.engine == nil && !hasHeldTimers
                    && !between.contains { $0.hasHeldTimers || $0.command.name.traits.contains(.decidesLeader) }
                let all = begin < 0 ? (transcript.began?.nodes ?? 0).nodes : steps[begin].running
                let held = isFree ? all.filter { $0 != winner } : []
                elections[begin] = Election(end: end, winner: winner, held: held)
            }
            (begin, former) = (end, winner)
        }
        return elections
    }

    // MARK: - Steps

    private mutating func write(_ step: Transcript.Step, at index: Int) {
        writeGap(before: index)
        if let election = elections[index], !election.held.isEmpty {
            write(.nodes(.holdTimer, election.held.references))
        }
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
    private mutating func writeGap(before index: Int) {
        let next = index < steps.count ? steps[index] : nil
        let election = elections.values.first { $0.end == index }
        if let freeze {
            // Nothing may wait while the clock is frozen.
            if (next == nil ? transcript.frozen : next?.freeze) == freeze {
                if let election { release(election) }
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
        if let election, elections[-1]?.end == index {
            waitForLeader()
            release(election)
            sleep(until - max(since, transcript.firstElection ?? since))
        } else if let election {
            // Leave time for the intended winner's election. Leave less if no other timers are held, because one might
            // fire.
            let timeout = index > 0 ? steps[index - 1].timeout : .zero
            let half = Interval(nanoseconds: timeout.nanoseconds / 2)
            sleep(until - since, atLeast: election.held.isEmpty ? half : timeout + timeout)
            release(election)
            if !election.held.isEmpty { waitForLeader() }
        } else {
            sleep(until - since)
        }
        // A new leader refuses a change of members until it has committed an entry.
        if election != nil, case .members = next?.command { sleep(.zero, atLeast: .milliseconds(200)) }
        if next?.command.namesLeader == true { waitForLeader() }
    }

    private mutating func waitForLeader() {
        let line = Statement.Kind.wait(.leader, within: Statement.defaultTimeout).description
        if lines.last != line { lines.append(line) }
    }

    private func isWaitedFor(_ step: Transcript.Step) -> Bool {
        step.answered != nil && step.freeze == nil
    }

    private mutating func release(_ election: Election) {
        if !election.held.isEmpty { write(.nodes(.freeTimer, election.held.references)) }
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

extension Int {
    /// The nodes from 1 to this number.
    fileprivate var nodes: [NodeID] { self > 0 ? (1...self).map { NodeID($0) } : [] }
}

import ClusterControl
import RaftAudit
import RaftCore
import RaftEvents
import Script

/// Plays a script to its end on a simulated cluster. Stops the script if it takes too long.
package struct ScriptSimulation {
    package private(set) var player: Player
    /// The cluster's state and audit. The audit isn't ended with the script, so that another script can continue it.
    package private(set) var auditedState: AuditedState
    /// The cluster's time at which the script is stopped; `nil` until it plays.
    private var end: Instant?
    private var eventCount = 0
    /// Each event counts once for each part of an armed condition.
    private var checkCount = 0
    private var idleTurns = 0

    /// The longest time that a script can take, on the cluster's clock.
    private static let timeMax = Interval.seconds(600)
    private static let eventsMax = 500_000
    /// That is enough for 30 simple conditions through all events.
    private static let checksMax = 15_000_000
    /// If the player has waited this many times in a row without an event, nothing more can happen.
    private static let idleTurnsMax = 100

    /// - Parameter mayBreakRaft: True to go on when a property of Raft is broken.
    package init(_ script: Script, given auditedState: AuditedState = AuditedState(), mayBreakRaft: Bool = false) {
        player = Player(script)
        player.continuesAfterFailures = true
        player.keepsScenes = true
        if mayBreakRaft { player.tolerated = Set(Property.allCases) }
        self.auditedState = auditedState
    }

    /// Adds lines, also after the script's end. Returns false, and adds none, if they belong before the nodes' start.
    package mutating func add(_ statements: [Statement]) -> Bool { player.add(statements) }

    /// Plays the script.
    ///
    /// - Parameter look: Called after every event.
    package mutating func play(on cluster: some Cluster, _ look: (Event, AuditedState) -> Void = { _, _ in })
        -> Player.Outcome
    {
        cluster.run { take($0, of: cluster, look) }
    }

    /// Plays a part of the script, in which the cluster has this many turns. Returns `nil` if a rest is left.
    package mutating func play(on cluster: some Cluster, turns: Int, _ look: (Event, AuditedState) -> Void)
        -> Player.Outcome?
    {
        for _ in 0..<turns {
            switch take(cluster.takeEvents(), of: cluster, look) {
            case .waiting(let moment): cluster.waitForEvents(until: moment)
            case .finished(let outcome): return outcome
            }
        }
        return nil
    }

    private mutating func take(_ events: [Event], of cluster: some Cluster, _ look: (Event, AuditedState) -> Void)
        -> Player.Step
    {
        let end = self.end ?? cluster.now + ScriptSimulation.timeMax
        self.end = end
        player.handle(events, after: auditedState)
        for event in events {
            auditedState.apply(event)
            look(event, auditedState)
        }
        eventCount += events.count
        checkCount += events.count * player.armed.waiting.reduce(0) { $0 + $1.condition.partCount }
        let step = player.advance(on: cluster, given: auditedState)
        _ = player.takeLines()
        guard case .waiting(let moment) = step else { return step }
        idleTurns = events.isEmpty ? idleTurns + 1 : 0
        guard let limit = exceededLimit(isLate: cluster.now >= end) else {
            return .waiting(until: min(moment ?? end, end))
        }
        return .finished(.failed(line: player.line, "this takes too long: a script can \(limit)"))
    }

    private func exceededLimit(isLate: Bool) -> String? {
        if eventCount > ScriptSimulation.eventsMax { return "cause \(ScriptSimulation.eventsMax) events" }
        if checkCount > ScriptSimulation.checksMax {
            return "check the conditions of when \(ScriptSimulation.checksMax) times"
        }
        return isLate || idleTurns > ScriptSimulation.idleTurnsMax ? "take 10 minutes of the cluster's time" : nil
    }
}

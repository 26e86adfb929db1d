import ClusterControl
import RaftAudit
import RaftCore
import RaftEvents
import Script

/// Plays a script to its end on a simulated cluster. Stops the script if it takes too long.
package struct Rehearsal {
    package private(set) var player: Player
    /// The cluster's state and audit. The audit isn't ended with the script, so that another script can continue it.
    package private(set) var auditedState: AuditedState

    /// The longest time that a script can take, on the cluster's clock.
    private static let timeMax = Interval.seconds(600)
    private static let eventsMax = 500_000
    /// If the player has waited this many times in a row without an event, nothing more can happen.
    private static let idleTurnsMax = 100

    package init(_ script: Script, given auditedState: AuditedState = AuditedState()) {
        player = Player(script)
        player.continuesAfterFailures = true
        player.keepsScenes = true
        self.auditedState = auditedState
    }

    /// Plays the script.
    ///
    /// - Parameter look: Called after every event.
    package mutating func play(on cluster: some Cluster, _ look: (Event, AuditedState) -> Void = { _, _ in })
        -> Player.Outcome
    {
        let end = cluster.now + Rehearsal.timeMax
        var (eventCount, idleTurns) = (0, 0)
        return cluster.run { events in
            player.handle(events, after: auditedState)
            for event in events {
                auditedState.apply(event)
                look(event, auditedState)
            }
            let step = player.advance(on: cluster, given: auditedState)
            _ = player.takeLines()
            guard case .waiting(let moment) = step else { return step }
            eventCount += events.count
            idleTurns = events.isEmpty ? idleTurns + 1 : 0
            if cluster.now >= end || eventCount > Rehearsal.eventsMax || idleTurns > Rehearsal.idleTurnsMax {
                let limit =
                    eventCount > Rehearsal.eventsMax
                    ? "cause \(Rehearsal.eventsMax) events" : "take 10 minutes of the cluster's time"
                let reason = "this takes too long: a script can \(limit)"
                return .finished(.failed(line: player.line, reason))
            }
            return .waiting(until: min(moment ?? end, end))
        }
    }
}

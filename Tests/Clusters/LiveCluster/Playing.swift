import ClusterControl
import Explanations
import RaftCore
import RaftEvents
import Script
import ScriptPlayer
import Testing

/// The result of playing a script to its end.
struct PlayedScript {
    var outcome: Player.Outcome
    var events: [Event]
    /// The player's output.
    var lines: [String]

    /// Plays `script` on `cluster`.
    ///
    /// - Parameter delay: Returns how long the cluster goes on before the player sees the next events.
    init(of script: Script, on cluster: any Cluster, lateBy delay: () -> Interval = { .zero }) {
        var player = Player(script)
        var (all, output) = ([Event](), [String]())
        outcome = cluster.run { first in
            var events = first
            let end = cluster.now + delay()
            // Watched nodes wait for the player.
            while cluster.now < end, player.clusterState.rate > 0, !events.contains(where: \.stopsClock),
                !cluster.holdsTurns
            {
                cluster.waitForEvents(until: end)
                events += cluster.takeEvents()
            }
            all += events
            player.handle(events)
            let step = player.advance(on: cluster)
            output += player.takeLines()
            return step
        }
        (events, lines) = (all, output)
    }

    /// Checks that the script passed and that its events are in order.
    func check(_ name: String) {
        guard case .passed(let expectations) = outcome else {
            let last = events.suffix(80).map(\.explanation.line).joined(separator: "\n")
            Issue.record("\(name): \(outcome), after\n\(last)")
            return
        }
        #expect(expectations > 0, "a script that expects nothing proves nothing")
        checkOrder()
    }

    /// Checks that events are numbered without gaps, and that every message is sent before it arrives or is lost.
    private func checkOrder() {
        var sent: Set<UInt64> = []
        for (index, event) in events.enumerated() {
            #expect(event.sequence == UInt64(index + 1))
            switch event.kind {
            case .sent(let message): sent.insert(message.number)
            case .delivered(let delivered): #expect(sent.remove(delivered.number) != nil)
            case .lost(let lost): #expect(sent.remove(lost.number) != nil)
            default: break
            }
        }
    }
}

extension Event {
    fileprivate var stopsClock: Bool { if case .clock(rate: 0) = kind { true } else { false } }
}

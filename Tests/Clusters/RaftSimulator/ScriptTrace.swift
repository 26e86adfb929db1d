import ClusterControl
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import ScriptPlayer
import Synchronization
import TestSupport
import Testing

/// Scripts played in simulated worlds, and their events.
enum ScriptTrace {
    private static let played = Mutex<[String: [Event]]>([:])

    /// The events of a test script.
    static func events(of name: String) throws -> [Event] {
        if let known = played.withLock({ $0[name] }) { return known }
        let events = try events(playing: TestScripts.text(of: name))
        played.withLock { $0[name] = events }
        return events
    }

    /// The events of the script `text`.
    static func events(playing text: String, seed: UInt64 = 1) throws -> [Event] {
        let script = try Script(parsing: text, nodes: 5)
        let cluster = SimulatedCluster(.init(nodes: script.nodes ?? 5, seed: seed))
        var player = Player(script)
        var all: [Event] = []
        let outcome = cluster.run { events in
            all += events
            player.handle(events)
            return player.advance(on: cluster)
        }
        if case .passed = outcome {} else { Issue.record("\(outcome)") }
        return all
    }
}

import DashboardState
import RaftEvents
import Script

@testable import Dashboard

// The runner's part in a replacement, for tests that have no runner.

extension Model {
    /// Starts a script on a new cluster like the present one.
    mutating func presentOnNewCluster(_ script: Script, _ start: ActivityStart) {
        _ = update(.replaced(Replacement(by: .start(start)), run.traits, faults: present.userFaults))
        _ = update(.presenting(script, start))
    }
}

extension Effect {
    static func start(_ start: ActivityStart) -> Effect { .replace(Replacement(by: .start(start))) }
    static func lesson(_ name: String, step: Int) -> Effect { .replace(Replacement(by: .lesson(name, step: step))) }
    static func newCluster(_ nodes: Int) -> Effect { .replace(Replacement(by: .newCluster(nodes))) }

    /// The effect without the fate of the present cluster, which `ReplacementTests` checks.
    var abridged: Effect { successor.map { .replace(Replacement(by: $0)) } ?? self }
}

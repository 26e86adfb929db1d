import Canvas
import ClusterControl
import RaftCore
import RaftEvents
import TestSupport

@testable import Dashboard

/// A dashboard with a leader, which gets its keys as a terminal's bytes.
struct TerminalUser {
    private(set) var dashboard = TestDashboard(5, showsDetails: false)
    private(set) var commands: [String] = []
    private var decoder = KeyDecoder()
    private var now: Int64 = 10_000_000_000

    init() { dashboard.act { $0.elect(NodeID(1)) } }

    var line: String? { dashboard.model.screen.typedLine?.text }

    /// Types one character after the other.
    mutating func type(_ text: String) { for letter in text { send(String(letter), andWait: 200) } }

    /// Sends the bytes in one write, and lets milliseconds pass.
    mutating func send(_ text: String, andWait milliseconds: Int64 = 3_000) {
        for key in decoder.decode(text.utf8, at: now) { update(.typed(key, at: now)) }
        now += milliseconds * 1_000_000
        for key in decoder.decode([], at: now) { update(.typed(key, at: now)) }
        if let deadline = dashboard.model.keyDeadline, deadline <= now { update(.silence) }
    }

    private mutating func update(_ message: DashboardMessage) {
        dashboard.update(message)
        for case .perform(let command) in dashboard.effects { commands.append("\(command)") }
    }
}

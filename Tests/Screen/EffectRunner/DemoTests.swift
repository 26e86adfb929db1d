import Canvas
import DashboardState
import EffectRunner
import Effort
import RaftCore
import RaftEvents
import ScreenContent
import Testing

@testable import Dashboard

/// The README's demos, key by key.
struct DemoTests {
    /// The seconds between two keys.
    private static let paces = [0.35, 8]

    /// Starts a session in which a node other than the selected one leads.
    private func session(nodes: Int, seed: UInt64) -> SimulatedSession {
        let session = SimulatedSession(seed: seed, nodes: nodes, isPaced: true)
        let leader = Int(seed) % (nodes - 1) + 2
        session.command("transfer \(leader)")
        session.wait(atMost: 60) { session.leader == leader }
        return session
    }

    @Test("the first minute works whichever node leads", arguments: Effort.isWhole ? [3, 5] : [5], paces)
    func firstMinute(nodes: Int, pace: Double) throws {
        for seed in Effort.rounds(4, thorough: 4) {
            let session = session(nodes: nodes, seed: seed)
            func expect(_ what: Comment, _ isDone: () -> Bool) throws {
                let isReached = session.wait(atMost: 120, until: isDone)
                try #require(isReached, "\(what), seed \(seed)\n\(session.screen)")
            }
            session.type("=", every: pace)
            try expect("ok") { session.present.acknowledgedWrites == 1 }

            let killed = session.leader
            session.type("X", every: pace)
            try expect("a new leader") { ![0, killed].contains(session.leader) }
            #expect(session.model.moment.selected == NodeID(1))
            #expect(session.screen.contains("\(killed) x revive n\(killed)  X kill leader  | partition  & clients"))
            session.type("\(killed)x", every: pace)
            try expect("all nodes") { session.present.nodes.allSatisfy(\.isRunning) }

            let cutOff = session.leader
            session.type("||", every: pace)
            try expect("the majority's leader") { ![0, cutOff].contains(session.leader) }
            session.type("=", every: pace)
            try expect("the second ok") { session.present.acknowledgedWrites == 2 }
            session.type("H", every: pace)
            try expect("equal stores") { session.present.nodes.allSatisfy { $0.store[[0x78]] == [0x32] } }

            session.type(">set name alice\n", every: 0.1)
            session.wait(pace)
            session.type("get name\n", every: 0.1)
            try expect("the value") { session.screen.contains("→ alice") }
        }
    }

    @Test("under traffic, the clients get answers exactly while a majority runs", .long, arguments: [3, 5], paces)
    func traffic(nodes: Int, pace: Double) {
        let session = session(nodes: nodes, seed: 1)
        func isServed() -> Bool {
            session.wait(0.5)
            let before = session.present.acknowledgedWrites
            return session.wait(atMost: 5) { session.present.acknowledgedWrites > before }
        }
        session.type("&1x", every: pace)
        #expect(isServed())
        session.type("xX", every: pace)
        #expect(isServed())
        let victims = session.present.nodes.filter(\.isRunning).prefix(nodes / 2).map(\.id.rawValue)
        for node in victims { session.type("\(node)x", every: pace) }
        #expect(!isServed())
        session.type("x", every: pace)
        #expect(isServed())
        session.type("&", every: pace)
        session.press(.escape, andWait: pace)
        #expect(session.present.load == nil && !session.screen.contains("Clients"))
    }
}

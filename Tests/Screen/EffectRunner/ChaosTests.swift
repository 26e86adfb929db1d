import Canvas
import ClusterControl
import DashboardState
import EffectRunner
import Effort
import Homework
import RaftAudit
import RaftCore
import RaftEvents
import Script
import Testing

@testable import Dashboard

struct ChaosTests {
    private func commands(of session: SimulatedSession) -> [Command] {
        session.model.run.derived.timeline.compactMap {
            if case .command(let done) = $0.kind { done.command } else { nil }
        }
    }

    /// Returns a session whose first random fault has this name, and has just happened.
    private func session(with name: CommandName) throws -> SimulatedSession {
        let sessions = (1...30).lazy.map { (seed: UInt64) in
            let session = SimulatedSession(seed: seed)
            session.type("%", every: 0.5)
            return session
        }
        return try #require(sessions.first { commands(of: $0).last?.name == name })
    }

    @Test("chaos gives ordinary faults in turn with their repairs, the same ones for the same seed", .long)
    func faults() {
        let sessions = [SimulatedSession(), SimulatedSession(), SimulatedSession(seed: 2)]
        for session in sessions {
            session.type("%", every: 60)
            session.type("%", every: 1)
            #expect(!session.present.hasFaults && session.present.nodes.allSatisfy(\.isRunning))
        }
        let given = commands(of: sessions[0])
        #expect(given == commands(of: sessions[1]) && given != commands(of: sessions[2]))
        #expect(Set(given.map(\.name)) == [.kill, .revive, .pause, .resume, .partition, .heal])
        #expect(given.enumerated().allSatisfy { $0.isMultiple(of: 2) ? $1.isFault : $1.isRepair })
        let saved = sessions[0].model.run.savedScript(savedAt: "noon")
        #expect(!saved.contains("chaos") && (try? Script(parsing: saved, nodes: nil)) != nil, "\(saved)")
    }

    @Test("chaos off repairs only its own fault", .long, arguments: [CommandName.kill, .pause, .partition])
    func ownFaults(name: CommandName) throws {
        let session = try session(with: name)
        let other = try #require(session.present.nodes.last { $0.isRunning && !$0.isPaused }).id
        session.command("isolate \(other)", "chaos off")
        session.wait(5)
        #expect(session.present.nodes.allSatisfy { $0.isRunning && !$0.isPaused })
        let cut = session.present.links.values.filter(\.isCut)
        #expect(cut.count == 8 && cut.allSatisfy { $0.from == other || $0.to == other })
    }

    @Test(
        "a node that the user has wiped, or revived and killed again, stays down", .long,
        arguments: [["wipe"], ["revive", "kill"]])
    func takenOver(names: [String]) throws {
        let session = try session(with: .kill)
        let node = try #require(session.present.nodes.first { !$0.isRunning }).id
        for name in names { session.command("\(name) \(node)") }
        session.command("chaos off")
        #expect(session.present[node]?.isRunning == false)
    }

    @Test(
        "a command for all nodes takes over the node that chaos has stopped in the same way", .long,
        arguments: [(CommandName.kill, "kill all"), (.kill, "power all"), (.pause, "pause all")])
    func allNodes(name: CommandName, line: String) throws {
        let session = try session(with: name)
        session.command(line)
        #expect(session.screen.contains("This fault is yours now"), "\(session.screen)")
        session.command("chaos off")
        #expect(Faults(session.present).nodes.allSatisfy { !$0.isAwake })
        session.command("undo")
        #expect(Faults(session.present).nodes.allSatisfy { $0.isAwake })
    }

    @Test("simulated nodes that go back into a random fault have it repaired, although chaos is off", .long)
    func branch() {
        let session = SimulatedSession(standsInForReal: false)
        session.type("%", every: 0.5)
        session.command("chaos off")
        while session.model.run.clusterState.chaosFault.isEmpty { session.press(.left) }
        session.command("latency 5ms")
        #expect(Faults(session.present) != session.present.userFaults)
        session.wait(5)
        #expect(!session.present.hasFaults && session.present.nodes.allSatisfy(\.isRunning))
    }

    @Test("leaving a script repairs the fault of its chaos", .long)
    func leftScript() throws {
        let session = SimulatedSession()
        let text = "wait leader\nchaos on\nwait role 1 down within 300s\nsay \"Down.\"\nsay \"End.\""
        session.scripts["election"] = try Script(parsing: text, nodes: nil)
        session.command("lesson election")
        session.awaitStep()
        #expect(session.present[NodeID(1)]?.isRunning == false)
        session.type("qq", every: 0.5)
        #expect(session.model.run.activity.isFreeUse && session.present.nodes.allSatisfy(\.isRunning))
    }

    @Test("chaos stops at a violation, which the pane shows", .long)
    func violation() {
        let session = SimulatedSession(size: Size(rows: 40, columns: 120))
        session.command("rule majorityCommits off")
        session.type("&%")
        session.wait(atMost: 200) { session.present.rate == 0 }
        #expect(!session.model.run.faultControl.hasChaos)
        #expect(
            session.screen.contains(/Clients .*BROKEN: \w/) && session.screen.contains("VIOLATION"),
            "\(session.screen)")
        session.type("%")
        #expect(session.screen.contains("chaos stops at a violation"))
    }

    @Test("a what-if gets the repair of its random fault and no further one, and the real nodes get more", .long)
    func whatIf() throws {
        let session = try session(with: .partition)
        session.type("(")
        session.command("kill 1")
        let count = commands(of: session).count
        session.wait(10)
        #expect(session.model.run.isWhatIf && commands(of: session)[count...].map(\.name) == [.heal])
        session.type("qq", every: 2.5)
        #expect(session.model.run.faultControl.hasChaos && commands(of: session).contains { $0.name == .heal })
    }

    @Test("a task has no keys for traffic and chaos, and refuses the command")
    func task() {
        let session = SimulatedSession()
        session.command("lesson \(HomeworkTask.all[0].name)")
        session.press(.enter)
        #expect(session.task != nil)
        #expect("&%".allSatisfy { Action.bound(to: .character($0), at: session.model.moment) == nil })
        session.command("chaos on")
        #expect(session.screen.contains("A task needs your own faults"), "\(session.screen)")
    }

    @Test("grade refuses chaos, also inside when", arguments: ["chaos on", "when leader do chaos on"])
    func grade(line: String) throws {
        let task = try Script(parsing: "expect leader", nodes: nil)
        let assessment = try Assessment(of: Script(parsing: line + "\nwait leader", nodes: nil), by: task)
        #expect(!assessment.isPassed && assessment.error?.contains("a task needs your own faults") == true)
    }

    @Test("latency and loss with a node apply to all its links, and a number alone is still a time")
    func linksOfNode() {
        let session = SimulatedSession(nodes: 3)
        session.command("latency 2", "latency 2 50ms", "loss 3 20%")
        for link in session.present.links.values {
            #expect(link.latencyMax == .milliseconds([link.from, link.to].contains(NodeID(2)) ? 50 : 2))
            #expect(link.loss == ([link.from, link.to].contains(NodeID(3)) ? 0.2 : 0))
        }
        session.command("undo", "undo")
        #expect(session.present.links.values.allSatisfy { $0.loss == 0 && $0.latencyMax == .milliseconds(2) })
    }
}

import ClusterControl
import Effort
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import Testing

/// The value that holds a cluster's faults, on simulated nodes.
struct FaultsTests {
    /// Three nodes, with their faults as the events report them.
    private final class Observed {
        let cluster: SimulatedCluster
        private(set) var state = ClusterState()
        private(set) var followed = Faults()

        init() {
            cluster = SimulatedCluster(
                SimulatedCluster.Options(nodes: 3, latency: .milliseconds(1) ... .milliseconds(2)))
            cluster.start()
            settle()
        }

        var faults: Faults { Faults(state) }

        func perform(_ commands: [Command]) throws {
            for command in commands {
                try cluster.perform(command, given: state)
                settle()
            }
        }

        func perform(_ lines: String...) throws { try perform(lines.map { try Command.reading($0, nodes: 3) }) }

        /// Gives random commands. Many are refused, because they make no sense in the state that they find.
        func disturb(_ random: inout Generator, wipes: Bool) {
            for _ in 0..<random.below(14) {
                let node = random.below(3) + 1
                let link = "\(node)\(random.chance(0.5) ? "-" : ">")\((node + random.below(2)) % 3 + 1)"
                let lines = [
                    "kill \(node)", "revive \(node)", "pause \(node)", "resume \(node)", "hold-timer \(node)",
                    "disk \(node) stall", "disk \(node) ok", "cut \(link)", "heal \(link)", "hold \(link)",
                    "isolate \(node)", "loss \(link) 20%", "loss 5%", "latency \(link) 7ms", "latency 3ms..9ms",
                    "option prevote off", "option heartbeat 70ms", "rule exactlyOnce off", "undo", "freeze",
                    wipes ? "wipe \(node)" : "power \(node)",
                ]
                try? perform(lines[Int(random.below(UInt64(lines.count)))])
            }
        }

        private func settle() {
            while !cluster.isSettled {
                cluster.waitForEvents(until: nil)
                for event in cluster.takeEvents() {
                    state.apply(event)
                    followed.apply(event.kind)
                }
            }
        }
    }

    @Test("the computed commands lead from any faults to any others, and none of them is refused")
    func pairs() throws {
        for seed in Effort.rounds(400, thorough: 4_000) {
            var random = Generator(seed: seed)
            let (wanted, present) = (Observed(), Observed())
            wanted.disturb(&random, wipes: true)
            // A wiped disk comes back only under the conditions of the next test.
            present.disturb(&random, wipes: false)
            let commands = wanted.faults.commands(from: present.faults)
            try present.perform(commands)
            #expect(present.faults == wanted.faults, "seed \(seed): \(commands)")
            #expect(wanted.faults.commands(from: present.faults).isEmpty, "seed \(seed)")
        }
    }

    @Test("a wiped disk comes back after later faults of links", arguments: ["isolate 2", "hold 1>3", "loss 20%"])
    func wipe(fault: String) throws {
        let nodes = Observed()
        let before = nodes.faults
        try nodes.perform("wipe 1", fault)
        try nodes.perform(before.commands(from: nodes.faults))
        #expect(nodes.faults == before)
    }

    @Test("a lossy or held link counts as a fault, and a slow one doesn't")
    func remaining() throws {
        for (line, isFault) in [("loss 1>2 1%", true), ("hold 1>2", true), ("latency 1>2 1s", false)] {
            let nodes = Observed()
            try nodes.perform(line)
            #expect(nodes.state.hasFaults == isFault, "\(line)")
        }
    }

    @Test("faults that follow the events are those of the cluster's state")
    func following() {
        for seed in Effort.rounds(200, thorough: 2_000) {
            var random = Generator(seed: seed)
            let nodes = Observed()
            nodes.disturb(&random, wipes: true)
            #expect(nodes.followed == nodes.faults, "seed \(seed)")
        }
    }

    @Test("restoring repairs everything that a planner has ordered, and starts no node")
    func restoring() throws {
        let first = Observed().faults
        for seed in Effort.rounds(200, thorough: 2_000) {
            var random = Generator(seed: seed)
            let nodes = Observed()
            nodes.disturb(&random, wipes: true)
            let down = nodes.faults.downNodes
            try nodes.perform(nodes.cluster.restoringCommands)
            #expect(!nodes.state.hasFaults && nodes.faults.downNodes == down, "seed \(seed)")
            #expect(nodes.faults.links == first.links && nodes.faults.settings == first.settings, "seed \(seed)")
        }
    }

    @Test("saved scripts, /status and restoring each keep their order of commands")
    func orders() throws {
        let nodes = Observed()
        let first = nodes.faults
        try nodes.perform(
            "option noop off", "latency 1>2 7ms", "loss 1>2 20%", "hold 1>3", "cut 1-2", "disk 1 stall",
            "hold-timer 1", "pause 1 2", "kill 3")
        let text = { (commands: [Command]) in commands.map(\.description).joined(separator: "; ") }
        let ofNodes = "pause 1; hold-timer 1; disk 1 stall; pause 2; kill 3"
        #expect(
            text(nodes.faults.commands(from: first))
                == "option noop off; cut 1-2; loss 1>2 20%; latency 1>2 7ms; hold 1>3; \(ofNodes)")
        #expect(
            text(nodes.faults.singleCommands(from: first))
                == "\(ofNodes); cut 1>2; loss 1>2 20%; latency 1>2 7ms; hold 1>3; cut 2>1; option noop off")
        #expect(
            text(nodes.cluster.restoringCommands)
                == "option noop on; disk 1 ok; latency 1ms..2ms; loss 0%; heal; release; resume 1 2; free-timer")
    }
}

import Effort
import LiveCluster
import RaftSimulator
import Script
import Testing
import TestSupport

/// The test scripts, played on real nodes (TCP on 127.0.0.1, files and threads) and in simulated worlds.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct ScriptsOnBoth {
    @Test("there are scripts to play")
    func some() { #expect(TestScripts.names.count >= 20) }

    @Test("a script passes on real nodes", arguments: Effort.sample(of: TestScripts.names))
    func live(name: String) throws {
        let script = try script(named: name)
        let cluster = try LockstepCluster(nodes: script.nodes)
        defer { cluster.close() }
        PlayedScript(of: script, on: cluster).check(name)
    }

    @Test("a script passes in simulated worlds", arguments: Effort.sample(of: TestScripts.names))
    func simulated(name: String) throws {
        let script = try script(named: name)
        for seed in Effort.rounds(4, thorough: 20) {
            let cluster = SimulatedCluster(.init(nodes: script.nodes ?? LiveCluster.defaultSize, seed: seed))
            PlayedScript(of: script, on: cluster).check("\(name), seed \(seed)")
        }
    }

    private func script(named name: String) throws -> Script {
        try Script(parsing: TestScripts.text(of: name), nodes: LiveCluster.defaultSize)
    }
}

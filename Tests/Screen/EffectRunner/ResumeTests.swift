import Canvas
import ClusterControl
import DashboardState
import Drawing
import EffectRunner
import Effort
import RaftAudit
import RaftCore
import RaftEvents
import Script
import TerminalSession
import Testing

@testable import Dashboard

/// What a resumed cluster knows of its earlier run.
struct ResumeTests {
    private func saved(_ session: SimulatedSession) throws -> SavedRun.Cluster {
        SavedRun.Cluster(of: try #require(session.model.moment.ownRun), at: session.model.moment, contents: nil)
    }

    /// Returns a cluster in which a leader without a majority has acknowledged a write.
    private func sessionWithSkippedRule(holdsTimers: Bool) -> SimulatedSession {
        let session = SimulatedSession(nodes: 3)
        let leader = session.leader
        session.command("option checkquorum off", "rule majorityCommits off", "hold-timer 1 2 3")
        session.command("isolate \(leader)", "set mine 2 via \(leader)", "rule majorityCommits on")
        if !holdsTimers { session.command("timeout \(leader % 3 + 1)", "timeout \((leader + 1) % 3 + 1)") }
        return session
    }

    /// Returns new nodes that continue a run as real ones do: none of its events happen again.
    private func restarted(after cluster: SavedRun.Cluster) -> SimulatedSession {
        let session = SimulatedSession(nodes: 3)
        session.send(.resumed(cluster.resumption))
        return session
    }

    @Test("a broken cluster stays broken through several resumes and in a what-if, until a reset")
    func broken() throws {
        var session = sessionWithSkippedRule(holdsTimers: false)
        try #require(ShownVerdict(session.model.moment).safety == .broken)
        for _ in 1...2 { session = restarted(after: try saved(session)) }
        #expect(session.screen.contains("NOT SAFE") && session.screen.contains("it has broken Leader Completeness"))
        session.command("expect safe")
        #expect(session.screen.contains("No: leader-completeness"), "\(session.screen)")
        session.press(.left)
        session.type("X", every: 0.5)
        #expect(session.model.run.isWhatIf && session.screen.contains("NOT SAFE"))
        session.type("qq", every: 0.5)
        session.press(.end)
        session.command("reset")
        #expect(session.screen.contains("safe ✓"), "\(session.screen)")
        session.command("undo")
        #expect(session.screen.contains("NOT SAFE"))
    }

    @Test("a skipped rule whose harm hasn't shown yet leaves the resumed cluster without proof")
    func skippedRule() throws {
        let session = sessionWithSkippedRule(holdsTimers: true)
        try #require(ShownVerdict(session.model.moment).safety == .holds)
        let again = restarted(after: try saved(restarted(after: try saved(session))))
        #expect(ShownVerdict(again.model.moment).safety == .unproven("earlier run unchecked"))
    }

    @Test("a cluster that was safe stays so")
    func safe() throws {
        let session = SimulatedSession(nodes: 3)
        session.command("set mine 1", "kill leader")
        let verdict = ShownVerdict(restarted(after: try saved(session)).model.moment)
        #expect(verdict.safety == .holds && verdict.calls == .linearizable && !verdict.isCommitLost)
    }

    @Test("a committed entry that all nodes have lost is still missed")
    func lostCommit() throws {
        let session = SimulatedSession(nodes: 3)
        session.command("set mine 1", "wipe 1 2 3")
        #expect(restarted(after: try saved(session)).screen.contains("COMMIT LOST"))
    }

    @Test("simulated nodes stay broken, whether or not their replay breaks them again", arguments: [true, false])
    func replay(breaksAgain: Bool) throws {
        var cluster = try saved(sessionWithSkippedRule(holdsTimers: false))
        if !breaksAgain { cluster.contents = .script(Script.savedMark + "\ncluster 3\nset mine 2\n") }
        let session = try SimulatedSession(resuming: cluster, seed: 1)
        let findings = session.model.run.shownAudit.findings
        #expect(session.screen.contains("NOT SAFE") && findings.count { $0.property == .leaderCompleteness } == 1)
    }

    @Test(
        "only a value that the user has chosen protects a run from being replaced first",
        arguments: [("=@=", false), ("=:set x 7\n", true), (":set y 1\n=", true), ("=:incr x\n", true)])
    func chosenValues(keys: String, isChosen: Bool) throws {
        let session = SimulatedSession(nodes: 1)
        session.type(keys, every: 0.1)
        let resumed = try SimulatedSession(resuming: try saved(session), seed: 1)
        resumed.type("=", every: 0.1)
        #expect(resumed.model.run.hasOwnWrite && resumed.model.run.hasChosenValue == isChosen)
    }
}

extension SimulatedSession {
    /// Repeats the commands of a saved run, as `--resume` does.
    convenience init(resuming saved: SavedRun.Cluster, seed: UInt64) throws {
        guard case .script(let text) = saved.contents else { throw CommandError("these nodes are real") }
        self.init(opening: try Script(parsing: text, nodes: nil), seed: seed, isRestoring: true)
        update(.resumed(saved.resumption))
        wait { self.model.run.activity.isFreeUse }
    }
}

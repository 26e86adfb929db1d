import Canvas
import DashboardState
import EffectRunner
import Effort
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import ScriptPlayer
import TerminalSession
import Testing

@testable import ClusterControl
@testable import Dashboard

/// Traffic and chaos leave the user's values and faults alone.
struct OwnerTests {
    @Test("after a reset, traffic neither costs the old cluster nor replaces it in the saved run", .long)
    func trafficAfterReset() throws {
        let session = SimulatedSession()
        session.command("set mine 7", "reset")
        session.type("&", every: 1)
        #expect(session.present.acknowledgedWrites > 0 && !session.model.run.hasOwnWrite)
        #expect(session.model.moment.ownRun?.hasOwnWrite == true)
        session.command("undo")
        #expect(session.storeTable.contains("mine=7"))
    }

    @Test(
        "after a reset, a cluster with entries but without a value doesn't replace the old one in the saved run", .long,
        arguments: ["add 6", "set b 1 via"])
    func entriesAfterReset(line: String) {
        let session = SimulatedSession()
        session.command("set mine 7", "reset")
        session.wait(1)
        session.command(line == "add 6" ? line : "\(line) \(session.leader % 5 + 1)")
        #expect(session.model.run.hasData && session.model.moment.ownRun?.hasOwnWrite == true)
    }

    @Test("on disks from an earlier run, the keys say whether the user has values", arguments: ["load-7", "mine"])
    func earlierDisks(key: String) throws {
        let boots = (1...3).map { "boot \($0) term=9 log=1:\(key)=1\n" }.joined()
        let script = try Script(parsing: "cluster 3\n\(boots)load 20/s\nwait leader\nsleep 1s", nodes: nil)
        let session = SimulatedSession(opening: script, seed: 1, isRestoring: true)
        session.wait { session.model.run.activity.isFreeUse }
        #expect(session.present.hasUserData == (key == "mine") && session.model.run.hasData == (key == "mine"))
    }

    @Test("a script that was saved under traffic reaches its last fault, although other logs are ahead", .long)
    func replayUnderTraffic() throws {
        let session = SimulatedSession()
        let followers = (1...5).filter { $0 != session.leader }
        // After the leader's death, only one node reaches a majority. It wins only if its log isn't behind.
        session.command("cut \(followers[0])-\(followers[1])", "pause \(followers[2])", "load 40/s")
        for _ in 1...4 {
            let leader = session.leader
            session.command("kill \(leader)")
            session.wait(2)
            session.command("revive \(leader)")
            session.wait { session.present.leader != nil }
        }
        let script = try Script(parsing: session.model.run.savedScript(savedAt: "noon", isPinned: true), nodes: nil)
        for seed: UInt64 in 1...20 {
            var replay = ScriptSimulation(script)
            #expect(replay.play(on: SimulatedCluster(.init(seed: seed))) == .passed(expectations: 0))
        }
    }

    @Test("u u undoes a reset, also if a random fault comes before or between the presses", .long, arguments: [0.5, 0])
    func chaosAfterReset(delay: Double) {
        let session = SimulatedSession()
        session.command("set mine 7", "reset")
        session.type("%", every: delay)
        #expect(session.present.chaosFault.isEmpty == (delay == 0))
        session.send(.key(.character("u")))
        session.wait(0.5)
        #expect(session.screen.contains("Press u again") && session.present.chaosFault.isEmpty == (delay > 0))
        session.send(.key(.character("u")))
        #expect(session.storeTable.contains("mine=7"), "\(session.screen)")
    }

    @Test("only the user's values make a new size ask first", .long, arguments: [true, false])
    func question(hasValue: Bool) {
        let session = SimulatedSession()
        if hasValue { session.command("set mine 7") }
        session.type("&&", every: 1)
        session.command("nodes 3")
        #expect(session.screen.contains("deletes all data") == hasValue)
        #expect(session.present.nodes.count == (hasValue ? 5 : 3))
    }

    @Test("a resumed run has no traffic, and the traffic's writes don't become the user's", .long)
    func resumedTraffic() throws {
        let session = SimulatedSession()
        session.type("&", every: 1)
        let script = try Script(parsing: session.model.run.scriptToResume(savedAt: "noon"), nodes: nil)
        let resumed = SimulatedSession(opening: script, seed: 2, isRestoring: true)
        resumed.wait { resumed.model.run.activity.isFreeUse }
        #expect(resumed.present.acknowledgedWrites > 0 && resumed.present.load == nil)
        #expect(!resumed.model.run.hasOwnWrite && !resumed.model.run.notice.isTrouble, "\(resumed.screen)")
    }

    @Test(
        "whatever the user does beside traffic, chaos and other dashboards, exactly the user's faults and values remain",
        arguments: Effort.rounds(40, thorough: 400))
    func property(seed: UInt64) throws {
        var user = try BusyUser(seed: seed)
        for _ in 1...(Effort.isWhole ? 30 : 6) { try user.move() }
        try user.finish()
    }
}

/// Makes random moves, and gives the same commands to a planner that has never had chaos.
private struct BusyUser {
    /// The user's work on one cluster.
    private struct Work {
        var planner: CommandPlanner
        /// The keys whose writes were acknowledged.
        var keys: [String] = []
    }

    private let seed: UInt64
    private var random: Generator
    private var session: SimulatedSession
    /// The work on the cluster on the screen, and on those that `undo` can bring back, the oldest first.
    private var work = BusyUser.newWork
    private var replaced: [Work] = []
    private var moves: [String] = []
    private let folder: StateFolder
    /// The saved run that the session continues.
    private var resumed: SavedRun?

    private static var newWork: Work {
        var planner = CommandPlanner(
            nodes: (1...5).map { NodeID($0) }, settings: Settings(), speed: 1, latency: ClusterTiming.standard.latency)
        _ = planner.startAll()
        return Work(planner: planner)
    }

    init(seed: UInt64) throws {
        folder = try StateFolder()
        try folder.save(folder.runWithDisk(hasValues: true, isChosen: true), continuing: nil)
        self.seed = seed
        random = Generator(seed: seed, stream: 1)
        session = SimulatedSession(seed: seed)
        write()
        session.type("%")
    }

    private var story: Comment { "seed \(seed): \(moves.joined(separator: "; "))\n\(session.screen)" }

    mutating func move() throws {
        switch random.below(20) {
        case 0...6: try give(fault())
        case 7, 8: try give(repair())
        case 9...12: try undo()
        case 13, 14: write()
        case 15: press("&")
        case 16: try visitLesson()
        case 17: reset()
        case 18: try resume()
        default: try checkSavedScript()
        }
        if random.chance(0.5) { try quitOtherDashboard() }
        if !session.model.run.faultControl.hasChaos, random.chance(0.7) { press("%") }
        session.wait(.random(in: 0...2, using: &random))
        try expectUserFaults(session.present.userFaults)
    }

    /// Ends the chaos, undoes all faults, and looks for the values.
    mutating func finish() throws {
        session.command("chaos off")
        try expectUserFaults(Faults(session.present))
        while work.planner.canUndo {
            try undo()
            try expectUserFaults(Faults(session.present))
        }
        session.command("revive all", "heal")
        let keys = work.keys.map { Bytes($0.utf8) }
        let hasValues = session.wait(atMost: 10) { [session] in
            keys.allSatisfy { session.present.leader?.store[$0] != nil }
        }
        try #require(hasValues, story)
    }

    // MARK: - Moves

    /// Half of the faults are aimed at the node that chaos has hit.
    private mutating func fault() -> String {
        let hit = session.present.nodes.first { !$0.faults.isAwake }.map { Int($0.id.rawValue) }
        let node = hit.flatMap { random.chance(0.5) ? $0 : nil } ?? Int.random(in: 1...5, using: &random)
        let other = node % 5 + 1
        return random.choice([
            "kill \(node)", "power \(node) \(other)", "wipe \(node)", "pause \(node)", "kill all", "isolate \(node)",
            "cut \(node)>\(other)", "partition \(node),\(other)", "partition \(node)", "latency \(node) \(other)ms",
            "loss \(node) 1%",
        ])
    }

    private mutating func repair() -> String {
        let node = random.choice(session.present.nodes)
        // A node that starts without its disk has no vote, and the cluster might never work again.
        return random.choice(["heal", "resume \(node.id)", node.isWiped ? "heal" : "revive \(node.id)"])
    }

    private mutating func give(_ line: String) throws {
        moves.append(line)
        let running = work.planner.nodes.filter { !work.planner.faults[$0].isDown }
        let command: Command =
            try line == "kill all" ? .nodes(.kill, running.map { .node($0) }) : .reading(line, nodes: 5)
        // A node that chaos has killed can't be paused.
        let down = session.present.nodes.filter { !$0.isRunning }
        if down.contains(where: { command == .nodes(.pause, [.node($0.id)]) }) { return }
        _ = try? work.planner.plan(command, given: ClusterState())
        enter(line)
    }

    /// Lets the command take effect, but leaves chaos next to no time.
    private func enter(_ line: String) {
        session.type(":\(line)\n")
        session.wait(0.01)
    }

    private mutating func press(_ key: String) {
        moves.append(key)
        session.type(key)
    }

    private mutating func undo() throws {
        moves.append("undo")
        if work.planner.canUndo {
            _ = try work.planner.plan(.undo, given: ClusterState())
        } else if session.clusterManager.cluster?.chaosFault.isEmpty == true, let earlier = replaced.popLast() {
            work = earlier
        }
        enter("undo")
    }

    private mutating func write() {
        let key = "k\(moves.count)"
        moves.append("set \(key) 1")
        replaced = []
        enter("set \(key) 1")
        session.wait(atMost: 6) { [session] in session.model.run.openCall == nil }
        if session.present.lastReturn?.result == .ok { work.keys.append(key) }
    }

    /// A second reset without a write in between would leave it open which cluster is saved.
    private mutating func reset() {
        guard replaced.isEmpty, !work.keys.isEmpty else { return }
        moves.append("reset")
        replaced = [work]
        work = BusyUser.newWork
        enter("reset")
        session.wait(1)
    }

    private mutating func visitLesson() throws {
        moves.append("lesson")
        session.command("lesson election")
        if random.chance(0.5) { return try resume() }
        session.type("qq", every: 0.5)
    }

    /// Quits, and continues with the saved cluster. That is the one with the user's values.
    private mutating func resume() throws {
        moves.append("resume")
        work = replaced.first ?? work
        replaced = []
        session.wait(0.01)
        let own = try #require(session.model.moment.ownRun, story)
        // Real nodes get these faults back, and simulated ones replay the script.
        try expectUserFaults(session.model.moment.userFaults(in: own))
        let run = folder.run(with: SavedRun.Cluster(of: own, at: session.model.moment, contents: nil))
        try quit(run, continuing: resumed)
        for _ in 0..<random.below(3) { try quit(otherRun(), continuing: nil) }
        resumed = try folder.resume(run)
        session = try open(#require(resumed?.cluster))
        try #require(session.present.load == nil && !session.model.run.faultControl.hasChaos, story)
        try expectUserFaults(Faults(session.present))
        excuseWritesThatTimedOut()
    }

    /// Ends a dashboard that has run beside the user's. It may have continued the same saved run.
    private mutating func quitOtherDashboard() throws {
        let isTwin = resumed != nil && random.chance(0.3)
        let run = try isTwin ? folder.runWithDisk(hasValues: true, isChosen: true) : otherRun()
        try quit(run, continuing: isTwin ? resumed : nil)
    }

    private mutating func otherRun() throws -> SavedRun {
        try folder.runWithDisk(hasValues: random.chance(0.8), isChosen: random.chance(0.5))
    }

    private mutating func quit(_ run: SavedRun, continuing earlier: SavedRun?) throws {
        if random.chance(0.3) { try folder.saveWhileFull(run, continuing: earlier) }
        try folder.save(run, continuing: earlier)
    }

    /// A replay may elect a leader too late for a write, or one that a one-way cut keeps from committing. The screen must
    /// say so then.
    private mutating func excuseWritesThatTimedOut() {
        let run = session.model.run
        guard run.notice.isTrouble else { return }
        let failed = run.shownCalls.operations.filter { $0.answer?.result == .unknown }.map(\.call.request.line)
        work.keys.removeAll { failed.contains("set \($0) 1") }
    }

    private mutating func checkSavedScript() throws {
        moves.append("save")
        session.wait(0.01)
        let text = session.model.run.savedScript(savedAt: "noon", isPinned: true)
        var replay = ScriptSimulation(try Script(parsing: text, nodes: nil))
        let outcome = replay.play(on: SimulatedCluster(.init(seed: seed + 1)))
        let report: Comment = "\(text)\n\(story)"
        try #require(outcome == .passed(expectations: 0) && replay.player.omissions.isEmpty, report)
        let faults = Faults(replay.auditedState.clusterState)
        try #require(faults.lastingFaults == Faults(session.present).lastingFaults, report)
    }

    private func open(_ saved: SavedRun.Cluster) throws -> SimulatedSession {
        let replay = try SimulatedSession(resuming: saved, seed: seed + 1)
        replay.wait(0.01)
        let refusals = replay.model.run.derived.log.lines.map(\.text).filter { $0.contains("refused:") }
        try #require(replay.failures.isEmpty && refusals.isEmpty, "\(saved.contents)\n\(replay.screen)\n\(story)")
        return replay
    }

    private func expectUserFaults(_ faults: Faults) throws {
        try #require(faults.lastingFaults == work.planner.faults.lastingFaults, story)
    }
}

import Canvas
import Dashboard
import DashboardState
import EffectRunner
import Effort
import Foundation
import Lessons
import RaftCore
import RaftEvents
import Script
import Testing

/// Random users of the whole dashboard, in simulated time.
///
/// `WALK_SEEDS=100-199` chooses other walks, and `WALK='…'` repeats a printed one. `WALK_SCREENS=FOLDER` writes screens
/// with each kind of sentence, for a reader.
struct WalkTests {
    private let environment = ProcessInfo.processInfo.environment

    private var seeds: ClosedRange<UInt64> {
        let ends = environment["WALK_SEEDS"]?.split(separator: "-").compactMap { UInt64($0) }.sorted() ?? []
        return ends.isEmpty ? Effort.rounds(20, thorough: 200) : ends[0]...ends[ends.count - 1]
    }

    private func keptWalks() throws -> [Walk] {
        let file = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "walks.txt")
        let text = try environment["WALK"] ?? String(contentsOf: file, encoding: .utf8)
        return try text.replacing("\n   ", with: "").split(separator: "\n").filter { !$0.hasPrefix("#") }.map {
            try #require(Walk($0), "\($0)")
        }
    }

    @Test("whatever the user does, the screen answers, and the answer is true", .long)
    func walks() throws {
        var sightings = Sightings()
        var reported: Set<String> = []
        func judge(_ walker: Walker, shrinks: Bool) {
            sightings.add(walker.checker.sightings)
            for flaw in walker.checker.falsehoods.keys.sorted() where reported.insert(flaw).inserted {
                let short = walker.walk.shrunk { shrinks && Walker($0).checker.falsehoods[flaw] != nil }
                Issue.record("WALK='\(short)'\n\(Walker(short).checker.falsehoods[flaw] ?? flaw)")
            }
        }
        for walk in try keptWalks() { judge(Walker(walk), shrinks: false) }
        for seed in seeds where environment["WALK"] == nil { judge(Walker(seed: seed, length: 16), shrinks: true) }
        if let folder = environment["WALK_SCREENS"] { try sightings.write(to: folder) }
        guard environment["WALK"] == nil else { return }
        // Only nodes in other processes can hide their state, go out of sight, end by themselves, or have unseen clients.
        let unseen = try Sightings.allKinds().subtracting(sightings.byKind.keys).sorted()
        #expect(
            unseen == ["Claim.leaderUnknown", "FaultNews.left", "FaultNews.sight", "News.commits"],
            "add a walk to walks.txt for each other kind of sentence"
        )
    }

    @Test(
        "the keys that the hints name are on the screen, and solve each task and exercise after a slip", .long,
        arguments: Course.items.filter { [.task, .exercise].contains($0.kind) }.map(\.name))
    func course(name: String) throws {
        for seed in Effort.rounds(1, thorough: 10) {
            var random = Generator(seed: seed + UInt64(name.count))
            let walker = Walker(try #require(Walk("3 nodes, seed 407 ¦ open \(name) ¦ key Enter")))
            let session = walker.session
            for count in 0..<40 where session.task?.isSolved == false {
                if count == 1 { walker.make(.key(random.choice(["x", "=", "i", "t"]))) }
                for _ in 1...2 where session.task?.hints.step == nil { session.execute(.task(.hint)) }
                guard let move = session.task?.hints.step?.move else { continue }
                let keys = session.model.moment.inputs(for: move).map(\.key)
                try #require(!keys.isEmpty, "\(session.screen)")
                for key in keys {
                    let bar = session.screen.split(separator: "\n").suffix(2).flatMap {
                        $0.dropFirst().split(separator: "  ")
                    }
                    #expect(Int(key) != nil || bar.contains { $0.hasPrefix(key + " ") }, "\(key)\n\(session.screen)")
                    walker.make(.key(key))
                }
            }
            #expect(session.screen.contains("SOLVED "), "WALK='\(walker.walk)'\n\(session.screen)")
            for flaw in walker.checker.falsehoods.values { Issue.record("WALK='\(walker.walk)'\n\(flaw)") }
        }
    }

    @Test("the walker can write a valid line for each form of the catalogue")
    func forms() {
        let state = SimulatedSession().present
        var writer = LineWriter(seed: 1)
        for form in LineWriter.forms {
            let lines = (1...10).map { _ in writer.line(of: form, in: state) }
            #expect(!lines.contains { $0.contains(/[A-Z]{2}/) }, "LineWriter lacks values for \(form)")
            #expect(lines.contains { (try? PromptLine(parsing: $0, nodes: 5, names: [:])) != nil }, "\(lines)")
        }
    }

    @Test("a walk shrinks to the moves that matter", .long)
    func shrinking() throws {
        let walk = try #require(Walk("3 nodes, seed 1 ¦ key M ¦ key 2 ¦ : get x ¦ wait 0.5 ¦ key x ¦ size 90 30"))
        let short = walk.shrunk { Walker($0).session.present[NodeID(2)]?.isRunning == false }
        #expect("\(short)" == "3 nodes, seed 1 ¦ key 2 ¦ key x")
    }

    @Test("every frame is tidy", .long, arguments: 3...6, [Size(rows: 24, columns: 80), Size(rows: 40, columns: 140)])
    func presentation(nodes: Int, size: Size) {
        let faults = MoveSource.forms(with: [.stopsNodes, .cutsLinks, .changesMembers]).filter { $0 != "reset" }
        let pools = [MoveSource.callForms, MoveSource.callForms, faults, faults, ["undo"]]
        for round in Effort.rounds(2, thorough: 20) {
            let seed = round * 1_000 + UInt64(size.rows + nodes)
            var random = Generator(seed: seed)
            var writer = LineWriter(seed: ~seed)
            let session = SimulatedSession(seed: seed, nodes: nodes, size: size, isPaced: true)
            let viewer = Viewer()
            session.onLook = viewer.look(at:)
            if round.isMultiple(of: 2) { session.type("M") }
            for _ in 1...16 {
                if session.line != nil { session.press(.escape) }
                let line = writer.line(of: random.choice(random.choice(pools)), in: session.present)
                session.type(random.choice([">", ":"]) + line + "\n")
                session.wait(random.choice([0.5, 3, 6, 10]))
            }
            #expect(viewer.sentenceCount > 10, "seed \(seed)")
            for (flaw, screen) in viewer.flaws { Issue.record("seed \(seed): \(flaw)\n\(screen)") }
        }
    }
}

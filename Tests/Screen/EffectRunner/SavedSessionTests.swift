import Canvas
import ClusterControl
import DashboardState
import EffectRunner
import Effort
import RaftCore
import RaftEvents
import Script
import ScriptPlayer
import Testing

@testable import Dashboard

/// Sessions that are saved, and opened again through the dashboard.
struct SavedSessionTests {
    private func improvise(seed: UInt64) -> SimulatedSession {
        var random = Generator(seed: seed)
        let session = SimulatedSession(seed: seed)
        if let beginning = [nil, "futures 1,2 1,2 1,2 1 1,3", nil, "lesson figure-7"][Int(seed % 4)] {
            session.command(beginning)
            session.awaitStep()
            session.type("qq", every: 1)
        }
        for number in 1...12 {
            let node = Int.random(in: 1...5, using: &random)
            switch random.below(14) {
            case 0...3: session.command("set k\(number) \(number)")
            case 4: session.command("kill \(node)")
            case 5: session.type(["X", "||", "M", "=", "\(node)z"][node - 1], every: 0.5)
            case 6, 7: session.command("undo")
            case 8:
                session.command("partition 1,2 | 3,4 | 5", "set late\(number) 1")
                session.wait(8)
                session.command("heal")
            case 9: session.command(node > 2 ? "add 6" : "remove \(node)")
            case 10: session.command("latency \(node * 5)ms")
            case 11: session.command("reset", "set k 0")
            case 12:
                session.command("faq \(node)")
                session.type("qq", every: 1)
            default: session.command("incr sum \(node)")
            }
            session.wait(.random(in: 0...1.5, using: &random))
        }
        session.command("set last 1")
        session.wait(1)
        return session
    }

    /// Returns the state that must come back. It is read independently of the comparison that the program makes.
    private func facts(_ session: SimulatedSession) -> [AnyHashable] {
        let store = session.present.nodes.max { $0.applied < $1.applied }?.store
        let members = session.present.nodes.max { $0.log.end < $1.log.end }?.members
        return [Faults(session.present), members?.voters, store?.keys().map { [$0, store?[$0]] }]
    }

    private func open(_ text: String, seed: UInt64 = 7, isRestoring: Bool = true) throws -> SimulatedSession {
        let session = SimulatedSession(
            opening: try Script(parsing: text, nodes: nil), seed: seed, isRestoring: isRestoring)
        try #require(session.wait(atMost: 200) { session.activeLesson.map { $0.ending != nil } ?? true }, "\(text)")
        return session
    }

    @Test(
        "a random session comes back with its faults, options, members and keys, or the screen says that it hasn't",
        .long)
    func randomSessions() throws {
        var differing: [String] = []
        for seed in 1...32 as ClosedRange<UInt64> {
            let first = improvise(seed: seed)
            let text = try #require(first.model.moment.ownRun).savedScript(savedAt: "today")
            for isRestoring in [true, false] {
                let second = try open(text, seed: seed + 100, isRestoring: isRestoring)
                let notice = second.model.run.notice.text
                if second.screen.contains("The replay differs") {
                    differing.append("seed \(seed): \(notice)")
                    #expect(dependsOnChance(text), "seed \(seed): \(notice)\n\(text)")
                } else {
                    #expect(facts(second) == facts(first), "seed \(seed)\n\(text)")
                }
            }
        }
        #expect(differing.count <= 8, "\(differing.count) \(differing.joined(separator: "\n"))")
    }

    /// A write that has timed out may be committed in one run, and lost in the other. Without PreVote, a removed node
    /// keeps deposing leaders, which then refuse commands (thesis §4.2.3).
    private func dependsOnChance(_ script: String) -> Bool {
        script.contains(" &\n") || script.contains("\nremove ") && script.contains("prevote off")
    }

    @Test("a write that version 0.2.0 has saved after its timeout times out again", arguments: [true, false])
    func timedOutWrite(isRestoring: Bool) throws {
        let text = Script.savedMark + "\ncluster 3\nkill 1 2\nset x 1\nrevive 1 2\nset y 2\nsleep 1s\n"
        let store = try open(text, isRestoring: isRestoring).storeTable
        #expect(store.contains("y=2") && !store.contains("x=1"))
    }

    @Test("a replay that lacks a write says so")
    func missingWrite() throws {
        let first = SimulatedSession()
        first.command("set x 1", "set y 2")
        let text = first.model.run.savedScript(savedAt: "today").replacing("set x 1\n", with: "")
        #expect(try open(text).screen.contains("differs from the saved run in its acknowledged writes, store"))
    }

    @Test("during a replay, q quits, and no letters open a prompt")
    func quitting() throws {
        let session = SimulatedSession(
            opening: try Script(parsing: "sleep 100s", nodes: nil), seed: 1, isRestoring: true)
        session.type("set:>", every: 0.1)
        #expect(!session.model.readsInterrupt && session.screen.contains("q quit"))
        session.type("q")
        #expect(session.hasQuit)
    }

    @Test(
        "the console skips a pasted prompt, points to a semicolon, ends a log at its newest entry, and checks keys",
        .long)
    func forgivingConsole() {
        let session = SimulatedSession(size: Size(rows: 24, columns: 120))
        for number in 1...14 { session.command("set k\(number) 1") }
        session.type(">")
        session.press(.paste("> set last 1;"))
        session.press(.enter, andWait: 1)
        #expect(session.screen.contains("; is part of the text"))
        session.type("keys\nclear\nlog\n", every: 0.1)
        #expect(["set last", "committed at", "linearizable ✓"].allSatisfy(session.screen.contains))
    }
}

import Canvas
import DashboardState
import EffectRunner
import Effort
import RaftCore
import ScreenContent
import Testing

@testable import Dashboard

/// The names that a user has given to the nodes.
struct NodeNameTests {
    private func session(columns: Int = 120) -> SimulatedSession {
        let session = SimulatedSession(size: Size(rows: 40, columns: columns))
        session.command("futures Ann:1 Bob:1 Cy:1")
        session.awaitStep()
        session.command("thaw", "timeout 1", "speed 1/10")
        session.wait(2)
        return session
    }

    /// Returns the screens while keys and values with this word are used in many ways.
    private func screens(using word: String, inConsole: Bool) -> [String] {
        let session = session()
        var screens: [String] = []
        func look() {
            for _ in 1...4 {
                session.wait(0.3)
                screens.append(session.screen)
            }
        }
        let lines = [
            "set W W", "get W", "setnx W a", "cas W W b", "set a \"x W y\"", "get a", "set W:W W.W", "keys", "store",
            "incr W", "del W", "set W W via 2", "get W local via 3", "set W two words", "W", "say \"W\"", "save W.raft",
            "expect value W = 1", "set W 5",
        ]
        for line in lines {
            session.type((inConsole ? ">" : ":") + line.replacing("W", with: word) + "\n")
            look()
            session.press(.escape, andWait: 0.4)
        }
        for keys in ["<", "2", "?", "e", "y", ":del \(word)\n*", "(", "(", "D", "C", "V", "b"] {
            session.type(keys)
            look()
            session.press(.escape, andWait: 0.4)
        }
        return screens
    }

    @Test("a key or a value that looks like a node stays as it is", .long, arguments: [false, true])
    func usersText(inConsole: Bool) {
        let expected = screens(using: "q3", inConsole: inConsole).map { $0.replacing("q3", with: "n3") }
        for (screen, expected) in zip(screens(using: "n3", inConsole: inConsole), expected) where screen != expected {
            let lines = zip(screen.split(separator: "\n"), expected.split(separator: "\n")).filter { $0 != $1 }
            #expect(lines.allSatisfy { $0.ranges(of: "Cy").count <= $1.ranges(of: "Cy").count }, "\(lines)")
        }
    }

    @Test("the notice after any key or refused command has the names", .long)
    func notices() {
        let keys = [
            "x", "w", "z", "P", "t", "i", "<", "@", "c", "c2", "|", "|1", "r", "Xx", "XH", "2x3x", "*", "xt", "iu",
            "xr",
        ]
        let lines = [
            "revive 2", "transfer 2", "status", "snapshot 2", "disk 2 fail\n=", "latency 2 90ms\nH", "remove 2",
        ]
        for input in keys + lines.map({ ":\($0)\n" }) {
            let session = session()
            var texts: Set<String> = []
            session.onLook = { texts.formUnion([$0.model.run.notice.text, $0.model.screen.footer.question ?? ""]) }
            session.type(input, every: input.first == ":" ? 0.05 : 0.5)
            session.wait(2)
            #expect(texts.filter { $0.contains(/\bn[1-3]\b(?!\/)/.wordBoundaryKind(.simple)) } == [], "\(input)")
        }
    }

    @Test(
        "only a word of nodes and punctuation gets names",
        arguments: [
            ("n1's vote, n1,n2 | (n2): n1→n2.", "Ann's vote, Ann,Bob | (Bob): Ann→Bob."),
            ("x←n1 n1←x n1+1 x:n1→n2 n1:n2 del n1 n1.raft a/n1 'n1' \"a \\\" n1 \"", nil),
        ] as [(String, String?)])
    func words(text: String, expected: String?) {
        #expect(NodeNames([NodeID(1): "Ann", NodeID(2): "Bob"]).put(into: text) == expected ?? text)
    }
}

import Canvas
import EffectRunner
import Effort
import KeyValue
import RaftEvents
import Testing

@testable import Dashboard

/// The console, and the habits from shells.
struct ConsoleTests {
    private let session = SimulatedSession()

    private func enter(_ lines: String...) {
        for line in lines {
            session.type(">\(line)\n")
            session.wait(0.3)
        }
    }

    @Test("an answer names its entry, term and node, below the picture")
    func answers() {
        enter("set a 100", "incr a -30", "cas a 1 2", "get a", "revive 1")
        session.press(.pageUp)
        let end = "term 1, by n\(session.leader)"
        for text in [
            "★ leader", "ok: entry 2, \(end)", "70: entry 3, \(end)", "not changed, the value is 70: entry 4",
            "70: read in \(end)", "→ n1 is already running",
        ] { #expect(session.screen.contains(text)) }
    }

    @Test("during a lease, timeout doesn't claim to start an election")
    func timeoutDuringLease() {
        enter("option lease on", "get x lease", "timeout \(session.leader % 3 + 1)")
        #expect(session.screen.contains("starts no election while a lease lasts"))
    }

    @Test("a call that waits says why, and its answer comes into sight")
    func waiting() {
        enter("speed 1/100", "isolate leader", "set a 1 via leader")
        #expect(session.screen.contains("knows of 1 copy, and reaches no majority"))
        enter("freeze")
        #expect(session.screen.contains("waits: the clock is frozen"))
        enter("heal", "thaw", "speed 1")
        #expect(session.screen.contains("> set a 1 via leader  → ok: entry 2"))
    }

    @Test(
        "every letter stays text, also after commands that open pages", .long,
        arguments: ["log", "help", "status 2", "why", "x", "faq 4"])
    func staysOpen(line: String) {
        enter(line)
        session.type("xwqb", every: 0.5)
        #expect(session.line == "xwqb")
    }

    @Test("a long value can be read whole, with its spaces", .long)
    func longValue() {
        let words = (100..<300).map { "w\($0)" }
        enter("set a '\(words.joined(separator: "  "))'", "clear", "get a")
        var seen = session.screen
        for _ in 1...4 {
            session.press(.pageUp)
            seen += session.screen
        }
        #expect(words.allSatisfy { seen.contains($0) } && seen.contains("w298  w299"))
    }

    @Test("Tab completes keys, with quotes if they need them", arguments: [("al", "alice "), ("m", "\"my key\" ")])
    func completion(typed: String, key: String) {
        enter("set alice 1", "set 'my key' 2")
        session.type("get " + typed)
        session.press(.tab)
        #expect(session.line == "get " + key)
    }

    @Test(
        "single quotes work in a line that is invalid without them, and otherwise get a hint", .long,
        arguments: [
            ("'a b'", "a b"), (#"'{"n":1}'"#, #"{"n":1}"#), ("‘a b’", "a b"), ("'a'", "'a'"), ("it's", "it's"),
        ], [":", ">"])
    func quotes(text: (typed: String, value: String), key: String) {
        session.type("\(key)set g \(text.typed)\n")
        session.wait(1)
        #expect(session.present.leader?.store[Bytes("g".utf8)] == Bytes(text.value.utf8))
        #expect(session.screen.contains("' is part of the text") == (text.value == "'a'"))
    }

    @Test("a pattern gets a hint")
    func pattern() {
        enter("set a 1", "keys *a")
        #expect(session.screen.contains("no keys") && session.screen.contains("* is a letter here"))
    }

    @Test("Ctrl-U clears a rejected line, and Ctrl-C drops a line and then closes", .long, arguments: [":", ">"])
    func controlKeys(key: String) {
        session.type(key + "ste x 1\n")
        session.press(.control("u"))
        #expect(session.line == "")
        session.type("set y")
        session.press(.control("c"))
        #expect(session.line == "")
        session.press(.control("c"))
        #expect(session.line == nil && !session.hasQuit)
    }
}

import Effort
import Foundation
import Testing

/// The program must survive all keys and window sizes, and its screen must stay complete.
@Suite(.long, .serialized, .timeLimit(.minutes(10)))
struct RandomKeysInTmux {
    /// A random generator that returns the same numbers every time.
    private struct Row: RandomNumberGenerator {
        var state: UInt64

        mutating func next() -> UInt64 {
            state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            return state ^ (state >> 29)
        }
    }

    private static let names = [
        "Up", "Down", "Left", "Right", "Home", "End", "PageUp", "PageDown", "Enter", "Escape", "Tab", "BTab", "BSpace",
        "DC", "C-a", "C-e", "C-u", "C-w", "C-k", "C-l", "C-g", "C-n", "C-p",
    ]
    /// All characters except those that quit the program and those that tmux would interpret.
    private static let letters = (0x20..<0x7f as Range<UInt8>).map { String(UnicodeScalar($0)) }.filter {
        !["q", ";", "\\", "\"", "#", "~", "$", "'", "{", "}"].contains($0)
    }

    /// Presses `count` keys, about a third of them by name.
    private func press(_ count: Int, in tmux: Tmux, _ random: inout Row) throws {
        for _ in 0..<count / 50 {
            let keys = (0..<50).map { _ in
                (Int.random(in: 0..<3, using: &random) == 0 ? Self.names : Self.letters).randomElement(using: &random)
                    ?? "Escape"
            }
            try tmux.pressAtOnce(keys)
        }
    }

    /// Waits until all keys have been handled. Keys are handled in order: once the help has opened and closed, the
    /// earlier ones have taken effect. Random keys open the help too, so this searches it for a word that they don't type.
    private func settle(_ tmux: Tmux) throws {
        try tmux.type("?/settled")
        // Ten thousand keys take ten seconds of a core, which the program shares with other tests.
        try tmux.wait(for: "Help on 'settled'", within: 480)
        try tmux.press("Escape")
        try tmux.wait("no help any more") { !$0.contains("Help on ") && showsWayOut($0) }
    }

    /// Whether the key bar ends with the key that quits, or with the keys that leave a lesson or a what-if.
    private func showsWayOut(_ screen: String) -> Bool {
        screen.contains("? help  q quit") || screen.contains("? help  q q ")
    }

    /// Closes what is open, discards a line that is being typed, and returns to the present. Returns the screen.
    private func closeAll(in tmux: Tmux) throws -> String {
        try tmux.pressAtOnce(["C-u"] + Array(repeating: "Escape", count: 24))
        try settle(tmux)
        // A lesson that the keys have chosen may still be starting.
        return try tmux.wait("the picture or the panes") { screen in
            // The keys may have started traffic, whose chart can take the room of the logs.
            let hasPanes = [" Logs ", "last commit", " Clients ─"].contains { screen.contains($0) }
            return hasPanes && showsWayOut(screen)
        }
    }

    /// Closes what is open, freezes the clock, and checks that the screen equals a fresh drawing of it.
    private func checkScreen(of tmux: Tmux) throws {
        var closed = try closeAll(in: tmux)
        // Leaving a what-if leads to the moment at which it began, not to the present.
        if closed.contains("WHAT IF") {
            try tmux.type("qq")
            try tmux.wait("the real nodes") { !$0.contains("WHAT IF") }
            closed = try closeAll(in: tmux)
        }
        // A lesson that the keys have started would move the clock by itself.
        // Leaving it may lead to another lesson, which it has interrupted.
        for _ in 1...4 where !closed.contains("q quit") {
            let heading = closed.split(separator: "\n").prefix(2).last
            try tmux.type("qq")
            try tmux.wait("the lesson's end") { $0.split(separator: "\n").prefix(2).last != heading }
            closed = try closeAll(in: tmux)
        }
        try tmux.type(":freeze\n")
        let screen = try tmux.wait(for: "FROZEN")
        #expect(screen.contains("raft-tui") || screen.contains("leader"))
        try tmux.pressAtOnce(["Escape", "End"])
        try settle(tmux)
        var shown = ""
        try tmux.wait("a screen that rests") { now in
            defer { shown = now }
            return now == shown
        }
        try tmux.press("C-l")
        try tmux.wait("the same screen, drawn anew, as\n\(shown)") { $0 == shown }
    }

    @Test("the program survives ten thousand random keys")
    func keys() throws {
        var random = Row(state: 5)
        let tmux = try Tmux(columns: 120, rows: 40)
        try tmux.shell("\(Program.path) --speed 1", until: "leader n")
        let process = try tmux.process()
        try press(10_000, in: tmux, &random)
        try checkScreen(of: tmux)
        #expect(try tmux.process() == process, "it is the same program still")
        try tmux.type(":quit\n")
        try tmux.waitForPrompt()
    }

    @Test("the program survives five hundred random window sizes, with keys in between")
    func sizes() throws {
        var random = Row(state: 7)
        let tmux = try Tmux(columns: 120, rows: 40)
        try tmux.shell("\(Program.path) --speed 1 --nodes 3", until: "leader n")
        for round in 0..<500 {
            try tmux.resize(
                columns: Int.random(in: 4...220, using: &random), rows: Int.random(in: 2...70, using: &random))
            if round % 10 == 0 { try press(50, in: tmux, &random) }
        }
        try tmux.resize(columns: 100, rows: 30)
        try checkScreen(of: tmux)
        try tmux.type(":quit\n")
        try tmux.waitForPrompt()
    }
}

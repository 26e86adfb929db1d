import Effort
import Testing

/// Keys that arrive together with an escape character: after Esc in tmux, with Alt, or with AltGr.
struct EscapeTests {
    @Test(
        "Esc and a key in one write act as they do one after the other",
        arguments: Effort.sample(of: [
            "u", "x", "X", "P", "O", "b", "=", "|", "[", "]", "2", " ", "\r", "\t", "\u{1b}", "\u{1b}[D", "\u{1b}OB",
        ]),
        ["", ">", "?"])
    func both(key: String, opening: String) {
        var (together, apart) = (TerminalUser(), TerminalUser())
        for bytes in [opening, "\u{1b}" + key] { together.send(bytes) }
        for bytes in [opening, "\u{1b}", key] { apart.send(bytes) }
        #expect(together.commands == apart.commands)
        #expect(together.dashboard.screen == apart.dashboard.screen)
    }

    @Test(
        "a bar that is typed with AltGr partitions the cluster, and is text in a line",
        arguments: ["\u{1b}|", "\u{1b}[124;7u", "\u{1b}[27;3;124~"])
    func altGr(bar: String) {
        var user = TerminalUser()
        for bytes in [bar, bar, ">partition 1 ", bar] { user.send(bytes) }
        #expect(user.commands.map { $0.prefix(9) } == ["partition"])
        #expect(user.line == "partition 1 |")
    }

    @Test("Alt edits a line, and deleting a word too many leaves the console open")
    func editing() {
        var user = TerminalUser()
        for bytes in [">set a b", "\u{1b}b", "\u{1b}\u{1b}[D", "\u{1b}d", "y", "\u{1b}f", "!"] { user.send(bytes) }
        #expect(user.line == "set y b!")
        for _ in 1...5 { user.send("\u{1b}\u{7f}") }
        #expect(user.line == "")
    }

    @Test(
        "after Esc, a terminal's answer, pasted text and Ctrl-Left don't act as keys",
        arguments: ["]11;rgb:00/11/22\u{1b}\\", "P>|xterm\u{1b}\\", "[?62;c", "[200~xX\u{1b}[201~", "[1;5D"])
    func answers(rest: String) {
        var (together, apart) = (TerminalUser(), TerminalUser())
        for bytes in [">", "\u{1b}\u{1b}" + rest] { together.send(bytes) }
        for bytes in [">", "\u{1b}", "\u{1b}" + rest] { apart.send(bytes) }
        #expect(together.commands.isEmpty && together.dashboard.screen == apart.dashboard.screen)
    }
}

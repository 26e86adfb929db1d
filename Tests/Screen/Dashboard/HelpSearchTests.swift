import Effort
import Testing

/// The first page of the help, and the search that begins there.
struct HelpSearchTests {
    @Test(
        "a word that is typed in the help is searched, and Enter after it only closes the help",
        arguments: Effort.sample(of: ["partition", "kill 2", "heal", "x", "X", "quorum", "quit", "request", "x=1"]),
        ["?", "?\t"])
    func search(word: String, opening: String) {
        var user = TerminalUser()
        user.type(opening + word)
        #expect(user.dashboard.screen.contains("Help on '\(word)'"))
        user.send("\r")
        #expect(user.commands.isEmpty && user.line == nil)
    }

    @Test("q closes the help, and after a pause u is a key again")
    func closing() {
        var user = TerminalUser()
        for key in ["?", "q", "u"] { user.send(key) }
        #expect(user.commands == ["undo"])
    }

    @Test("the first page has the keys for a link and for the panes", arguments: ["Cut one link", "Choose a pane; +"])
    func firstPage(text: String) {
        var user = TerminalUser()
        user.type("?")
        #expect(user.dashboard.screen.contains(text))
    }

    @Test("the name of a key is never cut")
    func longName() {
        var user = TerminalUser()
        user.send("\u{1b}[D?")
        #expect(user.dashboard.screen.contains(/\( +Go back by a step/))
    }
}

import Testing

@testable import TerminalSession

struct CharacterSupportTests {
    private static let terminals: [(codeset: String, variables: [String: String], reason: String?)] = [
        ("UTF-8", [:], nil),
        ("UTF-8", ["TERM": "linux"], "TERM=linux"),
        // A locale that this machine lacks, and what a Mac sends over ssh.
        ("ANSI_X3.4-1968", ["LANG": "en_GB.UTF-8"], nil),
        ("ANSI_X3.4-1968", ["LANG": "C", "LC_CTYPE": "UTF-8"], nil),
        ("ANSI_X3.4-1968", ["LANG": "de_DE.utf8", "LC_ALL": ""], nil),
        ("ANSI_X3.4-1968", ["LANG": "en_GB.UTF-8", "LC_ALL": "C"], "LC_ALL=C"),
        ("ISO-8859-1", ["LANG": "de_DE"], "LANG=de_DE"),
        ("ANSI_X3.4-1968", [:], "LANG isn't set"),
    ]

    @Test("a terminal shows all characters if the locale or its name says so", arguments: terminals)
    func reasons(codeset: String, variables: [String: String], reason: String?) {
        #expect(CharacterSupport(codeset: codeset) { variables[$0] }.reason == reason)
    }
}

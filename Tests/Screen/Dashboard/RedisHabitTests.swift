import Effort
import Script
import Testing

/// Lines that users of redis-cli type.
struct RedisHabitTests {
    @Test(
        "a star at the end becomes a prefix that a script reads the same way",
        arguments: [
            ("keys *", "keys"), ("KEYS user*", "keys user"), ("keys \"user*\" local via 2", "keys user local via 2"),
            ("keys '*'", "keys"), ("keys ‘user:*’", "keys user:"), ("keys local*", "keys \"local\""),
            ("keys as*", "keys \"as\""),
        ], [":", ">"])
    func star(line: (typed: String, saved: String), opening: String) throws {
        var user = TerminalUser()
        user.type(opening + line.typed + "\r")
        let saved = try Statement.Kind(parsing: try #require(user.commands.first), nodes: 5)
        #expect(try saved == Statement.Kind(parsing: line.saved, nodes: 5))
    }

    @Test("any other pattern gets a hint", .long, arguments: ["*a", "*a*", "a?", "[ab]*", "\"a*b\"", "'a*b'"])
    func otherPatterns(pattern: String) {
        var film = Film()
        film.type(">keys \(pattern)\n", andWait: 8)
        #expect(film.screen.contains("is a letter here"))
    }

    @Test("store alone shows the stores, and with arguments it writes", arguments: [":store\n", ">STORE\n"])
    func store(keys: String) {
        var film = Film(nodes: 3)
        for line in [":store a 1\n", ":kill 3\n"] { film.type(line, andWait: 10) }
        film.type(keys)
        #expect(film.screen.contains("n1, n2: a=1") && film.screen.contains("n3: not running"))
    }
}

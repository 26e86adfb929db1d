import RaftCore
import Script
import Testing

/// The line `move`.
struct MoveTests {
    @Test(
        "a step has the move of its key, with the node that must be selected",
        arguments: [
            ("X", "kill leader", "kill the leader", nil), ("x", "kill 2", "kill n2", 2),
            ("x", "revive 3", "revive n3", 3),
            ("t", "timeout 2", "start an election at n2", 2), ("i", "isolate 1", "cut n1 off", 1),
            ("H", "heal", "heal the network", nil), ("=", "set x cat via leader &", "write x = cat", nil),
            ("@", "set y 1 via 3", "write y = 1 at n3", 3),
        ] as [(String, String, String, Int?)])
    func move(key: String, command: String, words: String, node: Int?) throws {
        let moves = try Script(parsing: "say a\nsay b\nsleep 1ms\nmove \(key)\n\(command)\nsay c", nodes: 3).moves
        #expect(Array(moves.keys) == [2])
        #expect(moves[2]?.key.rawValue == key && moves[2]?.words == words && moves[2]?.node == node.map { NodeID($0) })
    }

    @Test(
        "a key that wouldn't usually give the next command is refused, with its line",
        arguments: [
            ("say a\nmove X\nkill 1", 2, "must be kill leader"), ("say a\nmove x\nkill 1 2", 2, "kill N or revive N"),
            ("say a\nmove H\nheal 1-2", 2, "must be heal"), ("say a\nmove =\nincr x via leader", 2, "set KEY VALUE"),
            ("say a\nmove t", 2, "must be timeout N"), ("move H\nheal\nsay a", 1, "needs a say"),
            ("say a\nmove H\nheal\nmove H\nheal", 4, "of its own"), ("say a\nmove q", 2, "use one of X, x"),
        ])
    func refusal(text: String, line: Int, words: String) throws {
        let error = try #require(throws: ScriptError.self) { try Script(parsing: text, nodes: 3) }
        #expect(error.line == line && error.message.contains(words), "\(error)")
    }
}

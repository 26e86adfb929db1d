import ClusterControl
import Effort
import Lessons
import RaftEvents
import Testing

@testable import Script

/// The words that people type instead of the main names.
struct EverydayWordsTests {
    private func error(_ line: String) -> String {
        do throws(ScriptError) { return "\(try PromptLine(parsing: line, nodes: 5).map { "\($0)" } ?? "")" } catch {
            return error.message
        }
    }

    @Test(
        "a script reads them, and prints the main names",
        arguments: [
            ("put x 1", "set x 1"), ("write x 1", "set x 1"), ("SET X Y", "set X Y"), ("x=1", "set x 1"),
            ("x = 1", "set x 1"), ("x←1", "set x 1"), ("set x=a-b", "set x a-b"), ("set x to 2", "set x 2"),
            ("put x 7 on N1", "set x 7 via 1"), ("n2 read x", "get x via 2"), ("delete x", "del x"),
            ("etcdctl get x", "get x"), ("stop 2", "kill 2"), ("kill 2,3", "kill 2 3"), ("kill n2, n3", "kill 2 3"),
            ("crash the leader", "kill leader"), ("restart n2", "revive 2"), ("bring back node 2", "revive 2"),
            ("restart all", "revive all"), ("cut n1 n2", "cut 1-2"), ("disconnect n2", "isolate 2"),
            ("reconnect n2", "heal 2"), ("connect 1 and 2", "heal 1-2"), ("heal all", "heal"), ("split", "partition"),
            ("split 1 2 | 3 4 5", "partition 1,2 | 3,4,5"), ("partition {n1, n2} {n3}", "partition 1,2 | 3"),
            ("partition 1,2 3,4", "partition 1,2 | 3,4"), ("partition 1 2", "partition 1,2"), ("pause", "freeze"),
            ("continue", "thaw"), ("slow down", "slower"), ("speed 2x", "speed 2"), ("nodes 3", "cluster 3"),
            ("set k v NX", "setnx k v"), ("put k v via 2 nx", "setnx k v via 2"), ("set nx nx", "set nx nx"),
            ("decr n", "incr n -1"), ("DECRBY n 5 on n2", "incr n -5 via 2"), ("decr n \"-5\"", "incr n 5"),
            ("exists k", "get k"), ("exists = 1", "set exists 1"), ("setnx = 1", "set setnx 1"),
            ("decr =5", "set decr 5"), ("set a = nx", "set a nx"), ("set a to NX", "set a NX"),
            ("setnx ＝ b", "set setnx b"), ("set k 'a nx as b'", "set k \"a nx as b\""),
            ("set c #ff0000 nx via 2", "setnx c \"#ff0000\" via 2"), ("setnx \"=\" 1", "setnx \"=\" 1"),
            ("delay 50", "latency 50ms"), ("when leader do stop 2", "when leader do kill 2"),
        ])
    func mainNames(line: String, main: String) throws {
        #expect(try Statement.Kind(parsing: line, nodes: 5)?.description == main)
    }

    @Test(
        "a line that is valid as it stands keeps its meaning",
        arguments: ["set a=b c", "set x =", "set on at", "get all", "keys *", "set x to", "set x 1;", "del n2"])
    func unchanged(line: String) throws {
        #expect(try Statement.Kind(parsing: line, nodes: 5)?.description.filter { $0 != "\"" } == line)
    }

    @Test(
        "what the language lacks gets advice that works",
        arguments: [("step down", "transfer 2"), ("rewind 5s", "back 10"), ("propose x", "set x 1")])
    func advice(line: String, advice: String) throws {
        #expect(error(line).contains(advice))
        #expect(try PromptLine(parsing: advice, nodes: 5) != nil)
    }

    @Test("a value with spaces gets a line that works")
    func spaces() throws {
        let advice = #"set name "Ada King Lovelace" via 2"#
        #expect(error("put name Ada King Lovelace via 2") == "a value with spaces needs quotes: " + advice)
        #expect(try Statement.Kind(parsing: advice, nodes: 5) != nil)
    }

    @Test(
        "no suggestion leads from a harmless word to a fault",
        arguments: Effort.sample(of: [
            "cat", "but", "out", "cute", "will", "fill", "wide", "pipe", "paste", "cause", "lower", "less", "lost",
            "hole",
            "old", "rest", "desk", "move", "crop", "shop", "trash", "town", "clock", "bread",
        ]))
    func harmless(word: String) {
        let suggestion = error(word + " 1").split(separator: "'").dropFirst(3).first.map {
            Vocabulary.name(of: "\($0)")
        }
        let name = suggestion.flatMap { CommandName(rawValue: $0) }
        #expect(
            name?.traits.isDisjoint(with: [.mayHarm, .stopsNodes, .changesMembers]) ?? true, "\(error(word + " 1"))")
    }

    @Test("a misspelt name is suggested", arguments: [("kil", "kill"), ("partiton", "partition"), ("delet", "delete")])
    func misspelt(word: String, name: String) { #expect(error(word + " 1").hasSuffix("did you mean '\(name)'?")) }

    @Test(
        "forbid sees through them",
        arguments: [
            ("kill", "stop 2"), ("kill", "kill all"), ("\"kill 2\"", "crash all"), ("set", "x=1"), ("put", "set x 1"),
            ("partition", "split"), ("isolate", "disconnect 2"), ("speed", "faster"), ("kill", "when leader do stop 1"),
            ("\"get KEY local\"", "READ x local"),
        ])
    func forbidden(rule: String, line: String) throws {
        guard case .forbid(let commands)? = try Statement.Kind(parsing: "forbid \(rule)", nodes: 5) else {
            throw ScriptError("no forbid line", column: 1)
        }
        #expect(commands[0].matches(try #require(try Statement.Kind(parsing: line, nodes: 5))))
        #expect(!commands[0].matches(.command(.undo)))
    }
}

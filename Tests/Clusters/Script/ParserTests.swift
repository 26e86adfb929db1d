import ClusterControl
import Effort
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import Testing

@testable import Script

struct ParserTests {
    private func error(in line: String, nodes: Int? = 5) -> ScriptError? {
        do {
            _ = try Script(parsing: line, nodes: nodes)
            return nil
        } catch {
            return error
        }
    }

    private static let invalidLines: [(text: String, index: String, word: String)] = [
        ("set x 1\n\n\nkill 9", "4:6", "n9"),
        ("kil 1", "1:1", "kill"),
        ("hael", "1:1", "heal"),
        ("frobnicate", "1:1", "frobnicate"),
        ("\"kill\" 1", "1:1", "kill"),
        ("kill", "1:5", "node"),
        ("kill x", "1:6", "number"),
        ("kill 0", "1:6", "number"),
        ("set x", "1:6", "value"),
        ("set x 1 please", "1:9", "quotes"),
        ("del x please", "1:7", "via"),
        ("get x retry", "1:7", "write"),
        ("get x fast", "1:7", "lease"),
        ("incr n much", "1:8", "integer"),
        ("incr n 9223372036854775808", "1:8", "integer"),
        ("cut", "1:4", "1>3"),
        ("cut 13", "1:5", "1>3"),
        ("cut 1-7", "1:7", "n7"),
        ("cut 2-2", "1:5", "ends"),
        ("partition 1,2 | 2,3", "1:11", "two groups"),
        ("partition |", "1:11", "1,2 | 3,4,5"),
        ("latency soon", "1:9", "duration"),
        ("latency 30ms..10ms", "1:9", "shorter"),
        ("latency 1-2 60s", "1:13", "10s"),
        ("loss 1-2 120%", "1:10", "20%"),
        ("speed 9", "1:7", "1/1000"),
        ("speed 1/0", "1:7", "1/10"),
        ("step 0", "1:6", "10000"),
        ("step 10001", "1:6", "10000"),
        ("load", "1:5", "1000/s"),
        ("load 1000", "1:6", "100000/s"),
        ("load 0/s", "1:6", "100000/s"),
        ("load 5/s 257", "1:10", "256"),
        ("load off 5", "1:10", "'5'"),
        ("freeze now", "1:8", "'now'"),
        ("set x \"a", "1:7", "quote"),
        ("set x a\"b\"", "1:8", "start a word"),
        ("set x \"a\"b", "1:10", "space"),
        ("set x \"\\q\"", "1:8", "xHH"),
        ("set x \"\\x1\"", "1:8", "hexadecimal"),
        ("cluster 0", "1:9", "9"),
        ("set x 1\ncluster 3", "2:1", "first"),
        ("cluster 3\nkill 4", "2:6", "n4"),
        ("forbid boot kil", "1:13", "kill"),
        ("forbid", "1:7", "command"),
        ("expect leader and", "1:18", "condition"),
        ("expect leeder", "1:8", "leader"),
        ("expect term 1 4", "1:15", ">="),
        ("expect vote 1 < 2", "1:15", "!="),
        ("expect role 1 king", "1:15", "halted"),
        ("expect log 1 = 1,x", "1:16", "1,1,2"),
        ("expect result = fine", "1:17", "refused"),
        ("wait leader within", "1:19", "time"),
        ("wait leader within soon", "1:20", "duration"),
        ("set x 1 as \"\"", "1:12", "32"),
        ("set x 1 as a~2", "1:12", "~"),
        ("deliver", "1:8", "#17"),
        ("deliver #x", "1:11", "#17"),
        ("drop #1x", "1:6", "#17"),
        ("drop 1>2 0", "1:10", "100000"),
        ("disk 1 broken", "1:8", "stall"),
        ("rule voteOncePerTrem off", "1:6", "voteOncePerTerm"),
        ("rule logMatching maybe", "1:18", "off"),
        ("option speed 3", "1:8", "snapshot-trailing"),
        ("option heartbeat 1ms..2ms", "1:18", "one duration"),
        ("option election-timeout 0", "1:25", "60s"),
        ("boot 1 log=1", "1:8", "term=T"),
        ("boot 1 term=1 log=1,2", "1:8", "term 2"),
        ("boot 1 term=3 log=2,1", "1:21", "decrease"),
        ("boot 1 term=3 log=1,x", "1:21", "1:x=5"),
        ("boot 1 term=3 log=1:x", "1:19", "1:x=5"),
        ("boot 1 term=3 vote=9", "1:20", "n9"),
        ("boot 1 term=3 fast", "1:15", "log="),
        ("boot 1 term=1\nboot 1 term=2", "2:6", "n1"),
        ("boot 1 term=2 log=1,2\nboot 2 term=2 log=2,2", "2:6", "entry 2"),
        ("boot 1 term=2 log=1:x=1\nboot 2 term=2 log=1:x=2", "2:6", "entry 1"),
        ("wait leader\nboot 1 term=1", "2:1", "before"),
        ("when leader kill 1", "1:13", "'do'"),
        ("when leader do wait leader", "1:16", "armed"),
        ("tolerate everything", "1:10", "linearizability"),
    ]

    @Test(
        "the error for an invalid line has the place, and names what is wrong or what to write instead",
        arguments: invalidLines)
    func refused(text: String, index: String, word: String) throws {
        let refusal = try #require(error(in: text))
        #expect("\(refusal.line ?? 0):\(refusal.column)" == index, "\(refusal)")
        #expect(refusal.message.contains(word), "\(refusal)")
    }

    @Test("no command is suggested for a word that resembles none")
    func noSuggestion() {
        #expect(Spelling.hint(for: "frobnicate", among: Catalogue.scriptNames).isEmpty)
    }

    @Test("comments, blanks and empty lines are ignored")
    func nothing() throws {
        let script = try Script(parsing: "# a comment\n\n   \t \nset x 1 # another\r\n", nodes: 3)
        #expect(script.statements.map(\.line) == [4])
        #expect(error(in: "set # 2")?.column == 8, "the key is missing")
    }

    @Test("a node is written 1 or n1, or `leader` for the one that leads")
    func nodes() throws {
        let script = try Script(parsing: "kill 1 n2 leader\ncut 1-n2 leader>3", nodes: 3)
        #expect(script.statements.map { "\($0.kind)" } == ["kill 1 2 leader", "cut 1-2 leader>3"])
    }

    private static let simplestForms: [(text: String, line: String)] = [
        ("set \"x\" \"1\"", "set x 1"), ("set x \u{201c}a b\u{201d}", "set x \"a b\""),
        ("set \u{201e}x\u{201c} 1", "set x 1"),
        ("set x 1\rget x", "set x 1\nget x"), ("incr n 1", "incr n"), ("latency 10ms..10ms", "latency 10ms"),
        ("latency 1-2 1000us", "latency 1-2 1ms"), ("loss 0.5%", "loss 0.5%"), ("speed 0.1", "speed 1/10"),
        ("step 1", "step"), ("step 20", "step 20"), ("load 100/s 16", "load 100/s"),
        ("load 5/s 256", "load 5/s 256"), ("load off", "load off"),
        ("speed 2.0", "speed 2"), ("speed 1/3", "speed 1/3"), ("partition 1,2|3", "partition 1,2 | 3"),
        ("partition 1, 2 | 3", "partition 1,2 | 3"),
        ("set x \"a b\" via 2 as bob retry &", "set x \"a b\" via 2 as bob retry &"),
        ("keys \"via\"", "keys \"via\""), ("wait leader within 10s", "wait leader"),
        ("sleep 1500ms", "sleep 1500ms"), ("expect acked 3", "expect acked = 3"),
        ("expect not leader", "expect no leader"),
        ("set k \"\\x00\\n\\t\\\"\\\\\\xff\"", "set k \"\\x00\\n\\t\\\"\\\\\\xff\""),
        ("set k \"#\"", "set k \"#\""),
        ("deliver #17 # the second", "deliver #17"), ("drop 1>2 1", "drop 1>2"), ("hold 1-2 3>1", "hold 1-2 3>1"),
        ("boot n1 log=1,1:x=5,2 vote=2 term=3", "boot 1 term=3 vote=2 log=1,1:x=5,2"),
        ("option election-timeout 150ms..300ms", "option election-timeout 150ms..300ms"),
        ("when no leader do set x 1 &", "when no leader do set x 1 &"),
        ("when result = ok \"do\" do heal", "when result = ok \"do\" do heal"),
        ("set käse 1", "set \"käse\" 1"), ("loss 1>2 20%", "loss 1>2 20%"), ("latency 0", "latency 0ms"),
    ]

    @Test(
        "a line is printed in its simplest form",
        arguments: simplestForms)
    func printed(text: String, line: String) throws {
        let script = try Script(parsing: text, nodes: 5)
        #expect("\(script)" == line + "\n")
    }

    @Test("every printed statement can be parsed again", arguments: 0..<20)
    func roundTrip(seed: UInt64) throws {
        var random = Generator(seed: seed)
        for _ in 0..<300 {
            let kind = random.statement()
            let text = "\(kind)"
            let read: Statement.Kind?
            do {
                read = try Statement.Kind(parsing: text, nodes: 9)
            } catch {
                Issue.record("\(text): \(error)")
                continue
            }
            #expect(read == kind, "\(text)")
        }
    }

    @Test("a command's name is the first word of its text", arguments: CommandName.allCases)
    func names(name: CommandName) {
        var random = Generator(seed: 4)
        let command = random.command(name)
        #expect(command.name == name)
        #expect("\(command)".prefix { $0 != " " } == name.rawValue)
    }

    @Test("no line crashes the parser")
    func garbage() {
        var random = Generator(seed: 3)
        let letters = Array("ab 1>-|&#\"\\xn=<>!,.%/\u{301}\u{202e}é\t")
        let starts = [
            "set ", "cut ", "wait ", "expect ", "partition ", "latency ", "loss ", "speed ", "get ",
            "boot 1 term=1 log=", "deliver ", "when leader do ", "option ", "",
        ]
        for _ in Effort.rounds(1_500, thorough: 20_000) {
            var line = starts[Int(random.below(UInt64(starts.count)))]
            for _ in 0..<random.below(20) { line.append(letters[Int(random.below(UInt64(letters.count)))]) }
            _ = try? Statement.Kind(parsing: line, nodes: 5)
        }
    }
}

import Effort
import KeyValue
import RaftCore
import RaftEvents
import TestSupport
import Testing

@testable import Script

/// What the parser makes of values that aren't one plain word.
struct ValueAdviceTests {
    private func command(_ line: String) throws -> ClientCommand? {
        if case .command(.client(let command))? = try Statement.Kind(parsing: line, nodes: 5) { command } else { nil }
    }

    private func error(_ line: String) -> String? {
        do throws(ScriptError) {
            _ = try Statement.Kind(parsing: line, nodes: 5)
            return nil
        } catch {
            return error.message
        }
    }

    /// Returns the line's command, or the one that its error proposes.
    private func outcome(of line: String) throws -> ClientCommand? {
        guard let message = error(line) else { return try command(line) }
        let proposal = try #require(message.firstMatch(of: /: (set(?:nx)? .*)/), "\(line): \(message)").1
        return try command(String(proposal))
    }

    @Test("a typed value is stored as it is, at once or by the proposed command", arguments: RealData.allCases)
    func realValues(kind: RealData) throws {
        for seed in Effort.rounds(10, thorough: 300) {
            let texts = kind.texts(2, seed: seed)
            let (one, other) = (texts[0], texts[1])
            let values = [
                one, "\(one) \(other)", "\(one)|\(other)", "to be \(one)  at 5", #"a "b" \#(one)"#, "it's \(one)",
            ]
            for (value, suffix) in values.flatMap({ [($0, ""), ($0, " nx via 2 as bob")] }) {
                let stored = try outcome(of: "set k \(value)\(suffix)")
                let (key, bytes) = (Bytes("k".utf8), Bytes(value.utf8))
                let write: Operation =
                    suffix.isEmpty ? .set(key: key, value: bytes) : .setIfAbsent(key: key, value: bytes)
                #expect(stored?.request == .write(write), "set k \(value)\(suffix)")
                #expect(suffix.isEmpty || stored?.via == .node(NodeID(2)) && stored?.client == "bob")
            }
        }
    }

    @Test(
        "the proposal repairs the quoting, and keeps the text",
        arguments: [
            (#"set j "{"a": "b"}""#, #"{"a": "b"}"#), (#"set j {\"a\":1}"#, #"{"a":1}"#),
            (#"set j {"a":1"#, #"{"a":1"#),
            (#"set p "C:\Users\me""#, #"C:\Users\me"#), ("set color #ff0000", "#ff0000"), (#"x="a b""#, "a b"),
            ("set m fix bug #12", "fix bug #12"), ("set m a b # a comment", "a b"), ("set m = a b", "a b"),
            ("set m Tom and Ann & Jerry", "Tom and Ann & Jerry"), ("set m 你好 世界，好", "你好 世界，好"),
        ])
    func repairs(line: String, value: String) throws {
        guard case .write(.set(_, let stored))? = try outcome(of: line)?.request else { throw CancellationError() }
        #expect(String(decoding: stored, as: UTF8.self) == value)
    }

    @Test("whatever follows set, an error's proposal is accepted", .long)
    func garbage() throws {
        var random = Generator(seed: 5)
        let words = [
            "set", "setnx", "put", "n2", "2", "k", "k=a", "=", "←", "to", "on", "via", "as", "retry", "&", "nx", "EX",
            "|",
            "a|b", "#1", "#", "\"", "a\"b", #""a b""#, #""\q""#, "'", "'a b'", "{", "}", #"{"a": 1}"#, "[", "你好，",
            "ｓｅｔ", "e\u{301}",
        ]
        var proposals = 0
        let rounds = Effort.rounds(3_000, thorough: 100_000)
        for _ in rounds {
            let start = ["set k", "n2 set k", "n2", "setnx", "when leader do set k"][Int(random.below(5))]
            let line = (0..<random.below(6)).reduce(start) { line, _ in
                line + " " + words[Int(random.below(UInt64(words.count)))]
            }
            guard let proposal = error(line)?.firstMatch(of: /(?:quotes|text): (set(?:nx)? .*)/)?.1 else { continue }
            proposals += 1
            #expect(error(String(proposal)) == nil, "\(line)")
        }
        #expect(proposals > rounds.count / 10 && error("n2 set k") == "a value is missing")
    }

    @Test("JSON needs no quotes, wherever a value goes")
    func json() throws {
        let swap = Operation.compareAndSet(key: [0x6a], old: Bytes(#"{"a": "}"}"#.utf8), new: Bytes("[1, 2]".utf8))
        #expect(try command(#"cas j {"a": "}"} [1, 2]"#)?.request == .write(swap))
        #expect(error(#"expect value j = {"a": 1}"#) == nil)
    }

    @Test(
        "an expiry is refused as such",
        arguments: [
            "set lock me EX 10 NX", "set lock me NX EX 10", "setnx lock me px 500", "set k EX 10", "set k #ff EX 10",
            "set k v ＥＸ １０", "set k a b EX 10",
            #"set j {"a": 1} EX 10"#, "set k 'a b' KEEPTTL", "set k v via 2 EXAT 1767225600", "setex k 10 v",
        ])
    func expiry(line: String) throws {
        let message = try #require(error(line))
        #expect(message.contains("keys don't expire") && !message.contains("set k") && !message.contains("set lock"))
    }

    @Test("a proposal that the error would cut is replaced by words")
    func long() {
        #expect(error("set k a b " + String(repeating: "& ", count: 9_900) + "z")?.hasSuffix(" inside") == true)
        #expect(error("set k " + String(repeating: "word ", count: 100))?.hasSuffix(" inside") == true)
    }

    @Test("forbidding a spelling forbids its command, and the other way round")
    func forbidden() throws {
        func forbids(_ rule: String, _ line: String) throws -> Bool {
            let kind = try #require(try Statement.Kind(parsing: line, nodes: 5))
            return try Script(parsing: "forbid \(rule)", nodes: nil).forbidden.contains { $0.matches(kind) }
        }
        for (rule, line) in [("incr", "decr n"), ("decr", "incr n"), ("get", "exists k"), ("exists", "get k")] {
            #expect(try forbids(rule, line), "\(rule): \(line)")
        }
        #expect(try forbids(#""decr KEY 5""#, "decr n 5") && !forbids(#""decr KEY 5""#, "incr n 5"))
    }
}

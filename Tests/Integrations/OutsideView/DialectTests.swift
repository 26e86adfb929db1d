import OutsideView
import RaftCore
import RaftEvents
import Testing

/// The description of a program's messages: how it is inferred, printed and corrected.
struct DialectTests {
    private typealias Message = (name: String, body: String)

    private static func json(_ text: String) -> JSONValue { JSONValue(Array(text.utf8)) ?? .null }

    private static func append(after index: Int, term: Int, entries: Int = 1, commit: Int = 0) -> Message {
        let list = Array(repeating: #"{"term":1,"op":7}"#, count: entries).joined(separator: ",")
        return (
            "append",
            #"{"term":1,"prev_index":\#(index),"prev_term":\#(term),"entries":[\#(list)],"commit":\#(commit)}"#
        )
    }

    private static let firstVote: Message = ("vote", #"{"term":1,"last_index":0,"last_term":0}"#)

    private func dialect(of messages: [Message], corrections: String = "") throws -> Dialect {
        var learner = DialectLearner(try DialectCorrections(parsing: corrections))
        for message in messages { learner.learn(request: Self.json(message.body), named: message.name) }
        return learner.finalDialect
    }

    private func read(_ message: Message, in dialect: Dialect) -> ReadMessage? {
        dialect.request(Self.json(message.body), named: message.name).message
    }

    @Test("the order of the messages doesn't change how their entries are counted", arguments: [-1, 0, 1])
    func order(origin: Int) throws {
        let messages =
            [Self.firstVote] + (0..<4).map { Self.append(after: origin + $0, term: min($0, 1), commit: origin) }
        var generator = Generator(seed: 1)
        for _ in 1...20 {
            let dialect = try dialect(of: messages.shuffled(using: &generator))
            #expect(read(messages[3], in: dialect)?.previous?.index == LogIndex(UInt64(max(0, origin) + 2)))
        }
    }

    @Test("an entry that leaders name, candidates lack and no message brings ends the checks of logs")
    func unsentEntry() throws {
        let messages = [Self.firstVote, Self.append(after: 0, term: 1)]
        let inferred = try dialect(of: messages)
        #expect(inferred.numbering.conflict != nil)
        #expect(read(messages[1], in: inferred)?.term == Term(1) && read(messages[1], in: inferred)?.entries == nil)
        let corrected = try dialect(of: messages, corrections: "empty previous-index 0")
        #expect(corrected.numbering.conflict == nil && read(messages[1], in: corrected)?.previous == .zero)
    }

    @Test("a previous entry two levels down is read, and one that lies deeper is never taken for 0")
    func depth() throws {
        func message(_ previous: String) -> Message {
            ("append", #"{"term":1,"rpc":{"prev_entry":\#(previous),"entries":[{"term":1,"op":7}],"commit":0}}"#)
        }
        let near = [message(#"{"index":0,"term":0}"#), message(#"{"index":4,"term":1}"#)]
        #expect(read(near[1], in: try dialect(of: near))?.previous == LogPosition(term: Term(1), index: LogIndex(4)))
        let far = message(#"{"at":{"index":4,"term":1}}"#)
        #expect(read(far, in: try dialect(of: [far])) == nil)
    }

    @Test("the printed lines describe the same dialect")
    func roundTrip() throws {
        let messages = [Self.firstVote, Self.append(after: -1, term: 0), Self.append(after: 0, term: 1, commit: 1)]
        let lines = try dialect(of: messages).lines
        #expect(lines.contains("field append prev_index previous-index") && lines.contains("empty previous-index -1"))
        let again = try dialect(of: messages, corrections: "\u{feff}" + lines.joined(separator: "\r\n"))
        #expect(again.lines == lines && again.unusedCorrections.isEmpty)
    }

    @Test("corrections give a meaning to names that suggest none, and a name that no message has is reported")
    func corrections() throws {
        let message: Message = ("sync me", #"{"epoch":3,"anchor":0,"at":0,"items":[{"term":3,"op":7}]}"#)
        #expect(read(message, in: try dialect(of: [message])) == nil)
        let text = """
            type "sync me" append  # a comment
            field "sync me" epoch term
            field "sync me" anchor previous-index
            field "sync me" typo previous-term
            type ping other
            """
        let corrected = try dialect(of: [message], corrections: text)
        #expect(read(message, in: corrected)?.term == Term(3) && read(message, in: corrected)?.entries?.count == 1)
        #expect(corrected.unusedCorrections == ["sync me.typo"] && corrected.ignores("ping"))
    }

    @Test("an index in a field with an unknown name is never taken for 0")
    func unknownIndex() throws {
        let message: Message = ("append", #"{"term":1,"pli":4,"prev_term":1,"entries":[{"team":1,"op":7}]}"#)
        #expect(read(message, in: try dialect(of: [message], corrections: "empty previous-index 0")) == nil)
        let corrected = try dialect(of: [message], corrections: "field append pli previous-index")
        #expect(read(message, in: corrected)?.entries?.first?.term == Term(1))
    }

    @Test(
        "a field that the user calls a yes can be a number, but no word",
        arguments: [("1", true), ("0", false), (#""granted""#, nil)] as [(String, Bool?)])
    func yes(value: String, answer: Bool?) throws {
        var reader = MessageReader(try DialectCorrections(parsing: "field a code yes"))
        #expect(reader.answer(Self.json(#"{"term":1,"code":\#(value)}"#), named: "a", to: .vote)?.answer == answer)
    }

    @Test("a server's own number in an answer isn't an index of its log")
    func serverNumber() {
        var reader = MessageReader()
        let body = Self.json(#"{"Term":1,"Success":true,"FollowerIndex":2,"MatchIndex":9}"#)
        #expect(reader.answer(body, named: "a", to: .append)?.lowest == LogIndex(9))
    }

    @Test("entries of a leader in term 0 end the checks of logs")
    func termZero() throws {
        let message: Message = ("append", #"{"term":0,"prev_index":-1,"prev_term":0,"entries":[{"term":0,"op":7}]}"#)
        #expect(try dialect(of: [message]).numbering.conflict?.contains("term 0") == true)
    }

    @Test(
        "a wrong correction is refused with its line",
        arguments: ["type a", "type a heartbeat", "field a b place", "empty term 0", "empty commit x", "rename a b"])
    func mistakes(line: String) {
        let error = #expect(throws: DialectCorrections.Mistake.self) {
            try DialectCorrections(parsing: "# a\n\n" + line)
        }
        #expect(error?.description.hasPrefix("line 3: ") == true)
    }

    @Test(
        "a reader of running nodes says so when it has misread earlier messages, and the next cluster reads them right")
    func misreading() {
        var reader = MessageReader()
        let messages = [Self.append(after: 0, term: 0), Self.append(after: 0, term: 0, commit: 1)]
        for message in messages { _ = reader.request(Self.json(message.body), named: message.name) }
        #expect(reader.misreading == nil)
        let beyond = Self.append(after: 1, term: 1, entries: 0, commit: 2)
        _ = reader.request(Self.json(beyond.body), named: beyond.name)
        #expect(reader.misreading != nil)
        var next = reader.forNextCluster
        for message in messages + [beyond] { _ = next.request(Self.json(message.body), named: message.name) }
        #expect(next.misreading == nil)
    }
}

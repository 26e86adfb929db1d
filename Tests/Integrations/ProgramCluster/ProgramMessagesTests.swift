import Essentials
import OutsideView
import RaftAudit
import RaftCore
import RaftEvents
import Testing

@testable import ProgramCluster

/// The messages of correct nodes, as recorded from programs that write them in different forms: an election, a write,
/// and the heartbeats that follow. Each message arrived before the next one was sent.
struct ProgramMessagesTests {
    private static let forms = [
        "plain", "allzero", "arrays", "exclusive", "noreplyto", "omitempty", "payload", "shortnames", "typed",
    ]

    private struct Line {
        var from: NodeID
        var to: NodeID
        var body: JSONValue
    }

    private static func lines(of form: String) throws -> [Line] {
        let file = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Recordings/\(form).jsonl")
        return try String(contentsOf: file, encoding: .utf8).split(separator: "\n").map { text in
            let line = try #require(JSONValue(Array(text.utf8)))
            let (from, to) = (try node(line["from"]), try node(line["to"]))
            return Line(from: from, to: to, body: try #require(line["body"]))
        }
    }

    @Test("the messages in the manual are understood")
    func manual() throws {
        let file = URL(filePath: #filePath).appending(path: "../../../../assets/docs/your-own-raft.md")
            .standardized
        let texts = try String(contentsOf: file, encoding: .utf8).split(separator: "\n").filter {
            $0.hasPrefix("{\"src\"") && !$0.contains("\"tick")
        }
        let lines = try texts.map { text in
            let line = try #require(JSONValue(Array(text.utf8)))
            return Line(
                from: try Self.node(line["src"]), to: try Self.node(line["dest"]), body: try #require(line["body"]))
        }
        let (state, audit) = Self.play(lines, nodes: 2)
        #expect(lines.count == 4 && state.leader?.id == NodeID(1) && audit.safety.unchecked == 0)
        #expect(state[NodeID(2)]?.log.last == LogIndex(1))
    }

    private static func node(_ name: JSONValue?) throws -> NodeID {
        NodeID(try #require(name?.string.flatMap { Int($0.dropFirst()) }))
    }

    /// The state and the verdict after these messages.
    private static func play(_ lines: [Line], nodes: Int = 3) -> (state: ClusterState, audit: Audit) {
        var conversation = Conversation(nodes: nodes)
        for line in lines {
            let number = conversation.send(line.body, from: Int(line.from.rawValue), to: Int(line.to.rawValue))
            conversation.deliver(number)
        }
        return (conversation.state, conversation.audit())
    }

    @Test("the nodes' states follow from their messages in any form", arguments: forms)
    func understood(form: String) throws {
        let (state, audit) = Self.play(try Self.lines(of: form))
        let leader = try #require(state.leader)
        #expect(leader.term == Term(1) && leader.commit == LogIndex(2))
        #expect(state.nodes.allSatisfy { $0.log.last >= LogIndex(2) && $0.term == Term(1) })
        #expect(audit.safety.unchecked == 0 && audit.firstFinding == nil)
    }

    @Test("a leader whose followers never answered is found out in any form", arguments: forms)
    func uncounted(form: String) throws {
        let lines = try Self.lines(of: form)
        let leader = lines[0].from
        let entries = try #require(lines.firstIndex { $0.from == leader && "\($0.body)".contains("write") })
        let rest = lines[entries...].filter { $0.from == leader }
        let (_, audit) = Self.play(lines[..<entries] + rest)
        #expect(audit.firstFinding?.rules.contains(.majorityCommits) == true)
    }

    // MARK: - What a node knows when it sends a message

    private func vote(_ term: Int, id: Int) -> String {
        #"{"type":"request_vote","msg_id":\#(id),"term":\#(term),"last_log_index":0,"last_log_term":0}"#
    }

    private func append(_ term: Int, id: Int? = nil, entries: Int, commit: Int = 0) -> String {
        let id = id.map { #""msg_id":\#($0),"# } ?? ""
        let list = (0..<entries).map { #"{"term":\#(term),"op":\#($0)}"# }.joined(separator: ",")
        return #"{"type":"append","prev_log_index":0,"prev_log_term":0,\#(id)"term":\#(term),"entries":[\#(list)],"#
            + #""leader_commit":\#(commit)}"#
    }

    private func yes(_ term: Int, to id: Int) -> String {
        #"{"type":"answer","in_reply_to":\#(id),"term":\#(term),"vote_granted":true,"success":true}"#
    }

    /// Three nodes of which n1 leads term 1.
    private func elected() throws -> Conversation {
        var conversation = Conversation(nodes: 3)
        try conversation.say(vote(1, id: 1), from: 1, to: 2)
        try conversation.say(yes(1, to: 1), from: 2, to: 1)
        return conversation
    }

    @Test("a doubled message counts, even if its original is dropped")
    func doubled() throws {
        var conversation = try elected()
        let request = try conversation.send(append(1, id: 2, entries: 1), from: 1, to: 2)
        let copy = conversation.double(request)
        conversation.lose(request)
        conversation.deliver(copy)
        let answer = try conversation.send(yes(1, to: 2), from: 2, to: 1)
        let answerCopy = conversation.double(answer)
        conversation.lose(answer)
        conversation.deliver(answerCopy)
        try conversation.say(append(1, id: 3, entries: 1, commit: 1), from: 1, to: 2)
        let audit = conversation.audit()
        #expect(audit.firstFinding == nil && audit.safety.unchecked == 0)
    }

    @Test("a leader that goes on after many answers with a later term is found out")
    func deposed() throws {
        var conversation = try elected()
        for id in 2..<100 {
            try conversation.say(append(1, id: id, entries: 0), from: 1, to: 2)
            try conversation.say(
                #"{"type":"answer","in_reply_to":\#(id),"term":3,"vote_granted":false,"success":false}"#, from: 2, to: 1
            )
        }
        #expect(conversation.audit().firstFinding?.rules == [.stepDownOnLaterTerm])
    }

    @Test("answers without in_reply_to belong to requests in their order, and prove no more than the first one")
    func order() throws {
        let answer = #"{"type":"append_ok","term":1,"success":true}"#
        var conversation = try elected()
        try conversation.say(append(1, entries: 1), from: 1, to: 2)
        try conversation.say(append(1, entries: 2), from: 1, to: 2)
        try conversation.say(answer, from: 2, to: 1)
        #expect(conversation.state[NodeID(1)]?.peers[NodeID(2)]?.match == LogIndex(1))
        try conversation.say(answer, from: 2, to: 1)
        #expect(conversation.state[NodeID(1)]?.peers[NodeID(2)]?.match == LogIndex(2))
        try conversation.say(append(1, entries: 2, commit: 2), from: 1, to: 2)
        #expect(conversation.audit().firstFinding == nil)
    }

    @Test("answers that say yes in their own words elect a leader, and are no leader's messages")
    func ownWords() throws {
        var conversation = Conversation(nodes: 3)
        try conversation.say(#"{"type":"vote_please","term":1,"last_index":0,"last_term":0}"#, from: 1, to: 2)
        try conversation.say(#"{"type":"vote","term":1,"yes":true}"#, from: 2, to: 1)
        let entry =
            #"{"type":"replicate","term":1,"prev_index":0,"prev_term":0,"entries":[{"t":1,"cmd":"x"}],"commit":"#
        try conversation.say(entry + "0}", from: 1, to: 2)
        try conversation.say(#"{"type":"replicated","term":1,"accepted":true,"upto":1}"#, from: 2, to: 1)
        try conversation.say(entry + "1}", from: 1, to: 2)
        #expect(conversation.state.leader?.id == NodeID(1))
        let audit = conversation.audit()
        #expect(audit.firstFinding == nil && audit.safety.unchecked == 0)
    }

    @Test("an empty list that Go writes as null in a message's own object is no entry")
    func nullEntries() throws {
        func append(_ entries: String) -> String {
            #"{"type":"AppendEntries","msg_id":3,"term":1,"payload":{"Term":1,"LeaderID":"n1","PrevLogIndex":0,"#
                + #""PrevLogTerm":0,"Entries":\#(entries),"LeaderCommit":0}}"#
        }
        var conversation = try elected()
        try conversation.say(append("null"), from: 1, to: 2)
        #expect(conversation.state[NodeID(1)]?.log.last == .zero)
        try conversation.say(append(#"[{"Term":1,"Command":"x"}]"#), from: 1, to: 2)
        #expect(conversation.state[NodeID(1)]?.log.last == LogIndex(1))
        #expect(conversation.audit().firstFinding == nil)
    }

    @Test("votes and pre-votes without in_reply_to are told apart by their names")
    func preVotes() throws {
        let ask = #","term":1,"last_log_index":0,"last_log_term":0}"#
        var conversation = Conversation(nodes: 3)
        try conversation.say(#"{"type":"pre_vote_request""# + ask, from: 1, to: 2)
        try conversation.say(#"{"type":"pre_vote_response","term":1,"vote":true}"#, from: 2, to: 1)
        // The next question comes before the answer to the last one.
        for type in ["vote_request", "pre_vote_request"] {
            try conversation.say(#"{"type":"\#(type)""# + ask, from: 1, to: 2)
        }
        try conversation.say(#"{"type":"vote_response","term":1,"vote":true}"#, from: 2, to: 1)
        try conversation.say(append(1, id: 9, entries: 1), from: 1, to: 3)
        #expect(conversation.state.leader?.id == NodeID(1))
        let audit = conversation.audit()
        #expect(audit.firstFinding == nil && audit.safety.unchecked == 0)
    }

    @Test("a log that begins with an entry of term 0 is empty, whatever its index")
    func firstEntry() throws {
        let ask = #"{"type":"request_vote","msg_id":1,"term":2,"last_log_index":1,"last_log_term":0}"#
        var conversation = Conversation(nodes: 5)
        let late = try conversation.send(ask, from: 4, to: 5)
        try conversation.say(ask.replacing(#""term":2"#, with: #""term":1"#), from: 5, to: 1)
        let first = #"{"type":"append_entries","msg_id":2,"term":1,"prev_log_index":1,"prev_log_term":0,"entries":[]}"#
        try conversation.say(first, from: 5, to: 1)
        conversation.deliver(late)
        try conversation.say(yes(2, to: 1), from: 5, to: 4)
        #expect(!(conversation.audit().firstFinding?.rules.contains(.electionRestriction) ?? false))
    }

    @Test("a node that refuses because it is busy, or restarts before a write of its own is saved, has broken nothing")
    func promises() throws {
        var conversation = try elected()
        try conversation.say(append(1, id: 2, entries: 1), from: 1, to: 2)
        try conversation.say(yes(1, to: 2), from: 2, to: 1)
        try conversation.say(append(1, id: 3, entries: 1), from: 1, to: 2)
        try conversation.say(#"{"type":"answer","in_reply_to":3,"term":1,"success":false}"#, from: 2, to: 1)
        // n1 has sent its entry, but only n2 has promised to keep it.
        conversation.restart(1)
        try conversation.say(vote(2, id: 1), from: 1, to: 3)
        #expect(conversation.audit().firstFinding == nil)
        conversation.restart(2)
        try conversation.say(vote(3, id: 1), from: 2, to: 3)
        #expect(conversation.audit().firstFinding?.rules.contains(.persistBeforeReply) == true)
    }

    @Test(
        "a client's request that is forwarded in one structure for all messages is no leader's message",
        arguments: [("write", 0), ("write", 1), ("forward", 0), ("forward", 1)])
    func forwarded(type: String, term: Int) throws {
        var conversation = try elected()
        try conversation.say(append(1, id: 2, entries: 0), from: 1, to: 2)
        let unused = #""prev_log_index":0,"prev_log_term":0,"entries":[],"last_log_index":0,"success":false"#
        for node in 2...3 {
            try conversation.say(#"{"type":"\#(type)","term":\#(term),"key":1,\#(unused)}"#, from: node, to: 1)
        }
        let audit = conversation.audit()
        #expect(audit.firstFinding == nil)
        #expect(audit.safety.unchecked == (type == "forward" ? term : 0))
    }

    @Test("an in_reply_to that is 0 in every message is no number of a request")
    func blankIDs() throws {
        let lines = try Self.lines(of: "noreplyto").map { line in
            let text = line.body.json.dropLast() + #","in_reply_to":0}"#
            return Line(from: line.from, to: line.to, body: try #require(JSONValue(Array(text.utf8))))
        }
        let (state, audit) = Self.play(lines)
        #expect(audit.firstFinding == nil && audit.safety.unchecked == 0 && state.leader?.commit == LogIndex(2))
    }

    @Test(
        "a leader isn't accused if its votes aren't recognised",
        arguments: [#"{"type":"aye"}"#, #"{"type":"aye","Term":1}"#, #"{"type":"aye","args":{"term":1}}"#])
    func unknownVotes(answer: String) throws {
        var conversation = Conversation(nodes: 3)
        try conversation.say(vote(1, id: 1), from: 1, to: 2)
        try conversation.say(answer, from: 2, to: 1)
        try conversation.say(append(1, id: 2, entries: 0), from: 1, to: 2)
        let audit = conversation.audit()
        #expect(audit.firstFinding == nil && audit.safety.unchecked == 1)
    }

    @Test("a message that contradicts where the log begins shifts no index")
    func origin() throws {
        var conversation = try elected()
        try conversation.say(append(1, id: 2, entries: 2), from: 1, to: 2)
        let odd = append(1, id: 3, entries: 2).replacing(#""prev_log_term":0"#, with: #""prev_log_term":1"#)
        try conversation.say(odd, from: 1, to: 3)
        let audit = conversation.audit()
        #expect(audit.firstFinding == nil && audit.safety.unchecked > 0)
    }
}

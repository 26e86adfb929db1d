import OutsideView
import RaftCore
import RaftEvents
import Testing

/// The forms in which programs write the same messages.
struct MessageReaderTests {
    private static func json(_ text: String) -> JSONValue { JSONValue(Array(text.utf8)) ?? .null }

    @Test(
        "common names, mistyped ones and those of one structure for all messages have their meaning",
        arguments: [
            #""PrevLogIndex":2,"PrevLogTerm":1,"Entries":[{"Term":3,"Command":7}],"LeaderCommit":1"#,
            #""PreLogIndex":2,"PreLogTerm":1,"Entries":[{"LogTerm":3,"LogIndex":3,"Command":7}],"CommitIndex":1"#,
            #""previous_log_index":2,"previous_log_trem":1,"log":[["x",3]],"leader_commit_index":1"#,
            #""prefixLen":2,"prefixTerm":1,"suffix":[{"term":3,"msg":7}],"leaderCommit":1"#,
            #""IndexBeforeNewEntries":2,"TermBeforeNewEntries":1,"Entries":{"3":{"Term":3,"Command":7}},"Commit":1"#,
            #""payload":{"prevIndex":2.0,"prevTerm":1.0,"entries":[{"term":3.0,"op":7}],"commit":1.0}"#,
            #""vote_granted":false,"last_log_index":null,"prev_log_index":2,"prev_log_term":1,"entries":[["x",3]],"commit":1"#,
        ])
    func entries(fields: String) throws {
        var reader = MessageReader()
        // The first entries show how an empty log is counted.
        let first = fields.replacing(/:[12]/, with: ":0")
        #expect(reader.request(Self.json("{\"Term\":4,\(first)}"), named: "AppendEntries") != nil)
        let body = Self.json("{\"Term\":4,\(fields)}")
        let read = reader.request(body, named: "AppendEntries")
        let message = try #require(read, "\(reader.gaps)")
        #expect(message.term == Term(4) && message.commit == LogIndex(1))
        #expect(message.previous == LogPosition(term: Term(1), index: LogIndex(2)))
        #expect(message.entries?.map(\.term) == [Term(3)])
    }

    @Test("entries that overtake the first ones keep their place")
    func overtaking() {
        func message(after previous: Int, term: Int) -> JSONValue {
            Self.json(
                #"{"Term":1,"PrevLogIndex":\#(previous),"PrevLogTerm":\#(term),"Entries":[{"Term":1,"Command":7}]}"#)
        }
        for first in [0, -1, 1] {
            var reader = MessageReader()
            let later = reader.request(message(after: first + 1, term: 1), named: "AppendEntries")
            #expect(later?.previous?.term == Term(1))
            #expect(reader.request(message(after: first, term: 0), named: "AppendEntries")?.previous?.term == .zero)
        }
    }

    @Test("a commit index that counts an entry which is never sent is understood once it exceeds the log")
    func hiddenEntry() {
        func message(after previous: Int, entries: Int, commit: Int) -> JSONValue {
            let list = (0..<entries).map { #"{"term":1,"op":\#($0)}"# }.joined(separator: ",")
            return Self.json(
                #"{"term":1,"prev_log_index":\#(previous),"prev_log_term":\#(min(1, previous)),"entries":[\#(list)],"#
                    + #""leader_commit":\#(commit)}"#)
        }
        var reader = MessageReader()
        _ = reader.request(message(after: 0, entries: 0, commit: 0), named: "append")
        _ = reader.request(message(after: 0, entries: 1, commit: 1), named: "append")
        #expect(reader.request(message(after: 1, entries: 0, commit: 2), named: "append")?.commit == LogIndex(1))
        var next = reader.forNextCluster
        #expect(next.request(message(after: 0, entries: 1, commit: 1), named: "append")?.commit == .zero)
        // A follower that lags behind is told of entries that it gets later.
        var other = MessageReader()
        _ = other.request(message(after: 0, entries: 5, commit: 0), named: "append")
        #expect(other.request(message(after: 1, entries: 1, commit: 5), named: "append")?.commit == LogIndex(5))
    }

    @Test("a place that was left out is 0 if all other numbers have a meaning")
    func leftOut() {
        var reader = MessageReader()
        let first = #"{"type":"append","msg_id":7,"term":1,"leader_id":"n1","entries":[{"term":1,"op":"x"}]}"#
        #expect(reader.request(Self.json(first), named: "append")?.previous == .zero)
        let other = #"{"type":"append","anchor":5,"term":1,"leader_id":"n1","entries":[{"term":1,"op":"x"}]}"#
        #expect(reader.request(Self.json(other), named: "append") == nil)
    }

    @Test(
        "the end of a candidate's log is known by common names",
        arguments: [
            #""cId":2,"cTerm":3,"cLogLength":4,"cLogTerm":1"#, #""term":3,"lastLogIndex":4,"lastLogTerm":1"#,
            #""CandidateTerm":3,"CandidateLogLength":4,"CandidateLastLoggedTerm":1"#,
        ])
    func candidates(fields: String) {
        var reader = MessageReader()
        let empty = fields.replacing(/:[41]/, with: ":0")
        #expect(reader.request(Self.json("{\(empty)}"), named: "VoteRequest")?.last == .zero)
        let message = reader.request(Self.json("{\(fields)}"), named: "VoteRequest")
        #expect(message?.term == Term(3))
        #expect(message?.last == LogPosition(term: Term(1), index: LogIndex(4)))
    }

    @Test("a message whose fields aren't understood is named with the reason, and never read as zero")
    func gaps() {
        var reader = MessageReader()
        let entries = #"{"Term":1,"Anchor":0,"Entries":[{"Term":1,"Command":7}]}"#
        #expect(reader.request(Self.json(entries), named: "Raft.AppendEntries") == nil)
        #expect(reader.request(Self.json(#"{"Epoch":1}"#), named: "Raft.RequestVote") == nil)
        #expect(reader.answer(Self.json(#"{"Term":1,"Flag":"x"}"#), named: "reply", to: .vote)?.answer == nil)
        #expect(reader.noteEffect(ofAnswersTo: .vote) != nil)
        #expect(reader.gaps.keys.sorted() == ["Raft.AppendEntries", "Raft.RequestVote", "reply"])
        let packed = #"{"type":"raft","m":{"Type":5,"Term":1,"LogTerm":0,"Index":0,"Entries":[]}}"#
        #expect(reader.request(Self.json(packed), named: "raft") == nil, "its type is a number")
    }

    @Test(
        "a message that may be another than its name suggests isn't read",
        arguments: [
            ("Raft.StartElection", #"{"Term":1,"LeaderId":2}"#), ("Raft.OnVote", #"{"Term":1,"Granted":true}"#),
            ("Raft.AppendCommand", #"{"Term":1,"Command":"x"}"#),
            ("Raft.Step", #"{"Kind":3,"Term":1,"LastLogIndex":0}"#),
            ("Raft.AppendEntries", #"{"Term":1,"PrevIndex":0,"PrevTerm":0,"Entries":"AAEC"}"#),
            ("Raft.AppendEntries", #"{"Term":1,"PrevIndex":0,"PrevTerm":0,"Entries":[[1,7]]}"#),
        ])
    func doubts(name: String, body: String) {
        var reader = MessageReader()
        #expect(reader.request(Self.json(body), named: name) == nil)
    }

    @Test(
        "a vote request with a yes, or named so, is a pre-vote", arguments: ["Raft.PreRequestVote", "Raft.RequestVote"])
    func preVotes(name: String) {
        var reader = MessageReader()
        let body = Self.json(#"{"Term":1,"LastLogIndex":0,"LastLogTerm":0,"Probe":\#(!name.contains("Pre"))}"#)
        #expect(reader.request(body, named: name)?.isPreVote == true)
    }

    @Test("a yes is read from the field that belongs to the request")
    func answers() {
        let answer = Self.json(#"{"term":1,"success":true,"vote_granted":false}"#)
        var reader = MessageReader()
        #expect(reader.answer(answer, named: "a", to: .append)?.answer == true)
        #expect(reader.answer(answer, named: "a", to: .vote)?.answer == false)
        let refusal = Self.json(#"{"Term":1,"Rejected":true}"#)
        #expect(reader.answer(refusal, named: "b", to: .vote)?.answer == false)
        #expect(reader.answer(Self.json(#"{"Term":1,"Flag":true}"#), named: "c", to: .append)?.answer == nil)
    }

    @Test("a type of answers that has elected a leader says yes, unless a later one says it in a field")
    func answersByType() {
        var reader = MessageReader()
        let plain = Self.json(#"{"term":1}"#)
        #expect(reader.answer(plain, named: "vote_ok", to: .vote)?.answer == nil)
        #expect(reader.answer(plain, named: "vote_no", to: .vote)?.answer == false)
        #expect(reader.noteEffect(ofAnswersTo: .vote) == nil)
        #expect(reader.answer(plain, named: "vote_ok", to: .vote)?.answer == true)
        let granted = Self.json(#"{"term":1,"granted":true}"#)
        #expect(reader.answer(granted, named: "vote_ok", to: .vote)?.answer == true)
        #expect(reader.answer(plain, named: "vote_ok", to: .vote)?.answer == false, "a no was left out")
    }

    // MARK: - Forms of correct programs that were once misunderstood

    @Test("a log that begins with 0 is known by an entry there, also where 0 is left out")
    func zeroBased() {
        var reader = MessageReader()
        let first = #"{"term":1,"prev_log_index":-1,"prev_log_term":0,"entries":[{"term":1,"op":5}]}"#
        #expect(reader.request(Self.json(first), named: "append")?.previous?.index == .zero)
        let second = #"{"term":1,"prev_log_term":1,"entries":[{"term":1,"op":6}]}"#
        #expect(
            reader.request(Self.json(second), named: "append")?.previous
                == LogPosition(term: Term(1), index: LogIndex(1)))
        var other = MessageReader()
        let candidate = #"{"term":2,"last_log_index":0,"last_log_term":1}"#
        #expect(
            other.request(Self.json(candidate), named: "vote")?.last == LogPosition(term: Term(1), index: LogIndex(1)))
    }

    @Test(
        "a request in a Raft message's clothes isn't taken for one",
        arguments: [
            ("request_entries", #"{"term":2,"next_index":1}"#),
            ("append", #"{"term":1,"leader_id":"n3","prev_log_index":0,"prev_log_term":0,"entries":[]}"#),
        ])
    func others(name: String, body: String) {
        var reader = MessageReader()
        #expect(reader.request(Self.json(body), named: name, from: "n2") == nil && reader.gaps[name] != nil)
    }

    @Test("heartbeats may have a type of their own, and a pre-vote its own word")
    func words() {
        var reader = MessageReader()
        let beat =
            #"{"type":"heartbeat","term":1,"leader_id":"n1","prev_log_index":0,"prev_log_term":0,"leader_commit":0}"#
        #expect(reader.request(Self.json(beat), named: "heartbeat", from: "n1")?.kind == .append)
        for (field, isPreVote) in [
            (#""real":true"#, false), (#""real":false"#, true), (#""mode":"pre""#, true), (#""mode":"real""#, false),
        ] {
            var reader = MessageReader()
            let body = Self.json(#"{"term":1,"last_log_index":0,"last_log_term":0,\#(field)}"#)
            #expect(reader.request(body, named: "request_vote")?.isPreVote == isPreVote, "\(field)")
        }
    }

    @Test("an entry's content is compared only where it is the same each time it is sent")
    func contents() {
        func text(_ entry: String) -> ObservedEntry.Content? {
            var reader = MessageReader()
            let body = Self.json(#"{"term":1,"prev_log_index":0,"prev_log_term":0,"entries":[\#(entry)]}"#)
            return reader.request(body, named: "append")?.entries?.first?.content
        }
        #expect(text(#"{"t":1,"cmd":"x=1"}"#) == text(#"{"term":1,"cmd":"x=1"}"#))
        let (pending, done) = (
            #"{"term":1,"action":"w","k":1,"status":"pending"}"#, #"{"term":1,"action":"w","k":1,"status":"done"}"#
        )
        #expect(text(pending) == text(done))
        let packed = ["H4sIAAAAAAAAA6tWKqksSFWyUiooSk1OTVGqBQCn", "H4sIAQAAAAAAA6tWKqksSFWyUiooSk1OTVGqBQCn"]
        #expect(text(#"{"term":1,"cmd":"\#(packed[0])"}"#) == text(#"{"term":1,"cmd":"\#(packed[1])"}"#))
        // {"key":1} in Base64 and as bytes.
        #expect(
            text(#"{"term":1,"cmd":"eyJrZXkiOjF9"}"#) == text(#"{"term":1,"cmd":[123,34,107,101,121,34,58,49,125]}"#))
    }

    @Test("the fields decide where a name has words of two kinds")
    func mixedName() {
        var reader = MessageReader()
        let body = Self.json(#"{"Term":1,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":[]}"#)
        #expect(reader.request(body, named: "Raft.AppendEntriesVote")?.kind == .append)
    }

    @Test("a stand-in entry before the new ones moves no index", arguments: [0, -1])
    func standIn(number: Int) {
        var reader = MessageReader()
        let entries = #"[{"Term":\#(number),"Index":\#(number)},{"Term":1,"Index":1}]"#
        let body = Self.json(#"{"Term":1,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":\#(entries)}"#)
        let message = reader.request(body, named: "AppendEntries")
        #expect(message?.previous == .zero && message?.entries?.count == 1)
    }

    @Test("an answer can say no by its type, also if its fields are inside of another one")
    func packedRefusal() {
        var reader = MessageReader()
        #expect(reader.answer(Self.json(#"{"payload":{"term":1}}"#), named: "vote_no", to: .vote)?.answer == false)
    }

    @Test("a field that marks a pre-vote isn't the answer")
    func preVoteFlag() {
        var reader = MessageReader()
        let body = Self.json(#"{"Term":1,"Succ":true,"PreVote":false}"#)
        #expect(reader.answer(body, named: "RequestVote", to: .vote)?.answer == true)
    }
}

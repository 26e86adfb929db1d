import RaftCore
import RaftEvents
import Testing

@testable import GoLab

/// What is said about a test that has failed without a broken rule.
struct LastMomentsTests {
    private static func sentences(_ recording: RecordedCalls, until second: Int64 = 60) -> [String] {
        var recording = recording
        recording.wait(until: second)
        recording.add(#""end":"other","server":0"#)
        return recording.test(printed: [TestLine(at: second * 1_000_000_000, text: "--- FAIL: TestX")]).failure()
            .sentences
    }

    private static func elect(_ node: Int, term: Int, granted: Bool? = true, in recording: inout RecordedCalls) {
        for voter in 0..<3 where voter != node {
            recording.call(
                node, voter, "Raft.RequestVote", #"{"Term":\#(term),"LastLogIndex":0,"LastLogTerm":0}"#,
                granted.map { #"{"Term":\#(term),"VoteGranted":\#($0)}"# })
        }
    }

    private static func append(
        _ from: Int, _ to: Int, entries: Int, commit: Int = 0, _ reply: String?, in recording: inout RecordedCalls
    ) {
        let list = Array(repeating: #"{"Term":1,"Command":7}"#, count: entries).joined(separator: ",")
        recording.call(
            from, to, "Raft.AppendEntries",
            #"{"Term":1,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":[\#(list)],"LeaderCommit":\#(commit)}"#, reply)
    }

    private static let yes = #"{"Term":1,"Success":true}"#

    @Test("elections without a winner are counted, with their votes")
    func leaderless() throws {
        var recording = RecordedCalls(servers: 3)
        Self.elect(0, term: 1, granted: false, in: &recording)
        Self.elect(1, term: 2, granted: nil, in: &recording)
        let sentence = try #require(Self.sentences(recording).first)
        #expect(sentence.contains("2 elections up to term 2") && sentence.contains("2 refused and 2 requests"))
    }

    @Test("a leader that doesn't commit what a majority has, or sends no entry, is named")
    func uncommitted() throws {
        var recording = RecordedCalls(servers: 3)
        Self.elect(0, term: 1, in: &recording)
        var idle = recording
        Self.append(0, 1, entries: 1, Self.yes, in: &recording)
        recording.wait(until: 59)
        var right = recording
        Self.append(0, 1, entries: 1, Self.yes, in: &recording)
        #expect(Self.sentences(recording).contains { $0.contains("n1 led term 1") && $0.contains("entry 1") })
        Self.append(0, 1, entries: 1, commit: 1, Self.yes, in: &right)
        #expect(!Self.sentences(right).contains { $0.contains("never declared") })
        idle.wait(until: 59)
        Self.append(0, 1, entries: 0, Self.yes, in: &idle)
        #expect(Self.sentences(idle).contains { $0.contains("no leader has sent an entry") })
    }

    @Test("a node that answers nothing any more, or in an earlier term, is named")
    func answers() {
        var recording = RecordedCalls(servers: 3)
        Self.elect(0, term: 5, granted: nil, in: &recording)
        recording.call(0, 1, "Raft.RequestVote", #"{"Term":5,"LastLogIndex":0}"#, #"{"Term":4,"VoteGranted":false}"#)
        #expect(Self.sentences(recording).contains("n2 answered a request of term 5 in term 4"))
        for _ in 0..<3 { _ = recording.ask(over: recording.end(0, 2), "Raft.RequestVote", #"{"Term":5}"#) }
        #expect(Self.sentences(recording).first?.contains("n3 never answered 3 requests") == true)
        #expect(!Self.sentences(recording, until: 7).contains { $0.contains("never answered") }, "it may be slow")
        Self.elect(0, term: 6, in: &recording)
        #expect(!Self.sentences(recording).contains { $0.contains("never answered") }, "it has answered since")
    }

    @Test("a failed test opens before it has stopped its nodes")
    func lastMoment() throws {
        for stops in [true, false] {
            var recording = RecordedCalls(servers: 3)
            Self.elect(0, term: 1, in: &recording)
            if stops { for server in 0..<3 { recording.stop(server) } }
            let lines = ["a_test.go:7: why", "--- FAIL: TestX"].map { TestLine(at: 1_000_000, text: $0) }
            let events = recording.test(printed: lines).events()
            let moment = try #require(events.lastMoment)
            let state = events.filter { $0.sequence <= moment.sequence }.reduce(into: ClusterState()) { $0.apply($1) }
            #expect(state.nodes.count(where: \.isRunning) == 3)
        }
        #expect(RecordedCalls(servers: 3).test.events().lastMoment == nil)
    }

    @Test("the messages between the stops of a test's nodes aren't its last moments")
    func slowShutdown() throws {
        var recording = RecordedCalls(servers: 3)
        Self.elect(0, term: 1, in: &recording)
        Self.append(0, 1, entries: 1, Self.yes, in: &recording)
        for server in 0..<3 {
            recording.stop(server)
            recording.wait(until: Int64(server + 1))
            if server < 2 { Self.elect(2, term: server + 2, granted: nil, in: &recording) }
        }
        let test = recording.test(printed: [TestLine(at: 4_000_000_000, text: "--- FAIL: TestX")])
        #expect(try #require(test.events().lastMoment).at < Instant(nanoseconds: 1000))
        #expect(
            test.failure().servers.contains { $0.hasPrefix("  n1 (server 0): led term 1") && !$0.contains("stopped") })
    }

    @Test("the silence after the last message counts, unless messages weren't understood")
    func silence() {
        var recording = RecordedCalls(servers: 3)
        Self.elect(0, term: 1, in: &recording)
        let failure = [TestLine(at: 9_000_000_000, text: "--- FAIL: TestX")]
        #expect(recording.test(printed: failure).failure().sentences.first?.hasPrefix("no node has led") == true)
        recording.call(0, 1, "Raft.Sync", #"{"X":1}"#, nil)
        #expect(Self.sentences(recording).isEmpty)
    }
}

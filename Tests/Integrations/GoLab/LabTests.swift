import Essentials
import OutsideView
import RaftAudit
import RaftCore
import RaftEvents
import Testing

@testable import GoLab

/// Recorded calls of a lab, and the events and findings that follow from them.
struct LabTests {
    private static func vote(
        _ from: Int, _ to: Int, term: Int, granted: Bool = true, in recording: inout RecordedCalls
    ) {
        recording.call(
            from, to, "Raft.RequestVote", #"{"Term":\#(term),"CandidateId":"any","LastLogIndex":0,"LastLogTerm":0}"#,
            #"{"Term":\#(term),"VoteGranted":\#(granted)}"#)
    }

    private static func append(
        _ from: Int, _ to: Int, term: Int, entries: String = "[]", in recording: inout RecordedCalls
    ) {
        recording.call(from, to, "Raft.AppendEntries", request(term, entries), #"{"term":\#(term),"success":true}"#)
    }

    private static func request(_ term: Int, _ entries: String = "[]") -> String {
        #"{"term":\#(term),"leader_id":0,"prev_log_index":0,"prev_log_term":0,"entries":\#(entries),"leader_commit":0}"#
    }

    @Test("roles, votes, terms and logs follow from the calls, however a program names its fields and nodes")
    func derived() throws {
        var recording = RecordedCalls(servers: 3)
        Self.vote(2, 1, term: 1, in: &recording)
        let entries = #"[{"Term":1,"Command":7},{"Term":1,"Command":{"Op":"Put","Key":"a b"}}]"#
        Self.append(2, 1, term: 1, entries: entries, in: &recording)
        let test = recording.test
        #expect(test.name == "TestX" && test.messages.count == 4)
        #expect(test.finding == nil)
        let state = test.events().reduce(into: ClusterState()) { $0.apply($1) }
        #expect(state.leader?.id == NodeID(3) && state.leader?.term == Term(1))
        #expect(state[NodeID(2)]?.vote == NodeID(3))
        #expect(state[NodeID(2)]?.log.last == LogIndex(2))
        #expect(state[NodeID(2)]?.log.entry(at: LogIndex(2))?.content == .text("Put a b"))
    }

    @Test("two votes of a node in a term are a finding, with both messages as its proof")
    func twoVotes() throws {
        var recording = RecordedCalls(servers: 3)
        Self.vote(0, 1, term: 4, in: &recording)
        // A vote that the node refuses, or a second answer to the same candidate, is none.
        Self.vote(2, 1, term: 4, granted: false, in: &recording)
        Self.vote(0, 1, term: 4, in: &recording)
        #expect(recording.test.finding == nil)
        Self.vote(2, 1, term: 4, in: &recording)
        let finding = try #require(recording.test.finding)
        #expect(finding.property == .promise && finding.nodes.contains(NodeID(2)))
        #expect(finding.messages.count == 2 && finding.messages.last == finding.sequence)
    }

    @Test(
        "recorded tests of a lab are judged by its mistake, and by nothing else",
        arguments: [
            ("right", nil), ("two-votes", .voteOncePerTerm), ("older-log", .electionRestriction),
            ("early-commit", .majorityCommits),
        ] as [(String, Rule?)])
    func recorded(name: String, rule: Rule?) throws {
        let directory = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        let file = directory.appendingPathComponent("Recorded/\(name).jsonl")
        let test = LabTest(Array(try Data(contentsOf: file)))
        #expect(test.messages.count > 30)
        #expect(test.finding?.rules.first == rule)
    }

    @Test("two leaders of a term are a finding")
    func twoLeaders() throws {
        var recording = RecordedCalls(servers: 3)
        Self.vote(0, 1, term: 3, in: &recording)
        Self.vote(2, 0, term: 3, granted: false, in: &recording)
        Self.append(0, 1, term: 3, in: &recording)
        Self.append(2, 1, term: 3, in: &recording)
        #expect(recording.test.finding?.property == .electionSafety)
    }

    @Test("late answers, and logs that were derived in the wrong order, accuse nobody")
    func late() throws {
        let (one, two) = (#"[{"Term":1,"Command":1}]"#, #"[{"Term":2,"Command":2}]"#)
        for crashes in [false, true] {
            var recording = RecordedCalls(servers: 5)
            for voter in [1, 3] { Self.vote(0, voter, term: 1, in: &recording) }
            let old = recording.ask(over: recording.end(0, 1), "Raft.AppendEntries", Self.request(1, one))
            // A node has what it had after a crash. Else, the answer to the leader of term 1 arrives last.
            if crashes {
                recording.answer(old, #"{"term":1,"success":true}"#)
                recording.stop(1)
                recording.start(1)
            }
            for voter in [3, 4] { Self.vote(2, voter, term: 2, in: &recording) }
            Self.append(2, 1, term: 2, entries: two, in: &recording)
            if !crashes { recording.answer(old, #"{"term":1,"success":true}"#) }
            #expect(recording.test.finding == nil)
        }
    }

    @Test("a stopped server that runs on accuses nobody, also if its ends are connected again")
    func stray() throws {
        for isHeard in [false, true] {
            var recording = RecordedCalls(servers: 3)
            let (old, one, two) = (recording.end(1, 2), recording.end(0, 1), recording.end(0, 2))
            recording.enable(old, false)
            recording.stop(1)
            if isHeard { recording.enable(old) }
            // It votes for itself in term 5, and its successor for another: the vote was never on its disk.
            let request = #"{"Term":5,"LastLogIndex":0,"LastLogTerm":0}"#
            let call = recording.ask(over: old, "Raft.RequestVote", request)
            recording.answer(call, isHeard ? #"{"Term":5,"VoteGranted":true}"# : nil)
            recording.start(1)
            for end in [one, two] {
                let other = recording.ask(over: end, "Raft.RequestVote", request)
                recording.answer(other, #"{"Term":5,"VoteGranted":\#(end == one)}"#)
            }
            #expect(recording.test.finding == nil)
            #expect(recording.test.messages.contains { $0.message.isStray == true } == isHeard)
            // The receiver's vote counts.
            Self.vote(0, 2, term: 5, in: &recording)
            #expect((recording.test.finding?.property == .promise) == isHeard)
        }
    }

    @Test("a stopped server that is elected makes the rules about leaders void, and the verdict says so")
    func strayLeader() throws {
        var recording = RecordedCalls(servers: 3)
        let old = recording.end(1, 2)
        recording.stop(1)
        _ = recording.ask(over: old, "Raft.AppendEntries", Self.request(5))
        Self.vote(0, 1, term: 5, in: &recording)
        Self.append(0, 1, term: 5, in: &recording)
        var audit = Audit()
        recording.test.forEachEvent { audit.check($0.kind, sequence: $0.sequence) }
        #expect(audit.findings.isEmpty && audit.safety.gaps.count == 1)
        // Its last messages in the term that it had led before are nothing new.
        var known = RecordedCalls(servers: 3)
        Self.vote(1, 2, term: 5, in: &known)
        Self.append(1, 2, term: 5, in: &known)
        let end = known.end(1, 2)
        known.stop(1)
        _ = known.ask(over: end, "Raft.AppendEntries", Self.request(5))
        Self.append(0, 2, term: 5, in: &known)
        #expect(known.test.finding?.property == .electionSafety)
    }

    @Test("lines that are cut off, calls of clients and ends of other servers change nothing")
    func others() throws {
        var recording = RecordedCalls(servers: 3)
        recording.add(#""made":"c","by":2"#)
        recording.add(#""end":"c","server":1"#)
        recording.answer(recording.ask(over: "c", "KV.Get", #"{"Key":"x","Term":1}"#), #"{"Value":"1"}"#)
        Self.vote(0, 1, term: 1, in: &recording)
        recording.add(#""call":10,"end":"#)
        #expect(recording.test.messages.count == 2)
        #expect(LabTest(Array("{}\n\nnothing\n".utf8)).events().isEmpty)
    }

    @Test("each group of servers has its own events")
    func groups() {
        var recording = RecordedCalls(servers: 5)
        Self.vote(0, 1, term: 1, in: &recording)
        for server in 3...4 { Self.vote(2, server, term: 1, in: &recording) }
        let test = recording.test
        #expect(test.groups == 2)
        #expect(
            (0..<2).map { test.events(of: $0).count { if case .sent = $0.kind { true } else { false } } } == [2, 4])
    }

    @Test("a failure belongs to the run that had begun last, if that is a run of the same test")
    func runs() {
        func name(_ seconds: Int, _ test: String) -> String { "test-\(seconds)000000000-\(test)-7" }
        let files = [name(1, "TestA"), name(2, "TestA"), name(3, "TestB"), name(4, "")]
        let runs = LabRun.all(in: ["overlay.json", "test-x-TestA-3"] + files.reversed())
        #expect(runs.map(\.file) == files)
        #expect(runs.failed("TestA", at: 1_500_000_000) == runs[0])
        #expect(runs.failed("TestA", at: 2_001_000_000) == runs[0], "it was read a moment later")
        #expect(runs.failed("TestA", at: 2_500_000_000) == runs[1])
        #expect(runs.failed("TestA", at: nil) == nil && runs.failed("TestA", at: 9_000_000_000) == nil)
        #expect(runs.failed("TestB", at: nil) == runs[2], "it has run once")
        #expect(runs.failed("TestC", at: nil) == nil)
    }

    @Test(
        "the recorder replaces the functions of labrpc as they are spelled, and brings its own imports",
        arguments: [
            "func (rn *Network) processReq(req reqMsg) {}", "func (rn *Network) ProcessReq(req reqMsg) {}",
            "func (e *ClientEnd) Call(m string, args interface{}, reply interface{}) bool { return e.Call(m, 1, 2) }",
        ])
    func overlay(last: String) {
        let source = """
            package labrpc

            import "os"

            func MakeNetwork() *Network { return nil }
            func (rn *Network) MakeEnd(endname interface{}) *ClientEnd { return nil }
            func (rn *Network) Connect(endname interface{}, servername interface{}) {}
            func (rn *Network) AddServer(servername interface{}, rs *Server) {}
            func (rn *Network) DeleteServer(servername interface{}) {}
            func (rn *Network) Enable(endname interface{}, enabled bool) {}
            \(last)
            """
        #expect(LabOverlay.missingFunctions(in: source) == [])
        #expect(LabOverlay.missingFunctions(in: source.replacing("\n", with: "\r\n")) == [])
        #expect(LabOverlay.missingFunctions(in: "package labrpc").count == LabOverlay.names.count)
        let common = "// A comment.\nimport (\n\trecorderos \"os\"\n)\n\nvar recorder int\n"
        let passage = "package labrpc\n\nfunc (n *Network) processReq(r reqMsg) { n.processReqUnrecorded(r) }\n"
        let file = LabOverlay.recording(
            source, at: "/lab/labrpc.go", with: (common, passage, "package labrpc\n\nvar calls int\n"))
        let beginning = "package labrpc\nimport (\n\trecorderos \"os\"\n)\n//line /lab/labrpc.go:2\n\nimport \"os\"\n"
        #expect(file.hasPrefix(beginning) && file.contains("\nvar recorder int\n"))
        #expect(file.contains("\nvar calls int\n") == last.contains("Call"))
        #expect(file.contains(" ProcessReq(r reqMsg)") == last.contains("ProcessReq"))
        #expect(file.split(separator: "Unrecorded(").count == LabOverlay.names.count + (last.contains("Call") ? 0 : 2))
    }

    @Test("an entry that was never sent is older than the recording only if its term's election is missing")
    func unsentEntry() {
        for wasElected in [false, true] {
            var recording = RecordedCalls(servers: 3)
            if wasElected { Self.vote(0, 1, term: 1, in: &recording) }
            recording.call(0, 1, "Raft.RequestVote", #"{"Term":2,"LastLogIndex":1,"LastLogTerm":1}"#, nil)
            #expect(recording.test.forEachEvent { _ in }.isEmpty == wasElected)
        }
    }

    @Test("a trace has all entries of a message that is repeated")
    func trace() throws {
        var recording = RecordedCalls(servers: 3)
        let entries = #"[{"Term":1,"Command":7},{"Term":1,"Command":"a\"b"}]"#
        for follower in [1, 2] { Self.append(0, follower, term: 1, entries: entries, in: &recording) }
        var encoder = TraceEncoder(cachesEntries: true)
        for event in recording.test.events() {
            let lines = [Data(try encoder.line(of: event)), try JSONEncoder().encode(event)]
            let events = try lines.map { try JSONDecoder().decode(Event.self, from: $0) }
            #expect(events[0] == events[1])
        }
    }

    @Test("of several Boolean fields, one that has never said yes isn't taken for a refusal")
    func severalFlags() {
        var recording = RecordedCalls(servers: 3)
        recording.call(0, 1, "Raft.RequestVote", #"{"Term":1}"#, #"{"Term":1,"Fine":true,"TrialVote":false}"#)
        Self.append(0, 1, term: 1, in: &recording)
        #expect(recording.test.finding == nil && recording.test.forEachEvent { _ in }.count == 1)
    }

    @Test(
        "logs aren't checked after an entry whose own index doesn't fit its place, unless that field is never set",
        arguments: [([1, 2, 3], true), ([0, 1, 2], true), ([0, 0, 0], true), ([1, 2, 1], false)])
    func ownIndices(indices: [Int], areChecked: Bool) {
        var recording = RecordedCalls(servers: 3)
        let entries = zip([1, 1, 2], indices).map { #"{"Term":\#($0),"Index":\#($1),"Command":7}"# }
        Self.vote(0, 1, term: 2, in: &recording)
        for count in 1...3 {
            Self.append(0, 1, term: 2, entries: "[\(entries.prefix(count).joined(separator: ","))]", in: &recording)
        }
        recording.call(
            0, 1, "Raft.AppendEntries", #"{"term":2,"prev_log_index":1,"prev_log_term":2,"entries":[]}"#, nil)
        #expect((recording.test.finding != nil) == areChecked)
        #expect(recording.test.forEachEvent { _ in }.isEmpty == areChecked)
    }
}

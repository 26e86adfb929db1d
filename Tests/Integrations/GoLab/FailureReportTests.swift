import RaftAudit
import RaftCore
import RaftEvents
import Testing

@testable import GoLab

/// Each server's last state in a failed test, and what the test's own words refer to.
struct FailureReportTests {
    private var recording = RecordedCalls(servers: 3)

    private mutating func vote(_ from: Int, _ to: Int, term: Int, granted: Bool = true) {
        recording.call(
            from, to, "Raft.RequestVote", #"{"Term":\#(term),"LastLogIndex":0,"LastLogTerm":0}"#,
            #"{"Term":\#(term),"VoteGranted":\#(granted)}"#)
    }

    /// Sends the leader's whole log, whose entries are of its own term.
    private mutating func append(
        _ from: Int, _ to: Int, term: Int = 1, _ commands: [Int], commit: Int = 0, success: Bool? = true
    ) {
        let entries = commands.map { #"{"Term":\#(term),"Command":\#($0)}"# }.joined(separator: ",")
        recording.call(
            from, to, "Raft.AppendEntries",
            #"{"Term":\#(term),"PrevLogIndex":0,"PrevLogTerm":0,"Entries":[\#(entries)],"LeaderCommit":\#(commit)}"#,
            success.map { #"{"Term":\#(term),"Success":\#($0)}"# })
    }

    private func lines(at second: Int64, _ reason: String = "") -> [String] {
        let test = recording.test(printed: [TestLine(at: second * 1_000_000_000 + 1_000, text: "--- FAIL: TestX")])
        let failure = test.failure(reasons: [reason])
        return failure.sentences + failure.servers
    }

    @Test(
        "each server has its term, its acknowledgement, its last answer, its restart and what the leader kept sending")
    mutating func states() {
        vote(0, 1, term: 1)
        append(0, 2, [7])
        recording.wait(until: 2)
        recording.stop(2)
        recording.start(2)
        recording.wait(until: 3)
        append(0, 1, [7, 8], commit: 1)
        for count in 1...6 { append(0, 2, [7, 8], success: count < 5 ? false : nil) }
        #expect(
            lines(at: 3).suffix(4) == [
                "  n1 (server 0): led term 1 until 3.0 s, with entries up to 2 and commit 1",
                "  n2 (server 1): term 1; acknowledged up to 2 in term 1, with commit 1; last answered at 3.0 s",
                "  n3 (server 2): term 1; acknowledged up to 1 in term 1, with commit 0; last answered at 3.0 s; "
                    + "restarted at 2.0 s",
                "    n1 kept sending it entries up to 2 after 0 of term 0: 6 messages since 3.0 s, 4 rejected, 2 not answered",
            ])
    }

    @Test("a leader whose heartbeats don't say where its log ends isn't shown with an empty log")
    mutating func unknownEnd() {
        vote(0, 1, term: 1)
        append(0, 1, [7, 8])
        recording.call(
            1, 2, "Raft.AppendEntries", #"{"Term":2,"PrevLogIndex":2,"PrevLogTerm":0,"Entries":[],"LeaderCommit":2}"#,
            #"{"Term":2,"Success":true}"#)
        #expect(lines(at: 1).contains("  n2 (server 1): led term 2 until 0.0 s, with commit 2"))
    }

    @Test("different requests aren't one that was repeated, and a refusal without a term raises none")
    mutating func onlyWhatWasSeen() {
        vote(0, 1, term: 1)
        for count in 1...6 { append(0, 1, Array(1...count), success: false) }
        recording.call(
            2, 1, "Raft.RequestVote", #"{"Term":6,"LastLogIndex":0,"LastLogTerm":0}"#,
            #"{"Term":0,"VoteGranted":false}"#)
        #expect(lines(at: 0).contains { $0.hasPrefix("  n2 (server 1): term 1;") })
        #expect(lines(at: 0).contains { $0.contains("different requests, first entry 1") })
    }

    @Test("a placeholder of term 1 is no entry from a disk", arguments: [(1, 0, false), (2, 0, false), (4, 7, true)])
    mutating func placeholder(term: Int, index: Int, isFromDisk: Bool) {
        recording.call(
            0, 1, "Raft.RequestVote", #"{"Term":\#(term),"LastLogIndex":\#(index),"LastLogTerm":1}"#,
            #"{"Term":\#(term),"VoteGranted":true}"#)
        #expect(recording.test.forEachEvent { _ in }.contains { $0.contains("their disks") } == isFromDisk)
    }

    @Test("a leader that is cut off doesn't hide lost elections, and a follower that is cut off raises no alarm")
    mutating func cutOff() {
        vote(0, 1, term: 1)
        for peer in 1...2 { recording.enable(recording.end(0, peer), false) }
        for second in 2...5 {
            recording.wait(until: Int64(second))
            append(0, 1, [], success: nil)
            vote(1, 2, term: second, granted: false)
        }
        _ = recording.ask(over: recording.end(1, 0), "Raft.RequestVote", #"{"Term":5}"#)
        #expect(lines(at: 5).contains { $0.contains("4 elections") && $0.contains("4 refused and 1 requests not") })
        #expect(lines(at: 5).contains { $0.hasPrefix("  n1") && $0.contains("disconnected by the test") })
        append(0, 2, [])
        #expect(!lines(at: 5).contains { $0.contains("elections") })
    }

    @Test("an apply error names the servers, and shows what each had at its index")
    mutating func applyError() {
        vote(0, 1, term: 1)
        append(0, 1, [7, 8])
        recording.wait(until: 2)
        vote(2, 1, term: 2)
        append(2, 1, term: 2, [7, 9])
        let lines = lines(at: 2, "apply error: commit index=2 server=2 9 != server=0 8")
        #expect(lines.contains("the test's server 0 is n1, server 2 is n3"))
        #expect(lines.contains("  n2: 8 of term 1 at 0.0 s, then 9 of term 2 at 2.0 s"))
    }

    @Test("a complaint about a snapshot, or about the order after one, names that snapshot")
    mutating func snapshot() {
        vote(0, 1, term: 1)
        recording.call(
            0, 2, "Raft.InstallSnapshot", #"{"Term":1,"LastIncludedIndex":9,"LastIncludedTerm":1}"#, #"{"Term":1}"#)
        for reason in ["snapshot decode error", "server 2 apply out of order, expected index 1, got 10"] {
            #expect(lines(at: 1, reason).first?.hasPrefix("n3 accepted a snapshot up to 9") == true)
        }
    }

    @Test("a command without agreement is followed as far as it came")
    mutating func command() {
        func sentence() -> String {
            lines(at: 1, "one(8) failed to reach agreement").first { $0.contains("command") } ?? ""
        }
        vote(0, 1, term: 1)
        append(0, 1, [7])
        #expect(sentence() == "no leader has sent the command 8")
        append(0, 1, [7, 8], commit: 1)
        #expect(sentence().hasSuffix("n2 acknowledged it; no leader declared it committed"))
        append(0, 2, [7, 8], commit: 2)
        #expect(sentence().contains("n2 and n3 acknowledged it") && sentence().contains("n3 accepted that"))
    }

    @Test("a vote or a term that a restart has lost points at persistence", arguments: [false, true])
    mutating func restart(isRestarted: Bool) {
        vote(0, 1, term: 1)
        if isRestarted {
            recording.stop(1)
            recording.start(1)
        }
        vote(1, 2, term: 1)
        #expect(recording.test.finding?.rules.first == (isRestarted ? .persistBeforeReply : .voteOncePerTerm))
        #expect(lines(at: 1).contains { $0.contains("is its term persisted?") } == isRestarted)
    }
}

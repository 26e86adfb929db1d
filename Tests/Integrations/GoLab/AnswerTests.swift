import RaftAudit
import RaftCore
import RaftEvents
import Testing

@testable import GoLab

/// What a lab's nodes answer, and what follows from it.
struct AnswerTests {
    /// Calls between five servers.
    private struct Lab {
        private var recording = RecordedCalls(servers: 5)
        private var candidates: Set<[Int]> = []

        mutating func add(_ from: Int, _ to: Int, _ method: String, _ args: String, _ reply: String?) {
            recording.call(from, to, "Raft.\(method)", "{\(args)}", reply.map { "{\($0)}" })
        }

        /// - Parameter last: The index and the term of the candidate's last entry.
        mutating func vote(_ from: Int, _ to: Int, term: Int, last: (Int, Int) = (0, 0), granted: Bool? = true) {
            candidates.insert([from, term])
            let args = #""Term":\#(term),"CandidateId":\#(from),"LastLogIndex":\#(last.0),"LastLogTerm":\#(last.1)"#
            add(from, to, "RequestVote", args, granted.map { #""Term":\#(term),"VoteGranted":\#($0)"# })
        }

        /// Sends a leader's message. A node that hasn't been elected in this term is so first, by two nodes without entries.
        ///
        /// - Parameters:
        ///   - previous: The index and the term of the entry before the new ones.
        ///   - entries: The terms of the new entries.
        ///   - success: `nil` if the call got no answer.
        mutating func append(
            _ from: Int, _ to: Int, term: Int, after previous: (Int, Int) = (0, 0), _ entries: [Int] = [],
            commit: Int = 0, success: Bool? = true
        ) {
            let older = entries.filter { $0 < term }
            if !candidates.contains([from, term]) {
                let last = (previous.0 + older.count, older.last ?? previous.1)
                for voter in 3...4 { vote(from, voter, term: term, last: last) }
            }
            let list = entries.map { #"{"Term":\#($0),"Command":7}"# }.joined(separator: ",")
            let args =
                #""Term":\#(term),"LeaderId":\#(from),"PrevLogIndex":\#(previous.0),"PrevLogTerm":\#(previous.1),"#
                + #""Entries":[\#(list)],"LeaderCommit":\#(commit)"#
            add(from, to, "AppendEntries", args, success.map { #""Term":\#(term),"Success":\#($0)"# })
        }

        mutating func add(_ line: String) { recording.add(line) }

        var finding: Finding? { recording.test.finding }

        /// The rules of all findings that a replay of the kept trace shows at any moment.
        var replayed: Set<[Rule]> {
            var (audit, shown) = (Audit(), Set<[Rule]>())
            recording.test.starting(with: recording.test.audit.safety.withdrawals).forEachEvent { event in
                audit.check(event.kind, sequence: event.sequence)
                shown.formUnion(audit.findings.map(\.rules))
            }
            return shown
        }

        var gaps: Set<String> { recording.test.audit.safety.gaps.union(recording.test.forEachEvent { _ in }) }
    }

    @Test("a vote for an older log is a finding, unless another leader may have cut the voter's log")
    func olderLog() throws {
        var lab = Lab()
        lab.append(0, 1, term: 1, [1, 1])
        var cut = lab
        lab.vote(2, 1, term: 2, last: (1, 1))
        let finding = try #require(lab.finding)
        #expect(finding.rules.contains(.electionRestriction) && finding.messages.count == 3)
        cut.append(2, 1, term: 3, success: nil)
        cut.vote(2, 1, term: 4, last: (1, 1))
        #expect(cut.finding == nil)
        var same = Lab()
        same.append(0, 1, term: 1, [1, 1])
        same.vote(2, 1, term: 2, last: (2, 1))
        #expect(same.finding == nil)
    }

    @Test("a candidate whose log is shorter than what it had acknowledged is a finding")
    func lostEntry() throws {
        var lab = Lab()
        lab.append(0, 1, term: 1, [1, 1])
        lab.vote(1, 2, term: 2, last: (1, 1))
        #expect(try #require(lab.finding).rules.contains(.truncateOnlyOnConflict))
    }

    @Test("success for entries after one that was never sent is a finding")
    func unseenEntry() throws {
        var lab = Lab()
        lab.append(0, 1, term: 1, [1, 1])
        lab.append(0, 2, term: 1, after: (2, 1))
        #expect(try #require(lab.finding).rules == [.logMatching])
        // The message that has brought the entry may have lost its answer.
        var late = Lab()
        late.append(0, 2, term: 1, [1, 1], success: nil)
        late.append(0, 2, term: 1, after: (2, 1))
        #expect(late.finding == nil)
    }

    @Test("a follower may have an entry that it has appended itself in a term in which it sent nothing")
    func ownEntry() throws {
        for isShown in [true, false] {
            var lab = Lab()
            lab.append(0, 3, term: 1, [1])
            if isShown { lab.append(1, 2, term: 2, [1]) }
            lab.append(2, 1, term: 3, after: (1, 1))
            #expect((lab.finding == nil) == isShown)
        }
    }

    @Test("a follower that rejects what follows an acknowledged entry may have other reasons than a lost entry")
    func refusal() {
        for entries in [[], [1]] {
            var lab = Lab()
            lab.append(0, 1, term: 1, [1, 1])
            lab.append(0, 1, term: 1, after: (2, 1), entries, success: false)
            lab.append(0, 1, term: 1, after: (1, 1), [1])
            #expect(lab.finding == nil)
        }
    }

    @Test("a leader that names a wrong term for an entry isn't accused of losing it")
    func wrongTerm() throws {
        var lab = Lab()
        lab.append(0, 1, term: 1, [1, 1])
        lab.append(0, 2, term: 1, [1, 1])
        lab.append(0, 2, term: 1, after: (2, 1), commit: 2)
        lab.vote(1, 2, term: 3, last: (2, 1))
        lab.vote(1, 3, term: 3, last: (2, 1))
        lab.append(1, 2, term: 3, after: (2, 3))
        #expect(try #require(lab.finding).sentence.contains("is of term 3, but it is of term 1"))
    }

    @Test("a commit without a majority's copies, or of an earlier term's entry by its copies, is a finding")
    func commits() throws {
        var lab = Lab()
        lab.append(0, 1, term: 1, [1], success: nil)
        lab.append(0, 1, term: 1, [1], commit: 1, success: nil)
        #expect(try #require(lab.finding).rules == [.majorityCommits])
        var counted = Lab()
        counted.append(0, 1, term: 1, [1], success: nil)
        for follower in 1...2 { counted.append(0, follower, term: 3, [1]) }
        counted.append(0, 1, term: 3, after: (1, 1), commit: 1)
        #expect(try #require(counted.finding).rules == [.commitOnlyOwnTerm])
        // The paper allows that if every server has the entry.
        var everywhere = Lab()
        everywhere.append(0, 1, term: 1, [1], success: nil)
        for follower in 1...4 { everywhere.append(0, follower, term: 3, [1]) }
        everywhere.append(0, 1, term: 3, after: (1, 1), commit: 1)
        #expect(everywhere.finding == nil)
        var own = Lab()
        for follower in 1...2 { own.append(0, follower, term: 3, [1, 3]) }
        own.append(0, 1, term: 3, after: (2, 3), commit: 2)
        #expect(own.finding == nil)
    }

    @Test("calls of a server to itself, and requests in term 0, are no gap and change nothing")
    func probes() {
        var lab = Lab()
        for node in 0..<2 {
            lab.add(node, 2, "RequestVote", #""Term":0,"LastLogIndex":0,"LastLogTerm":0"#, #""VoteGranted":true"#)
        }
        lab.vote(0, 0, term: 1, last: (-1, 0))
        #expect(lab.finding == nil)
        // This log begins with index 0.
        for voter in 1...2 { lab.vote(0, voter, term: 1, last: (-1, 0)) }
        lab.append(0, 1, term: 1, after: (-1, 0), [1])
        lab.vote(1, 2, term: 2, last: (0, 1))
        #expect(lab.finding == nil && lab.gaps.isEmpty)
        lab.vote(1, 2, term: 3, last: (-1, 0))
        #expect(lab.finding?.property == .promise)
    }

    @Test("a leader may count an entry whose acknowledgement was lost, if a later answer names its index")
    func namedIndex() {
        for last in [2, 1] {
            var lab = Lab()
            lab.append(0, 1, term: 1, [1])
            lab.append(0, 1, term: 1, after: (1, 1), [1], success: nil)
            lab.append(0, 2, term: 1, [1, 1])
            let old = #""Term":1,"PrevLogIndex":1,"PrevLogTerm":1,"Entries":[],"LeaderCommit":0"#
            lab.add(0, 1, "AppendEntries", old, #""Term":1,"Success":true,"LastLogIndex":\#(last)"#)
            lab.append(0, 2, term: 1, after: (2, 1), commit: 2)
            #expect((lab.finding == nil) == (last == 2))
        }
    }

    @Test("a leader's message in a term in which its sender hadn't asked for votes is a finding")
    func uncalled() throws {
        var lab = Lab()
        lab.append(0, 1, term: 1)
        lab.vote(2, 1, term: 2)
        #expect(lab.finding == nil)
        lab.add(0, 1, "AppendEntries", #""Term":2,"LeaderId":0,"Entries":null"#, nil)
        #expect(try #require(lab.finding).rules.first == .stepDownOnLaterTerm)
    }

    @Test("a mistake in nearly each message of a cluster that works is a misunderstanding, and the verdict says so")
    func misunderstanding() {
        var lab = Lab()
        lab.vote(0, 1, term: 1, granted: false)
        for _ in 0..<19 { lab.add(0, 1, "AppendEntries", #""Term":1,"Entries":[]"#, #""Term":1,"Success":true"#) }
        #expect(lab.finding?.rules == [.majorityElects])
        lab.add(0, 1, "AppendEntries", #""Term":1,"Entries":[]"#, #""Term":1,"Success":true"#)
        #expect(lab.finding == nil && lab.gaps.count == 1)
    }

    @Test("after a message that isn't recognised or recorded, answers prove nothing")
    func gaps() {
        for isRecorded in [false, true] {
            var lab = Lab()
            lab.append(0, 1, term: 1, [1, 1])
            if isRecorded { lab.add(0, 2, "Sync", #""LeaderId":0,"X":1"#, nil) } else { lab.add(#""isGap":true"#) }
            lab.append(0, 2, term: 1, after: (2, 1))
            #expect(lab.finding == nil)
        }
    }

    @Test("many double votes are no misunderstanding")
    func manyVotes() {
        var lab = Lab()
        for _ in 0..<20 { lab.append(0, 1, term: 1) }
        for term in 2...40 { for candidate in [0, 2] { lab.vote(candidate, 1, term: term) } }
        #expect(lab.finding?.rules == [.voteOncePerTerm] && lab.gaps.isEmpty)
    }

    @Test("messages that disagree about the first index prove nothing about logs, but votes are still checked")
    func unclearBeginning() {
        var lab = Lab()
        // The leader sends the entry that stands for none, as if it followed itself.
        lab.append(0, 1, term: 1, [0])
        var named = lab
        named.append(0, 1, term: 1, after: (1, 1), [1])
        #expect(named.finding == nil && named.gaps.count == 1)
        lab.append(0, 1, term: 1, [1])
        #expect(lab.finding == nil && lab.gaps.count == 1)
        for candidate in [0, 2] { lab.vote(candidate, 1, term: 2) }
        #expect(lab.finding?.rules == [.voteOncePerTerm])
    }

    @Test("a previous term of 0 for an entry that was sent is the lab's mistake")
    func lostTerm() {
        var lab = Lab()
        lab.append(0, 1, term: 1, [1, 1])
        lab.append(0, 1, term: 1, after: (2, 0))
        #expect(lab.finding == nil, "heartbeats may leave it unset")
        lab.append(0, 1, term: 1, after: (2, 0), [1])
        #expect(lab.finding?.sentence.contains("entry 2 is of term 0") == true && lab.gaps.isEmpty)
    }

    @Test("a late message explains a lost entry only until the leader has sent that entry again")
    func restoredLog() {
        for isRestored in [false, true] {
            var lab = Lab()
            for entries in [[1, 1], [1]] + (isRestored ? [[1, 1]] : []) { lab.append(0, 1, term: 1, entries) }
            lab.vote(1, 2, term: 2, last: (1, 1))
            #expect(lab.finding?.sentence.contains("an older message") == !isRestored)
        }
    }

    @Test(
        "a replay never shows a finding that later messages withdraw, but shows the others", arguments: [false, true])
    func withdrawn(isAboutIndices: Bool) {
        var lab = Lab()
        if isAboutIndices {
            lab.append(0, 1, term: 1, [0])
            lab.append(0, 1, term: 1, after: (1, 0), [1])
            lab.append(0, 2, term: 1, after: (2, 1))
            #expect(lab.replayed == [[.logMatching]])
            lab.append(0, 1, term: 1, after: (1, 1))
        } else {
            lab.vote(0, 1, term: 1, granted: false)
            for _ in 0..<20 { lab.add(0, 1, "AppendEntries", #""Term":1,"Entries":[]"#, #""Term":1,"Success":true"#) }
        }
        for candidate in [0, 2] { lab.vote(candidate, 1, term: 2) }
        #expect(lab.replayed == [[.voteOncePerTerm]])
    }

    @Test("a leader that changes an entry of its own term isn't sent to the followers' rule")
    func changedEntry() throws {
        var lab = Lab()
        lab.append(0, 1, term: 1, [1])
        let args = #""Term":1,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":[{"Term":1,"Command":8}],"LeaderCommit":0"#
        lab.add(0, 2, "AppendEntries", args, nil)
        let finding = try #require(lab.finding)
        #expect(finding.property == .logMatching && finding.rules.isEmpty)
    }

    @Test("an answer's field Succ says yes or no")
    func shortSuccess() {
        var lab = Lab()
        lab.append(0, 1, term: 1, [1, 1])
        let args = #""Term":1,"PrevLogIndex":2,"PrevLogTerm":1,"Entries":[],"LeaderCommit":0"#
        lab.add(0, 2, "Heartbeat", args, #""Term":1,"Succ":true"#)
        #expect(lab.finding?.rules == [.logMatching])
    }
}

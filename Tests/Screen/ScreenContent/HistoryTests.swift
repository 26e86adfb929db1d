import Effort
import RaftCore
import RaftEvents
import ScreenSupport
import Testing

@testable import ScreenContent

/// The lines of the history, and how they fold.
struct HistoryTests {
    /// Returns the lines that some commands leave, once they are no longer fresh.
    private func lines(after commands: [String]) throws -> [String] {
        var session = try ObservedCluster.led()
        for command in commands { try session.run(command) }
        session.pass(.milliseconds(500))
        return Array(session.history.drop { !$0.contains("set x 1") }.dropFirst())
    }

    @Test("the steps of a write stay beside its answer while that is fresh, and then fold into it")
    func steps() throws {
        var session = try ObservedCluster.led()
        try session.perform("set y 7 via 1")
        session.pass(.milliseconds(70))
        let fresh = session.history.suffix(5)
        #expect(fresh.first == "set y 7 reached the leader n1." && fresh.last == "n1 answered set y 7: ok.")
        session.pass(.milliseconds(300))
        #expect(session.history.suffix(2) == ["n1 answered set x 1: ok.", "n1 answered set y 7: ok."])
    }

    @Test("a write that waits keeps its first step while other writes end")
    func waitingWrite() throws {
        var session = try ObservedCluster.led()
        try session.run("isolate 1", "timeout 2", "set y 1 via 1 as c2 &", "set z 1 via 2", "kill 5")
        #expect(session.history.filter { $0.contains("reached") } == ["set y 1 reached the replaced leader n1."])
    }

    @Test("the last fault and election are in sight after fifty writes", .long)
    func run() throws {
        let lines = try lines(after: ["kill 1", "timeout 2"] + (1...50).map { "set y \($0) via 2" })
        #expect(lines.first == "The leader n1 was killed." && lines.count < 6, "\(lines)")
        #expect(lines.contains { $0.hasPrefix("n2 won term 2") })
        #expect(lines.last == "50 writes: ok.")
    }

    @Test("a run counts each kind of result, and leaves the newest value in sight")
    func tally() throws {
        var session = try ObservedCluster.led()
        for _ in 1...2 { try session.run("set y 1 via 2", "get x via 1", "set y 2 via 1", "get y via 1") }
        session.pass(.milliseconds(500))
        #expect(session.history.last == "n1 answered get y: 2.")
        try session.run("kill 5")
        #expect(session.history.suffix(2) == ["5 writes and 4 reads: 7 answered, 2 refused.", "n5 was killed."])
    }

    @Test(
        "a command has one line, which names its nodes",
        arguments: Effort.sample(of: [
            ("kill 2 3", "n2 and n3 were killed."),
            ("partition 1,2,3 | 4,5", "The network was split: n1,n2,n3 | n4,n5."),
            ("isolate 4", "n4 was cut off from all other nodes."), ("disk 2 stall", "n2's disk stalled."),
            ("noop leader", "The command \"noop n1\" was given."),
            ("snapshot leader", "n1 took a snapshot up to entry 2."),
        ]))
    func commands(command: String, line: String) throws {
        #expect(try lines(after: [command]) == [line])
    }

    @Test("faults get one line each, although the nodes report them after the next command")
    func lateReports() throws {
        var session = try ObservedCluster.led()
        var (historyBuilder, state) = (session.historyBuilder, session.state)
        let first = session.events.count
        for line in ["isolate 5", "kill 2", "pause 3"] { try session.perform(line) }
        session.pass(.milliseconds(1))
        func isCommand(_ event: Event) -> Bool { if case .command = event.kind { true } else { false } }
        let events = session.events[first...]
        for (index, event) in zip(first..., events.filter(isCommand) + events.filter { !isCommand($0) }) {
            historyBuilder.apply(event, index: index, before: state, session.recent)
            state.apply(event)
        }
        let lines = historyBuilder.history.lines.filter { $0.index >= first }.map(\.news.text)
        #expect(lines == ["n5 was cut off from all other nodes.", "n2 was killed.", "n3 was paused."])
    }

    @Test("a network that still loses messages isn't called healed")
    func partlyHealed() throws {
        #expect(
            try lines(after: ["loss 2-3 100%", "cut 4>5", "heal"]).last == "The link from n4 to n5 was reconnected.")
    }

    @Test("each write that is committed after its client has given up gets a line")
    func lateCommits() throws {
        var session = try ObservedCluster.led(nodes: 3)
        try session.run("kill 2 3", "set c 1 via 1 as p &", "set d 1 via 1 as q &")
        session.pass(.seconds(10))
        try session.run("revive 2")
        session.pass(.seconds(1))
        #expect(session.history.filter { $0.contains("committed") } == ["n1 committed c←1.", "n1 committed d←1."])
    }

    @Test("a pre-vote that has led to nothing goes once its node has a leader again")
    func idlePreVote() throws {
        let commands = ["option prevote on", "isolate 5", "free-timer 5", "kill 4"]
        #expect(try lines(after: commands).contains { $0.contains("can I win") })
        #expect(try !lines(after: commands + ["heal"]).contains { $0.contains("can I win") })
    }

    @Test("the steps of a read name the call that waits at their node")
    func twoReads() throws {
        var session = try ObservedCluster.led()
        try session.run("partition 1,2 | 3,4,5", "pause 3", "get x via 2 as p &", "get y via 3 as q &")
        session.pass(.seconds(1))
        let steps = session.news.map(\.news.text).filter { $0.contains("n2 asked n1") }
        #expect(Set(steps) == ["For get x, n2 asked n1, its last known leader."])
    }

    @Test("a duplicated message gets its line")
    func duplicate() throws {
        let lines = try lines(after: ["hold 1>2", "set y 1 via 1", "duplicate 1>2"])
        #expect(lines.last?.contains(/^n1's .* to n2 was duplicated\.$/) == true, "\(lines)")
    }

    @Test("a load has two lines, and hides no fault", .long)
    func load() throws {
        let lines = try lines(after: ["load 200/s", "kill 3", "remove 3", "load off"])
        #expect(lines.prefix(2) == ["A load of 200 writes a second began.", "n3 was killed."])
        #expect(
            lines.suffix(2) == ["n1 committed the new list of voters: n1,n2,n4,n5.", "The load ended."]
                && lines.count == 5)
    }

    @Test("an election without a winner stays in the history after the next one is won")
    func failedElection() throws {
        let lines = try lines(after: ["isolate 5", "timeout 5", "heal", "timeout 5"])
        #expect(lines.suffix(3).contains("n5 lost term 2: too few votes arrived."), "\(lines)")
    }

    @Test("a campaign gets its line when a later term ends it, although no one wins that term")
    func overtakenCampaign() throws {
        let lines = try lines(after: ["kill 1 2 3", "timeout 4", "timeout 5"])
        #expect(lines.contains("n4 lost term 2: too few votes arrived."), "\(lines)")
    }

    @Test("a candidate that can't store its vote hasn't asked for votes", arguments: ["stall", "full", "fail"])
    func candidateWithoutDisk(condition: String) throws {
        let text = try lines(after: ["disk 2 \(condition)", "timeout 2"]).joined()
        #expect(text.contains("n2 became a candidate in term 2") && !text.contains("asked for votes"), "\(text)")
    }

    @Test("a new leader has sent a write only when a message carries it")
    func sentWrite() throws {
        var session = try ObservedCluster.led(nodes: 3)
        try session.perform("timeout 2")
        for _ in 0..<200 where session.state.leader?.id != NodeID(2) { session.pass(.milliseconds(1)) }
        try session.run("set y 7 via 2")
        let report = try #require(session.news.first { $0.news.text == "n2 sent y←7." })
        let sending = session.events.first { event in
            guard case .sent(let sent) = event.kind else { return false }
            return sent.message.entries?.contains { $0.words == "y←7" } == true
        }
        #expect(session.events[report.index].at == sending?.at)
    }

    @Test("a further fault doesn't change why a write has survived")
    func fateAfterSecondFault() throws {
        var session = try ObservedCluster.led(nodes: 3)
        try session.run("cut 2>1 3>1", "set y 7 via 1")
        try session.run("timeout 2")
        try session.perform("set z 1 via 2 as other")
        try session.run("isolate 1")
        let fates = session.news.map(\.news.text).filter { $0.contains("y←7 survived") }
        #expect(fates == ["y←7 survived: the new leader n2 committed it."])
    }

    @Test("a compare-and-set has survived only if it has changed the value", arguments: [1, 7])
    func fateOfMismatch(expected: Int) throws {
        let text = try lines(after: ["cas x \(expected) 8 via 1", "kill 1", "timeout 2"]).joined()
        #expect(text.contains("→8 survived") == (expected == 1), "\(text)")
    }

    @Test("elections that keep failing are counted while they go on")
    func hopelessElections() throws {
        var session = ObservedCluster()
        session.pass(.seconds(1))
        let leader = try #require(session.state.leader?.id.rawValue)
        try session.run("option prevote off", "kill \(leader) \(leader % 5 + 1) \((leader + 1) % 5 + 1)")
        session.pass(.seconds(4))
        let line = try #require(
            session.history.joined().firstMatch(of: /lost (\d+) times, from term 2 on: too few votes arrived/),
            "\(session.history)")
        let campaigns = session.events.count { event in
            guard case .node(_, let term, .raft(.roleChanged(let change))) = event.kind else { return false }
            return change.role == .candidate && term > session.recent.lastLeader?.term ?? .zero
        }
        #expect(Int(line.1) == campaigns - 2, "the last campaign of each node is still open")
    }

    @Test("a write that was lost from the start isn't blamed on a later commit")
    func lateFate() throws {
        let commands = ["isolate 1", "timeout 2", "set y 1 via 1 as c2 &", "kill 5", "set z 1 via 2"]
        #expect(try !lines(after: commands).contains { $0.contains("was lost") })
    }

    @Test("leaders that come and go share a line", .long)
    func churn() throws {
        var session = ObservedCluster()
        try session.run("loss 50%")
        session.pass(.seconds(40))
        #expect(session.history.count < 20, "\(session.history)")
        #expect(session.history.contains { $0.contains(/won \d\d+ elections/) }, "\(session.history)")
    }

    @Test("under random faults, each fault, election and answer is in the history", .long)
    func completeness() {
        for seed in Effort.rounds(20, thorough: 200) {
            var session = ObservedCluster(nodes: seed.isMultiple(of: 2) ? 3 : 5, seed: seed)
            for _ in 1...300 { session.wander() }
            #expect(
                HistoryWitness.omissions(in: session.historyBuilder.history, of: session.events) == [], "seed \(seed)")
        }
    }
}

import Effort
import TestSupport
import Explanations
import Foundation
import KeyValue
import RaftCore
import RaftEvents
import Testing

/// The causes of events in the traces of scripts.
@Suite(.timeLimit(.minutes(10)))
struct CauseTests {
    @Test(
        "every event has an earlier cause, except commands and the beginning",
        arguments: Effort.sample(of: TestScripts.names))
    func everyEvent(name: String) throws {
        let events = try ScriptTrace.events(of: name)
        for (index, event) in events.enumerated() {
            let cause = event.cause(among: events[..<index])
            if let cause {
                #expect(cause.sequence < event.sequence)
                #expect(events[Int(cause.sequence) - 1] == cause)
                expectSameServer(event, cause)
            } else if !event.isFirst {
                Issue.record("\(name): no cause of \(event.sequence), \(event.explanation.line)")
            }
            // Later events don't change the result.
            if index % 16 == 0 { #expect(event.cause(among: events) == cause) }
        }
    }

    /// Checks that the cause of a node's event is on the same node, a message to it, a command, a call, or another
    /// node's failure.
    private func expectSameServer(_ event: Event, _ cause: Event) {
        guard case .node(let node, _, .raft(let observation)) = event.kind else { return }
        switch (cause.kind, observation) {
        case (.node(let other, _, _), .roleChanged), (.node(let other, _, _), .timerSet),
            (.node(let other, _, _), .lease), (.node(let other, _, _), .termChanged):
            guard other != node, case .node(_, _, let silence) = cause.kind else { return }
            switch silence {
            case .stopped, .failed, .paused, .raft(.halted), .raft(.roleChanged): break
            default: Issue.record("\(event.explanation.line) <- \(cause.explanation.line)")
            }
        case (.node(let other, _, _), _): #expect(other == node, "\(event.sequence) <- \(cause.sequence)")
        case (.delivered(let delivered), _): #expect(delivered.to == node)
        case (.command, _), (.called, _), (.link, _), (.settings, _): break
        default: Issue.record("\(event.explanation.line) <- \(cause.explanation.line)")
        }
    }

    @Test(
        "a chain of causes goes back step by step to a command or the beginning",
        arguments: Effort.sample(of: TestScripts.names))
    func everyChain(name: String) throws {
        let events = try ScriptTrace.events(of: name)
        // Chains share most of their links, so each event's cause is searched for only once.
        var causes: [UInt64: Event] = [:]
        for (index, event) in events.enumerated() where index % 7 == 0 || index > events.count - 20 {
            let chain = event.chain(among: events[..<index], limit: .max)
            #expect(chain.first == event)
            for (later, earlier) in zip(chain, chain.dropFirst()) {
                let cause = causes[later.sequence] ?? later.cause(among: events[..<(Int(later.sequence) - 1)])
                causes[later.sequence] = cause
                #expect(cause == earlier)
            }
            #expect(chain.last?.isFirst == true, "\(name): \(event.sequence) ends in \(chain.last?.sequence ?? 0)")
            #expect(event.chain(among: events[..<index], limit: 3) == Array(chain.prefix(3)))
        }
    }

    @Test(
        "the search for a cause ends at the first event that is still available",
        arguments: ["leader-crash.raft", "snapshot-lost.raft"])
    func partOfRow(name: String) throws {
        let events = try ScriptTrace.events(of: name)
        for start in stride(from: 1, to: events.count, by: 97) {
            for index in start..<min(start + 20, events.count) {
                let cause = events[index].cause(among: events[start..<index])
                #expect(cause.map { $0.sequence > UInt64(start) } ?? true)
            }
        }
    }
}

/// Chains of causes that a lecture shows.
struct ChainTests {
    /// An event's name and its nodes, from its line in the trace.
    private struct Outline: Decodable, CustomStringConvertible {
        var event: String
        var kind: String?
        var role: String?
        var text: String?
        var node: Int?
        var from: Int?
        var to: Int?

        init(_ event: Event) throws {
            self = try JSONDecoder().decode(Outline.self, from: try JSONEncoder().encode(event))
        }

        /// `role-changed n2 leader`, `vote-request n2>n3`, `kill 1`.
        var description: String {
            if let text { return text }
            let name = event == "message-sent" ? kind ?? event : event
            if let node { return ([name, "n\(node)"] + [role].compactMap { $0 }).joined(separator: " ") }
            guard let from, let to else { return name }
            return "\(name) n\(from)>n\(to)"
        }
    }

    /// The chain of causes of the last event that `fits`, latest first.
    private func outline(_ script: String, of fits: (Event) -> Bool) throws -> [String] {
        let events = try ScriptTrace.events(playing: script)
        let last = events.lastIndex(where: fits)
        let index = try #require(last)
        return try events[index].chain(among: events[..<index], limit: 24).map { try Outline($0).description }
    }

    @Test("the election of a new leader is caused by the end of the old one")
    func election() throws {
        let chain = try outline(
            """
            cluster 3
            hold-timer 1 2 3
            timeout 1
            wait leader 1
            wait converged
            free-timer 2
            kill 1
            wait leader 2
            expect safe
            """
        ) { if case .node(_, _, .raft(.roleChanged(let change))) = $0.kind { change.role == .leader } else { false } }
        #expect(
            chain == [
                "role-changed n2 leader", "vote-counted n2", "message-delivered n3>n2", "vote-response n3>n2",
                "vote-cast n3", "message-delivered n2>n3", "vote-request n2>n3", "role-changed n2 candidate",
                // The same for the pre-vote.
                "vote-counted n2", "message-delivered n3>n2", "vote-response n3>n2", "vote-cast n3",
                "message-delivered n2>n3", "vote-request n2>n3", "role-changed n2 precandidate",
                "stopped n1", "kill 1",
            ])
    }

    @Test(
        "an election is traced to its fault, even if the old leader's own election is no longer among the events",
        arguments: ["kill 1", "isolate 1"])
    func electionAfterLongReign(fault: String) throws {
        let script = "cluster 3\ntimeout 1\nwait leader 1\nsleep 1s\n\(fault)\nsleep 2s"
        let events = try ScriptTrace.events(playing: script)
        let command = try #require(events.lastIndex { if case .command = $0.kind { true } else { false } })
        let recent = events.drop { $0.at < events[command].at - .milliseconds(500) }
        let elections = recent.filter {
            if case .node(_, _, .raft(.roleChanged(let change))) = $0.kind { change.role != .follower } else { false }
        }
        #expect(elections.contains { $0.chain(among: recent).last == events[command] })
        for event in elections { #expect(event.chain(among: recent) == event.chain(among: events)) }
    }

    @Test("the causes of an answer lead back through the majority to the client's command")
    func write() throws {
        let chain = try outline(
            """
            cluster 3
            hold-timer 1 2 3
            timeout 1
            wait leader 1
            wait converged
            isolate 3
            latency 10ms
            set x 1
            expect result = ok
            """
        ) { if case .returned = $0.kind { true } else { false } }
        #expect(
            chain == [
                "client-return", "applied n1", "committed n1", "progressed n1", "message-delivered n2>n1",
                "append-response n2>n1", "persisted n2", "appended n2", "message-delivered n1>n2", "append n1>n2",
                "appended n1", "client-call", "set x 1",
            ])
    }

    @Test("the causes of a rejected vote lead back to the start of the election")
    func refusedVote() throws {
        let chain = try outline(
            """
            cluster 3
            boot 1 term=2 log=1,2
            boot 2 term=2 log=1,2
            boot 3 term=1 log=1
            option prevote off
            hold-timer 1 2 3
            timeout 3
            wait term 1 = 2
            sleep 100ms
            expect not role 3 leader
            """
        ) {
            if case .node(NodeID(1), _, .raft(.voteCast(let cast))) = $0.kind { !cast.isGranted } else { false }
        }
        #expect(
            chain == [
                "vote-cast n1", "message-delivered n3>n1", "vote-request n3>n1", "role-changed n3 candidate",
                "timeout 3",
            ])
    }

    @Test("an entry of an earlier term is held back because of the answer that completed its majority")
    func heldBack() throws {
        let events = try ScriptTrace.events(of: "figure-8.raft")
        let index = try #require(
            events.firstIndex {
                if case .node(_, _, .raft(.heldBack)) = $0.kind { true } else { false }
            })
        let chain = events[index].chain(among: events[..<index])
        guard case .node(NodeID(5), Term(5), .raft(.progressed(let progressed))) = chain[1].kind,
            case .delivered(let delivered) = chain[2].kind, case .sent(let sent) = chain[3].kind
        else {
            Issue.record("\(chain.map(\.explanation.line))")
            return
        }
        #expect(progressed.match == LogIndex(2))
        #expect(delivered.from == progressed.peer && sent.number == delivered.number)
        let outline = try chain.map { try Outline($0).description }
        #expect(outline.contains("role-changed n5 leader"))
        #expect(outline.last == "timeout 5")
    }

    @Test("a lost message is caused by the cut, whether it was on its way or is sent later")
    func lost() throws {
        let script = """
            cluster 3
            hold-timer 1 2 3
            timeout 1
            wait leader 1
            wait converged
            latency 1>2 200ms
            set x 1
            cut 1-2
            sleep 100ms
            expect safe
            """
        let events = try ScriptTrace.events(playing: script)
        let places = events.indices.filter { if case .lost = events[$0].kind { true } else { false } }
        let chains = try places.map {
            try events[$0].chain(among: events[..<$0]).dropFirst().map { try Outline($0).description }
        }
        #expect(chains.contains(["cut 1-2"]))
        #expect(chains.contains(["link n1>n2", "cut 1-2"]))
        #expect(Set(chains).count == 2)
    }

    @Test("commands and messages from before a node's restart cause nothing after it")
    func lives() {
        let (n1, n2, term) = (NodeID(1), NodeID(2), Term(1))
        let entry = Entry(term: term, payload: .noop)
        let append = Message(
            from: n2, incarnation: .first, to: n1, term: term,
            body: .append(AppendEntries(previous: .zero, entries: [entry], commit: .zero, round: .zero)))
        let started = Event.Kind.node(n1, term, .started(NodeStarted(incarnation: .first, vote: nil, log: [])))
        let appended = Event.Kind.node(n1, term, .raft(.appended(Appended(first: LogIndex(1), entries: [entry]))))
        let stopped = Event.Kind.node(n1, term, .stopped(NodeStopped(how: .kill)))
        func cause(of last: Event.Kind, after kinds: [Event.Kind]) -> UInt64? {
            let events = (kinds + [last]).enumerated().map {
                Event(at: Instant(nanoseconds: Int64($0)), sequence: UInt64($0 + 1), kind: $1)
            }
            return events.last?.cause(among: events.dropLast())?.sequence
        }
        let sent = Event.Kind.sent(MessageSent(number: 7, message: append, due: nil))
        let delivered = Event.Kind.delivered(MessageDelivered(number: 7, from: n2, to: n1))
        #expect(cause(of: appended, after: [sent, delivered]) == 2)
        #expect(cause(of: appended, after: [sent, delivered, started]) == nil)
        #expect(cause(of: stopped, after: [.command(CommandDone(.nodes(.kill, [.node(NodeID(1))])))]) == 1)
        #expect(cause(of: stopped, after: [.command(CommandDone(.nodes(.kill, [.node(NodeID(2))])))]) == nil)
        #expect(cause(of: stopped, after: [.command(CommandDone(.nodes(.power, [.node(NodeID(1))])))]) == nil)
        let revived = [
            .command(CommandDone(.nodes(.kill, [.node(NodeID(1))]))), stopped,
            .command(CommandDone(.nodes(.revive, [.node(NodeID(1))]))), started,
        ]
        #expect(cause(of: stopped, after: revived) == nil)
        #expect(cause(of: stopped, after: [revived[0], revived[2], started]) == nil, "its stop is no longer kept")
        #expect(cause(of: started, after: Array(revived.dropLast())) == 3)
    }
}

extension Event {
    /// Whether the event can begin a chain.
    fileprivate var isFirst: Bool {
        switch kind {
        case .began, .command: true
        default: false
        }
    }
}

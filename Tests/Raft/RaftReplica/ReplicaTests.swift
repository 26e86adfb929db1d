import ClusterControl
import ClusterTime
import KeyValue
import RaftCore
import RaftEvents
import RaftStorage
import Testing

@testable import RaftReplica

/// A replica whose driver returns the actions of every turn, but performs none of them.
struct Driver {
    var replica: Replica
    var now = Instant.zero

    init(_ node: NodeID = n1, of count: Int) {
        let identity = Identity(
            cluster: 1, node: node, incarnation: .first, configuration: Configuration(count: count))
        replica = Replica(identity: identity, settings: Settings(), seed: 1)
    }

    /// Handles the inputs, and returns the actions of each turn that follows.
    @discardableResult
    mutating func happen(_ inputs: Replica.Input...) -> [Replica.Actions] {
        for input in inputs { replica.step(input, at: now) }
        var turns: [Replica.Actions] = []
        repeat {
            var actions = Replica.Actions()
            replica.endTurn(at: now, into: &actions)
            turns.append(actions)
        } while replica.needsAnotherTurn
        return turns
    }

    mutating func open() -> [Replica.Actions] {
        let disk = OpenedDisk(identity: replica.identity, recovered: Recovered(), machine: StateMachine())
        return happen(.opened(disk, port: nil), .diskOperationEnded(failure: nil))
    }

    mutating func start() {
        happen(.intervention(.start))
        _ = open()
    }

    /// Starts the node and lets it win the election in a cluster of one.
    mutating func lead() {
        start()
        while replica.memory.node?.raft.commitIndex == .zero {
            if let deadline = replica.deadline { now = max(now, deadline) }
            if happen(.time).contains(where: { !$0.writes.isEmpty }) { writeAll() }
        }
    }

    /// Finishes the pending writes and those that follow from them.
    mutating func writeAll() { while happen(.written).contains(where: { !$0.writes.isEmpty }) {} }

    /// A heartbeat of n2, which leads term 1.
    var heartbeat: Replica.Input {
        let append = AppendEntries(previous: .zero, entries: [], commit: .zero, round: ReadRound(rawValue: 1))
        let message = Message(from: n2, incarnation: .first, to: n1, term: Term(1), body: .append(append))
        return .message(message, number: 1)
    }
}

private func write(_ id: RequestID, _ value: String) -> ClientRequest {
    ClientRequest(id: id, kind: .write(SessionCommand(.set(key: Bytes("x".utf8), value: Bytes(value.utf8)))))
}

struct ReplicaTests {
    @Test("requests in one turn share one write, and are answered when it is done")
    func oneWrite() throws {
        var driver = Driver(of: 1)
        driver.lead()
        let (one, other) = (Requester(7), Requester(8))
        let turns = driver.happen(.requests([write(1, "a")], from: one), .requests([write(1, "b")], from: other))
        #expect(turns.map(\.writes.count) == [1])
        #expect(turns[0].writes[0].entries.count == 2)
        #expect(turns[0].replies.isEmpty)
        let answered = driver.happen(.written).flatMap(\.replies)
        #expect(answered.map(\.to) == [one, other])
        #expect(answered.map(\.reply) == [Reply(id: 1, result: .ok), Reply(id: 1, result: .ok)])
    }

    @Test("requests that arrive during a write wait for it, and share the next one")
    func nextWrite() {
        var driver = Driver(of: 1)
        driver.lead()
        #expect(driver.happen(.requests([write(1, "a")], from: Requester(1))).contains { !$0.writes.isEmpty })
        for id in 2...3 as ClosedRange<RequestID> {
            let turns = driver.happen(.requests([write(id, "b")], from: Requester(1)))
            #expect(turns.allSatisfy { $0.writes.isEmpty })
        }
        #expect(driver.happen(.written).flatMap(\.writes).flatMap(\.entries).count == 2)
    }

    @Test("a held turn has no effects before the viewer has seen it, and later requests wait for the next turn")
    func shown() {
        var driver = Driver(of: 1)
        driver.lead()
        driver.happen(.holdTurns(true))
        let shown = driver.happen(.requests([write(1, "a")], from: Requester(1)))
        #expect(shown.allSatisfy { !$0.events.isEmpty && $0.writes.isEmpty })
        let meanwhile = driver.happen(.requests([write(2, "b")], from: Requester(1)))
        #expect(meanwhile.allSatisfy { $0.events.isEmpty && $0.writes.isEmpty })
        let seen = driver.happen(.seen)
        #expect(seen.map(\.writes.count) == [1, 0])
        #expect(seen.last?.events.isEmpty == false)
        #expect(driver.replica.waitsForViewer)
    }

    @Test("a paused node neither acts nor answers, and handles the waiting messages when it resumes")
    func paused() {
        var driver = Driver(of: 3)
        driver.start()
        driver.happen(.intervention(.pause))
        #expect(driver.replica.deadline == nil)
        #expect(driver.happen(driver.heartbeat).allSatisfy { $0.messages.isEmpty && $0.writes.isEmpty })
        #expect(driver.replica.term == .zero)
        driver.happen(.intervention(.resume))
        #expect(driver.replica.term == Term(1))
    }

    @Test("only settings, faults, counters and facts about the disk are outside the memory that a crash replaces")
    func survivors() {
        let settings = [
            "id", "settings", "firstSettings", "isInMemory", "isStandalone", "probesNewVoters",
            "appliesLater", "holdsTurns",
        ]
        let faults = ["isTimerHeld", "disk", "isFrozen", "links", "_diskOperation", "orders", "isWiped"]
        let counters = ["runCount", "messageCount", "random"]
        let ofDisk = ["identity", "spareIncarnation", "_diskIdentity", "knownLogs", "diskTerm", "wipedTerm"]
        // A stop clears these with dropTurn, but keeps the events and replies that report it.
        let ofTurn = ["turn", "effects", "waitsForViewer", "wasSeen"]
        let known = Set([settings, faults, counters, ofDisk, ofTurn, ["memory"]].joined())
        let properties = Set(Mirror(reflecting: Driver(of: 1).replica).children.compactMap { $0.label })
        #expect(properties == known, "move a new property to Memory, or list it here if it must survive a crash")
    }

    @Test("commands that arrive while the disk opens are carried out in order")
    func orders() {
        var driver = Driver(of: 3)
        func diskOperations(_ turns: [Replica.Actions]) -> [String] {
            turns.compactMap(\.diskOperation).map { diskOperation in
                switch diskOperation {
                case .open: "open"
                case .close(let how): "close: \(how)"
                case .restore, .salvage: "restore"
                }
            }
        }
        let start = driver.happen(
            .intervention(.start), .intervention(.stop(.power)), .intervention(.start), .intervention(.pause))
        #expect(diskOperations(start) == ["open"])
        #expect(!driver.replica.isSettled)
        #expect(diskOperations(driver.open()) == ["close: power"])
        #expect(!driver.replica.isRunning)
        #expect(diskOperations(driver.happen(.diskOperationEnded(failure: nil))) == ["open"])
        #expect(diskOperations(driver.open()) == [])
        #expect(driver.replica.isSettled)
        #expect(driver.replica.isRunning && driver.replica.memory.isPaused)
    }

    @Test("a node whose disk fails answers the waiting requests and closes the disk")
    func failure() {
        var driver = Driver(of: 1)
        driver.lead()
        driver.happen(.requests([write(1, "a")], from: Requester(1)))
        let turns = driver.happen(.diskFailed("it burns"))
        #expect(turns.flatMap(\.replies).map(\.reply) == [Reply(id: 1, result: .unknown)])
        #expect(turns.contains { if case .close(.kill) = $0.diskOperation { true } else { false } })
        #expect(!driver.replica.isRunning)
    }

    @Test("a node that is restarted before the viewer has seen its disk failure comes back")
    func revivedEarly() {
        var driver = Driver(of: 1)
        driver.lead()
        driver.happen(.holdTurns(true))
        driver.happen(.diskFailed("it burns"))
        #expect(driver.replica.waitsForViewer)
        driver.happen(.intervention(.start))
        driver.happen(.seen)
        let turns = driver.happen(.diskOperationEnded(failure: nil))
        #expect(turns.contains { if case .open = $0.diskOperation { true } else { false } })
    }

    @Test("a follower forwards writes to the leader, unless its link to the leader is cut")
    func forwarded() throws {
        var driver = Driver(of: 3)
        driver.start()
        driver.happen(driver.heartbeat)
        let end = driver.now + .seconds(1)
        let request = Replica.Input.requests([write(5, "a")], from: Requester(1), forwardingUntil: end)
        let forwarded = try #require(driver.happen(request).flatMap(\.forwarded).first)
        #expect(forwarded.leader == n2)
        let back = driver.happen(.leaderReply(Reply(id: forwarded.request.id, result: .ok)))
        #expect(back.flatMap(\.replies).map(\.reply) == [Reply(id: 5, result: .ok)])
        driver.happen(.intervention(.link(to: n2, .cut)))
        let refused = driver.happen(request)
        #expect(refused.allSatisfy { $0.forwarded.isEmpty })
        #expect(refused.flatMap(\.replies).map(\.reply.result.name) == ["error"])
    }

    @Test("a leader rejects a write that a node of another cluster has forwarded")
    func forwardedByStranger() {
        var driver = Driver(of: 1)
        driver.lead()
        let requester = Requester(1, peer: n2)
        let foreign = driver.happen(.forwarded(write(1, "a"), from: requester, ClusterID(random: 42)))
        #expect(foreign.flatMap(\.replies).map(\.reply.result) == [.notLeader(nil)])
        #expect(foreign.allSatisfy { $0.writes.isEmpty })
        let own = driver.happen(.forwarded(write(2, "a"), from: requester, driver.replica.clusterID))
        #expect(own.contains { !$0.writes.isEmpty })
    }

    @Test("messages that wait on the links of a node are lost when it stops, because their sender is gone")
    func stoppedSender() throws {
        var driver = Driver(of: 3)
        driver.start()
        driver.happen(.intervention(.link(to: n2, .hold)))
        driver.now = try #require(driver.replica.deadline)
        driver.happen(.time)
        let events = driver.happen(.intervention(.stop(.kill))).flatMap(\.events)
        let lost = events.compactMap { event -> MessageLost? in
            if case .lost(let message) = event { message } else { nil }
        }
        #expect(lost.map(\.to) == [n2])
        #expect(lost.map(\.reason) == [.senderStopped])
    }

    @Test("a message waits on its link until the latency has passed")
    func link() throws {
        var driver = Driver(of: 3)
        driver.start()
        for peer in [n2, n3] {
            driver.happen(.intervention(.link(to: peer, .latency(.milliseconds(10) ... .milliseconds(10)))))
        }
        driver.now = try #require(driver.replica.deadline)
        let sent = driver.now
        #expect(driver.happen(.time).allSatisfy { $0.messages.isEmpty })
        #expect(driver.replica.deadline == sent + .milliseconds(10))
        driver.now = sent + .milliseconds(10)
        #expect(Set(driver.happen(.time).flatMap(\.messages).map(\.message.to)) == [n2, n3])
    }
}

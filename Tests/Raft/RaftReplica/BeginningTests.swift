import KeyValue
import RaftCore
import RaftEvents
import RaftStorage
import Testing

@testable import RaftReplica

/// The first members of a standalone n1, which is started as one of three.
struct BeginningTests {
    private static let bound = Founding(rawValue: 43)

    private func driver(_ recovered: Recovered = Recovered()) -> Driver {
        var driver = Driver(of: 3)
        driver.replica.checksFirstMembers = true
        driver.happen(.intervention(.start))
        let disk = OpenedDisk(identity: driver.replica.identity, recovered: recovered, machine: StateMachine())
        driver.happen(.opened(disk, port: nil), .diskOperationEnded(failure: nil))
        return driver
    }

    private func input(
        _ body: Message.Body, from peer: NodeID = n2, of count: Int, _ founding: Founding, areInForce: Bool = true
    ) -> Replica.Input {
        var message = Message(from: peer, incarnation: .first, to: n1, term: Term(1), body: body)
        message.founding = founding
        if count > 0 { message.firstMembers = FirstMembers(Configuration(count: count).voters, areInForce: areInForce) }
        return .message(message, number: 1)
    }

    private let refusal = Message.Body.voteResponse(VoteResponse(poll: .preVote, isGranted: false))
    private let heartbeat = Message.Body.append(
        AppendEntries(previous: .zero, entries: [], commit: .zero, round: .zero))

    /// Returns the whole seconds until the node asks for votes; `nil` if it doesn't within a minute.
    private func secondsUntilElection(after inputs: Replica.Input...) -> Int64? {
        var driver = driver()
        for input in inputs { driver.happen(input) }
        driver.writeAll()
        while let deadline = driver.replica.deadline, deadline < .zero + .seconds(60) {
            driver.now = deadline
            let messages = driver.happen(.time).flatMap(\.messages)
            if messages.contains(where: { !$0.message.isInquiry }) { return deadline.nanoseconds / 1_000_000_000 }
        }
        return nil
    }

    @Test("an empty node founds a cluster if its peers agree or stay silent, and never beside one that exists")
    func inquiry() {
        #expect(
            secondsUntilElection(after: input(refusal, of: 3, Founding()), input(refusal, from: n3, of: 3, Founding()))
                == 0)
        #expect(secondsUntilElection() == 1)
        #expect(secondsUntilElection(after: input(refusal, of: 5, Founding())) == 3)
        #expect(secondsUntilElection(after: .unlisted(by: n2)) == nil)
        #expect(secondsUntilElection(after: .unlisted(by: n2), input(refusal, of: 3, Founding())) == 1)
        #expect(secondsUntilElection(after: input(refusal, of: 0, Self.bound)) == nil)
    }

    @Test("an empty node adopts its leader's first members, and writes them to its disk")
    func adoption() {
        var driver = driver()
        let turns = driver.happen(input(heartbeat, of: 5, Self.bound))
        #expect(turns.first?.identity?.configuration == Configuration(count: 5))
        #expect(driver.replica.node?.raft.configuration == Configuration(count: 5))
    }

    @Test("an emptied node that once began the cluster alone doesn't become its own majority")
    func formerFounder() {
        var driver = driver()
        driver.happen(input(heartbeat, of: 1, Self.bound, areInForce: false))
        #expect(driver.replica.node?.raft.configuration == Configuration(count: 3))
    }

    @Test(
        "on a log of 0.1.0, other first members exclude a node only while they are in force",
        arguments: [(5, true, true), (5, false, false), (0, true, false), (3, true, false)])
    func olderLog(count: Int, areInForce: Bool, isExcluded: Bool) {
        var recovered = Recovered()
        recovered.hardState = HardState(term: Term(1))
        recovered.entries = [Entry(term: Term(1), payload: .noop)]
        recovered.founding = Self.bound
        var driver = driver(recovered)
        driver.happen(input(heartbeat, of: count, Self.bound, areInForce: areInForce))
        // A leader with its own first members doesn't end that, because both sides would serve.
        if isExcluded { driver.happen(input(heartbeat, from: n3, of: 3, Self.bound)) }
        #expect((driver.replica.exclusion == .foreign) == isExcluded)
    }
}

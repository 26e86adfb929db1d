import RaftCore
import RaftEvents
import Testing

@testable import RaftReplica

struct WaitingChangeTests {
    private var driver = Driver(of: 1)

    private mutating func acknowledge(by peers: Int...) {
        driver.writeAll()
        let outcome = AppendResponse.Outcome.accepted(match: driver.replica.memory.node?.raft.log.lastIndex ?? .zero)
        for peer in peers {
            driver.receive(.appendResponse(AppendResponse(outcome: outcome, round: .zero)), from: NodeID(peer))
        }
    }

    private mutating func lead(of count: Int) {
        driver = Driver.standalone(of: count, terms: [1])
        driver.happen(.intervention(.campaign))
        driver.writeAll()
        for peer in [n2, n3] { driver.receive(.voteResponse(VoteResponse(poll: .vote, isGranted: true)), from: peer) }
    }

    @Test("a learner that has died after it caught up isn't promoted, while the new majority would need it")
    mutating func deadLearner() {
        lead(of: 3)
        acknowledge(by: 2)
        driver.happen(.intervention(.changeMembers(adding: [NodeID(4)], removing: [])))
        acknowledge(by: 4)
        for _ in 1...3 { acknowledge(by: 2) }
        #expect(driver.replica.memory.node?.raft.configuration.description == "n1,n2,n3 +n4")
        acknowledge(by: 3)
        #expect(driver.replica.memory.node?.raft.configuration.description == "n1,n2,n3,n4")
    }

    @Test("a standalone leader delays a change whose new voters have lost their majority while a learner caught up")
    mutating func lostMajority() {
        lead(of: 5)
        acknowledge(by: 2, 3, 4, 5)
        driver.happen(.intervention(.changeMembers(adding: [NodeID(6)], removing: [NodeID(4), NodeID(5)])))
        acknowledge(by: 2, 3, 4, 5)

        for _ in 1...3 { acknowledge(by: 4, 5, 6) }
        #expect(driver.replica.memory.node?.raft.membersAwaitedByChange == [n2, n3])

        // When n2 returns, n6 may have failed.
        driver.now = driver.now + .seconds(5)
        for _ in 1...3 { acknowledge(by: 2) }
        #expect(driver.replica.memory.node?.raft.configuration.description == "n1,n2,n3,n4,n5 +n6")
        acknowledge(by: 6)
        #expect(driver.replica.memory.node?.raft.configuration.description == "n1,n2,n3,n6 with n1,n2,n3,n4,n5")
    }
}

import RaftCore
import RaftEvents
import Testing

@testable import RaftReplica

struct WaitingChangeTests {
    @Test("a standalone leader delays a change whose new voters have lost their majority while a learner caught up")
    func lostMajority() {
        var driver = Driver.standalone(of: 5, terms: [1])
        func acknowledge(by peers: Int...) {
            driver.writeAll()
            let outcome = AppendResponse.Outcome.accepted(match: driver.replica.node?.raft.log.lastIndex ?? .zero)
            for peer in peers {
                driver.receive(.appendResponse(AppendResponse(outcome: outcome, round: .zero)), from: NodeID(peer))
            }
        }
        driver.happen(.intervention(.campaign))
        driver.writeAll()
        for peer in [n2, n3] { driver.receive(.voteResponse(VoteResponse(poll: .vote, isGranted: true)), from: peer) }
        acknowledge(by: 2, 3, 4, 5)
        driver.happen(.intervention(.changeMembers(adding: [NodeID(6)], removing: [NodeID(4), NodeID(5)])))
        acknowledge(by: 2, 3, 4, 5)

        for _ in 1...3 { acknowledge(by: 4, 5, 6) }
        #expect(driver.replica.node?.raft.membersAwaitedByChange == [n2, n3])

        // When n2 returns, n6 may have failed.
        driver.now = driver.now + .seconds(5)
        for _ in 1...3 { acknowledge(by: 2) }
        #expect(driver.replica.node?.raft.configuration.description == "n1,n2,n3,n4,n5 +n6")
        acknowledge(by: 6)
        #expect(driver.replica.node?.raft.configuration.description == "n1,n2,n3,n6 with n1,n2,n3,n4,n5")
    }
}

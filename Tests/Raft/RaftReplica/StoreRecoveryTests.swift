import RaftCore
import Testing

@testable import RaftReplica

struct StoreRecoveryTests {
    @Test("the commit index of a leader that hasn't committed in its own term doesn't complete the store")
    func newLeader() {
        var driver = Driver.standalone(terms: [1])
        driver.receive(.entries([1, 1, 2], commit: 0))
        #expect(!driver.replica.isStoreRecovered)
        driver.receive(.entries([1, 1, 2], commit: 3))
        #expect(driver.replica.isStoreRecovered)
    }

    @Test("a follower that stays behind has recovered when it reaches the first commit index that it has heard")
    func busyLeader() {
        var driver = Driver.joining()
        driver.receive(.entries([2], commit: 2))
        #expect(!driver.replica.isStoreRecovered)
        driver.receive(.entries([2, 2], commit: 9))
        #expect(driver.replica.isStoreRecovered)
    }
}

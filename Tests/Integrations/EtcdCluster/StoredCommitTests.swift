import RaftCore
import RaftEvents
import Testing

@testable import EtcdCluster

struct StoredCommitTests {
    @Test("a restarted member has the commit index that it has stored")
    func restart() throws {
        let node = NodeID(1)
        var observer = Observer()
        observer.begin(after: 0, ports: EtcdPlan(port: 20_000, token: "test", members: [node]))
        observer.start(node, port: 20_001)
        let entries = (1...3 as ClosedRange<UInt64>).map { WriteAheadLogRecord.entry(RaftEntry(term: 1, index: $0)) }
        observer.handle(entries + [.state(term: 1, vote: 0, commit: 2)], of: node)
        observer.stop(node, .kill)
        observer.start(node, port: 20_001)
        #expect(observer.clusterState[node]?.commit == LogIndex(2))
    }
}

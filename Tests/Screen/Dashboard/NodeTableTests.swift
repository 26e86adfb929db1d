import Effort
import KeyValue
import RaftCore
import RaftEvents
import Testing
import TestSupport

@testable import Dashboard

struct NodeTableTests {
    @Test("the columns of the table grow with long indices", .long)
    func longIndices() {
        for isASCII in [false, true] {
            var dashboard = TestDashboard(3, rows: 40, columns: 120, isASCII: isASCII)
            let log = [TermRun(term: Term(1), count: 12_345_678)]
            let started = NodeStarted(incarnation: .first, vote: nil, log: log)
            dashboard.emit(.node(NodeID(2), Term(1), .started(started)))
            #expect(dashboard.screen.contains(/follower +1 +12345678 +0 +0 +12345678/))
        }
    }
}

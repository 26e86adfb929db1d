import Effort
import TestSupport
import KeyValue
import RaftCore
import RaftEvents
import Testing

@testable import Dashboard

struct NodeTableTests {
    @Test("the columns of the table grow with long indices", .long)
    func longIndices() {
        for isASCII in [false, true] {
            var stage = Stage(3, rows: 40, columns: 120, isASCII: isASCII)
            let log = [TermRun(term: Term(1), count: 12_345_678)]
            let started = NodeStarted(incarnation: .first, vote: nil, log: log)
            stage.emit(.node(NodeID(2), Term(1), .started(started)))
            #expect(stage.screen.contains(/follower +1 +12345678 +0 +0 +12345678/))
        }
    }
}

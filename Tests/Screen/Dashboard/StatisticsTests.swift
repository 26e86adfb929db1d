import Effort
import TestSupport
import KeyValue
import RaftCore
import RaftEvents
import Testing

@testable import Dashboard

struct StatisticsTests {
    @Test("the screen shows a load's requested and actual rate, and counts only the load's own clients")
    func load() {
        var stage = Stage(3, rows: 40, columns: 120)
        stage.act { $0.elect(NodeID(1)) }
        #expect(!stage.screen.contains("/s done"))
        stage.emit(.load(Load(rate: 10_000)))
        #expect(stage.screen.contains("load 10,000/s: 0/s done"))
        for number in 1...2_460 as ClosedRange<UInt64> {
            let client = number % 2 == 0 ? Load.client(1) : "c1"
            stage.emit(.returned(ClientReturn(client: client, call: number, result: .ok)))
        }
        stage.emit(.returned(ClientReturn(client: Load.client(2), call: 9_999, result: .unknown)))
        #expect(stage.screen.contains("load 10,000/s: 615/s done"), "1,230 in two seconds")
        stage.emit(.load(nil))
        #expect(!stage.screen.contains("/s done"))
    }

    @Test("the columns of the table grow with long indices", .long)
    func longIndices() {
        for isASCII in [false, true] {
            var stage = Stage(3, rows: 40, columns: 120, isASCII: isASCII)
            let log = [TermRun(term: Term(1), count: 12_345_678)]
            let started = NodeStarted(incarnation: .first, vote: nil, log: log)
            stage.emit(.node(NodeID(2), Term(1), .started(started)))
            #expect(stage.screen.contains("follower     1 12345678      0       0 12345678"))
        }
    }
}

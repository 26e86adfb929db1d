import ClusterControl
import RaftCore
import RaftEvents
import Testing

@testable import LiveCluster
@testable import RealNode

@Suite(.timeLimit(.minutes(10)))
struct OpenFilesTests {
    @Test("a closed cluster frees its queue of events, which holds a pipe")
    func leak() throws {
        weak var events: EventQueue?
        do {
            let bench = try ClusterBench(.live)
            try bench.begin("set x 1 &")
            try bench.follow { $0.acknowledgedWrites == 1 }
            try bench.perform("add 4")
            events = try bench.live.events
        }
        #expect(events == nil)
    }
}

import Effort
import TestSupport
import ByteCoding
import RaftCore
import Testing

@testable import RaftStorage

struct RecordFuzzTests {
    @Test("random records with valid checksums are read or rejected, and never crash a node's start")
    func records() throws {
        let entries = [
            Entry(term: Term(1), payload: .configuration(Configuration(count: 3))),
            Entry(term: Term(2), payload: .noop),
        ]
        let records: [Record] = [
            .start(SegmentStart(segment: 1, frame: 1, hardState: HardState(), base: .zero, last: .zero, length: 0)),
            .hardState(HardState(term: Term(2), vote: NodeID(1))), .entries(first: LogIndex(1), entries),
            .clusterID(ClusterID(random: 9)), .base(.zero, isReset: false), .entries(first: LogIndex(2), entries),
            .length(16),
        ]
        let whole = records.flatMap { $0.encoded() }
        var random = Generator(seed: 1)
        var rejected = 0
        let rounds = Effort.rounds(5_000, thorough: 200_000)
        for _ in rounds {
            var disk = MemoryDisk()
            let frame = RecordFrame.encoded(whole.mutated(&random), number: 1, segment: 1, offset: 0)
            disk.files["log-00000001"] = .init(bytes: frame)
            guard let (_, recovered) = try? WriteAheadLog.open(on: disk) else {
                rejected += 1
                continue
            }
            _ = Raft(
                id: NodeID(1), configuration: Configuration(count: 3), hardState: recovered.hardState,
                log: recovered.log,
                seed: 1, now: .zero)
        }
        #expect((1..<rounds.count).contains(rejected))
    }
}

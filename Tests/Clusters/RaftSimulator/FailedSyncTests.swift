import RaftCore
import RaftEvents
import RaftStorage
import Testing

@testable import RaftSimulator

/// A restart without a power cut, while the system's cache still has the data of a failed sync.
struct FailedSyncTests {
    @Test("what a node recovers after a failed sync also survives a power cut", arguments: 1...8 as ClosedRange<UInt64>)
    func restart(seed: UInt64) throws {
        var (log, _) = try WriteAheadLog.open(on: SimulatedDisk(path: "n1"))
        let entry = Entry(term: Term(1), payload: .noop)
        try log.append([Write(number: 1, hardState: HardState(term: Term(1)), first: LogIndex(1), entries: [entry])])
        log.disk.condition = .fail
        #expect(throws: StorageError.self) { try log.sync() }
        log.disk.condition = .ok
        var restarted = try WriteAheadLog.open(on: log.disk)
        var random = Generator(seed: seed)
        restarted.log.disk.losePower(&random)
        #expect(try WriteAheadLog.open(on: restarted.log.disk).recovered.entries == restarted.recovered.entries)
    }
}

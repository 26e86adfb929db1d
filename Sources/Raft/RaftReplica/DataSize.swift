import KeyValue
import RaftCore

/// The approximate memory of logs and stores.
package struct DataSize: Sendable {
    /// The number of entries, keys and sessions.
    private var items = 0
    private var contents = 0

    /// The memory of an item without its contents.
    private static let overhead = 48

    package init() {}

    package init(_ entries: some Collection<Entry>) {
        items = entries.count
        for entry in entries { contents += entry.payload.weight }
    }

    package init(_ log: Log) {
        items = log.count
        contents = log.weight(after: log.base.index, upTo: log.lastIndex)
    }

    package init(_ machine: StateMachine) {
        items = machine.store.count + machine.sessionCount
        contents = machine.store.bytes
    }

    package var bytes: Int { contents + bytesOfCopy }
    /// The most memory that a copy adds. It shares the contents with the original.
    package var bytesOfCopy: Int { items * DataSize.overhead }

    package static func + (left: DataSize, right: DataSize) -> DataSize {
        var sum = left
        sum.items += right.items
        sum.contents += right.contents
        return sum
    }
}

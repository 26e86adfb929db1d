import NIOCore
import Synchronization

/// Limits the bytes that all connections of a server hold together. At the limit, the connection that holds the most
/// must give them up, so that other clients still get in.
final class MemoryBudget: Sendable {
    /// The event that makes a connection give up its bytes.
    struct Eviction: Sendable {}

    /// The bytes that a connection holds.
    struct Usage {
        /// The bytes of unfinished requests, and of a response that the client hasn't read.
        var evictable = 0
        /// The bytes of a request that the responder is working on.
        var fixed = 0

        var total: Int { evictable + fixed }
    }

    /// A connection's part of the budget. It ends when the connection is released, which may be after it has closed: the
    /// responder keeps a connection until it has responded.
    struct Share: ~Copyable {
        private let budget: MemoryBudget
        private let channel: any Channel
        private var isCounted = false

        init(of budget: MemoryBudget, for channel: any Channel) {
            self.budget = budget
            self.channel = channel
        }

        /// Records the connection's usage. Returns the channels to evict, which may include its own.
        mutating func record(_ usage: Usage) -> [any Channel] {
            let isLarge = budget.counts(usage)
            guard isLarge || isCounted else { return [] }
            isCounted = isLarge
            guard isLarge else {
                budget.remove(channel)
                return []
            }
            return budget.record(usage, of: channel)
        }

        deinit { if isCounted { budget.remove(channel) } }
    }

    private struct Entry {
        let channel: any Channel
        var usage: Usage
    }

    private struct Ledger {
        var entries: [ObjectIdentifier: Entry] = [:]
        var total = 0
    }

    private let ledger = Mutex(Ledger())
    private let totalMax: Int
    private let allowance: Int

    init(_ limits: ServiceLimits) {
        totalMax = limits.memory
        allowance = limits.allowance
    }

    /// The bytes of all connections that count.
    var total: Int { ledger.withLock { $0.total } }

    /// Whether a connection holds more than its allowance. Ordinary requests don't, and so need no lock.
    func counts(_ usage: Usage) -> Bool { usage.total > allowance }

    private func record(_ usage: Usage, of channel: any Channel) -> [any Channel] {
        ledger.withLock { ledger in
            let old = ledger.entries.updateValue(
                Entry(channel: channel, usage: usage), forKey: ObjectIdentifier(channel))
            ledger.total += usage.total - (old?.usage.total ?? 0)
            var evicted: [any Channel] = []
            while ledger.total > totalMax {
                let largest = ledger.entries.max { $0.value.usage.evictable < $1.value.usage.evictable }
                guard let (id, entry) = largest, entry.usage.evictable > 0 else { break }
                ledger.total -= entry.usage.evictable
                ledger.entries[id]?.usage.evictable = 0
                evicted.append(entry.channel)
            }
            return evicted
        }
    }

    private func remove(_ channel: any Channel) {
        ledger.withLock { ledger in
            let old = ledger.entries.removeValue(forKey: ObjectIdentifier(channel))
            ledger.total -= old?.usage.total ?? 0
        }
    }
}

import NIOCore
import Synchronization

/// Limits the bytes that all connections of a server hold together. At the limit, the connection that holds the most
/// must give them up, so that other clients still get in. Slow clients go first: otherwise many small requests that never
/// end would lock out every large one.
final class MemoryBudget: Sendable {
    /// The event that makes a connection give up its bytes.
    struct Eviction: Sendable {}

    /// The bytes that a connection holds.
    struct Usage {
        /// The bytes of unfinished requests and of an unsent response. The server can free them by answering 503.
        var refusable = 0
        /// The bytes of a partly sent response. The server frees them only if the client is slow.
        var sending = 0
        /// The bytes of a request that the responder is working on.
        var fixed = 0

        var total: Int { refusable + sending + fixed }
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
            if isCounted, !isLarge { budget.remove(channel) }
            isCounted = isLarge
            return isLarge ? budget.record(usage, of: channel) : []
        }

        deinit { if isCounted { budget.remove(channel) } }
    }

    private struct Entry {
        let channel: any Channel
        /// The time from which the client counts as slow.
        let slowFrom: NIODeadline
        var usage = Usage()

        /// The connection with the highest rank is evicted, unless its `bytes` are 0.
        func rank(at now: NIODeadline) -> (slowness: Int, bytes: Int) {
            let all = usage.refusable + usage.sending
            return slowFrom <= now && all > 0 ? (1, all) : (0, usage.refusable)
        }
    }

    private struct Ledger {
        var entries: [ObjectIdentifier: Entry] = [:]
        var total = 0
    }

    private let ledger = Mutex(Ledger())
    private let totalMax: Int
    private let allowance: Int
    private let grace: TimeAmount

    init(_ limits: ServiceLimits) {
        totalMax = limits.memory
        allowance = limits.allowance
        grace = TimeAmount(limits.grace)
    }

    /// The bytes of all connections that count.
    var total: Int { ledger.withLock { $0.total } }

    /// Whether a connection holds more than its allowance. Ordinary requests don't, and so need no lock.
    func counts(_ usage: Usage) -> Bool { usage.total > allowance }

    private func record(_ usage: Usage, of channel: any Channel) -> [any Channel] {
        let now = channel.eventLoop.now
        return ledger.withLock { ledger in
            var own = ledger.entries[ObjectIdentifier(channel)] ?? Entry(channel: channel, slowFrom: now + grace)
            ledger.total += usage.total - own.usage.total
            own.usage = usage
            ledger.entries[ObjectIdentifier(channel)] = own
            var evicted: [any Channel] = []
            while ledger.total > totalMax {
                let largest = ledger.entries.max { $0.value.rank(at: now) < $1.value.rank(at: now) }
                guard let (id, entry) = largest, entry.rank(at: now).bytes > 0 else { break }
                ledger.total -= entry.usage.total - entry.usage.fixed
                ledger.entries[id]?.usage = Usage(fixed: entry.usage.fixed)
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

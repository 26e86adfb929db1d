import KeyValue
import RaftCore
import RaftEvents

/// Calls to a correct store and its answers, generated from a seed. The calls overlap, and the results of a few writes
/// are unknown.
struct GeneratedHistory {
    private(set) var events: [Event.Kind] = []
    private(set) var unknownCalls = 0
    private var random: Generator
    private var store = Store()
    private var clients: [Client]
    private var now: UInt64 = 0
    private var called: UInt64 = 0
    /// Writes with unknown results that have yet to take effect.
    private var late: [(at: UInt64, operation: Operation)] = []
    private let keys: UInt64

    private struct Client {
        var next: UInt64
        var step = Step.idle
        /// The value that the client last saw for each key. Its comparisons expect this value.
        var seen: [Bytes: Bytes] = [:]

        enum Step {
            case idle
            case asked(ClientCall)
            case answered(ClientCall, ClientResult)
        }
    }

    private static let messageTime: UInt64 = 20
    private static let thinkingTime: UInt64 = 10
    /// One write in this many has an unknown result.
    private static let unknownShare: UInt64 = 400

    init(seed: UInt64, operations: UInt64, keys: UInt64, clients count: Int) {
        random = Generator(seed: seed)
        self.keys = keys
        clients = (0..<count).map { Client(next: UInt64($0)) }
        while let index = clients.indices.min(by: { clients[$0].next < clients[$1].next }), clients[index].next < .max {
            now = clients[index].next
            takeLateEffects()
            step(index, isOver: called == operations)
        }
    }

    private mutating func step(_ index: Int, isOver: Bool) {
        switch clients[index].step {
        case .idle:
            guard !isOver else { return clients[index].next = .max }
            called += 1
            let call = ClientCall(client: "c\(index + 1)", call: called, request: request(of: index))
            events.append(.called(call))
            clients[index].step = .asked(call)
            clients[index].next = now + 1 + random.below(GeneratedHistory.messageTime)
        case .asked(let call):
            clients[index].step = .answered(call, result(of: call.request))
            clients[index].next = now + 1 + random.below(GeneratedHistory.messageTime)
        case .answered(let call, let result):
            events.append(.returned(ClientReturn(client: call.client, call: call.call, result: result)))
            if case .value(let value) = result { clients[index].seen[call.request.key] = value }
            clients[index].step = .idle
            clients[index].next = now + 1 + random.below(GeneratedHistory.thinkingTime)
        }
    }

    private mutating func request(of index: Int) -> Request {
        // Some keys are used more often than others.
        let key = Bytes("k\(min(random.below(keys), random.below(keys)))".utf8)
        // No two calls write the same value, whatever is added to it.
        let value = Bytes("\(called * 1_000_000)".utf8)
        switch random.below(10) {
        case 0..<4: return .get(key: key, .readindex)
        case 4..<6: return .write(.set(key: key, value: value))
        case 6, 7:
            return .write(.compareAndSet(key: key, old: clients[index].seen[key] ?? Bytes("?".utf8), new: value))
        case 8: return .write(.increment(key: key, by: 1))
        default: return .write(.delete(key: key))
        }
    }

    /// Applies a request, and returns its result.
    private mutating func result(of request: Request) -> ClientResult {
        guard case .write(let operation) = request else {
            return store[request.key].map { .value($0) } ?? .notFound
        }
        guard random.below(GeneratedHistory.unknownShare) == 0 else { return ClientResult(store.apply(operation)) }
        unknownCalls += 1
        switch random.below(3) {
        case 0: break
        case 1: _ = store.apply(operation)
        default: late.append((now + random.below(1_000), operation))
        }
        return .unknown
    }

    private mutating func takeLateEffects() {
        for index in late.indices.reversed() where late[index].at <= now {
            _ = store.apply(late.remove(at: index).operation)
        }
    }
}

extension GeneratedHistory {
    /// The same history with one read that returns a value overwritten before it began; `nil` if there is no such read.
    func withStaleRead() -> [Event.Kind]? {
        var open: [UInt64: (call: ClientCall, begin: Int, stale: Bytes?)] = [:]
        var sets: [Bytes: (value: Bytes, end: Int)] = [:]
        var overwritten: [Bytes: Bytes] = [:]
        for (index, event) in events.enumerated() {
            if case .called(let call) = event {
                let stale = call.request.isRead && index > events.count * 3 / 4 ? overwritten[call.request.key] : nil
                open[call.call] = (call, index, stale)
            }
            guard case .returned(var answer) = event, let known = open.removeValue(forKey: answer.call) else {
                continue
            }
            if let stale = known.stale, answer.result != .value(stale) {
                var changed = events
                answer.result = .value(stale)
                changed[index] = .returned(answer)
                return changed
            }
            guard case .write(.set(let key, let value)) = known.call.request, answer.result == .ok else { continue }
            // The previous write had ended when this one began, and this one has ended now.
            if let before = sets[key], before.end < known.begin { overwritten[key] = before.value }
            sets[key] = (value, index)
        }
        return nil
    }
}

extension Request {
    /// The request's key.
    fileprivate var key: Bytes {
        switch self {
        case .write(let operation): operation.key
        case .get(let key, _), .keys(let key, _, _): key
        }
    }
}

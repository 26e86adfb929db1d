import KeyValue

/// The history of one key's calls, checked for linearizability. There must be an order in which each call takes effect
/// at a moment between its start and its end, and returns what a single store would return (Herlihy and Wing, 1990).
///
/// The check goes through the history once and stores every *configuration* that is possible so far: a value, and the
/// open calls that have already taken effect (Wing and Gong, 1993; Lowe's just-in-time linearization with memoised
/// configurations, 2017). A call takes effect only when a call that ends needs it, or when it reads the present value.
/// A call without a known end may take effect at any later time, or never.
///
/// A write that is followed at once by another one is never seen. So the check doesn't try these orders: after a write,
/// the configuration says that the other open writes may have taken effect *unseen*. A configuration that allows
/// nothing more than another one isn't stored.
///
/// The problem is NP-complete, so the search has limits. Beyond them a call is ``Judgement/undecided``, and the check
/// resumes as if the key could have any value.
struct KeyHistory: Sendable {
    /// The verdict on a call's result.
    enum Judgement {
        case possible
        case impossible
        /// Too many calls were open, or too many configurations were possible.
        case undecided
    }

    private var slots: [Slot?] = []
    /// The slots of open calls, of reads, and of calls without a known end, as bit masks.
    private var open: UInt128 = 0
    private var reads: UInt128 = 0
    private var optional: UInt128 = 0
    /// The slots of open writes whose result doesn't depend on the old value.
    private var blind: UInt128 = 0
    private var configurations: [Configuration]
    /// The open writes for which no slot was free. They may change the value at any time.
    private var untracked: Set<UInt64> = []
    /// True after a write without a known end found no slot. No later call can be judged.
    private var isLost = false

    /// An open call and its future result.
    private struct Slot: Sendable {
        var call: UInt64
        var request: Request
        /// `nil` if the result never became known.
        var result: ClientResult?
    }

    struct Configuration: Hashable, Sendable {
        /// The slots of the open calls that have taken effect.
        var done: UInt128 = 0
        /// The slots of the open writes that may have taken effect unseen.
        var unseen: UInt128 = 0
        var value: Bytes?
        /// Whether the value is unknown, because no call has shown it yet.
        var isAny = false
        /// Whether the last effect is only of use if the next call sees it.
        var isFresh = false

        func hash(into hasher: inout Hasher) {
            hasher.combine(done)
            hasher.combine(unseen)
            hasher.combine(bytesOf: value)
        }

        /// Forgets a call that has ended.
        mutating func end(_ bit: UInt128) {
            done &= ~bit
            unseen &= ~bit
            isFresh = false
        }
    }

    private static let slotsMax = 128
    private static let configurationsMax = 20_000

    /// The history of a key that doesn't exist at first or, unless `isKnown`, whose first value is unknown.
    init(isKnown: Bool = true) { configurations = [Configuration(isAny: !isKnown)] }

    /// True if the key certainly doesn't exist, and no call can still change that.
    var isAbsent: Bool {
        open == 0 && untracked.isEmpty && !isLost && configurations.allSatisfy { $0.value == nil && !$0.isAny }
    }

    /// Starts a call, which will return `result`; `nil` if that is unknown.
    mutating func begin(_ call: UInt64, _ request: Request, result: ClientResult?) {
        let free = slots.firstIndex { $0 == nil } ?? slots.count
        guard free < KeyHistory.slotsMax else {
            if result == nil { isLost = true } else if !request.isRead { untracked.insert(call) }
            return
        }
        if free == slots.count { slots.append(nil) }
        slots[free] = Slot(call: call, request: request, result: result)
        let bit: UInt128 = 1 << UInt128(free)
        open |= bit
        if request.isRead { reads |= bit }
        if result == nil { optional |= bit }
        if request.isBlind, result == nil || result == .ok { blind |= bit }
    }

    /// Ends a call. If its result is impossible, the call is removed from the history.
    mutating func end(_ call: UInt64) -> Judgement {
        let slot = slots.firstIndex { $0?.call == call }
        guard let slot, !isLost, untracked.isEmpty, let reached = configurations(ending: slot) else {
            if let slot { free(slot) }
            untracked.remove(call)
            // Each open call may have taken effect already.
            configurations = [Configuration(unseen: open & ~optional, isAny: true)]
            return .undecided
        }
        guard !reached.isEmpty else {
            forget(slot)
            return .impossible
        }
        free(slot)
        configurations = undominated(reached)
        // A call that has taken effect in every configuration needs no slot any more.
        for slot in Bits(configurations.reduce(optional) { $0 & $1.done }) { forget(slot) }
        return .possible
    }

    /// Ends a read whose mode allows old values, and judges whether it missed nothing. The read is removed from the
    /// history, because its result proves nothing about the present value.
    mutating func endWeakRead(_ call: UInt64) -> Judgement {
        var judge = self
        if let slot = slots.firstIndex(where: { $0?.call == call }) { forget(slot) }
        return judge.end(call)
    }

    /// Returns the configurations in which the call in `slot` has taken effect; `nil` if there are too many.
    private func configurations(ending slot: Int) -> [Configuration]? {
        let bit: UInt128 = 1 << UInt128(slot)
        var reached = Distinct()
        var seen = Distinct(configurations, optional: optional)
        var index = 0
        while index < seen.all.count {
            let configuration = seen.all[index]
            index += 1
            let isDone = configuration.done & bit != 0
            // After a fresh effect, the same result is reached without that effect.
            if isDone || configuration.unseen & bit != 0 && !configuration.isFresh {
                var ended = configuration
                ended.end(bit)
                reached.insert(ended)
            }
            if !isDone { addSuccessors(of: configuration, to: &seen) }
            if seen.all.count > KeyHistory.configurationsMax { return nil }
        }
        return reached.all
    }

    /// Frees a slot, and removes it from all configurations.
    private mutating func forget(_ slot: Int) {
        var without = Distinct()
        for var configuration in configurations {
            configuration.end(1 << UInt128(slot))
            without.insert(configuration)
        }
        configurations = without.all
        free(slot)
    }

    private mutating func free(_ slot: Int) {
        let others = ~(1 << UInt128(slot)) as UInt128
        slots[slot] = nil
        open &= others
        reads &= others
        blind &= others
        optional &= others
    }

    /// Adds the configurations that result when one more open call takes effect.
    private func addSuccessors(of configuration: Configuration, to seen: inout Distinct) {
        let waiting = open & ~configuration.done
        // A read whose result matches the value changes nothing, so it can take effect now and no other order is
        // needed. If the value is unknown, the read determines it, so other orders must be tried too.
        for index in Bits(waiting & reads) {
            guard let next = effect(of: index, on: configuration) else { continue }
            seen.insert(next)
            guard configuration.isAny else { return }
        }
        for index in Bits(waiting & ~reads & (configuration.isFresh ? ~blind : .max)) {
            if let next = effect(of: index, on: configuration) { seen.insert(next) }
        }
    }

    private func effect(of index: Int, on configuration: Configuration) -> Configuration? {
        guard let slot = slots[index], var next = value(after: slot, on: configuration) else { return nil }
        let bit: UInt128 = 1 << UInt128(index)
        let isOptional = optional & bit != 0
        // A call that needn't take effect and changes nothing is of no use.
        if isOptional, next.value == configuration.value, next.isAny == configuration.isAny { return nil }
        next.done = configuration.done | bit
        next.unseen = configuration.unseen & ~bit
        next.isFresh = isOptional || blind & bit != 0
        if blind & bit != 0 { next.unseen |= open & blind & ~optional & ~next.done }
        return next
    }

    /// Returns a configuration with the key's value after a call; `nil` if the call's result is impossible.
    private func value(after slot: Slot, on configuration: Configuration) -> Configuration? {
        if configuration.isAny { return firstEffect(of: slot) }
        if case .write(.increment) = slot.request, let value = configuration.value, value.mayBeCutNumber {
            return firstEffect(of: slot)
        }
        var value = configuration.value
        let outcome: Outcome
        switch slot.request {
        case .write(let operation): (value, outcome) = operation.applied(to: value)
        case .get: outcome = value.map { .value($0) } ?? .notFound
        // A list reveals only whether this key exists.
        case .keys: return (value == nil) == (slot.result == .notFound) ? Configuration(value: value) : nil
        }
        if let result = slot.result, !result.agrees(with: ClientResult(outcome)) { return nil }
        return Configuration(value: value)
    }

    /// Returns the effect of a call on a key whose value is unknown. The call's result determines the value.
    private func firstEffect(of slot: Slot) -> Configuration? {
        guard case .write(let operation) = slot.request else {
            let isFound = slot.result != .notFound
            if case .keys = slot.request { return Configuration(isAny: isFound) }
            return Configuration(value: isFound ? slot.result?.detail : nil)
        }
        guard let result = slot.result, result != .mismatch(nil) else {
            switch operation {
            case .set, .delete:
                return slot.result == nil ? Configuration(value: operation.applied(to: nil).value) : nil
            case .increment, .compareAndSet, .setIfAbsent: return Configuration(isAny: true)
            }
        }
        for before in operation.valuesBefore(result) {
            let (value, outcome) = operation.applied(to: before)
            if ClientResult(outcome) == result { return Configuration(value: value) }
        }
        return nil
    }

    /// Removes configurations that allow nothing more than another one with the same value.
    private func undominated(_ all: [Configuration]) -> [Configuration] {
        guard all.count > 1 else { return all }
        var kept: [Bytes?: [Configuration]] = [:]
        for configuration in all.sorted(by: { $0.done.nonzeroBitCount < $1.done.nonzeroBitCount })
        where kept[configuration.value]?.contains(where: { allows($0, allThat: configuration) }) != true {
            kept[configuration.value, default: []].append(configuration)
        }
        return kept.values.flatMap { $0 }
    }

    /// Whether every future that is possible after `other` is possible after `one`, which has the same value.
    private func allows(_ one: Configuration, allThat other: Configuration) -> Bool {
        // An unseen call may count as done or not. An optional one that isn't done needn't be.
        let differs = (one.done ^ other.done | other.unseen) & ~one.unseen
        return one.isAny == other.isAny && differs & ~optional == 0 && one.done & ~other.done & optional == 0
    }
}

extension Request {
    /// Whether it is a write whose result doesn't depend on the old value.
    fileprivate var isBlind: Bool { if case .write(.set) = self { true } else { false } }
}

extension Operation {
    /// Returns candidates for the key's value before the operation returned `result`. If none of them leads to this
    /// result, no value does.
    fileprivate func valuesBefore(_ result: ClientResult) -> [Bytes?] {
        var values: [Bytes?] = [nil, [], result.detail]
        switch self {
        case .set, .setIfAbsent, .delete: break
        case .increment(_, let amount):
            if let sum = Int64(String(decoding: result.detail, as: UTF8.self)) {
                values.append(Bytes(String(sum &- amount).utf8))
            }
        case .compareAndSet(_, let old, _): values.append(old)
        }
        return values
    }
}

/// The positions of the set bits, the lowest first.
private struct Bits: Sequence, IteratorProtocol {
    private var rest: UInt128

    init(_ bits: UInt128) { rest = bits }

    mutating func next() -> Int? {
        guard rest != 0 else { return nil }
        defer { rest &= rest - 1 }
        return rest.trailingZeroBitCount
    }
}

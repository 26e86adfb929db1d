import DequeModule
import HashTreeCollections
import KeyValue

// Clients may ask for ever new names, so the audit forgets keys that don't exist.
//
// If the store was empty at first, that loses nothing: a key without a history doesn't exist. Otherwise such a key may have
// any value. The audit then remembers only the latest absent keys. Once it has forgotten one, a result that shows a value
// for a key without a history counts as unchecked.

/// The latest keys that were found absent in a store whose first contents are unknown.
struct AbsentKeys: Sendable {
    /// The oldest first. A key may exist by now.
    fileprivate var latest = Deque<Bytes>()
    fileprivate var bytes = 0
    fileprivate var hasForgotten = false

    fileprivate static let bytesMax = 2 << 20

    /// The approximate memory of a key with its history.
    fileprivate static func bytes(of key: Bytes) -> Int { 500 + key.count }
}

extension ClientAudit {
    /// Starts a call in the history of `key`. It will return `result`; `nil` if that is unknown.
    mutating func begin(_ call: ClientCall, on key: Bytes, result: ClientResult?) {
        if absentKeys.hasForgotten, keys[key] == nil, call.request.showsValue(with: result) { unchecked += 1 }
        keys[key, default: KeyAudit(isKnown: isStoreKnown)].begin(call.call, call.request, result: result)
    }

    /// Limits the memory for absent keys, after a call on `key` has ended.
    mutating func forgetIfAbsent(_ key: Bytes) {
        guard keys[key]?.isAbsent == true else { return }
        guard !isStoreKnown else { return keys[key] = nil }
        guard keys[key]?.isListedAsAbsent == false else { return }
        keys[key]?.isListedAsAbsent = true
        absentKeys.latest.append(key)
        absentKeys.bytes += AbsentKeys.bytes(of: key)
        while absentKeys.bytes > AbsentKeys.bytesMax, let oldest = absentKeys.latest.popFirst() {
            absentKeys.bytes -= AbsentKeys.bytes(of: oldest)
            keys[oldest]?.isListedAsAbsent = false
            guard keys[oldest]?.isAbsent == true else { continue }
            keys[oldest] = nil
            absentKeys.hasForgotten = true
        }
    }
}

extension Request {
    /// Whether this result may depend on a value that the key had before.
    fileprivate func showsValue(with result: ClientResult?) -> Bool {
        if case .write(.set) = self { return false }
        return result != .notFound
    }
}

import HashTreeCollections
import KeyValue

// A list of keys is checked as one read for each key, which reveals whether that key exists. Those reads must also
// happen at one moment. That is certain only if other calls have used at most one of the keys meanwhile.

extension ClientAudit {
    struct Listing: Sendable {
        let prefix: Bytes
        let keys: [Bytes]
        /// The keys of the calls that overlap the list.
        var busyKeys: Set<Bytes>
    }

    /// A list in a larger store stays unchecked, because the screen would wait for it.
    private static let listedStoreMax = 10_000

    mutating func beginListing(_ call: ClientCall, answer: ClientResult?, busyKeys: [Bytes]) {
        guard case .keys(let prefix, _, let page) = call.request, case .keys(let found)? = answer else { return }
        guard keys.count <= ClientAudit.listedStoreMax else { return unchecked += 1 }
        let listed = Set(found)
        // A page says nothing about the keys before and after it.
        let end = page?.isOverfull(with: found) == true ? found.last : nil
        let covered = keys.keys.filter { key in
            key.starts(with: prefix) && page?.after.lexicographicallyPrecedes(key) != false
                && end?.lexicographicallyPrecedes(key) != true
        }
        let all = listed.union(covered).sorted { $0.lexicographicallyPrecedes($1) }
        for key in all { begin(call, on: key, result: listed.contains(key) ? .ok : .notFound) }
        listings[call.call] = Listing(
            prefix: prefix, keys: all, busyKeys: Set(busyKeys.filter { $0.starts(with: prefix) }))
    }

    mutating func noteOverlap(on key: Bytes) {
        for (call, listing) in listings where key.starts(with: listing.prefix) && listing.busyKeys.count < 2 {
            listings[call]?.busyKeys.insert(key)
        }
    }

    mutating func endListing(_ call: ClientCall, sequence: UInt64) {
        guard let listing = listings.removeValue(forKey: call.call) else { return }
        var isDecided = listing.busyKeys.count < 2
        var wrongKey: Bytes?
        for key in listing.keys {
            let judgement = keys[key]?.end(call.call, isWeak: call.request.isWeakRead)
            forgetIfAbsent(key)
            if judgement == .undecided || broken.contains(key) {
                isDecided = false
            } else if judgement == .impossible {
                wrongKey = wrongKey ?? key
            }
        }
        guard !call.request.isWeakRead else { return checked += 1 }
        guard let wrongKey else { return isDecided ? (checked += 1) : (unchecked += 1) }
        find(
            "\(call.client) got a list of keys (call \(call.call)), but no order of the calls on \(Word.quoted(wrongKey)) allows it",
            sequence, call.call)
    }
}

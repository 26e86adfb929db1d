import KeyValue

/// A page of the list of all keys with a prefix, in ascending order.
struct KeyPage: Hashable, Sendable {
    var prefix: Bytes
    /// The first key that may be on the page.
    var start: Bytes

    /// The number of keys on a page.
    static let size = 100

    init(prefix: Bytes) { (self.prefix, start) = (prefix, GatewayCall.range(ofPrefix: prefix).start) }

    /// - Parameter limit: The maximum number of keys in the response.
    func call(_ mode: ReadMode, limit: Int = size) -> GatewayCall {
        let end = GatewayCall.range(ofPrefix: prefix).end
        let fields =
            #""key":"\#(base64(start))","range_end":"\#(base64(end))","keys_only":true,"limit":"\#(limit)""#
        return .range(fields, mode)
    }

    /// Returns the keys in the response, with a note if more follow, and the next page.
    func result(_ answer: GatewayAnswer) -> EtcdResult {
        let keys = answer.kvs?.map(\.key) ?? []
        let rest = Int(answer.count?.value ?? 0) - keys.count
        guard rest > 0, let last = keys.last else { return EtcdResult(result: .keys(keys)) }
        var next = self
        next.start = last + [0]
        let note = Bytes("…[\(rest) more: enter the same line again]".utf8)
        return EtcdResult(result: .keys(keys + [note]), nextPage: next)
    }
}

/// A list of keys that has yet to be searched for, in the store as it was when the read took effect.
///
/// In a large store the search takes long, so whoever drives a node does it beside the node's event loop: heartbeats and
/// writes don't wait for it.
package final class KeySearch: Hashable, Sendable {
    private let store: Store
    private let prefix: Bytes
    private let page: ListPage?

    package init(of prefix: Bytes, on page: ListPage?, in store: Store) {
        self.store = store
        self.prefix = prefix
        self.page = page
    }

    package var result: ClientResult {
        if let page { return .keys(store.keys(withPrefix: prefix, on: page)) }
        return store.keys(withPrefix: prefix).map { .keys($0) } ?? .refused(.tooMany)
    }

    package static func == (one: KeySearch, other: KeySearch) -> Bool {
        one.prefix == other.prefix && one.page == other.page && one.store == other.store
    }

    package func hash(into hasher: inout Hasher) { hasher.combine(prefix) }
}

extension Reply {
    /// The same reply after its search, if it needs one.
    package var complete: Reply {
        guard let search else { return self }
        var reply = self
        (reply.result, reply.search) = (search.result, nil)
        return reply
    }
}

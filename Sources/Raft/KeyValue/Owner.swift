/// The origin of a call or a fault. Saving, resetting and `undo` concern only what is the user's.
package enum Owner: Hashable, Sendable {
    /// The keys, the prompt, scripts, and clients that the user has invited, such as those over HTTP.
    case user
    /// The clients of a ``Load``.
    case traffic
    /// The random faults of `chaos on`.
    case chaos

    /// The owner of a client's calls. Commands can't use the names of a load's clients.
    package init(ofClient name: String) { self = Load.number(of: name) == nil ? .user : .traffic }

    /// The owner of a key in the store.
    package init(ofKey key: Bytes) { self = Load.writes(key) ? .traffic : .user }
}

extension ClientCall {
    package var owner: Owner { Owner(ofClient: client) }
}

extension ClientReturn {
    package var owner: Owner { Owner(ofClient: client) }
}

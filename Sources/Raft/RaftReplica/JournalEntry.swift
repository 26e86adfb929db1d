import KeyValue
import RaftCore
import RaftEvents

/// Something that a real cluster has done. From such entries, its state at any event can be rebuilt.
///
/// A turn is recorded together with its events, before its messages leave the node. So every prefix of the entries is
/// consistent: it has no effect without its cause.
package struct JournalEntry: Sendable {
    package enum Record: Sendable {
        /// A node that hasn't started yet.
        indirect case created(Replica)
        /// A node between two turns. Its earlier turns needn't be repeated any more.
        indirect case copy(Replica)
        case turn(NodeTurn)
        /// All earlier clients are gone. The names of later sessions have this suffix.
        case clientsBegan(sessionSuffix: String)
        indirect case client(ClientTurn)
        /// The cluster has planned its next orders. It keeps them itself.
        case plan
        /// Other events, such as a change of the clock, an HTTP call, or a message that a socket has refused.
        case events([Event.Kind], at: Instant)
        /// The end of the journal, because its reader was too far behind.
        case gap
    }

    /// The numbers of the record's events.
    package let events: Range<UInt64>
    package let record: Record
    /// The events that are left of it if their reader was behind; `nil` if none could be dropped.
    package let kept: [Event]?

    package init(_ record: Record, events: Range<UInt64>, kept: [Event]?) {
        self.record = record
        self.events = events
        self.kept = kept
    }

    /// The approximate memory that the entry takes, apart from a replica.
    package var bytes: Int {
        let own = 2 * MemoryLayout<JournalEntry>.stride + (kept?.count ?? 0) * Event.weightMin
        switch record {
        case .created, .copy, .clientsBegan, .plan, .gap: return own
        case .turn(let turn): return own + turn.bytes
        case .client(let turn): return turn.events.reduce(own + ClientTurn.bytes) { $0 + $1.weight }
        case .events(let events, _): return events.reduce(own) { $0 + $1.weight }
        }
    }
}

/// One action of a client.
package struct ClientTurn: Sendable {
    package enum Cause: Sendable {
        case call(ClientCall)
        case reply(RequestID)
        case deadline
    }

    package let cause: Cause
    /// The client afterwards.
    package let client: Client
    package let actions: [Client.Action]
    package let events: [Event.Kind]
    package let at: Instant

    /// The approximate memory of a turn, with the client's open call.
    fileprivate static let bytes = 800

    package init(_ cause: Cause, of client: Client, _ actions: [Client.Action], events: [Event.Kind], at: Instant) {
        self.cause = cause
        self.client = client
        self.actions = actions
        self.events = events
        self.at = at
    }
}

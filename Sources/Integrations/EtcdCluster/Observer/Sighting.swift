import KeyValue
import Platform
import RaftCore

/// An observation of the members, or the result of a client's call or of an order. Orders are the parts of a command.
enum Sighting: Sendable {
    /// The proxies saw messages, or links have changed.
    case messages([ProxyReport])
    /// A member's write-ahead log has new records.
    case log(NodeID, [WriteAheadLogRecord])
    /// A member reported its Raft state.
    case status(NodeID, RaftStatus, requestedAt: Instant)
    /// A member's store changed.
    case store(NodeID, [StoreChange])
    /// A member's process started, and listens to its clients on this port.
    case started(NodeID, port: Int)
    /// A member's process ended.
    case exited(NodeID, MemberExit)
    /// A client's call has ended.
    case answered(ClientReturn, revision: UInt64?)
    /// An order was carried out, or has failed. The second value is the change of a member that the order was to make.
    case done(EtcdFailure?, MemberTransition?)
}

/// A change of a member that an order makes, or has failed to make.
enum MemberTransition: Sendable {
    case started(NodeID)
    case joined(NodeID, attempt: Int)
    case left(NodeID)
}

/// Passes sightings from the threads that make them to the thread that converts them to events.
typealias SightingInbox = Inbox<(Sighting, at: Instant)>

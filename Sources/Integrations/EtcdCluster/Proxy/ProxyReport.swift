import ClusterTime
import RaftCore
import RaftEvents

/// An event of the proxies. They are reported in the order in which they happen.
enum ProxyReport: Sendable {
    /// A message came from a member, and was put on its link. It has a due time if it waits there, unless the link is
    /// held.
    case sent(WireMessage, due: Instant?)
    /// A message was written to the connection of the member that it is for.
    case delivered(MessageDelivered)
    /// A message will never arrive.
    case lost(MessageLost)
    /// A link was changed.
    case link(LinkState)
}

/// A message on the wire.
struct WireMessage: SwitchedMessage {
    /// The number that the screen shows.
    var number: UInt64
    var from: NodeID
    var to: NodeID
    var message: RaftMessage
    /// Its `raftpb.Message` as bytes.
    var bytes: [UInt8]
    /// The number of the original, if a command has made this copy.
    var copyOf: UInt64?
    /// True if no member sent the message: it carries out a command.
    var isInjected = false

    /// The data of a snapshot is read only once.
    var isRepeatable: Bool { message.type != .snapshot }
}

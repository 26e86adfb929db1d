import KeyValue
import Platform
import RaftEvents

/// An event, a result or an answer from the nodes' processes.
enum ProcessNews: Sendable {
    /// A ``NodeReader`` reports about the node at this index in the list of addresses.
    case stream(Int, StreamNews)
    /// A client's call has ended.
    case call(UInt64, ClientResult)
    /// A node has answered its part of a command. `refusal` is `nil` if it has carried it out.
    case order(Int, refusal: String?)
}

/// A report about a node's event stream.
enum StreamNews: Sendable {
    /// The event stream is open.
    case reached
    /// The node has emitted this event.
    case event(Event)
    /// The node is unreachable, for this reason.
    case lost(String)
    /// The node answers, but its events can't be read, for this reason.
    case refused(String)
    /// Events were dropped because the inbox was full. The reader reconnects.
    case skipped
}

/// Passes news from the event loops to the thread that uses ``WatchedCluster``. The number of waiting events is limited.
typealias NewsInbox = Inbox<ProcessNews>

extension NewsInbox {
    /// The maximum number of waiting events.
    static var roomMax: Int { 50_000 }

    /// Whether there is room for a new event stream, which begins with the node's state.
    var hasRoom: Bool { count < NewsInbox.roomMax / 2 }

    /// Adds events, if there is room for them. Returns whether there was.
    func put(events: [ProcessNews]) -> Bool {
        guard count + events.count <= NewsInbox.roomMax else { return false }
        put(contentsOf: events)
        return true
    }
}

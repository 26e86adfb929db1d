import RaftCore
import RaftEvents

/// A message between nodes that are processes of another program, as the switchboard needs it.
package protocol SwitchedMessage: Sendable {
    /// The number that the screen shows.
    var number: UInt64 { get set }
    /// The number of the original, if a command has made this copy.
    var copyOf: UInt64? { get set }
    var bytes: [UInt8] { get }
    /// Whether a command can double it.
    var isRepeatable: Bool { get }
}

/// The links between nodes that are processes of another program. Every message between them waits here for its link's
/// latency, and can be lost, held, dropped or doubled.
///
/// It is a value: the networks of etcd's members and of users' programs carry messages to it and from it.
package struct Switchboard<Message: SwitchedMessage>: Sendable {
    package typealias Route = ClusterState.LinkID

    private var links: [Route: SizedLink<Message>] = [:]
    private var untouched: SizedLink<Message>
    private var random: Generator
    private var lastNumber: UInt64 = 0

    /// - Parameters:
    ///   - latency: The time that a message takes.
    ///   - seed: The seed of latencies and lost messages.
    package init(latency: ClosedRange<Interval>, seed: UInt64) {
        (untouched, random) = (SizedLink(latency: latency), Generator(seed: seed))
    }

    /// Returns the number of a new message.
    package mutating func nextNumber() -> UInt64 {
        lastNumber += 1
        return lastNumber
    }

    /// The state of a link as events report it.
    package func state(of route: Route) -> LinkState {
        links[route, default: untouched].link.state(from: route.from, to: route.to)
    }

    /// Puts a message on its link. One that passes at once isn't stored.
    package mutating func put(
        _ message: Message, on route: Route, at now: Instant, isFrozen: Bool
    ) -> Link<Message>.Fate {
        links[route, default: untouched].put(message, at: now, isFrozen: isFrozen, random: &random)
    }

    /// Changes a link. Returns the messages that are lost by it.
    package mutating func apply(_ change: LinkChange, to route: Route, at now: Instant) -> [Message] {
        links[route, default: untouched].apply(change, at: now)
    }

    /// Delivers, drops or doubles messages that wait on a link.
    package mutating func handle(
        _ action: MessageAction, _ messages: LinkMessages, on route: Route
    ) -> SizedLink<Message>.Handled {
        var link = links[route, default: untouched]
        defer { links[route] = link }
        return link.handle(action, messages) { nextNumber() }
    }

    /// When the next message is to arrive, and on which link.
    private var next: (at: Instant, on: Route)? {
        links.lazy.compactMap { route, link in link.deadline.map { ($0, route) } }
            .min { ($0.0, $0.1.from, $0.1.to) < ($1.0, $1.1.from, $1.1.to) }
    }

    /// When the next message is to arrive.
    package var deadline: Instant? { next?.at }

    /// Removes the next message if it is due.
    package mutating func next(by now: Instant) -> (message: Message, route: Route)? {
        guard let next, next.at <= now else { return nil }
        return links[next.on]?.next(by: now).map { ($0, next.on) }
    }

    /// Removes the messages on some links.
    package mutating func clear(where isMeant: (Route) -> Bool) -> [(message: Message, route: Route)] {
        let routes = links.keys.filter(isMeant).sorted { ($0.from, $0.to) < ($1.from, $1.to) }
        return routes.flatMap { route in (links[route]?.clear() ?? []).map { ($0, route) } }
    }

    /// Replaces all links by new ones, without faults. Returns the messages that are lost by it.
    package mutating func reset(latency: ClosedRange<Interval>) -> [Message] {
        defer { (links, untouched) = ([:], SizedLink(latency: latency)) }
        return clear { _ in true }.map { $0.message }
    }
}

/// One direction between two processes. Messages wait here for the link's latency. Their number and size are limited.
package struct SizedLink<Message: SwitchedMessage>: Sendable {
    /// The link's faults, and its queue.
    package private(set) var link: Link<Message>
    private var waitingBytes = 0

    /// The most bytes that may wait. Messages beyond that are lost.
    package static var waitingBytesMax: Int { 64 << 20 }

    package init(latency: ClosedRange<Interval>) { link = Link(latency: latency) }

    /// Puts a message on the link. A message that passes at once isn't stored.
    package mutating func put(
        _ message: Message, at now: Instant, isFrozen: Bool, random: inout Generator
    ) -> Link<Message>.Fate {
        guard waitingBytes < Self.waitingBytesMax else { return .lost(.full) }
        let fate = link.put(message, number: message.number, at: now, isFrozen: isFrozen, random: &random)
        if case .waits = fate { waitingBytes += message.bytes.count }
        return fate
    }

    /// The time at which the first message is to arrive.
    var deadline: Instant? { link.deadline }

    /// Removes the first message if it is due.
    package mutating func next(by now: Instant) -> Message? { link.next(by: now).map { removed([$0]) }?.first }

    /// Changes the link. Returns the messages that are lost by it.
    mutating func apply(_ change: LinkChange, at now: Instant) -> [Message] { removed(link.apply(change, at: now)) }

    /// Removes all messages.
    package mutating func clear() -> [Message] { removed(link.clear()) }

    /// Messages that a command has delivered, dropped or doubled.
    package struct Handled: Sendable {
        package var delivered: [Message]
        package var lost: [Message]
        package var copies: [(message: Message, due: Instant?)]
    }

    /// Delivers, drops or doubles messages that wait.
    package mutating func handle(
        _ action: MessageAction, _ messages: LinkMessages, number: () -> UInt64
    ) -> Handled {
        let handled = link.handle(action, messages, number: number)
        var copies: [(message: Message, due: Instant?)] = []
        for copy in handled.copies {
            if copy.message.isRepeatable {
                waitingBytes += copy.message.bytes.count
                copies.append((SizedLink.message(of: copy), link.isHeld ? nil : copy.due))
            } else {
                _ = link.handle(.drop, .numbered(copy.number), number: number)
            }
        }
        return Handled(delivered: removed(handled.delivered), lost: removed(handled.lost), copies: copies)
    }

    private mutating func removed(_ waiting: [Link<Message>.Waiting]) -> [Message] {
        for one in waiting { waitingBytes -= one.message.bytes.count }
        return waiting.map(SizedLink.message)
    }

    /// The message under its own number: a copy has another than its original.
    private static func message(of waiting: Link<Message>.Waiting) -> Message {
        var message = waiting.message
        message.number = waiting.number
        message.copyOf = waiting.original
        return message
    }
}

import DequeModule
import RaftCore
import RaftEvents

/// One direction of a link between two nodes: a queue in front of the socket, in which each message waits until it is
/// due. After that, the real connection takes only microseconds. Real and simulated nodes use it, and so does the
/// ``Switchboard`` between the processes of other programs.
///
/// Messages stay in order, as over TCP: a message with a short delay waits for the one before it.
///
/// The functions that run for every message are inlinable, so that the compiler specializes them in other modules.
/// Without that, a simulation is a seventh slower. It specializes only what is public.
public struct Link<Message: Sendable>: Sendable {
    /// A message in the queue.
    public struct Waiting: Sendable {
        /// The message's number on the screen.
        public var number: UInt64
        public var message: Message
        /// When the message is to arrive. Ignored while the link is held.
        public var due: Instant
        /// The number of the original, if this is a copy.
        public internal(set) var original: UInt64?

        @inlinable init(number: UInt64, message: Message, due: Instant) {
            self.number = number
            self.message = message
            self.due = due
        }
    }

    /// Whether the link is cut, so it loses all messages.
    public internal(set) var isCut = false
    /// Whether messages wait until the link is released.
    public internal(set) var isHeld = false
    /// The range from which each message's delay is drawn.
    public internal(set) var latency: ClosedRange<Interval> = .zero ... .zero
    /// The probability that a message is lost, from 0 to 1.
    public internal(set) var loss = 0.0
    @usableFromInline var queue = Deque<Waiting>()
    @usableFromInline var lastDue = Instant.zero

    /// The most messages in the queue. New messages are lost while it is full, so that it can't grow without bound.
    @inlinable public static var waitingMax: Int { 65_536 }

    /// Creates an open link with this latency.
    package init(latency: ClosedRange<Interval> = .zero ... .zero) { self.latency = latency }

    /// The result of putting a message on the link.
    public enum Fate: Sendable {
        /// It is sent at once.
        case passes
        /// It waits until `due`; `nil` if the link is held.
        case waits(due: Instant?)
        /// It is lost.
        case lost(Loss)
    }

    public enum Loss: Sendable {
        case cut
        /// The link loses a share of its messages, and this one was drawn.
        case chance
        /// The queue is full.
        case full
    }

    /// Puts a message on the link. If the result is ``Fate/passes``, the caller sends it: the link doesn't store it.
    ///
    /// - Parameter isFrozen: Whether the clock is frozen, so messages without a delay have to wait, too.
    @inlinable public mutating func put(
        _ message: Message, number: UInt64, at now: Instant, isFrozen: Bool, random: inout Generator
    ) -> Fate {
        if isCut { return .lost(.cut) }
        if loss > 0, random.chance(loss) { return .lost(.chance) }
        let isInstant = latency.upperBound == .zero
        if isInstant, queue.isEmpty, !isFrozen, !isHeld { return .passes }
        guard queue.count < Link.waitingMax else { return .lost(.full) }
        let delay = isInstant ? .zero : random.interval(in: latency)
        lastDue = max(lastDue, now + delay)
        queue.append(Waiting(number: number, message: message, due: lastDue))
        return .waits(due: isHeld ? nil : lastDue)
    }

    /// When the first message in the queue is due; `nil` if the queue is empty or the link is held.
    @inlinable public var deadline: Instant? { isHeld ? nil : queue.first?.due }

    /// The first message in the queue.
    @inlinable public var first: Waiting? { queue.first }

    /// The number of messages in the queue.
    @inlinable public var count: Int { queue.count }

    /// Removes and returns the first message if it is due.
    @inlinable public mutating func next(by now: Instant) -> Waiting? {
        guard !isHeld, let first = queue.first, first.due <= now else { return nil }
        return queue.removeFirst()
    }

    /// Changes the link, and returns the messages that are lost by the change.
    package mutating func apply(_ change: LinkChange, at now: Instant) -> [Waiting] {
        switch change {
        case .cut:
            isCut = true
            return clear()
        case .heal: isCut = false
        case .latency(let range): setLatency(range, at: now)
        case .loss(let share): loss = share
        case .hold: isHeld = true
        case .release: release(at: now)
        }
        return []
    }

    /// Returns the link's state as events report it.
    package func state(from: NodeID, to: NodeID) -> LinkState {
        var state = LinkState(from: from, to: to)
        state.isCut = isCut
        (state.latencyMin, state.latencyMax) = (latency.lowerBound, latency.upperBound)
        state.loss = loss
        state.isHeld = isHeld
        return state
    }

    /// Sets the latency. Messages that are already in the queue wait at most the new upper bound from now on.
    private mutating func setLatency(_ range: ClosedRange<Interval>, at now: Instant) {
        latency = range
        let latest = now + range.upperBound
        for index in queue.indices { queue[index].due = min(queue[index].due, latest) }
        lastDue = min(lastDue, latest)
    }

    /// Releases the link: all messages in the queue are due now, in order.
    private mutating func release(at now: Instant) {
        isHeld = false
        for index in queue.indices { queue[index].due = min(queue[index].due, now) }
        lastDue = min(lastDue, now)
    }

    // MARK: - Manual actions

    /// The result of an action on messages in the queue.
    package struct Handled: Sendable {
        /// The messages to deliver now.
        package var delivered: [Waiting] = []
        /// The dropped messages.
        package var lost: [Waiting] = []
        /// The copies that were added to the queue.
        package var copies: [Waiting] = []
    }

    /// Delivers, drops or duplicates messages in the queue.
    ///
    /// - Parameter number: Returns a new message number, for a copy.
    package mutating func handle(_ action: MessageAction, _ messages: LinkMessages, number: () -> UInt64) -> Handled {
        switch action {
        case .deliver: Handled(delivered: take(messages))
        case .drop: Handled(lost: take(messages))
        case .duplicate: Handled(copies: duplicate(messages, number: number))
        }
    }

    /// Returns a message that has just left to the head of the queue.
    package mutating func putBack(_ message: Message, number: UInt64, at now: Instant) {
        queue.prepend(Waiting(number: number, message: message, due: now))
    }

    /// Removes the selected messages from the queue and returns them.
    private mutating func take(_ messages: LinkMessages) -> [Waiting] {
        switch messages {
        case .numbered(let number):
            guard let index = queue.firstIndex(where: { $0.number == number }) else { return [] }
            return [queue.remove(at: index)]
        case .oldest(let count):
            defer { queue.removeFirst(min(count, queue.count)) }
            return Array(queue.prefix(count))
        }
    }

    /// Duplicates the selected messages while there is room, and returns the copies. Each copy has its own number and
    /// directly follows its original.
    private mutating func duplicate(_ messages: LinkMessages, number: () -> UInt64) -> [Waiting] {
        var copies: [Waiting] = []
        var doubled = Deque<Waiting>()
        for (index, waiting) in queue.enumerated() {
            doubled.append(waiting)
            let isMeant =
                switch messages {
                case .numbered(let number): waiting.number == number
                case .oldest(let count): index < count
                }
            guard isMeant, queue.count + copies.count < Link.waitingMax else { continue }
            var copy = waiting
            copy.original = waiting.original ?? waiting.number
            copy.number = number()
            doubled.append(copy)
            copies.append(copy)
        }
        queue = doubled
        return copies
    }

    /// Removes all messages from the queue and returns them.
    package mutating func clear() -> [Waiting] {
        // Later messages don't wait for the removed ones.
        lastDue = .zero
        guard !queue.isEmpty else { return [] }
        defer { queue.removeAll() }
        return Array(queue)
    }
}

extension Link.Waiting where Message == RaftCore.Message {
    /// Returns the event that reports this message, which is a copy.
    package func event(isHeld: Bool) -> MessageSent {
        MessageSent(number: number, message: message, due: isHeld ? nil : due, copyOf: original)
    }
}

extension Link.Loss {
    /// The reason, as events report it.
    package var reason: MessageLost.Reason {
        switch self {
        case .cut: .cut
        case .chance: .chance
        case .full: .full
        }
    }
}

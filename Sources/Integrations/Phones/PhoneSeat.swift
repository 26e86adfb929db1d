/// A node's seat: its disk, its memory, and the messages between it and the phone that runs it.
///
/// The phone works in turns. It gets inputs, and returns their messages with the node's new state. A turn counts whole
/// or not at all, so a reloaded page or another phone continues exactly where the last turn ended.
struct PhoneSeat: Sendable {
    /// The cookie of the browser that has taken the seat.
    private(set) var holder: String?
    private(set) var isRunning = false
    /// True while a command has paused the node.
    var isPaused = false
    private(set) var state = PhoneState()
    /// The disk that was wiped last.
    private var wiped = PhoneState()
    private var inbox: [String] = []
    private var outbox: [String] = []
    /// The number of the present turn; `nil` if no phone has one.
    private var ticket: Int?
    /// The number of inputs in the present turn; `nil` until the phone has got them.
    private var handedCount: Int?
    private var needsState = true
    private var lastSeen: ContinuousClock.Instant?

    /// A phone that is silent for this long is away. It asks at least three times in this time.
    static let timeout = Duration.seconds(1)
    private static let (inboxMax, inputsMax, outboxMax) = (1_000, 32, 1_000)

    func isPresent(at now: ContinuousClock.Instant) -> Bool { lastSeen.map { now - $0 < PhoneSeat.timeout } ?? false }

    mutating func give(to browser: String?) {
        holder = browser
        leave()
    }

    /// Ends the present turn without a result.
    mutating func leave() { (ticket, lastSeen) = (nil, nil) }

    // MARK: - The cluster's side

    /// Starts the node from its disk. Returns whether the disk has anything.
    mutating func start() -> Bool {
        stop(wipes: false)
        isRunning = true
        return state.hardState != nil
    }

    mutating func stop(wipes: Bool) {
        (isRunning, isPaused, state.memory, inbox, outbox, ticket) = (false, false, nil, [], [], nil)
        if wipes { (wiped, state) = (state, PhoneState()) }
    }

    mutating func unwipe() { (state, ticket) = (wiped, nil) }

    /// Adds an input. Returns false if the node doesn't run, or too many wait.
    mutating func write(_ line: String) -> Bool {
        guard isRunning, inbox.count < PhoneSeat.inboxMax else { return false }
        inbox.append(line)
        return true
    }

    mutating func takeMessages() -> [String] {
        defer { outbox = [] }
        return outbox
    }

    // MARK: - The phone's side

    /// Ends the present turn with the phone's result, or without any if the result is of another turn.
    ///
    /// - Parameter next: The number of the next turn.
    mutating func finish(with result: TurnResult, next: Int, at now: ContinuousClock.Instant) throws(SeatError) {
        needsState = true
        if let handedCount, let ticket, result.ticket == ticket {
            if let changes = result.changes, isRunning {
                guard outbox.count + changes.messages.count <= PhoneSeat.outboxMax else { throw .beyondLimits }
                try state.apply(changes)
                outbox += changes.messages
            }
            if result.changes != nil { inbox.removeFirst(min(handedCount, inbox.count)) }
            needsState = false
        }
        (ticket, handedCount, lastSeen) = (next, nil, now)
    }

    /// Returns the turn with this number; `nil` if nothing is new, unless `isDue`.
    mutating func turn(_ number: Int, isDue: Bool, at now: ContinuousClock.Instant) throws(SeatError) -> PhoneTurn? {
        // A crash has ended the turn while the phone waited, or a later request of the phone has.
        guard ticket == number else { throw .outdated }
        let inputs = isPaused ? [] : Array(inbox.prefix(PhoneSeat.inputsMax))
        guard isDue || needsState || !inputs.isEmpty else { return nil }
        (handedCount, lastSeen) = (inputs.count, now)
        let status = !isRunning ? "down" : isPaused ? "paused" : "running"
        return PhoneTurn(ticket: number, status: status, state: needsState ? state : nil, inputs: inputs)
    }
}

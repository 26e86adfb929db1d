import Basics
import Canvas
import NIOCore
import Phones
import Synchronization

/// The state that the dashboard and the audience's pages share: screens, votes, and calls that wait for the cluster.
package final class Audience: Sendable {
    /// The content of a page: the lecturer's screen in cells, or the scene.
    enum View {
        case screen
        case stage
    }

    /// Returns the JSON of each part of the scene. It is called only for the scenes that are sent.
    package typealias SceneSource = @Sendable () -> [String: String]

    /// An event for a page that replaces the one before: the question, the permissions, the caption, or a heartbeat.
    private enum Event: CaseIterable {
        case poll
        case play
        case caption
        case lectern
        case seats
        case heartbeat
    }

    /// An open page, and what it hasn't received yet.
    private struct Reader {
        var seat: AudienceState.Seat
        var view: View
        /// The IP address of the browser.
        var address: String
        var wake: AsyncStream<Void>.Continuation
        /// The version of the screen that the page has received; 0 for none.
        var frame = 0
        var unsent = Set(Event.allCases)
    }

    private struct State {
        var room = AudienceState()
        var caption = ""
        var lectern = LecturerPhone()

        /// The browsers that show the page, without the lecturer's.
        var students: Set<AudienceState.Seat> { Set(readers.values.map(\.seat).filter { $0 != lectern.seat }) }

        /// The browsers that are nodes, as the pages know them.
        var holders: [AudienceState.Seat?] = []
        /// The IP addresses from which pages were opened; at most ``readersMax``.
        var addresses: Set<String> = []
        /// The latest screens that weren't compared with the sent ones yet.
        var drawn: (screen: Canvas, stage: SceneSource)?
        /// Signals that ``drawn`` has new screens.
        var hasDrawn: AsyncStream<Void>.Continuation?
        var screen = ScreenFeed()
        var stage = SceneFeed()
        var readers: [Int: Reader] = [:]
        var lastReader = 0
        var calls: [AudienceCall] = []
        /// The calls that wait for the cluster, each with its seat (the browser that made it).
        var waiting: [Int: (seat: AudienceState.Seat, continuation: CheckedContinuation<String, Never>)] = [:]
        /// The time of each seat's last call.
        var lastCalls: [AudienceState.Seat: ContinuousClock.Instant] = [:]
        var lastCall = 0

        func wakeAll() { for reader in readers.values { reader.wake.yield() } }

        /// Marks events as unsent, for the pages in one browser or for all pages.
        mutating func renew(_ events: Event..., for seat: AudienceState.Seat? = nil) {
            for id in readers.keys where seat == nil || readers[id]?.seat == seat {
                readers[id]?.unsent.formUnion(events)
                readers[id]?.wake.yield()
            }
        }

        /// Throws unless the browser has an open page, because cookies can be forged.
        func checkSeat(_ seat: AudienceState.Seat) throws(AudienceRefusal) {
            guard readers.values.contains(where: { $0.seat == seat }) else { throw AudienceRefusal("Reload the page.") }
        }
    }

    private let state = Mutex(State())
    /// Called when a page is opened or closed, and for each vote and call.
    private let onChange: @Sendable () -> Void

    /// The maximum number of open pages. One IP address can have half of them: a whole class may share one address, but
    /// one laptop must not block all others.
    static let readersMax = 1_000
    /// The maximum number of calls that wait for the cluster.
    private static let callsMax = 100
    private static let callPause = Duration.seconds(1)
    private static let replyTimeout = Duration.seconds(10)

    package let ownCluster: OwnCluster?

    let seats: PhoneSeats

    package init(
        ownCluster: OwnCluster? = nil, seats: PhoneSeats = PhoneSeats(), onChange: @escaping @Sendable () -> Void
    ) {
        (self.ownCluster, self.seats, self.onChange) = (ownCluster, seats, onChange)
    }

    // MARK: - The lecturer's side

    /// The question with its votes, the audience's permissions, and the number of browsers that show the page or have
    /// voted on the question.
    package var room: (room: AudienceState, present: Int) {
        state.withLock { state in
            let voters = state.room.poll.map { Set($0.votes.keys) } ?? []
            return (state.room, voters.union(state.students).count)
        }
    }

    /// Whether any page is open.
    package var hasReaders: Bool { state.withLock { !$0.readers.isEmpty } }

    /// Changes the state of the audience's web page, and sends it to all browsers that have the page open.
    package func update(_ change: (inout AudienceState) -> Void) {
        state.withLock { state in
            change(&state.room)
            state.renew(.poll, .play)
        }
    }

    /// Makes the open question an election among the browsers that are present.
    package func beginElection(isSplit: Bool) {
        state.withLock { state in
            state.room.beginElection(among: state.students, isSplit: isSplit)
            state.renew(.poll)
        }
    }

    /// Sends the seats of the nodes to the pages, if they have changed.
    package func followSeats() {
        state.withLock { state in
            let holders = seats.holders
            guard holders != state.holders else { return }
            state.holders = holders
            state.renew(.seats)
        }
    }

    /// The IP addresses from which pages were opened.
    package var addresses: Set<String> { state.withLock { $0.addresses } }

    /// Makes the browser with this code the lecturer's; `nil` for none. Returns false if no browser has it.
    package func confirmLectern(_ code: String?) -> Bool {
        state.withLock { state in
            defer { state.renew(.lectern) }
            return state.lectern.confirm(code)
        }
    }

    /// Sets the view for the lecturer's phone.
    package func show(_ view: LecturerPhoneView) {
        state.withLock { state in
            guard view != state.lectern.view else { return }
            state.lectern.view = view
            if let seat = state.lectern.seat { state.renew(.lectern, for: seat) }
        }
    }

    /// Removes and returns the presses of Page Down (`true`) and Page Up on the lecturer's phone.
    package func takePresses() -> [Bool] { state.withLock { $0.lectern.takePresses() } }

    /// Sets the lecturer's screen, and the scene for phones. Both are sent with the next frame.
    package func show(screen: Canvas, stage: @escaping SceneSource, caption: String) {
        state.withLock { state in
            state.drawn = (screen, stage)
            state.hasDrawn?.yield()
            guard caption != state.caption else { return }
            state.caption = caption
            state.renew(.caption)
        }
    }

    /// Signals new screens to send. Only the latest of these streams does.
    func frames() -> AsyncStream<Void> {
        let (frames, hasDrawn) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        hasDrawn.yield()
        state.withLock { $0.hasDrawn = hasDrawn }
        return frames
    }

    /// Removes and returns the audience's new calls.
    package func takeCalls() -> [AudienceCall] {
        state.withLock { state in
            defer { state.calls = [] }
            return state.calls
        }
    }

    /// Sends the result of a call to the page that made it.
    package func answer(_ call: Int, _ result: String) {
        state.withLock { $0.waiting.removeValue(forKey: call) }?.continuation.resume(returning: result)
    }

    // MARK: - The pages' side

    /// Compares the latest screens with those that were sent, and wakes the pages if anything changed. Called a few
    /// times a second.
    func sendFrames() {
        guard let drawn = state.withLock({ $0.drawn.take() }) else { return }
        let parts = drawn.stage()
        state.withLock { state in
            let changes = [state.screen.show(drawn.screen), state.stage.show(parts)]
            if changes.contains(true) { state.wakeAll() }
        }
    }

    /// Sends a heartbeat to all pages, which shows them that the connection works.
    func beat() { state.withLock { $0.renew(.heartbeat) } }

    /// Registers a page. Returns its number, and a stream that signals new events for it; `nil` if too many pages are
    /// open.
    func open(seat: AudienceState.Seat, view: View, from address: String) -> (id: Int, signals: AsyncStream<Void>)? {
        let (signals, wake) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        let id = state.withLock { state -> Int? in
            let neighbours = state.readers.values.count { $0.address == address }
            guard state.readers.count < Audience.readersMax, neighbours < Audience.readersMax / 2 else { return nil }
            state.lastReader += 1
            if state.addresses.count < Audience.readersMax { state.addresses.insert(address) }
            state.readers[state.lastReader] = Reader(seat: seat, view: view, address: address, wake: wake)
            return state.lastReader
        }
        guard let id else { return nil }
        wake.yield()
        onChange()
        return (id, signals)
    }

    /// Removes a page.
    func close(_ id: Int) {
        let reader = state.withLock { $0.readers.removeValue(forKey: id) }
        guard let reader else { return }
        reader.wake.finish()
        onChange()
    }

    /// Closes all pages.
    func end() {
        for id in state.withLock({ Array($0.readers.keys) }) { close(id) }
    }

    /// Returns the events that a page hasn't received yet, and records that it has received them.
    func news(for id: Int) throws -> [ByteBuffer] {
        try state.withLock { state in
            guard var reader = state.readers[id] else { return [] }
            var news: [ByteBuffer] = []
            let isStage = reader.view == .stage
            let version = isStage ? state.stage.version : state.screen.version
            if version > reader.frame {
                news.append(
                    isStage ? state.stage.text(since: reader.frame) : try state.screen.text(since: reader.frame))
                reader.frame = version
            }
            for event in Event.allCases where reader.unsent.contains(event) {
                switch event {
                case .poll: news.append(try AudienceEvent.text("poll", PollForm(state.room, reader.seat)))
                case .play: news.append(try AudienceEvent.text("play", state.room.play))
                case .caption: news.append(try AudienceEvent.text("caption", ["text": state.caption]))
                case .lectern:
                    let view = state.lectern.seat == reader.seat ? ["view": state.lectern.view] : [:]
                    news.append(try AudienceEvent.text("lectern", view))
                case .seats:
                    let mine = state.holders.firstIndex(of: reader.seat).map { $0 + 1 }
                    news.append(
                        try AudienceEvent.text("seats", ["free": state.holders.count { $0 == nil }, "mine": mine]))
                case .heartbeat: news.append(AudienceEvent.heartbeat)
                }
            }
            reader.unsent = []
            state.readers[id] = reader
            return news
        }
    }

    /// Counts a vote, and sends it to all pages in the same browser.
    func vote(_ form: VoteForm, from seat: AudienceState.Seat) throws {
        try state.withLock { state in
            try state.checkSeat(seat)
            try state.room.vote(form.choice, for: form.id, round: form.round, from: seat)
            state.renew(.poll, for: seat)
        }
        onChange()
    }

    /// Makes a browser a node, if a seat is free.
    func takeSeat(by browser: AudienceState.Seat) throws {
        try state.withLock { try $0.checkSeat(browser) }
        try seats.take(by: browser)
        followSeats()
        onChange()
    }

    /// Turns a page for the lecturer's phone. Without a direction, returns the browser's code.
    func useLectern(isForward: Bool?, from seat: AudienceState.Seat) throws -> String? {
        defer { onChange() }
        return try state.withLock { state in
            try state.checkSeat(seat)
            guard let isForward else {
                return state.lectern.code(for: seat, among: Set(state.readers.values.map(\.seat)))
            }
            try state.lectern.press(isForward: isForward, from: seat)
            return nil
        }
    }

    /// Forwards a call to the lecturer's program, and waits for the result. After ``replyTimeout``, returns a sentence
    /// about the delay instead.
    func call(_ form: AudienceCall.Form, from seat: AudienceState.Seat) async throws -> String {
        let id = try state.withLock { state in
            try state.checkSeat(seat)
            try state.room.check(form)
            let now = ContinuousClock.now
            if let last = state.lastCalls[seat], now - last < Audience.callPause {
                throw AudienceRefusal("One call a second.")
            }
            guard !state.waiting.values.contains(where: { $0.seat == seat }) else {
                throw AudienceRefusal("One call at a time.")
            }
            guard state.waiting.count < Audience.callsMax else {
                throw AudienceRefusal("The cluster has too much to do.")
            }
            if state.lastCalls.count > Audience.readersMax { state.lastCalls = [:] }
            state.lastCalls[seat] = now
            state.lastCall += 1
            return state.lastCall
        }
        let timeout = Task {
            try await Task.sleep(for: Audience.replyTimeout)
            answer(id, "no answer yet; a write may still be done")
        }
        defer { timeout.cancel() }
        return await withCheckedContinuation { continuation in
            state.withLock { state in
                state.waiting[id] = (seat, continuation)
                state.calls.append(AudienceCall(id: id, seat: seat, form: form))
            }
            onChange()
        }
    }
}

/// A read or write that an audience's page sends to the cluster.
package struct AudienceCall: Sendable {
    /// The request's body.
    struct Form: Codable, Sendable {
        var op: String
        var key: String
        var value: String?
        var node: Int?
    }

    package let id: Int
    let seat: AudienceState.Seat
    let form: Form

    package var key: String { form.key }
    /// The value to write; `nil` for a read.
    package var value: String? { form.op == "set" ? form.value : nil }
    /// The node to ask; `nil` for the leader.
    package var node: Int? { form.node }
    /// A short name for the browser, the same for all its calls. It has no vowels, so that it is never a word, and doesn't
    /// show the browser's cookie.
    package var client: String {
        let letters = Array("bcdfghjkmnpqrstvwxz23456789")
        var hash = FNV1a.hash(seat)
        let name = (0..<4).map { _ in
            defer { hash /= UInt64(letters.count) }
            return letters[Int(hash % UInt64(letters.count))]
        }
        return "seat-" + String(name)
    }
}

/// A vote as a page sends it.
struct VoteForm: Codable, Sendable {
    var id: Int
    var round: Int
    var choice: Int
}

/// The question in the form that a page receives.
private struct PollForm: Encodable {
    var id: Int?
    var round: Int?
    var question: String?
    var choices: [String]?
    var isOpen = false
    var endsIn: Int?
    var mine: Int?
    var answer: Int?
    var votes: [Int]?
    var asker: Int?

    init(_ room: AudienceState, _ seat: AudienceState.Seat) {
        guard let poll = room.poll else { return }
        (id, round, question, choices, isOpen) = (poll.id, poll.round, poll.question, poll.choices, poll.isOpen)
        endsIn = poll.end.map { max(0, Int((ContinuousClock.now.duration(to: $0) / .seconds(1)).rounded(.up))) }
        (mine, answer, votes) = (poll.votes[seat], poll.answer, poll.isRevealed ? poll.counts : nil)
        asker = poll.askers.map { $0[seat] ?? 0 }
    }
}

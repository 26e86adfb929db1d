import ClusterControl
import RaftCore
import RaftEvents

/// The state of a presentation: what the audience has seen, and how fast the clock runs.
///
/// The clock stands still while the presenter speaks. In between it slows down for events that the audience should see:
/// an election, a new entry, a log repair.
package struct Performance: Sendable {
    /// The clock's rate while a step is played; `nil` if the presentation doesn't control the clock.
    package var pace: Double?
    /// The sentences and questions shown so far.
    package private(set) var slides: [Slide] = []
    /// Whether the clock slows down for events worth seeing. Not for etcd: its processes would run in short bursts,
    /// which shows less, and its timeouts are long enough to follow.
    let slowsDown: Bool
    /// The first step (a slide, and what follows it) that waits for the presenter. Earlier steps are replayed fast.
    let firstStep: Int
    /// The leader at the end of each `wait` line, by the number of statements up to that line. The same nodes win when
    /// the script is replayed.
    package internal(set) var leaders: [Int: NodeID]
    /// The audience's choice of a command, by the number of the step. The same commands run when the script is replayed.
    package var choices: [Int: Int] = [:]
    /// The rate of the script's last `speed` command. The next slide resets it.
    var wantedSpeed: Double?
    /// Whether the presenter wants to see the end of this step at once.
    package var isHurried = false
    /// End of the current slow motion.
    private(set) var closeUntil = Instant.zero
    /// Whether a leader was elected since the script began.
    private var hasLeader = false
    /// The rate that the presentation has set last; `nil` if it must set the rate again.
    var orderedRate: Double?
    /// The nodes whose timers are held so that the same node wins again.
    var heldTimers: [NodeReference] = []

    /// The default pace, at which messages and timers can be followed by eye.
    package static let defaultPace = 0.1
    /// How much slower the clock runs in slow motion.
    static let closeFactor = 10.0
    /// Duration of slow motion after an event. The next event follows within the longest latency of a message.
    static let closeTime = Interval.milliseconds(30)

    /// A presentation that waits for the presenter from `firstStep` on, counted from 1.
    package init(pace: Double?, slowsDown: Bool = true, from firstStep: Int = 1, leaders: [Int: NodeID] = [:]) {
        self.pace = pace
        self.slowsDown = slowsDown
        self.firstStep = firstStep
        self.leaders = leaders
    }

    /// Whether the steps before ``firstStep`` are replayed, or the cluster is prepared for the first one.
    package var isRehearsing: Bool { slides.count < firstStep }

    mutating func show(_ slide: Slide) {
        wantedSpeed = nil
        isHurried = false
        slides.append(slide)
    }

    /// Begins the next step, and ends the slow motion of the last one.
    mutating func beginStep() { closeUntil = .zero }

    /// Shows the answer to a question. Returns false if there is none to show.
    mutating func answer() -> Bool {
        guard case .question(var question, isAnswered: false)? = slides.last else { return false }
        if !question.commands.isEmpty { question.answer = choices[slides.count] ?? 1 }
        slides[slides.count - 1] = .question(question, isAnswered: true)
        return true
    }

    /// Starts slow motion if the event is worth seeing.
    mutating func apply(_ event: Event) {
        guard case .node(_, _, .raft(let observation)) = event.kind, observation.isTurningPoint else { return }
        closeUntil = max(closeUntil, event.at + Performance.closeTime)
        if case .roleChanged(let change) = observation, change.role == .leader { hasLeader = true }
    }

    /// The clock's rate between two slides; `nil` if the presentation doesn't control the clock.
    ///
    /// - Parameter isSilent: Whether the script has no slides. The clock then runs fast until the first leader is
    ///   elected.
    func rate(at now: Instant, isSilent: Bool) -> Double? {
        guard let pace else { return nil }
        guard slowsDown else { return isHurried ? 1 : min(pace, 1) }
        let speeds = Command.speeds
        if isHurried || (isSilent ? !hasLeader : isRehearsing) { return speeds.upperBound }
        let ownRate = now < closeUntil ? pace / Performance.closeFactor : pace
        let rate = wantedSpeed.map { $0 * pace / Performance.defaultPace } ?? ownRate
        return min(max(rate, speeds.lowerBound), speeds.upperBound)
    }
}

extension Observation {
    /// Whether the event is part of an election, a commit or a log repair.
    fileprivate var isTurningPoint: Bool {
        switch self {
        case .roleChanged, .voteCast, .voteCounted, .truncated, .appendRejected, .committed: true
        case .appended(let appended): !appended.entries.isEmpty
        default: false
        }
    }
}

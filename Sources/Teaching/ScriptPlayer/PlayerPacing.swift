import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import Script

/// The state of a script with a presenter: what the audience has seen, and how fast the clock runs.
///
/// The clock stands still while the presenter speaks. In between it runs at the pace, which the screen slows down
/// further for what the audience should see, unless the script has set a speed.
package struct PlayerPacing: Sendable {
    /// The clock's rate while a step is played; `nil` if the lesson doesn't control the clock.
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
    /// The time after which the script's clients give up.
    package var callTimeout: Interval = Client.callTimeout
    /// Whether a leader was elected since the script began.
    private var hasLeader = false
    /// The rate that the lesson has set last; `nil` if it must set the rate again.
    var orderedRate: Double?
    /// The nodes whose timers are held so that the same node wins again.
    var heldTimers: [NodeReference] = []

    /// The default pace, at which messages and timers can be followed by eye.
    package static let defaultPace = 0.1

    /// Waits for the presenter from `firstStep` on, counted from 1.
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

    /// Shows the answer to a question. Returns false if there is none to show.
    mutating func answer() -> Bool {
        guard case .question(var question, isAnswered: false)? = slides.last else { return false }
        if !question.commands.isEmpty { question.answer = choices[slides.count] ?? 1 }
        slides[slides.count - 1] = .question(question, isAnswered: true)
        return true
    }

    mutating func apply(_ event: Event) {
        if case .node(_, _, .raft(.roleChanged(let change))) = event.kind, change.role == .leader { hasLeader = true }
    }

    /// Whether the screen may slow the clock down.
    func allowsSlowMotion(isSilent: Bool) -> Bool { slowsDown && wantedSpeed == nil && !isFast(isSilent: isSilent) }

    private func isFast(isSilent: Bool) -> Bool { isHurried || (isSilent ? !hasLeader : isRehearsing) }

    /// The clock's rate between two slides; `nil` if the lesson doesn't control the clock.
    ///
    /// - Parameter isSilent: Whether the script has no slides. The clock then runs fast until the first leader is
    ///   elected.
    func rate(isSilent: Bool) -> Double? {
        guard let pace else { return nil }
        guard slowsDown else { return isHurried ? 1 : min(pace, 1) }
        let speeds = Command.speeds
        if isFast(isSilent: isSilent) { return speeds.upperBound }
        let rate = wantedSpeed.map { $0 * pace / PlayerPacing.defaultPace } ?? pace
        return min(max(rate, speeds.lowerBound), speeds.upperBound)
    }
}

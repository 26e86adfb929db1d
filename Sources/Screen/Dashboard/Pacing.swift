import ClusterControl
import Picture
import RaftAudit
import RaftCore
import RaftEvents
import Script

// The automatic pace on this screen: when it applies, and how it is shown.

extension Model {
    /// Updates the subtitle and ``slowdown``. Call this after events and keys, and at ``paceDeadline``.
    ///
    /// - Parameter time: The real time in nanoseconds.
    /// - Returns: Whether the screen has changed.
    package mutating func keepPace(at time: Int64) -> Bool {
        let before = (pace.subtitle, pace.slowdown)
        var context = Picture.Context(now: presentNow)
        context.findings = audit.findings
        context.staleReads = staleReads.map { $0.call }
        context.plannedSide = plannedSide
        var circumstances = Pace.Circumstances(control: paceControl)
        circumstances.isStaged = isStaged
        if case .prompt(let prompt) = mode { circumstances.isTyping = !prompt.line.text.isEmpty }
        pace.advance(to: Instant(nanoseconds: time), present, chronicle.recent, context, circumstances)
        return before != (pace.subtitle, pace.slowdown)
    }

    /// The number by which the cluster must divide its clock's rate.
    package var slowdown: Int { pace.slowdown }

    /// The real time at which ``keepPace(at:)`` is due, in nanoseconds; `nil` if only an event or a key makes it so.
    package var paceDeadline: Int64? { pace.deadline?.nanoseconds }

    /// True until a lesson's last step. A lesson has slow motion at any speed.
    var isInLesson: Bool { lecture.map { !$0.isSilent && $0.ending == nil } ?? false }

    /// True while a lesson gives the commands, and has its own words for them.
    private var isStaged: Bool { lecture.map { !$0.isSilent && !$0.isDisturbed } ?? false }

    private var paceControl: Pace.Control {
        guard paceRefusal == nil, slowsTo == nil else { return .none }
        if let lecture, lecture.ending == nil, !lecture.allowsSlowMotion { return .none }
        guard isInLesson || hasAutomaticPace && speed < 1 else { return .none }
        let isSentenceShown =
            display.hasSentence && lecture?.isSilent != false && past == nil && lens == nil && !needsCells
        return isSentenceShown && speed <= Performance.defaultPace ? .waits : .slows
    }

    /// Why this cluster has no automatic pace; `nil` if it can have one.
    private var paceRefusal: String? {
        present.isForeign
            ? "only raft-tui's own nodes have an automatic pace: give a rate, such as speed 1/3" : limits[.clock]
    }

    /// The sentence of the moving picture; `nil` while the screen shows the past, or a step of a lesson.
    var subtitle: Picture.Claim? { past == nil && (!isStaged || lecture?.isWorking == true) ? pace.subtitle : nil }

    /// Seconds of the cluster's time in a second of real time, with slow motion.
    var actualRate: Double { clusterState.rate / Double(pace.slowdown) }

    /// The running clock in the first line: `AUTO 1/60×`, `LIVE 1×`.
    var rateText: String {
        let source = paceControl == .none ? (isReplay ? "REPLAY" : "LIVE") : isReplay ? "REPLAY AUTO" : "AUTO"
        guard pace.slowdown > 1 else { return "\(source) \(RateText.text(of: actualRate))×" }
        let rounded = actualRate < 0.5 ? 1 / (1 / actualRate).rounded() : (actualRate * 10).rounded() / 10
        return pace.isWaiting ? "\(source) waits" : "\(source) \(RateText.text(of: rounded))×"
    }

    /// The speed that the user has chosen: `auto 1/10`, `2`.
    package var speedText: String { (hasAutomaticPace && speed < 1 ? "auto " : "") + RateText.text(of: speed) }

    /// Carries out `speed auto`.
    mutating func resumeAutomaticPace() {
        if let paceRefusal { return reject(paceRefusal) }
        order(.speed(Performance.defaultPace))
        hasAutomaticPace = true
        notice = Notice("speed auto \(symbols.arrow) the clock slows down while something happens")
    }

    /// Lets the effect of the user's commands replace the subtitle.
    mutating func noteCommands(among effects: [Effect]) {
        let hasCommand = effects.contains { if case .perform(let command) = $0 { !command.isOfClock } else { false } }
        if hasCommand { pace.noteCommand() }
    }
}

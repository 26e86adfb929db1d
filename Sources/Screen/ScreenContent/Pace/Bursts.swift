import KeyValue
import RaftCore

/// Detects commands and calls in such quick succession that slow motion would get in their way. All times are real
/// times.
///
/// A user who types one `set` or `get` after another wants the answers. The first two of such a series run in slow motion,
/// and each later one is a burst. Any other command, or a long pause, ends the series.
struct Bursts: Sendable {
    /// The end of the present burst, if nothing else comes.
    private(set) var end = Instant.zero
    /// A call before this time follows another one closely.
    private var callsCloseUntil = Instant.zero
    /// The times of the user's last two commands.
    private var commands: [Instant] = []
    /// The number of routine commands in a row.
    private var seriesLength = 0

    /// Less than a write takes in slow motion, so that a user who waits for each answer sees each write.
    private static let callGap = Interval.milliseconds(2_500)
    /// Only a script calls again this soon after an answer.
    private static let answerGap = Interval.milliseconds(100)
    private static let commandGap = Interval.seconds(1)
    /// Enough for a call at the ordinary rate.
    private static let length = Interval.seconds(1)
    private static let slowCallsMax = 2
    private static let seriesGap = Interval.seconds(60)

    mutating func noteCall(at time: Instant) {
        expectCall(at: time)
        callsCloseUntil = time + Bursts.callGap
    }

    /// Notes that the user types the next command.
    mutating func expectCall(at time: Instant) {
        if time < callsCloseUntil { end = max(end, time + Bursts.length) }
    }

    mutating func note(_ result: ClientResult, at time: Instant) {
        // After a refusal, the user tries another node, and wants to watch that.
        callsCloseUntil = max(result.isAnswer ? callsCloseUntil : .zero, time + Bursts.answerGap)
    }

    /// Two commands aren't a burst: a lecturer kills the leader in the middle of a write.
    mutating func noteCommand(at time: Instant, isRoutine: Bool) {
        // The command after a series is meant to be watched, however soon it comes.
        if !isRoutine, seriesLength > Bursts.slowCallsMax { self = Bursts() }
        if let last = commands.last, time - last > Bursts.seriesGap { seriesLength = 0 }
        seriesLength = isRoutine ? seriesLength + 1 : 0
        if commands.count == 2, time - commands[0] < Bursts.commandGap * 2 { end = time + Bursts.length }
        // The client may have to look for the leader first.
        if seriesLength > Bursts.slowCallsMax { end = time + Bursts.length * 2 }
        commands = commands.suffix(1) + [time]
    }
}

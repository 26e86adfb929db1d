import HashTreeCollections
import RaftCore

// A leader's choices about sessions. They aren't replicated, so leaders of different versions may choose differently.
//
// A session outlives one whole generation, which has at least twelve ticks. The table has room for two generations. So
// the leader ticks slowly, and hurries only if the present generation would outgrow its room.

extension StateMachine {
    private static let slowTick = Interval.seconds(10)
    private static let fastTick = Interval.seconds(1)
    /// A table with fewer sessions needs no hurry, however fast they have come.
    private static let harmlessSessionCount = sessionsMax / 8

    /// The least time for which a write's session is kept, up to ``slowRateMax``.
    package static let sessionLifetime: Interval = slowTick * Int64(generationTicksMin)
    /// The least time for which a write's session is kept, at any rate.
    package static let shortestSessionLifetime: Interval = fastTick * Int64(generationTicksMin)
    /// A rate of new sessions per second at which the leader never hurries.
    package static let slowRateMax: Int = 1_500

    /// The time that a leader leaves between two ticks now.
    package var tickInterval: Interval { isFillingUp ? StateMachine.fastTick : StateMachine.slowTick }

    private var isFillingUp: Bool {
        guard sessionCount >= StateMachine.harmlessSessionCount else { return false }
        let room = min(StateMachine.sessionsMax / 2, StateMachine.sessionsMax - formerSessions.count)
        let ticks = min(clock - generationStart + 1, StateMachine.generationTicksMin)
        return sessions.count >= room * Int(ticks) / Int(StateMachine.generationTicksMin)
    }

    /// Whether there is room for the session of `client`. This is always so if the session exists, or `client` is empty.
    package func hasRoom(forSessionOf client: String) -> Bool {
        // A generation that took all room would keep the next one too small to end.
        let generationMax = StateMachine.sessionsMax - 2 * StateMachine.generationSessionsMin
        let isFull = sessionCount >= StateMachine.sessionsMax || sessions.count >= generationMax
        return !isFull || client.isEmpty || session(of: client) != nil
    }
}

import HashTreeCollections

/// The replicated state machine: the store, and the results of each client's recent writes, so that a repeated write is
/// applied only once (paper §8, thesis §6.3). The same commands in the same order lead to the same state on every node.
package struct StateMachine: Hashable, Sendable {
    package internal(set) var store = Store()
    /// The sessions with a write in the present generation. Generations are periods of time after which old sessions
    /// expire, see ``tick()``.
    var sessions: TreeDictionary<String, ClientSession> = [:]
    /// The sessions whose last write was in the previous generation. They expire when the next generation starts.
    var formerSessions: TreeDictionary<String, ClientSession> = [:]
    /// The number of applied ticks (``SessionCommand/isTick``).
    var clock: UInt64 = 0
    /// The tick at which the present generation started.
    var generationStart: UInt64 = 0

    /// The least number of ticks in a generation. A session outlives at least this many after its last write.
    package static let generationTicksMin: UInt64 = 12
    /// The least number of sessions in a generation. Before a session expires, at least this many other sessions have a
    /// write.
    package static let generationSessionsMin = 10_000
    /// The number of sessions at which a leader rejects new ones, so that a snapshot has room for all.
    package static let sessionsMax = 400_000

    /// The most results that are stored for a session, even if the client never increases
    /// ``SessionCommand/firstIncomplete``.
    package static let resultsPerSessionMax = 256

    package init() {}

    /// The number of stored sessions.
    package var sessionCount: Int { sessions.count + formerSessions.count }

    /// The same state without sessions, for snapshots while the rule `snapshotHoldsSessions` is off.
    package var withoutSessions: StateMachine {
        var machine = self
        (machine.sessions, machine.formerSessions) = ([:], [:])
        return machine
    }

    /// Applies `command` unless it was applied before. Returns its result in both cases. Returns
    /// ``Outcome/sessionExpired`` if the client's earlier session is gone.
    package mutating func apply(_ command: SessionCommand) -> Outcome {
        if command.isTick { tick() }
        guard !command.client.isEmpty else { return store.apply(command.operation) }
        // Move the sessions out, so that one of them can be updated in place while the store changes, too. This needs
        // only one lookup.
        var sessions = TreeDictionary<String, ClientSession>()
        swap(&sessions, &self.sessions)
        defer { swap(&sessions, &self.sessions) }
        var isNew = false
        func newSession() -> ClientSession {
            if !formerSessions.isEmpty, let session = formerSessions.removeValue(forKey: command.client) {
                return session
            }
            isNew = true
            return ClientSession()
        }
        let outcome = sessions.updateValue(forKey: command.client, default: newSession()) { session in
            isNew && command.firstIncomplete > 1 ? nil : session.apply(command, to: &store, at: clock)
        }
        guard isNew else { return outcome ?? .sessionExpired }
        guard let outcome else {
            sessions[command.client] = nil
            return .sessionExpired
        }
        return outcome
    }

    /// Counts a tick; leaders add them (``tickInterval``). If the present generation is long and large enough, ends it and
    /// drops the sessions that had no write in it. Ticks are in the log, so that all nodes drop the same sessions.
    private mutating func tick() {
        clock += 1
        guard clock - generationStart >= StateMachine.generationTicksMin,
            sessions.count >= StateMachine.generationSessionsMin
        else { return }
        (formerSessions, sessions) = (sessions, [:])
        generationStart = clock
    }

    func session(of client: String) -> ClientSession? { sessions[client] ?? formerSessions[client] }

    /// Whether `command` was applied before, so applying it again doesn't change the store.
    package func hasApplied(_ command: SessionCommand) -> Bool {
        guard !command.client.isEmpty, let session = session(of: command.client) else { return false }
        return session.outcome(of: command.sequence) != nil
    }
}

/// The results of a client's recent writes.
struct ClientSession: Hashable, Sendable {
    struct Result: Hashable {
        var sequence: UInt64
        var outcome: Outcome
    }

    /// The results of the writes from ``firstIncomplete`` on, in ascending order of their numbers.
    var results: [Result] = []
    /// The client no longer needs the results of writes with lower numbers.
    var firstIncomplete: UInt64 = 1
    /// The tick of the client's last write.
    var lastUse: UInt64 = 0

    /// Returns the result of the write with this number, or `nil` if it was not applied. A write before
    /// ``firstIncomplete`` counts as applied, although its result is gone.
    func outcome(of sequence: UInt64) -> Outcome? {
        if sequence < firstIncomplete { return .sessionExpired }
        return results.first { $0.sequence == sequence }?.outcome
    }

    /// Applies `command` to `store` unless it was applied before. Returns its result in both cases.
    mutating func apply(_ command: SessionCommand, to store: inout Store, at clock: UInt64) -> Outcome {
        if let outcome = outcome(of: command.sequence) {
            lastUse = clock
            return outcome
        }
        if command.firstIncomplete == 0, !results.isEmpty {
            lastUse = clock
            return .nameUsed
        }
        let outcome = store.apply(command.operation)
        record(outcome, for: command, at: clock)
        return outcome
    }

    /// The longest value in a stored result, in bytes.
    static let keptValueMax = 256

    /// Returns the part of `outcome` that is stored. Long values are left out, because a snapshot has no room for those
    /// of all sessions.
    private static func kept(_ outcome: Outcome) -> Outcome {
        if case .mismatch(let value?) = outcome, value.count > keptValueMax { .mismatch(nil) } else { outcome }
    }

    private mutating func record(_ outcome: Outcome, for command: SessionCommand, at clock: UInt64) {
        lastUse = clock
        let outcome = ClientSession.kept(outcome)
        if results.count == 1, results[0].sequence < command.sequence, command.firstIncomplete >= command.sequence {
            // A client that sends one write at a time has received the previous result.
            results[0] = Result(sequence: command.sequence, outcome: outcome)
            firstIncomplete = max(firstIncomplete, command.sequence)
            return
        }
        let index = results.firstIndex { $0.sequence > command.sequence } ?? results.endIndex
        results.insert(Result(sequence: command.sequence, outcome: outcome), at: index)
        firstIncomplete = max(firstIncomplete, min(command.firstIncomplete, command.sequence))
        results.removeAll { $0.sequence < firstIncomplete }
        if results.count > StateMachine.resultsPerSessionMax {
            firstIncomplete = results.removeFirst().sequence + 1
        }
    }
}

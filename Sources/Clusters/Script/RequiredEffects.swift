import RaftEvents

// The lines without whose effect a script doesn't test what it says. `run` and `--plain` share these rules.

extension CommandName {
    /// True for a fault whose refusal makes a script fail.
    package var isRequiredFault: Bool { [.kill, .power, .wipe, .pause, .isolate, .cut].contains(self) }
}

extension Condition {
    /// True if the condition is about the result of the last call, so that a script has foreseen its failure.
    package var checksResult: Bool {
        switch self {
        case .result: true
        case .not(let condition): condition.checksResult
        case .and(let one, let other): one.checksResult || other.checksResult
        default: false
        }
    }
}

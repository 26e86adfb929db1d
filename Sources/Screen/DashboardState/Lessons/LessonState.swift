/// The state of a lesson: how far its script is, and what the user has done to its cluster.
///
/// One function, `apply`, makes all transitions. The test table `lesson-states.txt` lists what each key leads to.
package struct LessonState: Hashable, Sendable {
    package enum Phase: Hashable, Sendable {
        /// The steps before the first shown one are being repeated.
        case preparing(awaiting: String)
        /// A step is playing. The text names the condition or the answer that it waits for, and is empty without one.
        case playing(awaiting: String)
        case waitingForPresenter
        case passed
        /// The script can't go on, for this reason.
        case failed(String)
        /// The script has failed after the user changed the cluster. That is to be expected, so it isn't shown.
        case abandoned
    }

    /// The most that the user has done to the cluster.
    package enum Interference: Comparable, Sendable {
        case none
        /// A command that the script can live with, such as a change of speed.
        case touched
        /// The clock has run while the script waited for the presenter.
        case timePassed
        /// A command has changed the cluster.
        case changed
    }

    package enum Input: Hashable, Sendable {
        /// The script's own report, and whether the step at which the lesson opens is still to come.
        case reported(Phase, isBeforeFirstStep: Bool)
        case interfered(Interference)
    }

    package private(set) var phase: Phase = .playing(awaiting: "")
    package private(set) var interference: Interference = .none

    package init() {}

    /// Makes a transition. Nothing else changes the state.
    package mutating func apply(_ input: Input) {
        switch input {
        case .reported(.playing(let awaited), isBeforeFirstStep: true): phase = .preparing(awaiting: awaited)
        case .reported(.failed, _) where interference == .changed: phase = .abandoned
        case .reported(let reported, _): phase = reported
        // A step that is playing needs the time.
        case .interfered(.timePassed) where phase != .waitingForPresenter: interference = max(interference, .touched)
        case .interfered(let new): interference = max(interference, new)
        }
    }
}

extension LessonState.Phase {
    /// What the running script waits for; `nil` unless it runs.
    package var awaited: String? {
        switch self {
        case .preparing(let awaited), .playing(let awaited): awaited
        case .waitingForPresenter, .passed, .failed, .abandoned: nil
        }
    }

    package var hasFailed: Bool { if case .failed = self { true } else { false } }
    package var hasEnded: Bool { self == .passed || hasFailed }

    /// The last words of a script that has ended.
    package var ending: Notice? {
        if case .failed(let reason) = self { return Notice(reason, isTrouble: true) }
        return self == .passed ? Notice("The end.") : nil
    }
}

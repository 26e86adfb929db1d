import DashboardState

// The model removes a hint and closes the choice of a link after a timeout. All times are real times in nanoseconds.
extension Model {
    private static let linkChoiceTime: Int64 = 5_000_000_000
    /// A hint stays for this time, and for its reading time.
    private static let hintTime: Int64 = 4_000_000_000
    private static let characterTime: Int64 = 70_000_000

    /// The time at which ``endWhatHasLapsed(at:)`` is due.
    var nextLapse: Int64? {
        [isHintPassing ? run.notice.leavesAt : nil, overlays.top?.traits.linkChoice?.closesAt].compactMap { $0 }.min()
    }

    /// A warning stays as long as a second press would confirm it.
    private var isHintPassing: Bool { run.notice.isPassing && keyboard.unconfirmed == nil }

    /// Starts the time of what is new, and ends what is old. Returns whether anything has ended.
    mutating func endWhatHasLapsed(at time: Int64) -> Bool {
        if isHintPassing, run.notice.leavesAt == nil {
            run.notice.leavesAt = time + Model.hintTime + Model.characterTime * Int64(run.notice.text.count)
        }
        if let choice = overlays.top?.traits.linkChoice, choice.closesAt == nil {
            overlays.replaceTop(by: LinkChoice(chosen: choice.node, closesAt: time + Model.linkChoiceTime))
        }
        guard let due = nextLapse, due <= time else { return false }
        if due == run.notice.leavesAt { run.notice = Notice("") } else { overlays.pop() }
        return true
    }
}

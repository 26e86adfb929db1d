import Canvas
import Explanations
import Moment
import Painter
import RaftEvents

/// The signs that the panes draw with. No meaning depends on colour alone. Signs that some terminals draw as emoji are
/// avoided.
package struct Symbols {
    package let isASCII: Bool

    package init(isASCII: Bool) { self.isASCII = isASCII }

    var frame: Border { isASCII ? .ascii : .lines }
    package var focusFrame: Border { isASCII ? .ascii : .strong }
    var separator: String { isASCII ? "|" : "│" }
    var commitMark: String { isASCII ? "|" : "┃" }
    package var nextMark: String { isASCII ? ">" : "▸" }
    package var matchMark: String { isASCII ? "." : "·" }
    package var cut: String { isASCII ? "X" : "╳" }
    package var held: String { isASCII ? "=" : "‖" }
    package var atWork: String { isASCII ? "*" : "●" }
    package var selection: String { isASCII ? ">" : "▌" }
    package var arrow: String { isASCII ? "->" : "→" }
    package var tick: String { isASCII ? "ok" : "✓" }
    var cross: String { isASCII ? "x" : "✗" }
    package var ellipsis: String { isASCII ? "..." : "…" }
    var barLine: String { isASCII ? "-" : "─" }
    var star: String { isASCII ? "*" : "★" }

    /// Returns the sign, the word and the style for a node's role or condition.
    func appearance(of node: NodeState) -> (sign: String, word: String, style: Style) {
        if node.isRunning, node.isPaused { return (held, "paused", Style(.red)) }
        return switch node.standing {
        case .follower where node.isOutside: (isASCII ? "o" : "○", "outside", .faint)
        case .follower: (isASCII ? "o" : "○", "follower", .plain)
        case .precandidate: (isASCII ? "?" : "◔", "pre-vote", Style(Ink(node.term)))
        case .candidate: (isASCII ? "%" : "◐", "CANDIDATE", Style(Ink(node.term), isBold: true))
        case .leader: (star, "LEADER", Style(Ink(node.term), isBold: true))
        case .learner: (isASCII ? "," : "◌", "learner", .plain)
        case .starting: (isASCII ? "~" : "·", "starting", .faint)
        case .down where node.isUnseen: ("?", "unseen", .faint)
        case .down: (isASCII ? "x" : "✕", node.hasLeft ? "removed" : "down", .faint)
        case .halted: ("!", "halted", Style(.red, isBold: true, isReversed: true))
        }
    }

    /// Returns the sign, the style and the importance of a message in flight.
    func sign(of message: RecordedMessage) -> (sign: String, style: Style, rank: Int) {
        switch message.kind {
        case .append:
            message.isRoutine
                ? (isASCII ? "." : "◦", Style(.sky), 1) : (isASCII ? "@" : "●", Style(.sky, isBold: true), 3)
        case .appendResponse:
            message.isRoutine
                ? (isASCII ? "+" : "◂", Style(.green), 0) : (isASCII ? "!" : "◃", Style(.red, isBold: true), 4)
        case .timeoutNow: (isASCII ? ">" : "»", Style(.green, isBold: true), 4)
        case .snapshot: (isASCII ? "#" : "▣", Style(.purple, isBold: true), 4)
        case .snapshotResponse: (isASCII ? "-" : "◁", Style(.purple), 2)
        case .readIndexRequest: (isASCII ? "r" : "◇", Style(.purple), 2)
        case .readIndexResponse: (isASCII ? "R" : "◆", Style(.purple), 2)
        case .proposal: (isASCII ? "P" : "▸", Style(.yellow, isBold: true), 3)
        case .transferRequest: (isASCII ? ">" : "»", Style(.green), 3)
        case .other: (isASCII ? "*" : "◌", .plain, 2)
        case .voteRequest: ("?", Style(.orange, isBold: true), 4)
        case .voteResponse:
            message.isRejection
                ? (isASCII ? "n" : "✗", Style(.red), 4) : (isASCII ? "y" : "✓", Style(.orange, isBold: true), 4)
        }
    }

    /// Returns the sign and the style of a mark on the timeline bar.
    package func sign(of mark: TimelineMarks.Kind) -> (String, Style) {
        switch mark {
        case .write: (isASCII ? "." : "·", .plain)
        case .fault: (isASCII ? "x" : "✕", Style(.red, isBold: true))
        case .election: (isASCII ? "?" : "◐", .plain)
        case .leader: (star, .plain.bold)
        case .violation: ("!", Style(.red, isBold: true, isReversed: true))
        }
    }

    /// The timeline's mark for the start of a what-if.
    var whatIf: String { isASCII ? ">" : "»" }

    /// The legend for the signs of messages.
    var legend: String { isASCII ? "@ entry . beat + ack ? vote" : "● entry ◦ beat ◂ ack ? vote" }
}

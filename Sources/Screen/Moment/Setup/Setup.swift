import Canvas
import ClusterControl
import KeyValue
import RaftCore
import RaftEvents

/// The state that lasts as long as the dashboard: the terminal, the user's preferences, and the kind of cluster.
package struct Setup: Sendable {
    /// The terminal's size.
    package var size: Size
    /// Whether to draw with ASCII characters only.
    package var isASCII: Bool = false
    package var display: DisplaySettings = DisplaySettings()
    /// The lines that were typed at the prompt, also in earlier sessions, the latest last.
    package var history: [String] = []
    /// Whether a recorded trace is replayed. Commands can't change its nodes, only the clock.
    package var isReplay: Bool = false
    /// The capabilities that the cluster lacks, each with the reason.
    package var limits: [Capability: String] = [:]
    /// Why the cluster must keep its nodes, although it could be replaced; `nil` if it needn't.
    package var sizeLimit: String?
    /// True while the events go to a trace. It can't return to an earlier cluster, so none is set aside.
    package var isTraced: Bool = false
    /// The student's script, and the writes that its task names; `nil` without a task.
    package var task: (script: String, writes: [(key: Bytes, value: Bytes)])?
    /// Encodes a message of this program's own nodes, to show its bytes; `nil` to show none.
    package var frameBytes: FrameBytes?
    /// The clock rate that the user chose, in seconds of cluster time per second of real time. It stays the same while
    /// the clock is frozen or a lesson slows it down.
    package var speed: Double

    /// The clock rate to switch to when the first leader is elected.
    package var slowsTo: Double?
    /// False if the user has fixed the rate. Lessons have slow motion anyway.
    package var hasAutomaticPace: Bool = false
    /// The clock rate of the ordinary nodes while phones replace them; `nil` without phones.
    package var speedWithoutPhones: Double?

    package init(size: Size, speed: Double) {
        self.size = size
        self.speed = speed
    }

    /// True while students' phones are the nodes.
    package var hasPhones: Bool { speedWithoutPhones != nil }

    /// Whether the cluster can return to an earlier moment and continue differently from there.
    package var canBranch: Bool { limits[.goingBack] == nil && !display.isWriting }

    /// True if the cluster can wait, frozen, while another one is on the screen.
    package var canSetAside: Bool {
        limits[.clock] == nil && limits[.reset] == nil && !isReplay && !isTraced && !hasPhones && !display.isWriting
    }

    /// Why the cluster can't be replaced by one of another size; `nil` if it can.
    package var resizeRefusal: String? {
        if isReplay { return "a replay can't be changed: start raft-tui without a trace" }
        if display.isWriting { return "the line cluster of your script sets the number of nodes" }
        return sizeLimit ?? (hasPhones ? nil : limits[.reset])
    }

    /// The speed that the user has chosen: `auto 1/10`, `2`.
    package var speedText: String { (hasAutomaticPace && speed < 1 ? "auto " : "") + RateText.text(of: speed) }
}

/// Returns the frame of a message, given the message's number on the screen. Bytes that the connection fills in are
/// `nil`. The program provides this function, so that the dashboard doesn't depend on SwiftNIO.
package typealias FrameBytes = @Sendable (_ message: Message, _ number: UInt64) -> [UInt8?]

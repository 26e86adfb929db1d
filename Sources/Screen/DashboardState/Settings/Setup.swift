import Canvas
import RaftCore

/// The state that lasts as long as the dashboard: the terminal, and the user's preferences and options.
package struct Setup: Sendable {
    /// The terminal's size.
    package var size: Size
    /// Whether to draw with ASCII characters only.
    package var isASCII: Bool = false
    package var display: DisplaySettings = DisplaySettings()
    /// The lines that were typed at the prompt, also in earlier sessions, the latest last.
    package var history: [String] = []
    /// Why the cluster must keep its nodes, although it could be replaced; `nil` if it needn't.
    package var sizeLimit: String?
    /// True while the events go to a trace. It can't return to an earlier cluster, so none is set aside.
    package var isTraced: Bool = false
    /// True if other programs use the cluster over HTTP.
    package var isServed: Bool = false
    /// True until a notice has named the first keys to try, or the user has pressed one.
    package var offersFirstKeys: Bool = false
    /// Encodes a message of this program's own nodes, to show its bytes; `nil` to show none.
    package var frameBytes: FrameBytes?
    /// The speed that the user has chosen. A ``SpeedOverride`` may take its place on one cluster.
    package var speed: ClockSpeed

    package init(size: Size, speed: ClockSpeed) {
        self.size = size
        self.speed = speed
    }
}

/// Returns the frame of a message, given the message's number on the screen. Bytes that the connection fills in are
/// `nil`. The program provides this function, so that the dashboard doesn't depend on SwiftNIO.
package typealias FrameBytes = @Sendable (_ message: Message, _ number: UInt64) -> [UInt8?]

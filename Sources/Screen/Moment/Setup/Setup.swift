import Canvas
import ClusterControl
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
    /// The capabilities that the cluster lacks, each with the reason.
    package var limits: [Capability: String] = [:]
    /// Why the cluster must keep its nodes, although it could be replaced; `nil` if it needn't.
    package var sizeLimit: String?
    /// True while the events go to a trace. It can't return to an earlier cluster, so none is set aside.
    package var isTraced: Bool = false
    /// True if other programs use the cluster over HTTP.
    package var isServed: Bool = false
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
    /// The clock rate from before the key for traffic has set real time; `nil` without that traffic.
    package var speedBeforeTraffic: Double?

    package init(size: Size, speed: Double) {
        self.size = size
        self.speed = speed
    }

    /// The rate to which the clock returns after traffic, or after the first election.
    package var speedWithoutTraffic: Double { speedBeforeTraffic ?? slowsTo ?? speed }

    /// The same rate, or the one from before phones became the nodes.
    package var usualSpeed: Double { speedWithoutPhones ?? speedWithoutTraffic }

    /// True while students' phones are the nodes.
    package var hasPhones: Bool { speedWithoutPhones != nil }

    /// The speed that the user has chosen: `auto 1/10`, `2`.
    package var speedText: String { (hasAutomaticPace && speed < 1 ? "auto " : "") + RateText.text(of: speed) }
}

/// Returns the frame of a message, given the message's number on the screen. Bytes that the connection fills in are
/// `nil`. The program provides this function, so that the dashboard doesn't depend on SwiftNIO.
package typealias FrameBytes = @Sendable (_ message: Message, _ number: UInt64) -> [UInt8?]

import RaftCore

/// The latency and the election timeouts with which a dashboard's cluster starts.
package struct ClusterTiming: Sendable {
    package let latency: ClosedRange<Interval>
    package let electionTimeout: ClosedRange<Interval>
    /// The seed unless the user gives one.
    package let seed: UInt64

    /// The paper's timeouts, and a latency at which messages can be seen. Scripts and lessons rely on these values.
    package static let standard: ClusterTiming = ClusterTiming(
        latency: .milliseconds(10) ... .milliseconds(30), electionTimeout: Settings().timing.electionTimeout, seed: 1)

    /// The timing of free use at the automatic pace, in which four of five elections have a single candidate.
    ///
    /// With PreVote, a rival appears if its timer expires within three latencies of the first one. So the timeouts must
    /// be spread over many latencies (paper §5.6). A shorter latency would hide the heartbeats between two frames. With
    /// seed 1, two of the first timeouts happen to be almost equal in any range.
    package static let textbook: ClusterTiming = ClusterTiming(
        latency: .milliseconds(10) ... .milliseconds(14), electionTimeout: .milliseconds(150) ... .milliseconds(900),
        seed: 10)

    /// Returns the settings with these election timeouts.
    package func applied(to settings: Settings) -> Settings {
        var settings = settings
        settings.timing.electionTimeout = electionTimeout
        return settings
    }
}

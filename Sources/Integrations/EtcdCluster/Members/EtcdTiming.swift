import RaftCore

/// The timing of a cluster. At pace 1, it is the paper's. At pace 0.1, everything takes ten times as long.
struct EtcdTiming: Hashable, Sendable {
    /// The time between two heartbeats, in milliseconds.
    let heartbeat: Int64
    /// The minimum election timeout, in milliseconds. Each timeout is random, up to twice this.
    let election: Int64
    /// The usual latency of a message.
    let latency: ClosedRange<Interval>

    /// The maximum election timeout that etcd accepts, in milliseconds.
    private static let electionMax: Int64 = 50_000

    private init(heartbeat: Int64, election: Int64, latency: ClosedRange<Interval>) {
        (self.heartbeat, self.election, self.latency) = (heartbeat, election, latency)
    }

    /// - Throws: ``EtcdFailure`` if etcd can't be as slow or as fast.
    init(pace: Double) throws(EtcdFailure) {
        let paces = 30.0 * 5 / Double(EtcdTiming.electionMax)...6
        guard paces.contains(pace) else {
            throw EtcdFailure("etcd can't run at speed \(pace): choose one from 0.003 to 6")
        }
        heartbeat = Int64((30 / pace).rounded())
        // This is also the minimum ratio that etcd accepts.
        election = 5 * heartbeat
        latency = Interval(nanoseconds: Int64(10e6 / pace))...Interval(nanoseconds: Int64(30e6 / pace))
    }

    /// The same timing, but with an election timeout so long that members don't start elections during a lesson.
    var withoutElections: EtcdTiming {
        EtcdTiming(heartbeat: heartbeat, election: EtcdTiming.electionMax, latency: latency)
    }

    /// etcd's own time limit for a client's request.
    var requestTimeout: Interval { .seconds(5) + .milliseconds(2 * election) }
}

extension Settings {
    /// etcd's settings, in the terms of the dashboard.
    ///
    /// - Parameters:
    ///   - election: The shortest election timeout.
    ///   - preVote: `nil` for the version's default.
    init(etcd version: String, heartbeat: Interval, election: Interval, preVote: Bool? = nil) {
        self.init()
        timing.electionTimeout = election...election + election
        timing.heartbeat = heartbeat
        options.preVote = preVote ?? !version.hasPrefix("3.4.")
        (options.checkQuorum, options.noop) = (true, true)
        compaction.every = 100_000
    }
}

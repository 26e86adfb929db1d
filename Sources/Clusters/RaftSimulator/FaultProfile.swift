import RaftCore

/// The settings and faults of a simulated world, drawn from its seed. Each seed draws a different profile, because a
/// fault that always happens would hide others. With PreVote and CheckQuorum, for example, elections rarely collide,
/// and with heavy message loss no log grows long.
package struct FaultProfile: Hashable, Sendable {
    package var settings = Settings()
    /// The range of message delays.
    package var latency: ClosedRange<Interval> = .milliseconds(1) ... .milliseconds(5)
    /// The probability that a message is lost.
    package var loss = 0.0
    /// The probability that a message arrives twice.
    package var duplication = 0.0
    /// Whether messages on a link may overtake each other.
    package var reorders = false
    /// The range of sync durations.
    package var sync: ClosedRange<Interval> = .microseconds(100) ... .milliseconds(2)
    /// The largest size of a log file, in bytes.
    package var segmentBytes = 64 << 20
    /// The largest error of a node's clock rate: 0.1 for 10 % faster or slower.
    package var drift = 0.0
    package var clients = 4
    /// How long a node gathers requests, to handle them together.
    package var gathering = Interval.zero
    /// How long a node gathers messages, to handle them together.
    package var reading = Interval.zero
    /// The probability that a client knows only one node, which forwards requests to the leader.
    package var loyalClients = 0.0
    /// Whether followers apply committed entries only after their responses were sent.
    package var appliesLater = false
    /// The number of keys that clients use.
    package var keys = 3
    /// The probability that a read uses the leader's lease.
    package var leaseReads = 0.0
    /// The probability that a write has an idempotency key, with which it may be sent again.
    package var namedWrites = 0.0
    /// The probability that a value is too long for a session to store.
    package var longValues = 0.0
    /// The probability that a client sends `setnx` instead of `set`.
    package var writesIfAbsent: Double = 0
    /// The range of pauses between a client's calls.
    package var thought: ClosedRange<Interval> = .zero ... .milliseconds(160)
    /// The range of pauses between faults.
    package var faultPause: ClosedRange<Interval> = .milliseconds(100) ... .seconds(2)
    /// Whether every new leader is asked at once to remove a member, or to add a node that isn't one.
    package var changesOnElection = false
    /// Whether one of the nodes is not a member at the start.
    package var startsSmaller = false
    /// The number of additional nodes that are not members at the start.
    package var outsiders = 0
    static let outsidersMax = 2
    /// The relative frequency of each fault.
    package var faults: [Fault: Int] = [:]

    /// A random fault.
    package enum Fault: String, Hashable, Sendable, CaseIterable {
        /// A node's process is killed.
        case kill
        /// A node's power is cut.
        case power
        /// The power of all nodes is cut at once.
        case blackout
        /// A node's disk is wiped; never those of a majority.
        case wipe
        /// A node is suspended for a while.
        case pause
        /// One direction of a link is cut.
        case cut
        /// The nodes are split into two groups.
        case partition
        /// The leader is isolated.
        case isolateLeader
        /// The leader's process is killed, or its power is cut.
        case killLeader
        /// All links are restored.
        case heal
        /// A node's disk is slow.
        case slowDisk
        /// A node's disk completes nothing for a few seconds.
        case hang
        /// A node's disk fails.
        case diskError
        /// A node's clock changes its rate.
        case clock
        /// A node is asked to start an election.
        case campaign
        /// The leader is asked to transfer leadership to another node.
        case transfer
        /// A leader is asked to add or remove members.
        case members
        /// One node switches leases on or off, and the others don't.
        case switchLeases
        /// The leader is isolated, and another node starts an election while the leader may still hold a lease.
        case overthrow

        /// Whether the fault is drawn only together with the settings that it needs.
        fileprivate var needsSettings: Bool { [.members, .switchLeases, .overthrow, .hang].contains(self) }
    }

    /// Creates a profile without faults.
    package init() {}

    /// Draws the profile of `seed`.
    package init(seed: UInt64) {
        var random = Generator(seed: seed, stream: 1)
        settings.options.preVote = random.chance(0.5)
        settings.options.checkQuorum = random.chance(0.5)
        settings.options.noop = random.chance(0.7)
        settings.options.staysCandidate = random.chance(0.3)
        settings.options.backsUpByOne = random.chance(0.2)
        let timeout = Interval.milliseconds([50, 150, 150, 400][Int(random.below(4))])
        let spread = [1, 2, 4][Int(random.below(3))]
        settings.timing.electionTimeout = timeout...Interval(nanoseconds: timeout.nanoseconds * (2 + Int64(spread)) / 2)
        settings.timing.heartbeat = Interval(nanoseconds: timeout.nanoseconds / Int64(3 + random.below(4)))
        settings.limits.entriesPerAppendMax = [1, 2, 8, 4_096][Int(random.below(4))]
        settings.limits.bytesPerAppendMax = [64, 1_024, 1 << 20][Int(random.below(3))]
        settings.limits.inflightMessagesMax = [1, 2, 16, 256][Int(random.below(4))]
        let slowest = Interval(nanoseconds: timeout.nanoseconds / Int64(2 + random.below(30)))
        latency = .microseconds(50)...max(.microseconds(60), slowest)
        loss = [0, 0, 0.01, 0.1, 0.3][Int(random.below(5))]
        duplication = [0, 0, 0.05, 0.3][Int(random.below(4))]
        reorders = random.chance(0.5)
        sync = .microseconds(10)...Interval.microseconds([20, 2_000, 20_000, 60_000][Int(random.below(4))])
        segmentBytes = [512, 4_096, 64 << 20][Int(random.below(3))]
        drift = [0, 0, 0.05, 0.3][Int(random.below(4))]
        clients = Int(1 + random.below(8))
        gathering = .milliseconds([0, 0, 2, 20][Int(random.below(4))])
        keys = Int(1 + random.below(4))
        thought = .zero...Interval.milliseconds(Int64(clients) * 40)
        faultPause = .milliseconds(20)...Interval.milliseconds([300, 1_000, 4_000][Int(random.below(3))])
        for fault in Fault.allCases where !fault.needsSettings && random.chance(0.5) {
            faults[fault] = Int(1 + random.below(4))
        }
        if random.chance(0.5) {
            settings.compaction.every = [2, 8, 40][Int(random.below(3))]
            settings.compaction.trailing = [0, 1, 20][Int(random.below(3))]
            settings.limits.bytesPerChunkMax = [16, 200, 1 << 18][Int(random.below(3))]
        }
        if !faults.isEmpty, faults[.cut] ?? faults[.partition] ?? faults[.isolateLeader] != nil {
            faults[.heal] = Int(2 + random.below(4))
        }
        if random.chance(0.4) { turnLeasesOn(&random) }
        let onlyLeadersFall = random.chance(0.25)
        if onlyLeadersFall { letLeadersFall(&random) }
        if random.chance(0.4) { letMembersChange(&random) }
        if !onlyLeadersFall, !changesOnElection { letDisksBeSlow(&random) }
        boundLogByWeight(&random)
        if random.chance(0.3) { (namedWrites, longValues) = (0.5, 0.5) }
        appliesLater = random.chance(0.5)
        if random.chance(0.3) { reading = Interval(nanoseconds: timeout.nanoseconds / 50) }
        if random.chance(0.3) { loyalClients = 0.5 }
        if random.chance(0.5) { writesIfAbsent = 0.7 }
    }

    /// Takes snapshots also when the log reaches a size in bytes, in some profiles.
    private mutating func boundLogByWeight(_ random: inout Generator) {
        guard random.chance(0.4) else { return }
        settings.compaction.bytesMax = [100, 1_000][Int(random.below(2))]
        settings.compaction.trailingBytesMax = [0, 100, 1_000][Int(random.below(3))]
        settings.compaction.transferBytesMax = [0, 200, 5_000][Int(random.below(3))]
    }

    /// In some profiles, makes syncs slower than an election timeout, or adds hanging disks.
    private mutating func letDisksBeSlow(_ random: inout Generator) {
        if random.chance(0.1) { sync = .milliseconds(100) ... .milliseconds(500) }
        if !faults.isEmpty, random.chance(0.2) { faults[.hang] = Int(1 + random.below(4)) }
    }

    /// Adds membership changes. Disks are not wiped, because a wiped node would have to be removed and added before it
    /// can vote again.
    private mutating func letMembersChange(_ random: inout Generator) {
        outsiders = Int(random.below(UInt64(FaultProfile.outsidersMax) + 1))
        guard !faults.isEmpty else { return }
        faults[.wipe] = nil
        faults[.members] = Int(2 + random.below(8))
        if random.chance(0.5) { letEveryLeaderChangeMembers(&random) }
        settings.limits.learnerLagMax = [0, 2, 100][Int(random.below(3))]
        // Without PreVote and CheckQuorum, removed nodes that don't know of their removal would start elections for
        // ever (thesis §4.2.3).
        if !settings.options.preVote { settings.options.checkQuorum = true }
    }

    /// Turns lease reads on, with leaders that are isolated now and then. Clock drift stays within the limit that
    /// leases rely on.
    private mutating func turnLeasesOn(_ random: inout Generator) {
        settings.options.lease = true
        leaseReads = 0.8
        drift = min(drift, Double(Timing.driftMax) / 100)
        // With CheckQuorum, an isolated leader steps down at about the time when its lease ends. This would hide a
        // lease that doesn't expire.
        if random.chance(0.7) { settings.options.checkQuorum = false }
        // These timeouts are longer than a client waits for one node. A client can then find the new leader while the
        // old one still has its lease.
        if random.chance(0.5) { settings.timing.electionTimeout = .seconds(2) ... .seconds(3) }
        guard !faults.isEmpty else { return }
        if random.chance(0.3) { faults[.switchLeases] = Int(1 + random.below(4)) }
        if random.chance(0.5) { faults[.isolateLeader] = Int(1 + random.below(4)) }
        if random.chance(0.5) { faults[.overthrow] = Int(1 + random.below(4)) }
        if faults[.isolateLeader] ?? faults[.overthrow] != nil, faults[.heal] == nil {
            faults[.heal] = Int(2 + random.below(4))
        }
    }

    /// Makes every new leader change the members at once, and often isolates it from some of them. This leads to two
    /// leaders with a change each: the bug of 2015 in single-server changes (thesis §4.1). It needs an even number of
    /// voters.
    private mutating func letEveryLeaderChangeMembers(_ random: inout Generator) {
        changesOnElection = true
        startsSmaller = random.chance(0.7)
        settings.options.checkQuorum = false
        settings.options.preVote = random.chance(0.5)
        settings.options.lease = false
        settings.options.noop = random.chance(0.5)
        loss = 0
        faults = [.heal: 3, .members: 1, .isolateLeader: 2]
        let timeout = settings.timing.electionTimeout.lowerBound.nanoseconds
        latency = Interval(nanoseconds: timeout / 50)...Interval(nanoseconds: timeout / 6)
        faultPause = Interval(nanoseconds: timeout)...Interval(nanoseconds: timeout * 4)
    }

    /// Makes leaders fail before their entries are replicated everywhere, without any other faults, as in the paper's
    /// Figure 8.
    private mutating func letLeadersFall(_ random: inout Generator) {
        settings.options.noop = false
        settings.options.preVote = false
        settings.options.checkQuorum = random.chance(0.5)
        settings.limits.entriesPerAppendMax = 1
        settings.limits.inflightMessagesMax = 1
        let timeout = settings.timing.electionTimeout.lowerBound.nanoseconds
        latency = Interval(nanoseconds: timeout / 50)...Interval(nanoseconds: timeout / 4)
        loss = 0
        thought = .zero...Interval(nanoseconds: timeout * 4)
        faultPause = Interval(nanoseconds: timeout / 4)...Interval(nanoseconds: timeout * 2)
        faults = [.killLeader: 3, .isolateLeader: 3, .heal: 2]
    }
}

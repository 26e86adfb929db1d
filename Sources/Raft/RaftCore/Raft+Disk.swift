// Elections and leadership with a slow or hanging disk. The paper assumes that a message and the write that it waits
// for take much less time than an election timeout (§5.6). Real disks sometimes take longer.

/// The speed of a node's disk, by the node's own clock.
struct DiskPace: Sendable {
    /// The time since which the disk has been writing without completing a write; `nil` while it is idle.
    private(set) var busySince: Instant?
    /// The duration of the last write, without its time in the queue.
    private(set) var writeTime = Interval.zero
    /// Whether the current hang was already reported, but no follower could take over. It is then not reported again.
    var isHangReported = false
    /// The target of the last leadership transfer that was due to a hang.
    var lastTarget: NodeID?
    /// The earliest time for the next leadership transfer due to a hang. Transfers are limited because clients have to
    /// wait during each one.
    var nextTransfer = Instant.zero

    /// Records the start of a write.
    mutating func start(at now: Instant) { busySince = busySince ?? now }

    /// Records the end of a write. `isIdle` is false if another write is waiting.
    mutating func finish(at now: Instant, isIdle: Bool) {
        if let busySince { writeTime = now - busySince }
        busySince = isIdle ? nil : now
        isHangReported = false
    }
}

// MARK: - Elections

extension Raft {
    /// The range of the next random election timeout.
    ///
    /// While a leader is known, it is the configured range, so that the first election starts without delay. During an
    /// election, a candidate waits for two disks: its own before it requests votes, and those of its voters. If that
    /// takes longer than the shortest timeout, the timeouts and their spread grow with it, so that one candidate can
    /// win before the next one starts.
    var electionTimeouts: ClosedRange<Interval> {
        let usual = settings.timing.electionTimeout
        let wait = writeTime * 2
        guard leader == nil, wait > usual.lowerBound else { return usual }
        return wait...wait + max(usual.upperBound - usual.lowerBound, wait * 2)
    }

    /// The expected duration of a write. If the last one took longer than ten election timeouts, the disk was hanging.
    /// That says nothing about the next write, so this is zero.
    private var writeTime: Interval {
        let last = timers.disk.writeTime
        return last <= settings.timing.electionTimeout.upperBound * 10 ? last : .zero
    }
}

// MARK: - Leadership

extension Raft {
    /// Transfers leadership if this leader's disk hangs and a follower's doesn't (thesis §3.10). The leader must keep
    /// entries in memory until they are on its disk, so it would soon have to reject proposals.
    ///
    /// - Parameter recentlyActive: The followers that have answered recently.
    mutating func transferIfDiskHangs(recentlyActive: NodeSet) {
        guard case .leader(let leadership) = role, leadership.transfer == nil, let hang = hangTime,
            now >= timers.disk.nextTransfer
        else { return }
        let target = successor(in: leadership, among: recentlyActive)
        guard target != nil || !timers.disk.isHangReported else { return }
        timers.disk.isHangReported = target == nil
        report(.diskHung(DiskHung(time: hang, durable: durableIndex, commit: commitIndex, target: target)))
        guard let target else { return }
        timers.disk.lastTarget = target
        timers.disk.nextTransfer = now + settings.timing.electionTimeout.upperBound * 4
        transferLeadership(to: target)
    }

    /// The time since which the disk has been writing without completing a write; `nil` while it is idle.
    package var diskBusySince: Instant? { timers.disk.busySince }

    /// The time for which the disk has hung; `nil` if it doesn't hang. A disk hangs if it has completed no write for
    /// longer than the longest election timeout, and for longer than four times the duration of its last write.
    private var hangTime: Interval? {
        guard let since = timers.disk.busySince else { return nil }
        let time = now - since
        return time > max(settings.timing.electionTimeout.upperBound, writeTime * 4) ? time : nil
    }

    /// The voter that takes over from a leader whose disk hangs: the one with the longest log on disk, which must
    /// include all committed entries. If possible, not the target of the last transfer. `nil` if this leader's own disk
    /// has all committed entries, because then nothing shows that another disk works better.
    private func successor(in leadership: LeaderState, among recentlyActive: NodeSet) -> NodeID? {
        guard durableIndex < commitIndex else { return nil }
        let able = leadership.peers.filter {
            $0.match >= commitIndex && recentlyActive.contains($0.peer) && configuration.voters.contains($0.peer)
                && isCounted($0)
        }
        let others = able.filter { $0.peer != timers.disk.lastTarget }
        return (others.isEmpty ? able : others).max { $0.match < $1.match }?.peer
    }
}

import ClusterTime
import NIOCore
import RaftCore

/// Decides which members' processes run at the moment.
///
/// A frozen clock suspends them all. With a slow clock, they run in pulses: 20 ms at a time, and suspended in between.
/// etcd counts time in ticks, one for each heartbeat interval, and a process that was suspended makes up for only one
/// missed tick. Each pulse therefore takes the members one tick further.
final class Pulse {
    private let loop: any EventLoop
    let processes: MemberProcesses
    private let tick: Interval
    private(set) var clock: ClusterClock
    /// The members that were paused by commands.
    private var paused: Set<NodeID> = []
    private var beat: RepeatedTask?
    /// The number of changes of the clock. Each one cancels the `step` commands in progress.
    private var changes = 0
    /// Completes when the last `step` command has been carried out.
    private var steps: EventLoopFuture<Void>?
    /// Whether the members run now, except those that a command has paused.
    private(set) var isAwake = true

    /// The real time for which members run in one pulse. It is enough to read, write and answer.
    private static let wakingTime = TimeAmount.milliseconds(20)

    init(loop: any EventLoop, processes: MemberProcesses, tick: Interval, clock: ClusterClock) {
        (self.loop, self.processes, self.tick, self.clock) = (loop, processes, tick, clock)
    }

    /// The members whose processes exist, except those that a command has paused.
    private var unpaused: [NodeID] { EtcdPlan.nodes.filter { processes.isRunning($0) && !paused.contains($0) } }

    func pause(_ node: NodeID) {
        paused.insert(node)
        processes.pause([node])
    }

    func resume(_ node: NodeID) {
        paused.remove(node)
        if isAwake { processes.resume([node]) }
    }

    func noteStart(of node: NodeID) { if !isAwake { processes.pause([node]) } }

    func noteEnd(of node: NodeID) { paused.remove(node) }

    /// Changes the clock's rate.
    func setClock(_ clock: ClusterClock) {
        self.clock = clock
        changes += 1
        beat?.cancel()
        beat = nil
        guard clock.rate < 1 else { return wake() }
        sleep()
        guard clock.rate > 0 else { return }
        let period = TimeAmount.nanoseconds(Int64(Double(tick.nanoseconds) / clock.rate))
        // If the period isn't longer than a pulse, the members run all the time.
        guard period > Pulse.wakingTime else { return wake() }
        let pulse = NIOLoopBound(self, eventLoop: loop)
        beat = loop.scheduleRepeatedTask(initialDelay: .zero, delay: period) { _ in
            pulse.value.wake()
            pulse.value.loop.scheduleTask(in: Pulse.wakingTime) { if pulse.value.beat != nil { pulse.value.sleep() } }
        }
    }

    /// Lets the members run for `count` ticks, one pulse each, although the clock is frozen. Waits for earlier steps
    /// first. A change of the clock's rate cancels the rest.
    ///
    /// - Parameters:
    ///   - end: The frozen clock after the last tick.
    ///   - follow: Called with the clock of each pulse, and then with `end`.
    func step(
        _ count: Int, of tick: Interval, from begin: Instant, endingWith end: ClusterClock,
        _ follow: @escaping (ClusterClock) -> Void
    ) -> EventLoopFuture<Void> {
        let (pulse, change) = (NIOLoopBound((self, follow), eventLoop: loop), changes)
        let done = (steps ?? loop.makeSucceededVoidFuture()).flatMap {
            let (own, follow) = pulse.value
            return own.continueStep(count, of: tick, from: begin, endingWith: end, change, follow)
        }
        steps = done
        return done
    }

    /// - Parameter change: The number of changes of the clock when the command was given.
    private func continueStep(
        _ count: Int, of tick: Interval, from begin: Instant, endingWith end: ClusterClock, _ change: Int,
        _ follow: @escaping (ClusterClock) -> Void
    ) -> EventLoopFuture<Void> {
        guard changes == change else { return loop.makeSucceededVoidFuture() }
        let rate = Double(tick.nanoseconds) / Double(Pulse.wakingTime.nanoseconds)
        clock = count > 0 ? ClusterClock(rate: rate, from: begin) : end
        follow(clock)
        guard count > 0 else { return loop.makeSucceededVoidFuture() }
        wake()
        let pulse = NIOLoopBound((self, follow), eventLoop: loop)
        return loop.flatScheduleTask(in: Pulse.wakingTime) {
            let (own, follow) = pulse.value
            if own.changes == change { own.sleep() }
            return own.continueStep(count - 1, of: tick, from: begin + tick, endingWith: end, change, follow)
        }.futureResult
    }

    private func wake() {
        isAwake = true
        processes.resume(unpaused)
    }

    private func sleep() {
        isAwake = false
        processes.pause(unpaused)
    }

    /// Cancels the timer that wakes the members again and again while the clock is slow.
    func end() {
        beat?.cancel()
        beat = nil
    }
}

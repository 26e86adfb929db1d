import OutsideView
import RaftCore
import RaftEvents

// Election timers. etcd reads its timeout only when it starts, and its countdown can't be observed.

extension EtcdCluster {
    /// Returns the options with which a member's process is started.
    func startOptions(of node: NodeID) -> EtcdOptions {
        let isHeld = heldTimers.contains(node)
        // After a start, etcd skips most of its first timeout unless this flag prevents it.
        let flags = isHeld ? ["--initial-election-tick-advance=false"] : []
        return EtcdOptions(
            timing: isHeld ? timing.withoutElections : timing, preVote: options.preVote, flags: flags + options.flags)
    }

    /// Holds a member's election timer, or frees it. Holding works only before the member's first start. Freeing
    /// restarts the member, if it runs.
    func holdTimer(of node: NodeID, _ isHeld: Bool) {
        if isHeld { heldTimers.insert(node) } else { heldTimers.remove(node) }
        // With a longer election timeout, a member may also take longer to answer its clients.
        client = EtcdClient(loop: client.loop, timing: heldTimers.isEmpty ? timing : timing.withoutElections)
        observer.emit(.node(node, observer.term(of: node), isHeld ? .timerHeld : .timerFreed))
        guard !isHeld, processes.isRunning(node) else { return }
        stop(node, .kill)
        carryOut(.start, on: node)
    }
}

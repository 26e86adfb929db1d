import RaftCore

// The script of a board with a leader. Nothing is set from outside but the disks before the election: the leader wins its
// votes, appends its entries, and counts the acknowledgements. Cut links decide which follower gets how much.

extension ScriptWriter {
    /// Writes the way from the disks `before` an election to the `board`. It ends with a frozen clock, and with the
    /// leader's requests on their way.
    init(leading board: Board, from before: Board, through step: Leadership, setup: [String]) {
        let leader = step.leader
        var disks = before
        for node in disks.rows.indices {
            let given = board.rows[node].term.flatMap { $0 < step.term ? $0 : nil }
            // A node reaches a later term as a candidate.
            if let term = node == leader ? Term(step.term.rawValue - 1) : given, term != disks.rows[node].term {
                disks.rows[node].term = term
                disks.rows[node].vote = NodeID(node + 1)
            }
            disks.rows[node].isDown = false
        }
        // These settings make the way short, and leave the heartbeat as the only timer that can be due at its end.
        let haste = ["option heartbeat 5ms", "option election-timeout 30s..60s"]
        self.init(disks, title: nil, setup: haste + (setup.contains { $0.hasPrefix("latency") } ? ["latency 0ms"] : []))
        let followers = logs.indices.filter { $0 != leader }
        let reached = followers.filter { board.rows[$0].term ?? step.term == step.term }
        add("speed 1/10")
        elect(leader, in: step.term, by: reached)
        let served = replicate(step, to: reached)
        let commit = board.commitCount(of: leader, in: step.term)
        if commit > 0 { add("wait commit \(leader + 1) = \(commit)") }
        kill(followers.filter { board.rows[$0].isDown })
        let usual = Timing()
        add("option heartbeat \(usual.heartbeat.milliseconds)", "sleep 6ms", "freeze", "isolate \(leader + 1)", "heal")
        let timeouts = [usual.electionTimeout.lowerBound, usual.electionTimeout.upperBound].map { $0.milliseconds }
        add("option election-timeout " + timeouts.joined(separator: ".."))
        for line in setup { add(line) }
        let rest = step.log.count - logs[leader].count
        let isFirstBatch = logs[leader].last != step.term
        if rest == 0 || !isFirstBatch && !followers.allSatisfy({ served.contains($0) || down.contains($0) }) {
            // The heartbeat timer is the only thing that is due.
            add("step")
        }
        if rest > 0 { add("noop \(leader + 1) \(rest)") }
        add("speed 1", "speed auto")
    }

    /// Lets the followers store and acknowledge their parts of the leader's log, and cuts them off again. The leader
    /// appends only the entries that some follower gets.
    ///
    /// - Returns: The followers whose logs the leader has found to agree with its own.
    private mutating func replicate(_ step: Leadership, to followers: [Int]) -> [Int] {
        let (leader, inherited) = (step.leader + 1, logs[step.leader])
        let holders = followers.filter { step.copies[$0] > inherited.count }
        var early = step
        early.log = inherited
        early.copies = step.copies.map { $0 > inherited.count ? 0 : $0 }
        let receivers = followers.filter { early.copies[$0] > 0 }
        _ = copy(early, in: step.term, to: receivers)
        // A follower that has answered once gets each new entry at once, also the last one.
        let equals = followers.filter { logs[$0] == inherited && !holders.contains($0) && !inherited.isEmpty }
        let served = holders.isEmpty ? equals.filter(receivers.contains) : equals
        add("heal", for: served.filter { !receivers.contains($0) }) { "\(leader)>\($0)" }
        for node in served { add("wait match-index \(leader)>\(node + 1) = \(inherited.count)") }
        add("cut", for: served) { "\(leader)>\($0)" }
        add("heal", for: holders) { "\(leader)>\($0)" }
        for count in Set(holders.map { step.copies[$0] }).sorted() {
            add("noop \(leader) \(count - logs[step.leader].count)")
            setLog(of: step.leader, to: Array(step.log[..<count]))
            for node in holders where step.copies[node] >= count {
                add("wait match-index \(leader)>\(node + 1) = \(count)")
            }
            add("cut", for: holders.filter { step.copies[$0] == count }) { "\(leader)>\($0)" }
        }
        return served + holders
    }
}

extension Interval {
    /// The interval as a script has it, such as `50ms`.
    fileprivate var milliseconds: String { "\(nanoseconds / 1_000_000)ms" }
}

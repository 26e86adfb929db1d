import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import Script

/// Lines of a script that tie a fault or a dropped message to the state at which it happened.
///
/// A pause can't do that, because a replay has other latencies. So the lines hold the links whose messages of a ``Round``
/// hadn't arrived, start the round, and wait for the other messages. Nothing can go further until the links are released.
///
/// A script with pins fails if its replay turns out differently. Scripts for links, reloads and `--resume` have no
/// pins, because restoring a session must not fail.
struct Pin {
    /// The steps of the transcript that these lines replace.
    var steps: ClosedRange<Int>
    /// True if the lines start the round themselves.
    var startsRound = false
    /// The election that the lines start.
    var election: Round?
    /// True if the timers must be held before these lines, because one of them has started that election.
    var holdsTimers = false
    /// The lines that reach the state, and those at that state.
    var approach: [Statement.Kind] = []
    var action: [Statement.Kind] = []
}

extension Transcript {
    /// The first fault or change of a message in each what-if.
    var firstFaults: [Int] {
        origin.branches.compactMap { start in steps.firstIndex { $0.sequence > start && $0.interferes } }
    }

    /// The pins for those, and for the messages that were dropped by hand.
    var pins: [Pin] {
        guard began?.engine == nil else { return [] }
        let faults = firstFaults
        var pins: [Pin] = []
        for index in steps.indices where faults.contains(index) || steps[index].isDropByHand {
            let free = pins.last.map { $0.steps.upperBound + 1 } ?? 0
            guard index >= free, let pin = exactPin(at: index, after: free) ?? loosePin(at: index) else { continue }
            pins.append(pin)
        }
        return pins
    }

    /// The way in which a saved script may miss what was seen, as the end of a sentence; `nil` if none is known.
    package func doubt(endingIn state: ClusterState) -> String? {
        if hasUnpinnedDrop { return "but a replay may drop another message, or none" }
        return firstFaults.isEmpty || fate(in: state) != nil
            ? nil : "but with no ending: save again after a leader commits"
    }

    /// True if a replay may miss a message that was dropped by hand. Heartbeats don't count.
    private var hasUnpinnedDrop: Bool {
        let exact = pins.filter { $0.startsRound }
        return steps.indices.contains { index in
            steps[index].isDropByHand && !steps[index].isRoutine && !exact.contains { $0.steps.contains(index) }
        }
    }

    /// - Parameter free: The first step that no other pin has.
    private func exactPin(at index: Int, after free: Int) -> Pin? {
        guard let round = steps[index].progress?.round else { return nil }
        let last = lastStep(in: round, from: index)
        guard let interruption = InterruptedRound(steps[index...last]) else { return nil }
        // Steps of the frozen clock only let time pass.
        let before = steps[free..<index].lastIndex { $0.command.name != .step }
        switch round.subject {
        case .write(_, _, let command, _):
            guard let before, steps[before].sequence == command, steps[before].leader == steps[last].leader,
                let write = PinnedWrite(round, in: self)
            else { return nil }
            var pin = Pin(before...last, of: write, by: steps[before], interruption)
            if steps[before].leader == round.node { pin?.approach.insert(.wait(for: .leads(round.node)), at: 0) }
            // An earlier call must reach the leader first.
            if before > 0, steps[before - 1].call != nil, steps[before - 1].answered == nil {
                pin?.approach.insert(.sleep(.milliseconds(2)), at: 0)
            }
            return pin
        case .election:
            // Without its rival, a node that has lost would win the replay.
            let winner = steps[last...].first { $0.leader != nil }?.leader ?? leader
            let hasLost = interruption.progress.hasRival && winner != round.node
            guard interruption.progress.isFresh, !hasLost else { return nil }
            if let before, steps[before].command == .nodes(.timeout, [.node(round.node)]) {
                return Pin(before...last, ofElection: interruption, holdsTimers: false)
            }
            guard !steps[index].hasHeldTimers else { return nil }
            return Pin((before.map { $0 + 1 } ?? free)...last, ofElection: interruption, holdsTimers: true)
        }
    }

    /// Returns the last of the steps that interrupt a round one after the other. All but that one drop messages.
    private func lastStep(in round: Round, from first: Int) -> Int {
        var last = first
        while steps[last].isDropByHand, let next = steps[(last + 1)...].firstIndex(where: { $0.command.name != .step })
        {
            guard let progress = steps[next].progress, progress.round.sequence == round.sequence,
                progress.isFresh || progress.part != nil
            else { break }
            last = next
        }
        return last
    }

    /// Returns a pin that keeps the step's pause, and then waits until the cluster has got at least as far.
    private func loosePin(at index: Int) -> Pin? {
        let step = steps[index]
        // Only a leader's messages are sure to come, and the pin of a later step may need a `timeout`.
        guard let leader = step.leader, step.command.name != .timeout else { return nil }
        var pin = Pin(steps: index...index, action: [.command(step.command)])
        if let link = step.link {
            guard link.from == leader || link.to == leader else { return nil }
            let continuesFreeze = index > 0 && step.freeze != nil && steps[index - 1].freeze == step.freeze
            guard !continuesFreeze, step.freeze == nil || step.freeze != origin.prologue?.freeze else { return nil }
            pin.approach = [.when(.message(link), .freeze), .wait(for: .message(link))]
            pin.action.append(.command(.thaw))
        } else if let progress = step.progress, let write = PinnedWrite(progress.round, in: self) {
            pin.approach = [
                .wait(for: progress.isDecided ? write.isCommitted : write.isStored(on: progress.round.node))
            ]
        } else {
            pin.approach = [.wait(for: .leads(leader))]
        }
        return pin
    }
}

import ClusterControl
import Moment
import Picture
import RaftCore
import RaftEvents

// The hints that follow a fault or a repair, where its effect may not be what the user has meant.

extension Moment {
    /// True if a partition would cut off a leader, and leave the other side a majority.
    var canSplitLeaders: Bool {
        let others = NodeSet(clusterState.nodes.map { $0.id }).subtracting(offeredSide)
        guard let leader = clusterState.ableLeader, offeredSide.contains(leader.id) else { return false }
        return clusterState.members.isMajority(others.intersection(clusterState.workingNodes))
    }

    /// Returns the hint for a leader that has stepped down in a partition; `nil` until its keys would work.
    func hintOnPaperMode(for node: NodeID) -> Advice? {
        guard canKeepTwoLeaders, clusterState.groups.count > 1, canSplitLeaders else { return nil }
        let opening = "In paper mode, \(run.name(of: node)) would have stayed leader"
        guard !display.hasButtons else { return "\(opening). A new partition offers it." }
        return "\(opening): \(recipe(for: .twoLeaders)) gives two leaders."
    }

    /// The faults that remain when all links are healed, and how to end the first of them.
    var hintAfterHealing: Advice? {
        guard !activity.isTask else { return nil }
        let links = clusterState.links.values
        let isSlow = links.contains { $0.latencyMax > latencyToRestore.upperBound }
        let isLossy = links.contains { $0.loss > 0 }
        func hint(_ fault: String, _ goal: Recipe.Goal) -> Advice {
            "heal ends only cuts: \(fault). To end that, type \(recipe(for: goal))"
        }
        if isSlow, isLossy {
            return
                "links are still slow and lossy: type \(recipe(for: .usualLatency)), and then \(recipe(for: .noLoss))"
        }
        if isSlow { return hint(remainder(.slow), .usualLatency) }
        if isLossy { return hint(remainder(.lossy), .noLoss) }
        if links.contains(where: { $0.isHeld }) { return hint("messages are still held", .releasedMessages) }
        guard let node = nodeToRevive, !hasCutLink, !display.hasButtons else { return nil }
        return "no link is cut, but \(run.name(of: node)) is down: \(recipe(for: .revival)) revives it"
    }

    /// `n3 is still slow`.
    private func remainder(_ trouble: LinkTrouble) -> String {
        let nodes = clusterState.nodes.map { $0.id }.filter {
            run.shownRecent.linkTroubles(of: $0, in: clusterState).contains(trouble)
        }
        return (nodes.count == 1 ? "\(run.name(of: nodes[0])) is" : "links are") + " still \(trouble.rawValue)"
    }

    /// The hint for `x` on a running node while another one is down. The user may have meant to revive that one.
    var hintOnSecondKill: Advice? {
        guard hasKeySlots, !run.hasTraffic, !display.hasButtons, killOrRevive == .kill else { return nil }
        return nodeToRevive.map { down in
            let undo: Advice = "\(recipe(for: .undo)) undoes that"
            return
                "x killed \(run.name(of: selected)): \(undo), and \(recipe(for: .revival)) revives \(run.name(of: down))"
        }
    }

    /// The hint for `w`, which people press in order to write.
    var hintOnWipe: Advice {
        "w wiped the disk of \(run.name(of: selected)): \(recipe(for: .undo)) brings it back. To write, press \(recipe(for: .write))"
    }

    /// The hint for a moment in the past, if traffic in the present will soon cost the timeline that moment.
    var hintOnTraffic: Advice? {
        guard isPast, run.hasTraffic, !isFrozen, setup.limits[.clock] == nil, !display.hasButtons else { return nil }
        return "the traffic runs on, so this moment won't be kept for long: \(recipe(for: .frozenClock)) freezes it"
    }

    /// The hint for chaos in slow motion, where minutes may pass between two faults.
    var hintOnChaos: Advice? {
        guard (setup.slowsTo ?? setup.speed) < 1, setup.limits[.clock] == nil, !activity.isTask else { return nil }
        let opening = "chaos is on, but faults are rare in slow motion"
        return display.hasButtons
            ? "\(opening): speed 1 gives real time" : "\(opening): \(recipe(for: .realTime)) gives real time"
    }
}

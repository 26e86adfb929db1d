import ClusterControl
import DashboardState
import RaftCore
import RaftEvents
import ScreenContent

// The hints that follow a fault or a repair, where its effect may not be what the user has meant.

extension Moment {
    /// The faults that remain when all cuts are healed, and how to end them.
    var hintAfterHealing: Advice? {
        let links = clusterState.links.values
        let faults: [(word: String, goal: Recipe.Goal, isPresent: Bool)] = [
            ("slow", .usualLatency, links.contains(where: isDelayed)),
            ("lossy", .noLoss, links.contains { $0.loss > 0 }),
            ("held", .releasedMessages, links.contains { $0.isHeld }),
        ]
        let left = faults.filter { $0.isPresent }
        guard let first = left.first else {
            guard let node = nodeToRevive, !hasCutLink, hasKeySlots, !display.hasButtons else { return nil }
            return "no link is cut, but \(run.name(of: node)) is down: \(recipe(for: .revival)) revives it"
        }
        let subject = troubledNode.map { "\(run.name(of: $0)) is" } ?? "links are"
        let words = left.map { $0.word }.joined(separator: " and ")
        let opening: Advice = "heal ends only cuts, and \(subject) still \(words): type \(recipe(for: first.goal))"
        return left.dropFirst().reduce(opening) { "\($0), then \(recipe(for: $1.goal))" }
    }

    /// A task's own latency is no fault.
    private func isDelayed(_ link: LinkState) -> Bool {
        link.latencyMax > (activity.isTask ? run.shownRecent.linkQuality.usualLatency : latencyToRestore).upperBound
    }

    /// The node whose links have all the delays and losses; `nil` if there is no such node, or if messages are held.
    private var troubledNode: NodeID? {
        let quality = run.shownRecent.linkQuality
        let nodes = Set(LinkTrouble.allCases.flatMap { quality.nodes(with: $0, in: clusterState) })
        guard let node = nodes.first, nodes.count == 1 else { return nil }
        let hasOtherFault = clusterState.links.values.contains { link in
            let isOther = link.from != node && link.to != node
            let isSlowOrLossy = isDelayed(link) || link.loss > 0
            return link.isHeld || isOther && isSlowOrLossy
        }
        return hasOtherFault ? nil : node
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

    var hintOnWipe: Advice {
        "the disk of \(run.name(of: selected)) is wiped: \(recipe(for: .undo)) undoes that, until you revive it"
    }

    /// The hint for a moment in the past, if traffic in the present will soon cost the timeline that moment.
    var hintOnTraffic: Advice? {
        guard isPast, run.hasTraffic, !isFrozen, run.limits[.clock] == nil, !display.hasButtons else { return nil }
        return "the traffic runs on, so this moment won't be kept for long: \(recipe(for: .frozenClock)) freezes it"
    }

    /// The hint for chaos in slow motion, where minutes may pass between two faults.
    var hintOnChaos: Advice? {
        guard (run.awaitsFirstLeader ? setup.speed : speed).rate < 1, run.limits[.clock] == nil, !activity.isTask else {
            return nil
        }
        let opening = "chaos is on, but faults are rare in slow motion"
        return display.hasButtons
            ? "\(opening): speed 1 gives real time" : "\(opening): \(recipe(for: .realTime)) gives real time"
    }
}

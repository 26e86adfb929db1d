import RaftCore
import RaftEvents

/// The latency against which a link counts as slow.
package struct UsualLatency: Sendable {
    /// The latency that all links had last, unless commands for single nodes or links have made them equal.
    package private(set) var range: ClosedRange<Interval> = .zero ... .zero
    /// The latency before the first command for it.
    package private(set) var first: ClosedRange<Interval> = .zero ... .zero
    private var latestChange = Change.none

    private enum Change { case none, ofAllLinks, ofSomeLinks }

    /// Applies an event that `state` doesn't include yet.
    mutating func apply(_ event: Event, before state: ClusterState) {
        switch event.kind {
        case .command(let done):
            if case .links(.latency(let latency), [])? = done.command {
                (range, latestChange) = (latency, .ofAllLinks)
            } else if done.command?.name == .latency {
                latestChange = .ofSomeLinks
            } else if done.command == .undo, latestChange != .none {
                latestChange = .ofAllLinks
            }
        case .link(let link) where latestChange != .ofSomeLinks:
            let others = state.links.values.filter { $0.from != link.from || $0.to != link.to }
            guard others.allSatisfy({ $0.latencyMin == link.latencyMin && $0.latencyMax == link.latencyMax }) else {
                return
            }
            range = link.latencyMin...max(link.latencyMin, link.latencyMax)
            if latestChange == .none { first = range }
        default: break
        }
    }

    package func isSlow(_ link: LinkState) -> Bool { link.latencyMax > range.upperBound }
}

/// A fault of all links from a node, or of all links to it.
package enum LinkTrouble: String, Hashable, Sendable {
    case slow, lossy
}

extension RecentEvents {
    package func linkTroubles(of node: NodeID, in state: ClusterState) -> [LinkTrouble] {
        guard state.links.values.contains(where: { $0.loss > 0 || usualLatency.isSlow($0) }) else { return [] }
        let peers = state.nodes.filter { $0.id != node && !$0.hasLeft }.map { $0.id }
        let directions = [peers.map { state.link(from: node, to: $0) }, peers.map { state.link(from: $0, to: node) }]
        func has(_ isFaulty: (LinkState) -> Bool) -> Bool {
            directions.contains { !$0.isEmpty && $0.allSatisfy(isFaulty) }
        }
        return (has(usualLatency.isSlow) ? [.slow] : []) + (has { $0.loss > 0 } ? [.lossy] : [])
    }
}

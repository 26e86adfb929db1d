import RaftCore
import RaftEvents

/// A fault that lets a link still carry messages.
package enum LinkTrouble: String, Hashable, Sendable, CaseIterable {
    case slow, lossy
}

/// Decides which links and which nodes are slow or lossy.
package struct LinkQuality: Sendable {
    /// The latency that all links had last, unless commands for single nodes or links have made them equal.
    package private(set) var usualLatency: ClosedRange<Interval> = .zero ... .zero
    /// The latency before the first command for it.
    package private(set) var firstLatency: ClosedRange<Interval> = .zero ... .zero
    private var latestChange = Change.none
    /// The nodes that a command has given a trouble, until one of their links is repaired.
    private var named: [LinkTrouble: NodeSet] = [:]

    private enum Change { case none, ofAllLinks, ofSomeLinks }

    package func has(_ trouble: LinkTrouble, _ link: LinkState) -> Bool {
        trouble == .slow ? link.latencyMax > usualLatency.upperBound : link.loss > 0
    }

    /// Returns the nodes that a command has given the trouble. Another node counts if all links from it or to it have the
    /// trouble, as after a resume, unless the named nodes explain that.
    package func nodes(with trouble: LinkTrouble, in state: ClusterState) -> NodeSet {
        guard state.links.values.contains(where: { has(trouble, $0) }) else { return [] }
        let named = named[trouble] ?? []
        let all = NodeSet(state.nodes.filter { !$0.hasLeft }.map { $0.id })
        let others = all.subtracting(named).filter { node in
            let peers = all.without(node)
            guard !peers.subtracting(named).isEmpty else { return false }
            return peers.allSatisfy { has(trouble, state.link(from: node, to: $0)) }
                || peers.allSatisfy { has(trouble, state.link(from: $0, to: node)) }
        }
        return named.union(NodeSet(others))
    }

    package func troubles(of node: NodeID, in state: ClusterState) -> [LinkTrouble] {
        LinkTrouble.allCases.filter { nodes(with: $0, in: state).contains(node) }
    }

    /// Applies an event that `state` doesn't include yet.
    mutating func apply(_ event: Event, before state: ClusterState) {
        switch event.kind {
        case .command(let done): if let command = done.command { apply(command, in: state) }
        case .link(let link): apply(link, in: state)
        default: break
        }
    }

    private mutating func apply(_ command: Command, in state: ClusterState) {
        switch command {
        case .links(.latency(let range), []):
            usualLatency = range
            latestChange = .ofAllLinks
            named[.slow] = nil
        case .links(.latency, _): latestChange = .ofSomeLinks
        case .latency(let reference, let range):
            latestChange = .ofSomeLinks
            if let node = state.node(reference), range.upperBound > usualLatency.upperBound {
                named[.slow, default: []].insert(node)
            }
        case .loss(let reference, let share) where share > 0:
            if let node = state.node(reference) { named[.lossy, default: []].insert(node) }
        case .undo where latestChange != .none: latestChange = .ofAllLinks
        default: break
        }
    }

    private mutating func apply(_ link: LinkState, in state: ClusterState) {
        let old = state.link(from: link.from, to: link.to)
        for trouble in LinkTrouble.allCases where has(trouble, old) && !has(trouble, link) {
            named[trouble] = named[trouble]?.subtracting([link.from, link.to])
        }
        guard latestChange != .ofSomeLinks, link.latency != old.latency else { return }
        let others = state.links.values.filter { $0.from != link.from || $0.to != link.to }
        guard others.allSatisfy({ $0.latency == link.latency }) else { return }
        usualLatency = link.latency
        if latestChange == .none { firstLatency = usualLatency }
    }
}

extension LinkState {
    fileprivate var latency: ClosedRange<Interval> { latencyMin...max(latencyMin, latencyMax) }
}

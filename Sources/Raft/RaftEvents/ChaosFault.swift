import KeyValue
import RaftCore

/// The part of a cluster's faults that belongs to chaos: one stopped node, one paused node, or some cut links. All other
/// faults are the user's.
package struct ChaosFault: Hashable, Sendable {
    /// The smallest fault that has an owner.
    package enum Part: Hashable, Sendable {
        case down(NodeID)
        case paused(NodeID)
        case cut(ClusterState.LinkID)
    }

    package let parts: [Part]

    package init(_ parts: [Part] = []) { self.parts = parts }

    package var isEmpty: Bool { parts.isEmpty }

    package func owner(of part: Part) -> Owner { parts.contains(part) ? .chaos : .user }

    package func filter(_ isKept: (Part) -> Bool) -> ChaosFault { ChaosFault(parts.filter(isKept)) }

    /// The command that causes exactly this fault; `nil` if it is empty.
    package var cause: Command? {
        switch parts.first {
        case .down(let node): .nodes(.kill, [.node(node)])
        case .paused(let node): .nodes(.pause, [.node(node)])
        case .cut: .links(.cut, links)
        case nil: nil
        }
    }

    /// The command that ends this fault and no other; `nil` if it is empty.
    package var repair: Command? {
        switch parts.first {
        case .down(let node): .nodes(.revive, [.node(node)])
        case .paused(let node): .nodes(.resume, [.node(node)])
        case .cut: .links(.heal, links)
        case nil: nil
        }
    }

    private var links: [LinkReference] {
        var links: [LinkReference] = []
        for case .cut(let link) in parts { links.add(from: link.from, to: link.to) }
        return links
    }

    /// Follows an event. The repair of a part counts when the node reports it, because the part is visible until then.
    mutating func apply(_ event: Event.Kind) {
        if case .command(let done) = event, done.isFault { self = done.chaosFault }
        guard !isEmpty else { return }
        switch event {
        case .node(let node, _, .started): remove(.down(node))
        case .node(let node, _, .resumed): remove(.paused(node))
        case .node(let node, _, .failed): self = filter { $0 != .down(node) && $0 != .paused(node) }
        case .link(let link) where !link.isCut: remove(.cut(ClusterState.LinkID(from: link.from, to: link.to)))
        default: break
        }
    }

    private mutating func remove(_ part: Part) { self = filter { $0 != part } }
}

extension Faults {
    package func has(_ part: ChaosFault.Part) -> Bool {
        switch part {
        case .down(let node): self[node].isDown
        case .paused(let node): self[node].isPaused
        case .cut(let link): self[link.from, link.to].isCut
        }
    }

    /// Returns the faults that remain when this one is repaired.
    package func without(_ fault: ChaosFault) -> Faults {
        var rest = self
        for part in fault.parts where has(part) {
            switch part {
            case .down(let node): rest.apply(.start, to: node)
            case .paused(let node): rest.apply(.resume, to: node)
            case .cut(let link): rest.apply(.link(to: link.to, .heal), to: link.from)
            }
        }
        return rest
    }
}

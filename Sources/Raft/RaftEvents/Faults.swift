import RaftCore

/// The faults and the settings of a cluster at one moment: what is broken, and how to get from one such state to another.
///
/// A planner's faults follow its orders, and those of an observer follow the events. ``changes(from:)`` compares two
/// states. `Faults+Commands.swift` turns its result into commands, and ``events(from:in:)`` turns it into events.
/// The file of `--resume` stores this value.
package struct Faults: Codable, Hashable, Sendable {
    /// The nodes whose state is known, in ascending order.
    package private(set) var nodes: [NodeFaults]
    /// The links whose state is known, one for each direction.
    package private(set) var links: [LinkState]
    package var settings: SettingsChanged?
    package var isFrozen = false

    /// An order that changes the faults of a node, or of its link to another node.
    package typealias Change = (node: NodeID, intervention: Intervention)

    package init(nodes: [NodeFaults] = [], links: [LinkState] = [], settings: SettingsChanged? = nil) {
        self.nodes = nodes
        self.links = links
        self.settings = settings
    }

    package init(_ state: ClusterState) {
        nodes = state.nodes.filter { !$0.isUnseen }.map { $0.faults }
        let ids = state.nodes.map { $0.id }
        links = ids.flatMap { from in ids.filter { $0 != from }.map { state.link(from: from, to: $0) } }
        settings = state.settings
        isFrozen = state.rate == 0
    }

    /// An unknown node counts as down.
    package subscript(id: NodeID) -> NodeFaults {
        get { nodes.first { $0.id == id } ?? NodeFaults(id, isDown: true) }
        set {
            nodes.removeAll { $0.id == id }
            nodes.insert(newValue, at: nodes.firstIndex { $0.id > id } ?? nodes.endIndex)
        }
    }

    /// An unknown link counts as intact.
    package subscript(from: NodeID, to: NodeID) -> LinkState {
        get { knownLink(from: from, to: to) ?? LinkState(from: from, to: to) }
        set {
            links.removeAll { $0.from == from && $0.to == to }
            links.insert(newValue, at: links.firstIndex { ($0.from, $0.to) > (from, to) } ?? links.endIndex)
        }
    }

    private func knownLink(from: NodeID, to: NodeID) -> LinkState? { links.first { $0.from == from && $0.to == to } }

    package var wipedNodes: [NodeID] { nodes.filter { $0.isWiped }.map { $0.id } }
    package var downNodes: [NodeID] { nodes.filter { $0.isDown }.map { $0.id } }

    /// Returns the cluster with all faults repaired, apart from stopped nodes. Each link gets this latency, if it is given.
    package func restored(latency: ClosedRange<Interval>? = nil) -> Faults {
        var restored = self
        restored.nodes = nodes.map { $0.restored }
        restored.links = links.map { link in
            var intact = LinkState(from: link.from, to: link.to)
            intact.latencyMin = latency?.lowerBound ?? link.latencyMin
            intact.latencyMax = latency?.upperBound ?? link.latencyMax
            return intact
        }
        return restored
    }

    // MARK: - Following

    /// Follows an order.
    package mutating func apply(_ intervention: Intervention, to node: NodeID) {
        if case .link(let peer, let change) = intervention {
            self[node, peer].apply(change)
        } else {
            self[node].apply(intervention)
        }
    }

    /// Follows an event.
    package mutating func apply(_ event: Event.Kind) {
        switch event {
        case .began(let began):
            let nodes = began.members.sorted().map { NodeFaults($0, isDown: began.running != nil) }
            self = Faults(nodes: nodes, settings: began.settings)
        case .node(let id, _, let event):
            var node = self[id]
            node.apply(event)
            if !nodes.contains(node) { self[id] = node }
        case .link(let state): self[state.from, state.to] = state
        case .settings(let changed): settings = changed
        case .clock(let rate): isFrozen = rate == 0
        default: break
        }
    }

    // MARK: - Comparing

    /// Returns the orders that lead from `present` to these faults: first those for nodes, then those for links.
    ///
    /// Nodes and links that only one of the two values knows stay as they are.
    package func changes(from present: Faults) -> [Change] {
        var changes: [Change] = []
        for node in nodes where present.nodes.contains(where: { $0.id == node.id }) {
            changes += node.changes(from: present[node.id]).map { (node.id, $0) }
        }
        for link in links {
            guard let former = present.knownLink(from: link.from, to: link.to) else { continue }
            changes += link.changes(from: former).map { (link.from, .link(to: link.to, $0)) }
        }
        return changes
    }

    /// Returns the events that report the way from `shown` to these faults, except those of starts and stops.
    ///
    /// Each link that `shown` doesn't know is reported. A link that only `shown` knows is reported as intact.
    package func events(from shown: Faults, in term: Term) -> [Event.Kind] {
        let ofNodes: [Event.Kind] = changes(from: shown).compactMap { node, intervention in
            switch intervention {
            case .pause: .node(node, term, .paused)
            case .resume: .node(node, term, .resumed)
            case .holdTimer(let isHeld): .node(node, term, isHeld ? .timerHeld : .timerFreed)
            case .disk(let condition): .node(node, term, .disk(condition))
            case .link, .start, .stop, .unwipe, .salvage, .campaign, .snapshot, .appendNoops, .changeMembers, .transfer,
                .setTimer, .startTimer, .messages:
                nil
            }
        }
        // An event has the whole state of a link.
        let changed = links.filter { shown.knownLink(from: $0.from, to: $0.to) != $0 }
        let forgotten = shown.links.filter { knownLink(from: $0.from, to: $0.to) == nil }
        return ofNodes + (changed + forgotten.map { self[$0.from, $0.to] }).map { .link($0) }
    }
}

extension LinkState {
    fileprivate func changes(from former: LinkState) -> [LinkChange] {
        var changes: [LinkChange] = []
        if isCut != former.isCut { changes.append(isCut ? .cut : .heal) }
        if isHeld != former.isHeld { changes.append(isHeld ? .hold : .release) }
        if loss != former.loss { changes.append(.loss(loss)) }
        if latencyMin != former.latencyMin || latencyMax != former.latencyMax, latencyMin <= latencyMax {
            changes.append(.latency(latencyMin...latencyMax))
        }
        return changes
    }
}

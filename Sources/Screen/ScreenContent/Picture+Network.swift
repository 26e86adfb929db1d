import RaftCore
import RaftEvents

extension Picture {
    /// The nodes on one side of a partition.
    package struct Side: Hashable, Sendable {
        package let nodes: NodeSet
        /// The voters that can answer on this side, among those in this side's logs.
        package let tally: Tally
        /// `nil` while the picture keeps it secret.
        package let hasMajority: Bool?

        package var verdict: String { hasMajority.map { $0 ? "majority" : "no majority" } ?? "" }
    }

    /// The connection between two nodes.
    package struct Link: Hashable, Sendable {
        /// The node with the lower number.
        package let one: NodeID
        package let other: NodeID
        /// The direction from ``one`` to ``other``.
        package let there: Passage
        package let back: Passage
        /// True if both ends run, and one of them leads or asks for votes; or if the link loses messages at random.
        package let isInUse: Bool

        package var isFaulty: Bool { there != .open || back != .open }
    }

    /// The state of one direction of a link.
    package enum Passage: Hashable, Sendable {
        case open
        /// Messages wait until a command releases them.
        case held
        case cut
    }
}

extension ClusterView {
    func side(of group: NodeSet) -> Picture.Side {
        let tally = state.tally(of: group)
        // Cut links within a side can make its numbers worthless.
        let isDivided = tally.isMajority && context.plannedSide == nil && !state.hasMajority
        return Picture.Side(
            nodes: group, tally: shown(tally), hasMajority: context.keepsSecrets || isDivided ? nil : tally.isMajority)
    }

    func links(within groups: [NodeSet]) -> [Picture.Link] {
        let running = NodeSet(state.nodes.filter { $0.isRunning }.map { $0.id })
        let senders = NodeSet(state.nodes.filter { $0.isAwake && $0.role != .follower }.map { $0.id })
        var links: [Picture.Link] = []
        for group in groups {
            for one in group {
                for other in group where other > one {
                    let ends: NodeSet = [one, other]
                    let hasSender = ends.subtracting(running).isEmpty && !ends.intersection(senders).isEmpty
                    let isLossy = state.link(from: one, to: other).loss + state.link(from: other, to: one).loss > 0
                    links.append(
                        Picture.Link(
                            one: one, other: other, there: passage(from: one, to: other),
                            back: passage(from: other, to: one), isInUse: hasSender || isLossy))
                }
            }
        }
        return links
    }

    private func passage(from: NodeID, to: NodeID) -> Picture.Passage {
        let link = state.link(from: from, to: to)
        // A partition replaces all earlier cuts.
        if link.isCut, context.plannedSide == nil { return .cut }
        return link.isHeld && !context.hidesHolds ? .held : .open
    }
}

import Canvas
import RaftCore
import RaftEvents

// The last column of the nodes pane for a leader: how many voters have its last entry, its lease, and the read round
// that confirms its leadership. Other nodes have their election timer there.

extension NodesPane {
    /// Returns as much as fits. The read round has priority, then the lease, because they last the shortest.
    func leadership(of node: NodeState, width: Int) -> StyledText {
        let voters = node.members?.electorate.count ?? clusterState.nodes.count
        let acknowledgements =
            isScript && voters == 1
            ? "" : "copies \(clusterState.acknowledgements(of: node))/\(voters)"
        let round = node.readRound.map { step in
            let share = "\(step.confirmedBy.count) of \(step.voters)"
            return (short: "read \(share)", long: "read round \(step.round.rawValue): \(share)")
        }
        let leaseWidth = min(Self.leaseWidth, width)
        var free = width
        func fits(_ width: Int?) -> Bool {
            guard let width, width <= free else { return false }
            free -= width + 1
            return true
        }
        let showsRound = fits(round?.short.count)
        let showsLease = fits(clusterState.settings?.hasLeases == true ? leaseWidth : nil)
        let showsAcknowledgements = fits(acknowledgements.count) || !showsRound && !showsLease
        var parts: [StyledText] = []
        if showsAcknowledgements { parts.append([(acknowledgements, symbols.appearance(of: node).style)]) }
        if showsLease { parts.append(gauge(leaseShare(of: node), width: leaseWidth, style: Style(.green))) }
        if showsRound, let round {
            let isLong = round.long.count - round.short.count <= free + 1
            parts.append([(isLong ? round.long : round.short, Style(.purple))])
        }
        return Array(parts.joined(separator: [(" ", .plain)]))
    }

    private static let leaseWidth = 10

    /// Returns the remaining share of the lease, from 0 to 1.
    private func leaseShare(of node: NodeState) -> Double {
        guard let lease = node.lease, let until = lease.until, lease.length > .zero, until > now else { return 0 }
        return Double((until - now).nanoseconds) / Double(lease.length.nanoseconds)
    }
}

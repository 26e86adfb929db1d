import RaftCore
import RaftEvents

/// The news of one whole fault or repair.
package enum FaultNews: Hashable, Sendable {
    case stopped(NodeSet, CrashKind, wasLeader: Bool)
    case failed(NodeID)
    case halted(NodeID)
    /// `empty` has those of the nodes whose disks were wiped.
    case started(NodeSet, empty: NodeSet)
    case salvaged(NodeID)
    case gotDiskBack(NodeSet)
    case paused(NodeSet)
    case resumed(NodeSet)
    case disk(NodeID, DiskCondition)
    case timers(NodeSet, areHeld: Bool)
    case rule(String, isOn: Bool)

    case split([NodeSet])
    case isolated(NodeID)
    case cut(LinkWords, isOneWay: Bool)
    case healed
    /// `rest` names the links that are still cut.
    case healedSome(LinkWords, rest: LinkWords)
    case held(LinkWords)
    case released(LinkWords)
    case loss(LinkWords, share: Double)
    case latency(LinkWords, shortest: Interval, longest: Interval)

    /// False once the picture shows the opposite.
    func isTrue(in state: ClusterState) -> Bool {
        switch self {
        case .stopped(let nodes, _, _): nodes.allSatisfy { state[$0]?.isRunning == false }
        case .started(let nodes, _): nodes.allSatisfy { state[$0]?.isRunning == true }
        case .paused(let nodes): nodes.allSatisfy { state[$0]?.isPaused == true }
        case .split(let groups): groups == state.groups
        case .isolated(let node): state.groups.contains([node])
        case .healed: !state.links.values.contains { $0.isCut }
        default: true
        }
    }

    var text: String {
        switch self {
        case .stopped(let nodes, let how, let wasLeader):
            let deed =
                switch how {
                case .kill: nodes.doing("was killed", "were killed")
                case .power: "\(nodes.inWords) lost power"
                case .wipe: nodes.doing("is down, and its disk was wiped", "are down, and their disks were wiped")
                }
            return (wasLeader ? "The leader " : "") + deed + "."
        case .failed(let node): return "\(node) failed, and is down."
        case .halted(let node): return Picture.Claim.halted(node).text
        case .started(let nodes, []): return "\(nodes.inWords) started again."
        case .started(let nodes, let empty):
            let disks = empty.count == 1 ? "an empty disk" : "empty disks"
            return "\(nodes.inWords) started again, \(empty == nodes ? "" : empty.inWords + " ")with \(disks)."
        case .salvaged(let node): return "\(node) was salvaged: it is the only member of a new cluster."
        case .gotDiskBack(let nodes): return nodes.doing("got its disk back.", "got their disks back.")
        case .paused(let nodes): return nodes.doing("was paused.", "were paused.")
        case .resumed(let nodes): return nodes.doing("was resumed.", "were resumed.")
        case .disk(let node, .ok): return "\(node)'s disk works again."
        case .disk(let node, let condition): return "\(node)'s disk is \(condition.word) now."
        case .timers(let nodes, let areHeld):
            let timers = nodes.count == 1 ? "timer of \(nodes.inWords) was" : "timers of \(nodes.inWords) were"
            return "The election \(timers) \(areHeld ? "stopped" : "released")."
        case .rule(let name, let isOn): return "The rule \(name) was switched \(isOn ? "on" : "off")."
        case .split(let groups):
            return "The network was split: \(groups.map { $0.description }.joined(separator: " | "))."
        case .isolated(let node): return "\(node) was cut off from all other nodes."
        case .cut(let links, let isOneWay): return "\(links.were) cut\(isOneWay ? ", but not the way back" : "")."
        case .healed: return "The network was healed."
        case .healedSome(let links, let rest): return "\(links.were) healed. Still cut: \(rest)."
        case .held(let links): return "Messages are now held on \(links)."
        case .released(let links): return "Messages are no longer held on \(links)."
        case .loss(let links, 0): return "Random loss is off on \(links)."
        case .loss(let links, let share):
            return
                "\(RateText.plain((share * 1_000_000).rounded() / 10_000))% of the messages now get lost on \(links)."
        case .latency(let links, let shortest, let longest):
            let ends = (shortest == longest ? [longest] : [shortest, longest]).map {
                RateText.plain(Double($0.nanoseconds) / 1e6)
            }
            return "New messages take \(ends.joined(separator: " to ")) ms on \(links)."
        }
    }
}

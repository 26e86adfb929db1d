import Basics
import Explanations
import RaftCore
import RaftEvents

/// The news of one whole fault or repair.
package enum FaultNews: Hashable, Sendable {
    case stopped(NodeSet, CrashKind, wasLeader: Bool)
    case failed(NodeID)
    case halted(NodeID)
    /// A watched node has stopped answering the viewer, or answers again.
    case sight(NodeID, isSeen: Bool)
    /// A removed node has ended.
    case left(NodeID)
    /// `empty` has those of the nodes whose disks were wiped.
    case started(NodeSet, empty: NodeSet)
    case salvaged(NodeID)
    case gotDiskBack(NodeSet)
    case paused(NodeSet)
    case resumed(NodeSet)
    case disk(NodeID, DiskCondition)
    case timers(NodeSet, areHeld: Bool)
    case rule(String, isOn: Bool)
    case options(on: [String], off: [String])

    case split([NodeSet])
    case isolated(NodeID)
    case cut(LinkWords, isOneWay: Bool)
    case healed
    /// `rest` names the links that are still cut; `nil` if the others only lose or hold messages.
    case healedSome(LinkWords, rest: LinkWords?)
    case held(LinkWords)
    case released(LinkWords)
    case loss(LinkWords, share: Double)
    case latency(LinkWords, shortest: Interval, longest: Interval)
    /// An undo has given these links different values back.
    case restored(LinkTrouble, LinkWords)

    /// True if the news is no fault, but the end of one, or a mere setting.
    var isRepair: Bool {
        switch self {
        case .started, .gotDiskBack, .resumed, .disk(_, .ok), .timers, .rule(_, isOn: true), .options, .healed,
            .healedSome, .released, .loss(_, share: 0), .latency, .restored, .sight(_, isSeen: true), .left:
            true
        default: false
        }
    }

    /// True if the news neither begins nor ends a fault.
    var isSetting: Bool {
        switch self {
        case .timers, .options, .latency, .left: true
        default: false
        }
    }

    /// Whether this describes an earlier part of the same command, too.
    func includes(_ part: FaultNews) -> Bool {
        switch (self, part) {
        case (.stopped(let all, _, _), .stopped(let some, _, _)), (.started(let all, _), .started(let some, _)),
            (.gotDiskBack(let all), .gotDiskBack(let some)), (.paused(let all), .paused(let some)),
            (.resumed(let all), .resumed(let some)), (.timers(let all, _), .timers(let some, _)):
            some.subtracting(all).isEmpty
        case (.options(let on, let off), .options(let earlierOn, let earlierOff)):
            earlierOn.allSatisfy(on.contains) && earlierOff.allSatisfy(off.contains)
        case (.held, .held), (.released, .released), (.loss, .loss), (.latency, .latency), (.salvaged, .salvaged): true
        case (.restored, .loss), (.restored, .latency), (.restored, .restored): true
        default: isOfCuts && part.isOfCuts
        }
    }

    private var isOfCuts: Bool {
        switch self {
        case .split, .isolated, .cut, .healed, .healedSome: true
        default: false
        }
    }

    var text: String {
        switch self {
        case .stopped(let nodes, let how, let wasLeader):
            let deed =
                switch how {
                case .kill: nodes.doing("was killed", "were killed")
                case .power: "\(nodes.inWords) lost power"
                case .wipe: nodes.doing("was wiped, and lost its disk", "were wiped, and lost their disks")
                }
            return (wasLeader ? "The leader " : "") + deed + "."
        case .failed(let node): return "\(node) failed, and stopped."
        case .halted(let node): return "\(node) halted at a self-check, which is no part of Raft."
        case .sight(let node, let isSeen):
            return isSeen ? "\(node) could be watched again." : "\(node) went out of sight."
        case .left(let node): return "\(node) stopped, because it was removed."
        case .started(let nodes, []): return "\(nodes.inWords) started again."
        case .started(let nodes, let empty):
            let disks = empty.count.word("an empty disk", "empty disks")
            return "\(nodes.inWords) started again, \(empty == nodes ? "" : empty.inWords + " ")with \(disks)."
        case .salvaged(let node): return "\(node) was salvaged, and became the only member of a new cluster."
        case .gotDiskBack(let nodes): return nodes.doing("got its disk back.", "got their disks back.")
        case .paused(let nodes): return nodes.doing("was paused.", "were paused.")
        case .resumed(let nodes): return nodes.doing("was resumed.", "were resumed.")
        case .disk(let node, .ok): return "\(node)'s disk recovered."
        case .disk(let node, .stall): return "\(node)'s disk stalled."
        case .disk(let node, .full): return "\(node)'s disk became full."
        case .disk(let node, .fail): return "\(node)'s disk began to fail."
        case .timers(let nodes, let areHeld):
            let timers = nodes.count.word("timer of \(nodes.inWords) was", "timers of \(nodes.inWords) were")
            return "The election \(timers) \(areHeld ? "stopped" : "released")."
        case .rule(let name, let isOn):
            return "A rule was switched \(isOn ? "on" : "off"): \"\(RuleLine.sentence(ofRule: name))\"."
        case .options(let on, let off): return FaultNews.text(on: on, off: off)
        case .split(let groups):
            return "The network was split: \(groups.map { $0.description }.joined(separator: " | "))."
        case .isolated(let node): return "\(node) was cut off from all other nodes."
        case .cut(let links, let isOneWay): return "\(links.were) cut\(isOneWay ? ", but not the way back" : "")."
        case .healed: return "The network was healed."
        case .healedSome(let links, nil): return "\(links.were) reconnected."
        case .healedSome(let links, let rest?): return "\(links.were) healed, but \(rest) stayed cut."
        case .held(let links): return "\(links.were) put on hold."
        case .released(let links): return "\(links.were) released."
        case .restored(let trouble, let links):
            return "The earlier \(trouble == .slow ? "latency" : "loss") was restored on \(links)."
        case .loss(let links, 0): return "Random loss was switched off on \(links)."
        case .loss(let links, let share):
            return "The loss on \(links) was set to \(RateText.plain((share * 1_000_000).rounded() / 10_000))%."
        case .latency(let links, let shortest, let longest):
            let ends = (shortest == longest ? [longest] : [shortest, longest]).map {
                RateText.plain(Double($0.nanoseconds) / 1e6)
            }
            return "The latency on \(links) became \(ends.joined(separator: " to ")) ms."
        }
    }

    /// The two extensions stand for the whole mode.
    private static func text(on: [String], off: [String]) -> String {
        let changes = [(names: on, word: "on"), (names: off, word: "off")].filter { !$0.names.isEmpty }
        if let mode = changes.first(where: { $0.names.contains("prevote") && $0.names.contains("checkquorum") }) {
            return "The extensions PreVote and CheckQuorum were switched \(mode.word)."
        }
        return changes.map { names, word in
            let subject =
                "\(names.count.word("option", "options")) \(names.joined(separator: ", ")) \(names.count.word("was", "were"))"
            return "The \(subject) switched \(word)."
        }.joined(separator: " ")
    }
}

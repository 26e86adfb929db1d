import RaftCore
import RaftEvents

extension FaultNews {
    var kindOfMark: ServiceLog.Mark.Kind {
        if isSetting { return .setting }
        return isRepair ? .repair : .fault
    }

    /// The words for a chart, the longest first; none for news that it leaves out.
    var label: [String] {
        switch self {
        case .stopped(let nodes, let how, let wasLeader):
            let deed = "\(nodes) " + (how == .kill ? "killed" : how == .power ? "lost power" : "wiped")
            return (wasLeader ? ["leader " + deed] : []) + [deed, "\(nodes)"]
        case .failed(let node): return ["\(node) failed", "\(node)"]
        case .halted(let node): return ["\(node) halted", "\(node)"]
        case .sight(let node, let isSeen): return ["\(node) \(isSeen ? "back" : "unreachable")"]
        case .left(let node): return ["\(node) removed"]
        case .started(let nodes, _): return ["\(nodes) revived", "\(nodes) back"]
        case .salvaged(let node): return ["\(node) salvaged"]
        case .gotDiskBack(let nodes): return ["disk of \(nodes) back"]
        case .paused(let nodes): return ["\(nodes) paused", "\(nodes)"]
        case .resumed(let nodes): return ["\(nodes) resumed", "\(nodes) back"]
        case .disk(let node, .ok): return ["disk of \(node) repaired", "disk ok"]
        case .disk(let node, _): return ["disk of \(node) faulty", "disk fault"]
        case .rule(let name, let isOn): return ["\(name) \(OnOff.text(of: isOn))", "rule \(OnOff.text(of: isOn))"]
        case .split(let groups):
            let sides = groups.map { $0.map { "\($0.rawValue)" }.joined(separator: ",") }
            return ["split " + sides.joined(separator: " | "), "split"]
        case .isolated(let node): return ["\(node) cut off", "cut"]
        case .cut(let links, _): return ["\(links.label) cut", "cut"]
        case .healed: return ["healed"]
        case .healedSome(let links, _): return ["\(links.label) healed", "partly healed"]
        case .held(let links): return ["\(links.label) held", "held"]
        case .released(let links): return ["\(links.label) released", "released"]
        case .loss(let links, let share):
            let loss = "loss " + PercentText.text(of: share)
            return ["\(loss) on \(links.label)", loss]
        case .restored: return ["undo"]
        case .latency(let links, let shortest, let longest):
            let ends = (shortest == longest ? [longest] : [shortest, longest]).map {
                RateText.plain(Double($0.nanoseconds) / 1e6)
            }
            let time = ends.joined(separator: "–") + " ms"
            return ["latency \(time) on \(links.label)", "\(time) on \(links.label)", "latency \(time)", time]
        case .timers, .options: return []
        }
    }
}

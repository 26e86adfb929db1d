import RaftCore
import RaftEvents

/// A node's part in serving the clients, as an observer sees it.
package struct NodePart: Hashable, Sendable {
    package let node: NodeID
    package let kind: Kind
    /// The term of a leader; otherwise zero.
    package let term: Term

    /// The kinds in ascending order of how notable they are.
    package enum Kind: Int, Comparable, CaseIterable, Sendable {
        /// The node hasn't started yet, or isn't a member.
        case absent
        case follower, leader, slow, lossy, asking, candidate, unknown, faultyDisk, cutOff, paused, halted, down

        package static func < (left: Kind, right: Kind) -> Bool { left.rawValue < right.rawValue }

        /// The kind in several lengths, the longest first.
        fileprivate var words: [String] {
            switch self {
            case .absent, .follower, .leader: []
            case .slow: ["slow"]
            case .lossy: ["lossy"]
            case .asking: ["can I win?"]
            case .candidate: ["CANDIDATE"]
            case .unknown: ["unknown"]
            case .faultyDisk: ["faulty disk", "disk"]
            case .cutOff: ["cut off", "cut"]
            case .paused: ["paused"]
            case .halted: ["halted"]
            case .down: ["down"]
            }
        }

        package var isFault: Bool { self >= .faultyDisk }
        package var isCampaign: Bool { self == .asking || self == .candidate }
    }

    /// True for a node that acts as a leader, also if it is cut off or has a faulty disk.
    package var isLeader: Bool { term > .zero }

    /// The part in several lengths, the longest first.
    package var words: [String] {
        guard isLeader else { return kind.words }
        guard let fault = kind.words.first else { return ["★ LEADER, term \(term)", "★ LEADER", "★"] }
        return ["★ LEADER, \(fault)"] + kind.words.map { "★ \($0)" }
    }

    static func mayChange(with event: Event) -> Bool {
        switch event.kind {
        case .began, .link: true
        case .node(_, _, let change):
            switch change {
            case .started, .stopped, .failed, .paused, .resumed, .disk, .state: true
            case .raft(.roleChanged), .raft(.halted), .raft(.configured): true
            default: false
            }
        default: false
        }
    }
}

extension ClusterState {
    func parts(after recent: RecentEvents) -> [NodePart] {
        let cutOff = absences.filter { $0.reason.isOfLinks }.reduce(NodeSet()) { $0.union($1.nodes) }
        return nodes.map { node in
            var kind = node.part(isCutOff: cutOff.contains(node.id))
            if kind != .absent, let trouble = recent.linkQuality.troubles(of: node.id, in: self).last {
                kind = max(kind, trouble == .slow ? .slow : .lossy)
            }
            let isLeader = node.isAwake && node.standing == .leader
            return NodePart(node: node.id, kind: kind, term: isLeader ? node.term : .zero)
        }
    }
}

extension Absence.Reason {
    fileprivate var isOfLinks: Bool {
        switch self {
        case .cutOff, .partlyCutOff, .oneWay: true
        case .down, .paused, .halted, .unreachable, .disk, .lostDisk, .otherDisk, .emptyDisk, .foreignDisk: false
        }
    }
}

extension NodeState {
    fileprivate func part(isCutOff: Bool) -> NodePart.Kind {
        if isUnseen { return .unknown }
        if isStarting || hasLeft { return .absent }
        if !isRunning { return .down }
        if halted != nil { return .halted }
        if isPaused { return .paused }
        if isCutOff { return .cutOff }
        if disk != .ok { return .faultyDisk }
        return switch role {
        case .leader: .leader
        case .precandidate: .asking
        case .candidate: .candidate
        case .follower: isOutside ? .absent : .follower
        }
    }
}

import Canvas
import Picture
import RaftCore
import RaftEvents

// The last column of the nodes pane for a follower that runs another program, such as etcd. Its election timer isn't
// visible. The column shows its leader instead, or the time since it last heard from one, with its election timeout.

extension Model {
    func silence(of node: NodeState) -> Interval? { clusterState.silence(of: node, at: now) }

    /// Whether the screen shows the time since a node last heard from a leader. It changes as time passes.
    var showsSilence: Bool {
        clusterState.nodes.contains { $0.isRunning && !$0.isPaused && $0.role == .follower && silence(of: $0) != nil }
    }

    /// Returns the node's leader, or the time since the node last heard from one.
    func silenceText(of node: NodeState, width: Int) -> StyledText {
        guard let silence = silence(of: node) else { return [(following(node), .faint)] }
        let texts = silenceTexts(silence)
        let isDue = silence >= clusterState.settings?.electionTimeout.first ?? silence
        return [(texts.first { $0.count <= width } ?? texts.last ?? "", isDue ? Style(.orange) : .plain)]
    }

    /// Returns the time in words, the longest text first: `silent 3.1 s of 5-10 s`.
    func silenceTexts(_ silence: Interval) -> [String] {
        let tenths = silence.nanoseconds / 100_000_000
        let time = "\(tenths / 10).\(tenths % 10)"
        // The timeouts of a program that only its messages show are unknown.
        guard !clusterState.isDerived else { return ["silent \(time) s", "\(time) s"] }
        let range = (clusterState.settings?.electionTimeout ?? []).map { RateText.plain($0.seconds) }.joined(
            separator: "-")
        return ["silent \(time) s of \(range) s", "\(time) of \(range) s", "\(time)/\(range)s", "\(time) s"]
    }
}

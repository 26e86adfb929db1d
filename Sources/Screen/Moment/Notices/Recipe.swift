import Picture
import RaftCore
import RaftEvents
import Script

/// The input that leads from the present screen to a goal that a hint promises.
package struct Recipe: Hashable, Sendable {
    package enum Goal: Hashable, Sendable, CaseIterable {
        case write, undo, revival, oldCluster, threeNodes
        /// Two leaders from outside paper mode, and from within it.
        case twoLeaders, secondLeader
        case usualLatency, noLoss, releasedMessages
        case realTime, frozenClock, runningClock, present
        /// The end of a lesson, of typed logs or of a what-if.
        case exit
        case course, nextLesson, taskHint, checks, futures, audience, help
    }

    package enum Input: Hashable, Sendable {
        /// Keys by their names, in order.
        case keys([String])
        /// A line to type, followed by Enter. Outside the console, it begins with the colon.
        case line(String)
    }

    package let goal: Goal
    package let input: Input

    /// `3 x`, `:loss 0%`, or `Esc and then C`.
    package var words: String {
        switch input {
        case .line(let line): line
        case .keys(let keys) where keys.count > 1 && keys[0] == "Esc":
            "Esc and then " + keys.dropFirst().joined(separator: " ")
        case .keys(let keys): keys.joined(separator: " ")
        }
    }
}

extension Moment {
    /// Returns the keys for a goal. In the console, where they would be text, it returns a command if there is one.
    package func recipe(for goal: Recipe.Goal) -> Recipe {
        let (keys, line) = inputs(for: goal)
        if let line, hasConsole || keys.isEmpty {
            return Recipe(goal: goal, input: .line(hasConsole ? line : ":" + line))
        }
        return Recipe(goal: goal, input: .keys(hasConsole ? ["Esc"] + keys : keys))
    }

    private func inputs(for goal: Recipe.Goal) -> (keys: [String], line: String?) {
        switch goal {
        case .write: (["="], nil)
        case .undo: (["u"], "undo")
        case .revival: inputs(reviving: nodeToRevive ?? selected)
        case .twoLeaders: (["M", "|", "|"], nil)
        case .secondLeader: (["|", "|"], nil)
        case .oldCluster: (["u", "u"], "undo")
        case .threeNodes: (["#", "3"], "nodes 3")
        case .usualLatency: ([], Command.links(.latency(latencyToRestore), []).description)
        case .noLoss: ([], "loss 0%")
        case .releasedMessages: ([], "release")
        case .realTime: (run.present.load == nil ? ["&"] : [], "speed 1")
        case .frozenClock: (["Space"], "freeze")
        case .runningClock: (["Space"], "thaw")
        case .present: (["Esc"], "live")
        case .exit: (["q", "q"], nil)
        case .course: (["s"], "lessons")
        // A cluster that was used gives way only to a second press.
        case .nextLesson: (run.isUsed && continuation != nil ? ["n", "n"] : ["n"], nil)
        case .taskHint: (["h"], "hint")
        case .checks: (["C"], nil)
        case .futures: (["O"], nil)
        case .audience: (["A"], nil)
        case .help: (["?"], nil)
        }
    }

    private func inputs(reviving node: NodeID) -> (keys: [String], line: String?) {
        (node == selected ? ["x"] : ["\(node.rawValue)", "x"], "revive \(node.rawValue)")
    }

    /// The node that the screen offers to revive: the selected one, or else the first that a digit selects.
    package var nodeToRevive: NodeID? {
        let down = clusterState.nodes.filter { $0.standing == .down && !$0.hasLeft && !$0.isUnseen }.map { $0.id }
        return down.contains(selected) ? selected : down.first { $0.rawValue <= 9 }
    }

    /// The latency from before the user slowed down some links, or all.
    package var latencyToRestore: ClosedRange<Interval> {
        let quality = run.shownRecent.linkQuality
        return quality.firstLatency.upperBound < quality.usualLatency.upperBound
            ? quality.firstLatency : quality.usualLatency
    }
}

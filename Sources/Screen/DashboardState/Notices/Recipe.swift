import RaftCore
import RaftEvents
import ScreenContent
import Script

/// The input that leads from the present screen to a goal that a hint promises.
///
/// `RecipeTests` follows each goal's recipe from a state in which its hint appears.
package struct Recipe: Hashable, Sendable {
    package enum Goal: Hashable, Sendable, CaseIterable {
        case write, undo, revival, oldCluster, threeNodes
        case usualLatency, noLoss, releasedMessages
        case realTime, frozenClock, runningClock, present
        /// The end of a lesson, of typed logs or of a what-if.
        case exit
        case course, nextLesson, restoredStep, taskHint, checks, futures, audience, help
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
        case .keys(let keys) where keys.count > 1 && keys[0] == ActionID.close.key:
            "\(keys[0]) and then " + keys.dropFirst().joined(separator: " ")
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
        return Recipe(goal: goal, input: .keys(hasConsole ? [ActionID.close.key] + keys : keys))
    }

    private func inputs(for goal: Recipe.Goal) -> (keys: [String], line: String?) {
        func keys(_ ids: ActionID...) -> [String] { ids.flatMap { $0.key.split(separator: " ").map { String($0) } } }
        return switch goal {
        case .write: (keys(.write), nil)
        case .undo: (keys(.undo), "undo")
        case .revival: inputs(reviving: nodeToRevive ?? selected)
        case .oldCluster: (keys(.undo, .undo), "undo")
        case .threeNodes: (keys(.resize) + ["3"], "nodes 3")
        case .usualLatency: ([], Command.links(.latency(latencyToRestore), []).description)
        case .noLoss: ([], "loss 0%")
        case .releasedMessages: ([], "release")
        case .realTime: (run.present.load == nil ? keys(.traffic) : [], "speed 1")
        case .frozenClock: (isPast ? [] : keys(.freeze), "freeze")
        case .runningClock: (keys(.freeze), "thaw")
        case .present: ([keyToPresent], "live")
        // In a view, q closes that view.
        case .exit: (lens == nil ? keys(.endLesson) : keys(.leave, .endLesson), nil)
        case .course: (keys(.lessons), "lessons")
        // A cluster that was used gives way only to a second press.
        case .nextLesson: (run.isUsed && continuation != nil ? keys(.next, .next) : keys(.next), nil)
        case .restoredStep: (keys(.repeatStep), nil)
        case .taskHint: (keys(.hint), "hint")
        case .checks: (keys(.checks), nil)
        case .futures: (keys(.futures), nil)
        case .audience: (keys(.audience), nil)
        case .help: (keys(.help), nil)
        }
    }

    /// The key that returns to the present. In a view, Esc closes that view.
    package var keyToPresent: String { (lens == nil ? ActionID.leave : .now).key }

    private func inputs(reviving node: NodeID) -> (keys: [String], line: String?) {
        ((node == selected ? [] : ["\(node.rawValue)"]) + [ActionID.kill.key], "revive \(node.rawValue)")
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
